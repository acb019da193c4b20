import type { AccountId } from '../../../base/shared/brand';
import { lazily, lazilyFor } from '../../../base/shared/lazily';
import type { Confluence } from '../../../clients/atlassian/confluence/confluence';
import type { SubjectState } from '../core/model';
import type { Obstacle } from '../core/writes/obstacles';
import type { Diagnose, Write } from '../core/writes/write';

export type PageDiagnosisDeps = {
  confluence: Pick<Confluence, 'mayEdit' | 'fetchCreatableTypes'>;
  jira: { fetchOwnAccount(): Promise<AccountId> };
};

export function openPageDiagnosis(
  { confluence, jira }: PageDiagnosisDeps,
  { subject, archive }: SubjectState,
): Diagnose {
  const { id, containerId: spaceId } = subject;
  const mayEdit = lazily(async () => confluence.mayEdit(id, await jira.fetchOwnAccount()));
  const fetchCreatableTypes = lazilyFor(confluence.fetchCreatableTypes);

  return async function diagnose(write, { wasRefused } = {}) {
    const isLabel = write.type === 'add-label' || write.type === 'remove-label';
    if (archive === 'page' && (isLabel || wasRefused)) return { obstacle: 'subject-archived' };
    const obstacle = await findObstacle(write);
    // Confluence doesn't document which other writes an archive refuses, so those are never foretold.
    return { obstacle: obstacle ?? (wasRefused && archive !== undefined ? 'subject-archived' : undefined) };
  };

  async function findObstacle(write: Write): Promise<Obstacle | undefined> {
    switch (write.type) {
      case 'transition':
      case 'set-field':
      case 'assign':
        return 'not-for-pages';
      case 'comment':
        return (await spaceAllows('comment')) === false ? 'space-denies-comment' : undefined;
      case 'property':
      case 'add-label':
      case 'remove-label':
        return findEditObstacle();
    }
  }

  /** The space comes first, because adding Baton under the page's restrictions can't help without its permission. */
  async function findEditObstacle(): Promise<Obstacle | undefined> {
    if ((await mayEdit()) !== false) return undefined;
    const isAllowedInSpace = await spaceAllows('page');
    if (isAllowedInSpace === undefined) return undefined;
    return isAllowedInSpace ? 'page-restricted' : 'space-denies-edit';
  }

  /** Whether Baton may create these, which includes editing them. Undefined if Confluence doesn't say. */
  async function spaceAllows(type: 'page' | 'comment'): Promise<boolean | undefined> {
    return spaceId === undefined ? undefined : (await fetchCreatableTypes(spaceId))?.includes(type);
  }
}
