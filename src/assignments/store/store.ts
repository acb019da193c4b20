import type { EntityPage, EntityQuery, Store } from '../../base/ports';
import { queryPages } from '../../base/runtime/paging';
import type { Codec, StoredRecord } from '../../base/runtime/record';
import type { AccountId, Instant } from '../../base/shared/brand';
import { skipUnreadable } from '../../base/shared/errors';
import { withoutNewer } from '../../base/shared/newer-rows';
import { asRecord, readOrThrow } from '../../base/shared/parse';
import { NEVER } from '../../base/time/instant';
import {
  ASSIGNMENT_PREFIX,
  assignmentId,
  deferralOf,
  isOfferedOffDuty,
  isOfferedTo,
  isStopped,
  logFieldsOf,
  nomineeOf,
  pagesIn,
  queueRankOf,
} from '../core/assignment';
import { contextsOf } from '../core/context';
import { dueAt, dueTimesOf, IMMEDIATELY, isWatched } from '../core/waiting/due';
import type { Assignment } from '../schema/assignment-schema';
import type { AssignmentEvent, ClickCommand } from '../schema/event-schema';
import { assignmentRecord } from '../schema/record-schema';
import { upgrade } from './upgrade';

/**
 * How assignments are stored and found. Each is in exactly one list (`listOf`), which can be queried for the whole
 * site, or by pool, space, or person. Indexes lag behind writes, so an exact answer loads the listed records again by
 * key.
 */

export type StoredAssignment = StoredRecord<Assignment, AssignmentEvent, ClickCommand>;

/** `offered` includes suggestions. `open` is all other work that is not closed, with or without a holder. */
export const OPEN_LISTS = ['offered', 'waiting', 'open'] as const;
export type AssignmentListName = (typeof OPEN_LISTS)[number] | 'closed';

/** Selects the assignments of a pool, a space or a person. An empty scope selects all assignments. */
export type ReviewScope = { readonly pool?: string; readonly space?: string; readonly person?: string };

export type AssignmentPage = { readonly found: readonly StoredAssignment[]; readonly cursor?: string };

const NONE = 'none';
/**
 * Sort keys are normally positive. Two kinds of work get lower ranges, so that each can be queried separately:
 * - Paged work has an unanswered on-call question that Baton keeps repeating.
 * - Resting work is offered to a person who is off duty.
 * Work that is both gets -1, where the ranges overlap.
 */
const PAGED = { from: -1e15, to: -1 };
export const RESTING = { from: -1, to: 0 };
/** In the `open` list, where nothing rests, this sort key marks work that is out of sight. */
const OUT_OF_SIGHT = { from: 0, to: 0 };
const MAX_LISTED = 1_000;
const MAX_COUNTED = 300;

/**
 * Work that a "not yet" rule holds back has no pool. Its index key is derived from the pool that is likely to get it.
 */
const deferredKey = (pool: string | undefined): string => (pool === undefined ? NONE : `not-yet:${pool}`);

export const assignmentCodec: Codec<Assignment, AssignmentEvent, ClickCommand> = {
  entity: 'assignment',
  contextsOf,
  logFieldsOf,

  parse(value) {
    const { version, data } = readOrThrow(assignmentRecord, upgrade(value), 'stored assignment');
    const { sequence, assignment: state, owed: outbox, submitted, pausedUntil, commands } = data;
    return { id: assignmentId(state.item.id), version, sequence, state, outbox, submitted, pausedUntil, commands };
  },

  // Everything beside `data` is an attribute for the indexes.
  write: ({ state, sequence, outbox, submitted, pausedUntil, commands }) => ({
    state: listOf(state),
    pool: state.routing?.pool ?? deferredKey(deferralOf(state)?.pool),
    person: nomineeOf(state) ?? state.holder?.id ?? NONE,
    space: state.item.space,
    since: sortKeyOf(state),
    dueAt: nextLookAt({ state, submitted, pausedUntil }),
    owedSince: outbox[0]?.at ?? 0,
    data: { v: 6, sequence, assignment: state, owed: outbox, submitted, pausedUntil, commands },
  }),
};

/** Skips an unreadable record, so that it fails in its own relay and doesn't fail the whole task. */
export const parseIfReadable = (value: unknown): readonly StoredAssignment[] =>
  skipUnreadable(() => assignmentCodec.parse(value));

