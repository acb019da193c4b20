import type { Jira } from '../atlassian/jira';
import type { Log } from '../ports';
import { logChange, type TrailPorts } from '../settings/trail';
import type { AccountId } from '../shared/brand';
import { describeError } from '../shared/errors';
import { inParallel } from '../shared/parallel';
import { type ApiToken, type ApiTokens, isStopped, labelOf, UNNAMED } from './tokens';

export type Deps = TrailPorts & { log: Log; jira: Pick<Jira, 'isOtherAdmin'> };

const AT_ONCE = 4;
const STOPPED = 'stopped: its creator is no longer an admin';

/**
 * Stops the tokens of former admins, resumes those of admins, and returns the former ones. Jira tells an admin about
 * everyone, and others `only` about themselves; it never tells a web trigger.
 */
export async function checkCreators(deps: Deps, tokens: ApiTokens, only?: AccountId): Promise<readonly AccountId[]> {
  const all = (await tokens.list()).filter(({ createdBy }) => only === undefined || createdBy === only);
  const creators = [...new Set(all.map(({ createdBy }) => createdBy))];
  /** Tokens must be listed and revoked whatever fails here. */
  const skip = (error: unknown): undefined => void deps.log.warn('token-creator-not-checked', describeError(error));

  async function record(creator: AccountId, isAdmin: boolean): Promise<void> {
    const differs = (each: ApiToken): boolean =>
      each.createdBy === creator && each.id !== UNNAMED && isStopped(each) === isAdmin;
    if (!all.some(differs)) return;
    const change = isAdmin ? { before: STOPPED, after: 'active' } : { before: 'active', after: STOPPED };
    const lines = (await tokens.setOrphaned(creator, !isAdmin)).map(({ name }) => ({ what: labelOf(name), ...change }));
    await logChange(deps, 'system', lines);
  }

  const answers = await inParallel(AT_ONCE, creators, async (creator) => ({
    creator,
    isAdmin: await deps.jira.isOtherAdmin(creator).catch(skip),
  }));
  for (const { creator, isAdmin } of answers) if (isAdmin !== undefined) await record(creator, isAdmin).catch(skip);
  return answers.filter(({ isAdmin }) => isAdmin === false).map(({ creator }) => creator);
}
