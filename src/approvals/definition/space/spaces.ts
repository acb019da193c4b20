import { unlessRefused } from '../../../base/shared/errors';
import { asRecord } from '../../../base/shared/parse';
import type { Confluence } from '../../../clients/atlassian/confluence/confluence';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import type { SubjectKey } from '../../../site/subjects/core/model';
import { findSpace } from '../../../site/subjects/reading/find-space';
import { type BulkSpaceClients, findSpaces } from '../../../site/subjects/reading/find-spaces';
import { type OwningSpace, subjectKindOf } from '../../core/owning-space';

type Deps = BulkSpaceClients & {
  jira: Pick<Jira, 'fetchWorkItemAsApp'>;
  confluence: Pick<Confluence, 'fetchSpaceId'>;
};

type SpaceSelector<K extends 'id' | 'key'> = Pick<OwningSpace, 'product' | K>;

export type Spaces = ReturnType<typeof createSpaces>;

/** Looks up spaces as the app. Each lookup returns undefined if the space doesn't exist or Baton can't see it. */
export function createSpaces({ jira, confluence }: Deps) {
  async function find(product: OwningSpace['product'], by: 'id' | 'key', value: string) {
    const found = await findSpace({ jira, confluence }, subjectKindOf({ product }), by, value);
    return found && { product, id: found.id, key: found.key, name: found.name };
  }

  async function fetchProjectId(workItem: string): Promise<string | undefined> {
    const { id } = asRecord((await jira.fetchWorkItemAsApp(workItem, ['project']))?.fields.project);
    return id === undefined ? undefined : String(id);
  }

  return {
    fetchById: ({ product, id }: SpaceSelector<'id'>): Promise<OwningSpace | undefined> => find(product, 'id', id),
    fetchByKey: ({ product, key }: SpaceSelector<'key'>): Promise<OwningSpace | undefined> => find(product, 'key', key),
    /** Has a result for each of the spaces. */
    async fetchAll(by: 'id' | 'key', wanted: readonly OwningSpace[]): Promise<readonly (OwningSpace | undefined)[]> {
      const queries = wanted.map((space) => ({ kind: subjectKindOf(space), by, value: space[by] }));
      const found = await findSpaces({ jira, confluence }, queries);
      return wanted.map(({ product }, index) => {
        const space = found[index];
        return space && { product, id: space.id, key: space.key, name: space.name };
      });
    },
    /** The ID of the space that the subject is in now. */
    fetchCurrentSpaceId: ({ kind, id }: SubjectKey): Promise<string | undefined> =>
      unlessRefused(kind === 'page' ? confluence.fetchSpaceId(id) : fetchProjectId(id)),
  };
}