/** When the router must next process the record. Pending clicks come before every deadline. */
export const nextLookAt = ({
  state,
  submitted = [],
  pausedUntil,
}: Pick<StoredAssignment, 'state' | 'submitted' | 'pausedUntil'>): Instant =>
  submitted.length > 0 ? (pausedUntil ?? IMMEDIATELY) : (dueAt(state) ?? NEVER);

/** Routed work without a search that is hidden from Baton. It can lose its holder unnoticed. */
const isOutOfSight = ({ postponed, routing, search, withdrawn }: Assignment): boolean =>
  postponed?.isHidden === true && routing !== undefined && search === undefined && !isStopped({ withdrawn });

function sortKeyOf(state: Assignment): number {
  const isPaged = pagesIn(state).length > 0;
  if (isOfferedOffDuty(state)) return isPaged ? RESTING.from : RESTING.to;
  if (state.closed !== undefined) return state.closed.at;
  if (isOutOfSight(state)) return OUT_OF_SIGHT.from;
  const rank = queueRankOf(state.item, state.search?.demand);
  return isPaged ? PAGED.from + rank : rank;
}

function listOf(assignment: Assignment): AssignmentListName {
  if (assignment.closed !== undefined) return 'closed';
  if (assignment.search === undefined || assignment.search.phase.type === 'deferred') return 'open';
  return nomineeOf(assignment) === undefined ? 'waiting' : 'offered';
}

export function queryOf(list: AssignmentListName, { pool, space, person }: ReviewScope): Omit<EntityQuery, 'limit'> {
  if (pool !== undefined) return { entity: 'assignment', index: 'by-pool', partition: [pool, list] };
  if (space !== undefined) return { entity: 'assignment', index: 'by-space', partition: [space, list] };
  if (person !== undefined) return { entity: 'assignment', index: 'by-person', partition: [person, list] };
  return { entity: 'assignment', index: 'by-state', partition: [list] };
}

