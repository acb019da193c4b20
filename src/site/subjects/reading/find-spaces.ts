import { unlessRefused } from '../../../base/shared/errors';
import { lazilyFor } from '../../../base/shared/lazily';
import { inParallelUpTo, MANY_AT_ONCE } from '../../../base/shared/parallel';
import { checkProject, checkSpace } from '../../../base/shared/shapes';
import type { Confluence } from '../../../clients/atlassian/confluence/confluence';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import type { Subject } from '../core/model';
import type { FoundSpace } from '../core/spaces';
import { findSpace, type SpaceClients } from './find-space';

export type BulkSpaceClients = SpaceClients & {
  jira: Pick<Jira, 'fetchProjectsById' | 'fetchProjectsByKey'>;
  confluence: Pick<Confluence, 'findSpaces'>;
};

export type SpaceQuery = { readonly kind: Subject['kind']; readonly by: 'id' | 'key'; readonly value: string };

type Space = FoundSpace & { readonly name: string };
type QueryType = Omit<SpaceQuery, 'value'>;

const QUERY_TYPES: readonly QueryType[] = [
  { kind: 'work-item', by: 'id' },
  { kind: 'work-item', by: 'key' },
  { kind: 'page', by: 'id' },
  { kind: 'page', by: 'key' },
];

/**
 * Like `findSpace`, with a result for each query. It reads lists first. Those can lack a space that is archived or
 * has a new key, so it asks about each missing one separately.
 */
export async function findSpaces(
  clients: BulkSpaceClients,
  queries: readonly SpaceQuery[],
): Promise<readonly (Space | undefined)[]> {
  const found = new Map<SpaceQuery, Space | undefined>();
  await inParallelUpTo(QUERY_TYPES.length, QUERY_TYPES, async (type) => {
    const ofType = queries.filter(({ kind, by }) => kind === type.kind && by === type.by);
    if (ofType.length < 2) return;
    const listed = await fetchList(clients, type, valuesOf(ofType));
    for (const query of ofType) {
      const space = listed?.find((each) => each[type.by] === query.value);
      if (space !== undefined) found.set(query, space);
    }
    const missing = ofType.filter((query) => !found.has(query));
    if (await areAllGone(clients, type, valuesOf(missing))) for (const query of missing) found.set(query, undefined);
  });
  const findOnce = lazilyFor(({ kind, by, value }: SpaceQuery) => findSpace(clients, kind, by, value));
  return inParallelUpTo(MANY_AT_ONCE, queries, async (query) =>
    found.has(query) ? found.get(query) : findOnce(query),
  );
}

const valuesOf = (queries: readonly SpaceQuery[]): readonly string[] => queries.map(({ value }) => value);

/** Confluence's list has all that it would find separately, so an empty one settles many lookups at once. */
async function areAllGone(clients: BulkSpaceClients, type: QueryType, values: readonly string[]): Promise<boolean> {
  if (type.kind !== 'page' || values.length < 2) return false;
  const spellings = values.flatMap((value) => [value, value.toUpperCase()]);
  return (await fetchList(clients, type, spellings))?.length === 0;
}

/** Undefined if the product refuses. */
function fetchList(
  { jira, confluence }: BulkSpaceClients,
  type: QueryType,
  values: readonly string[],
): Promise<readonly Space[] | undefined> {
  const valid = [...new Set(values)].filter((value) => isWellFormed(type, value));
  if (type.kind === 'page') return unlessRefused(confluence.findSpaces(type.by, valid));
  return unlessRefused(type.by === 'id' ? jira.fetchProjectsById(valid) : jira.fetchProjectsByKey(valid));
}

/** A condition can hold any text, and one odd value could have a whole list refused. */
function isWellFormed({ kind, by }: QueryType, value: string): boolean {
  if (by === 'id') return /^\d+$/.test(value);
  return (kind === 'page' ? checkSpace : checkProject)('', value).length === 0;
}
