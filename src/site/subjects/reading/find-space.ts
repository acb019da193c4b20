import { unlessRefused } from '../../../base/shared/errors';
import { checkProject, checkSpace } from '../../../base/shared/shapes';
import type { Confluence } from '../../../clients/atlassian/confluence/confluence';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import type { Subject } from '../core/model';
import type { FoundSpace } from '../core/spaces';

export type SpaceClients = { jira: Pick<Jira, 'fetchProject'>; confluence: Pick<Confluence, 'findSpace'> };

/**
 * Looks a space up as the app. Both products also find it by a former key. Undefined if it doesn't exist, or if Baton
 * may not see it.
 */
export async function findSpace(
  { jira, confluence }: SpaceClients,
  kind: Subject['kind'],
  by: 'id' | 'key',
  value: string,
): Promise<(FoundSpace & { readonly name: string }) | undefined> {
  const ask = (wanted: string) =>
    unlessRefused(kind === 'page' ? confluence.findSpace(by, wanted) : jira.fetchProject(wanted));
  if (by === 'id') return ask(value);
  // A condition can hold any text, in any letter case.
  const check = kind === 'page' ? checkSpace : checkProject;
  for (const key of new Set([value, value.toUpperCase()])) {
    const found = check('', key).length === 0 ? await ask(key) : undefined;
    if (found !== undefined) return found;
  }
  return undefined;
}