export function createAssignmentQueries(store: Store) {
  /** Reads by key, in the order of the ids. Missing assignments are left out. */
  async function loadMany(ids: readonly string[]): Promise<readonly StoredAssignment[]> {
    return (await loadRows(ids)).map(assignmentCodec.parse);
  }

  /** Like `loadMany`, for a list. Also leaves out assignments in a newer format. */
  async function loadListed(ids: readonly string[]): Promise<readonly StoredAssignment[]> {
    return withoutNewer(await loadRows(ids), assignmentCodec.parse);
  }

  async function loadRows(ids: readonly string[]): Promise<readonly unknown[]> {
    const values = await store.getMany(ids.map((key) => ({ entity: 'assignment', key })));
    return ids.filter((id) => values.has(id)).map((id) => values.get(id));
  }

  /** Sorted by `sortKeyOf`. The index may be slightly out of date. */
  const listIds = (list: AssignmentListName, scope: ReviewScope, most: number): Promise<readonly string[]> =>
    queryIds(queryOf(list, scope), most);

  const listRestingIds = (scope: ReviewScope, most: number): Promise<readonly string[]> =>
    queryIds({ ...queryOf('offered', scope), range: RESTING }, most);

  const listPagedIds = (list: AssignmentListName): Promise<readonly string[]> =>
    queryIds({ ...queryOf(list, {}), range: PAGED }, MAX_COUNTED);

  const queryIds = async (query: Omit<EntityQuery, 'limit'>, most: number): Promise<readonly string[]> =>
    (await queryRows(query, most)).map(({ key }) => key);

  /** An index returns whole records, so every list has a limit. `list-reader.ts` reads lists of any length. */
  async function queryRows(query: Omit<EntityQuery, 'limit'>, most: number): Promise<EntityPage['rows']> {
    const found = new Map<string, EntityPage['rows'][number]>();
    for await (const rows of queryPages(store, query, most)) {
      for (const row of rows) found.set(row.key, row);
      if (found.size >= most) break;
    }
    return [...found.values()].slice(0, most);
  }

  const loadList = async (
    list: AssignmentListName,
    scope: ReviewScope,
    most = MAX_LISTED,
  ): Promise<readonly StoredAssignment[]> =>
    (await loadListed(await listIds(list, scope, most))).filter(({ state }) => listOf(state) === list);

  /** Reads from the index alone, for counts that may be slightly out of date. */
  async function scan(
    list: AssignmentListName,
    scope: ReviewScope,
    most = MAX_LISTED,
    range?: EntityQuery['range'],
  ): Promise<{ found: readonly Assignment[]; isCut: boolean }> {
    const rows = await queryRows({ ...queryOf(list, scope), range }, most);
    return {
      found: withoutNewer(rows, ({ value }) => assignmentCodec.parse(value).state),
      isCut: rows.length === most,
    };
  }

  /** Returns a page from the index, which may be slightly out of date. */
  async function loadPage(
    list: AssignmentListName,
    scope: ReviewScope,
    page: Pick<EntityQuery, 'limit' | 'cursor'>,
  ): Promise<AssignmentPage> {
    const { rows, cursor } = await store.query({ ...queryOf(list, scope), descending: list === 'closed', ...page });
    return { found: withoutNewer(rows, ({ value }) => assignmentCodec.parse(value)), cursor };
  }

  /** Returns the assignments that are due at `at`, and the next due time if it is before `to`. */
  async function listDue(
    at: Instant,
    to: Instant,
    most: number,
  ): Promise<{ ids: readonly string[]; nextAt?: Instant }> {
    const ids: string[] = [];
    const range = { from: IMMEDIATELY, to };
    for await (const rows of queryPages(store, { entity: 'assignment', index: 'by-due', range })) {
      // Bundles are stored in the same entity.
      for (const { key, value } of rows.filter((row) => row.key.startsWith(ASSIGNMENT_PREFIX))) {
        const nextAt = Number(asRecord(value).dueAt);
        if (nextAt > at || ids.length === most) return { ids, nextAt };
        ids.push(key);
      }
    }
    return { ids };
  }

  return {
    loadMany,
    loadListed,
    listIds,
    listRestingIds,
    loadPage,
    listDue,
    scanWaiting: () => scan('waiting', {}),
    scanOutOfSight: () => scan('open', {}, MAX_COUNTED, OUT_OF_SIGHT),
    scanNotYet: (pool: string) => scan('open', { pool: deferredKey(pool) }, MAX_COUNTED),
    loadWaiting: (pool: string, most?: number): Promise<readonly StoredAssignment[]> =>
      loadList('waiting', { pool }, most),
    /** The index may still list work as waiting that was offered a moment ago. */
    async loadOffered(pool: string, most: number): Promise<readonly StoredAssignment[]> {
      const ids = await Promise.all([listIds('offered', { pool }, most), listIds('waiting', { pool }, most)]);
      return (await loadListed([...new Set(ids.flat())])).filter(({ state }) => listOf(state) === 'offered');
    },
    /** Counts the work that waits under "not yet" for this pool. Undefined if there is none. */
    async countNotYet(
      pool: string,
    ): Promise<
      { count: number; oldestSince: Instant; isCut: boolean; found: readonly StoredAssignment[] } | undefined
    > {
      const found = await loadList('open', { pool: deferredKey(pool) }, MAX_COUNTED);
      const times = found.flatMap(({ state }) => deferralOf(state)?.at ?? []);
      if (times.length === 0) return undefined;
      return { count: times.length, oldestSince: Math.min(...times), isCut: found.length === MAX_COUNTED, found };
    },
    async countOverdue(pool: string, now: Instant): Promise<{ count: number; isCut: boolean }> {
      const { found, isCut } = await scan('open', { pool });
      const overdue = found.filter((state) => isWatched(state) && dueTimesOf(state).some(({ at }) => at <= now));
      return { count: overdue.length, isCut };
    },
    loadHeldWork: async (person: AccountId): Promise<readonly StoredAssignment[]> =>
      (await loadList('open', { person })).filter(({ state }) => state.holder?.id === person),
    /** Paged work can be offered to several people, but the index names only one, so all paged work is checked too. */
    async loadOffers(person: AccountId): Promise<readonly StoredAssignment[]> {
      const ids = await Promise.all([
        listIds('offered', { person }, MAX_LISTED),
        listPagedIds('offered'),
        listPagedIds('waiting'),
      ]);
      return (await loadListed([...new Set(ids.flat())])).filter(({ state }) => isOfferedTo(state, person));
    },
  };
}

export type AssignmentQueries = ReturnType<typeof createAssignmentQueries>;
