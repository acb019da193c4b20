import * as z from 'zod/mini';
import type { EntityWrite, Ports } from '../../base/ports';
import { toAuditWrite } from '../../base/runtime/audit';
import { changeWrites } from '../../base/runtime/change-log';
import { retryOnConflict } from '../../base/runtime/document';
import { type AccountId, type Instant, toAccountId } from '../../base/shared/brand';
import { isSameName } from '../../base/shared/names';
import { withoutNewer } from '../../base/shared/newer-rows';
import { inParallelUpTo } from '../../base/shared/parallel';
import { type DeepReadonly, readOrThrow } from '../../base/shared/parse';
import { err, ok, type Result } from '../../base/shared/result';
import type { Jira } from '../../clients/atlassian/jira/jira';
import { expandGroups } from '../../site/subjects/access/group-members';
import type { SwitchPosition } from '../core/codes';
import { MAX_MEMBERS, MAX_POOLS } from '../schema/limits';
import { type Pool, type PoolDraft, pool as poolSchema } from '../schema/pool-schema';
import { commitCatalog, loadCatalog, type RoutingCatalog } from './catalog';
import { changesBetween } from './changes';
import { createLastLists, groupMembersOf, lastListKey } from './group-lists';

/**
 * Stores pools, the groups of people that rules route work to. Each pool has a row, and an entry in the site's catalog
 * (`catalog.ts`). A save commits both with an audit entry. Inside `retryOnConflict`, returning undefined means that
 * another write came first, and starts another attempt.
 */

const data = z.object({
  pool: poolSchema,
  /** Incremented only when a person saves, so that a refresh does not conflict with an open editor. */
  revision: z.number(),
  savedBy: z.pipe(z.string(), z.transform(toAccountId)),
});
const row = z.object({
  version: z.number(),
  state: z.enum(['active', 'archived']),
  data: z.object({ v: z.literal(1), ...data.shape }),
});

/** `version` counts every write of the row, and `revision` only the saves by people. */
export type StoredPool = DeepReadonly<z.output<typeof data>> & { readonly version: number };

export type PoolRefusal =
  | { readonly type: 'gone' | 'name-taken' | 'too-many' }
  | { readonly type: 'changed'; readonly by: AccountId; readonly version: number };

type SaveRequest = {
  /** Set unless a Jira admin saves the pool. */
  readonly isByLead?: true;
  readonly draft: PoolDraft;
  readonly members: readonly AccountId[];
  readonly by: AccountId;
  /** The ID of the space that owns a new pool. */
  readonly space?: string;
  /** The ID for a new pool. The save is refused if a pool has it already. */
  readonly newId?: string;
  /** The pool and revision that the editor opened. Omitted for a new pool. */
  readonly opened?: { readonly id: string; readonly revision: number };
};

/** A pool that isn't stored yet. Its writes must be committed together with its catalog. */
export type StagedPool = {
  readonly stored: StoredPool;
  readonly catalog: RoutingCatalog;
  readonly writes: readonly EntityWrite[];
};

/** No method returns archived pools. */
export type Pools = {
  load(id: string): Promise<Pool | undefined>;
  find(id: string): Promise<StoredPool | undefined>;
  loadMany(ids: readonly string[]): Promise<readonly Pool[]>;
  /** Sorted by name. Leaves out those in a newer format. */
  loadAll(): Promise<readonly Pool[]>;
  /** Like `loadAll`, but throws if one is in a newer format. */
  loadEvery(): Promise<readonly Pool[]>;
  /** Lists the pools from the catalog, without reading each one. */
  list(): Promise<RoutingCatalog['pools']>;
  /** Returns the named people and the current members of the groups, or undefined if they are too many. */
  fetchMembers(draft: PoolDraft): Promise<readonly AccountId[] | undefined>;
  save(save: SaveRequest): Promise<Result<StoredPool, PoolRefusal>>;
  /** Prepares a save for a caller that commits more with it. */
  stage(id: string, save: SaveRequest, catalog: RoutingCatalog): Promise<Result<StagedPool, PoolRefusal>>;
  /** If spaces still use the pool, fails with their ids. */
  archive(id: string, by: AccountId): Promise<Result<null, readonly string[]>>;
  /** False if the pool was archived. */
  setSwitch(id: string, position: SwitchPosition, by: AccountId): Promise<boolean>;
  /** Looks up the pool's groups again. Returns true if the members changed. */
  refresh(id: string): Promise<boolean>;
  /** Whether the pool's groups have more or fewer members than at the last refresh. Costs three points a group. */
  isResized(id: string): Promise<boolean>;
};

type Deps = Pick<Ports, 'store' | 'clock' | 'ids' | 'correlation'> & {
  jira: Pick<Jira, 'fetchGroupMembers' | 'countGroupMembers'>;
};
type Change = 'pool.created' | 'pool.changed' | 'pool.archived';

const GROUPS_AT_ONCE = 5;

export function createPools({ store, clock, ids, correlation, jira }: Deps): Pools {
  const lastLists = createLastLists({ store, clock });
  const find: Pools['find'] = async (id) => parseActive(await store.getEntity('pool', id));
  const list: Pools['list'] = async () => (await loadCatalog(store)).pools;
  const listIds = async (): Promise<readonly string[]> => (await list()).map(({ id }) => id);

  async function loadRows(poolIds: readonly string[]): Promise<readonly unknown[]> {
    const values = await store.getMany(poolIds.map((key) => ({ entity: 'pool', key })));
    return poolIds.map((id) => values.get(id));
  }

  const loadMany: Pools['loadMany'] = async (poolIds) =>
    (await loadRows(poolIds)).flatMap((value) => parseActive(value)?.pool ?? []);

  async function loadAll(): Promise<readonly Pool[]> {
    const stored = withoutNewer(await loadRows(await listIds()), parseActive);
    return sortedByName(stored.flatMap((each) => each?.pool ?? []));
  }

  /** `size` is the sum of the groups' sizes. */
  async function fetchList({ people, groups }: PoolDraft): Promise<{ members?: readonly AccountId[]; size: number }> {
    const users = people.filter(({ viaGroup }) => !viaGroup).map(({ id }) => id);
    let size = 0;
    const members = await expandGroups({ users, groups: groups.map(({ id }) => id) }, MAX_MEMBERS, async (group) => {
      const found = await jira.fetchGroupMembers(group, MAX_MEMBERS);
      size += found?.length ?? 0;
      return found;
    });
    return { members, size };
  }

  async function isResized(id: string): Promise<boolean> {
    const [stored, [lastList]] = await Promise.all([find(id), lastLists.get([lastListKey(id)])]);
    if (stored === undefined) return false;
    const sizes = await inParallelUpTo(GROUPS_AT_ONCE, stored.pool.groups, (group) => jira.countGroupMembers(group.id));
    return sizes.reduce((sum, size) => sum + size, 0) !== (lastList?.size ?? groupMembersOf(stored.pool).size);
  }

  async function saveOnce(id: string, save: SaveRequest): Promise<Result<StoredPool, PoolRefusal> | undefined> {
    const staged = await stage(id, save, await loadCatalog(store));
    if (!staged.ok) return staged;
    const { stored, catalog, writes } = staged.value;
    return (await commitCatalog(store, catalog, writes)) ? ok(stored) : undefined;
  }

  async function stage(id: string, save: SaveRequest, catalog: RoutingCatalog): ReturnType<Pools['stage']> {
    const { draft, by, opened } = save;
    const existing = opened && (await find(id));
    const others = catalog.pools.filter((listed) => listed.id !== id);
    const isAlreadyCreated = opened === undefined && others.length < catalog.pools.length;
    if (isAlreadyCreated) return err({ type: 'name-taken' });
    const refusal = refusalOf(save, existing, others);
    if (refusal !== undefined) return err(refusal);

    const pool = toPool(id, save, existing?.pool, clock.now());
    const { version, revision } = existing ?? { version: 0, revision: 0 };
    const next = { pool, version: version + 1, revision: revision + 1, savedBy: by };
    const entry = {
      spaces: [],
      ...catalog.pools.find((listed) => listed.id === id),
      id,
      name: draft.name,
      space: pool.space,
    };
    const writes = toWrites(existing ? 'pool.changed' : 'pool.created', existing, next, by);
    return ok({ stored: next, catalog: { ...catalog, pools: [...others, entry] }, writes });
  }

  const archive: Pools['archive'] = (id, by) =>
    retryOnConflict<Result<null, readonly string[]>>(`pool ${id}`, async () => {
      const catalog = await loadCatalog(store);
      const existing = await find(id);
      if (existing === undefined) return ok(null);
      const spaces = catalog.pools.find((listed) => listed.id === id)?.spaces ?? [];
      if (spaces.length > 0) return err(spaces);
      const pools = catalog.pools.filter((listed) => listed.id !== id);
      const writes = toWrites('pool.archived', existing, existing, by);
      return (await commitCatalog(store, { ...catalog, pools }, writes)) ? ok(null) : undefined;
    });

  const setSwitch: Pools['setSwitch'] = (id, position, by) =>
    retryOnConflict(`pool ${id}`, async () => {
      const catalog = await loadCatalog(store);
      const existing = catalog.pools.find((listed) => listed.id === id);
      if (existing === undefined) return false;
      const pools = catalog.pools.map((listed) => (listed === existing ? { ...listed, position } : listed));
      const line = { what: `Pool ${existing.name}: routing`, before: existing.position ?? 'on', after: position };
      const writes = changeWrites({ store, clock, ids, correlation }, by, [line]);
      return (await commitCatalog(store, { ...catalog, pools }, writes)) || undefined;
    });

  const refresh: Pools['refresh'] = (id) =>
    retryOnConflict(`pool ${id}`, async () => {
      const existing = await find(id);
      if (existing === undefined) return false;
      const at = clock.now();
      const { members: found, size } = await fetchList(existing.pool);
      if (found === undefined) return false;
      const isAddedByLead = mayHaveGroupsFromLead(existing.pool) || undefined;
      const pool = { ...existing.pool, members: withJoinTimes(found, existing.pool, clock.now(), isAddedByLead) };
      const hasChanged = changesBetween(existing.pool, pool).changes.length > 0;
      const writes = toWrites('pool.changed', existing, { ...existing, pool }, 'system');
      if (hasChanged && (await store.commit(writes)) !== 'committed') return undefined;
      // Without this note, the router only checks more. A failure must not hide that the members have changed.
      await Promise.allSettled([lastLists.put([[lastListKey(id), { at, size }]])]);
      return hasChanged;
    });

  /** The pool and its audit entry. */
  function toWrites(type: Change, before: StoredPool | undefined, after: StoredPool, actor: string): EntityWrite[] {
    const { pool, revision, savedBy } = after;
    const version = (before?.version ?? 0) + 1;
    const state = type === 'pool.archived' ? 'archived' : 'active';
    const value = { version, state, name: pool.name, data: { v: 1, pool, revision, savedBy } };
    const event = { type, name: pool.name, pool, ...changesBetween(before?.pool ?? pool, pool) };
    return [
      { entity: 'pool', key: pool.id, value, ifVersion: before?.version },
      toAuditWrite({
        record: pool.id,
        sequence: version,
        at: clock.now(),
        actor,
        list: 'settings',
        correlation,
        event,
      }),
    ];
  }

  return {
    load: async (id) => (await find(id))?.pool,
    find,
    loadMany,
    loadAll,
    loadEvery: async () => sortedByName(await loadMany(await listIds())),
    list,
    fetchMembers: async (draft) => (await fetchList(draft)).members,
    save(save) {
      const id = save.opened?.id ?? save.newId ?? ids.next('pool');
      return retryOnConflict(`pool ${id}`, () => saveOnce(id, save));
    },
    stage,
    archive,
    setSwitch,
    refresh,
    isResized,
  };
}

const sortedByName = (pools: readonly Pool[]): readonly Pool[] =>
  [...pools].sort((a, b) => a.name.localeCompare(b.name, 'en'));

function parseActive(value: unknown): StoredPool | undefined {
  if (value === undefined) return undefined;
  const { version, state, data: stored } = readOrThrow(row, value, 'pool');
  return state === 'active' ? { ...stored, version } : undefined;
}

function refusalOf(
  { draft, opened }: SaveRequest,
  existing: StoredPool | undefined,
  others: RoutingCatalog['pools'],
): PoolRefusal | undefined {
  if (existing?.revision !== opened?.revision)
    return existing ? { type: 'changed', by: existing.savedBy, version: existing.revision } : { type: 'gone' };
  if (others.some(({ name }) => isSameName(name, draft.name))) return { type: 'name-taken' };
  return others.length >= MAX_POOLS ? { type: 'too-many' } : undefined;
}

function toPool(id: string, save: SaveRequest, before: Pool | undefined, now: Instant): Pool {
  const { draft, by } = save;
  // The space that owns a pool never changes. A pool without one belongs to the site.
  const space = before === undefined ? save.space : before.space;
  const isAddedByLead = space === undefined ? save.isByLead : true;
  const members = withJoinTimes(save.members, before, now, isAddedByLead);
  if (space === undefined) return { ...draft, id, members };

  // An admin who makes themselves the lead may edit the pool only while they are an admin. See `rights.ts`.
  const hasSameLead = before?.lead === draft.lead;
  const isLeadSelfNamed = hasSameLead ? before.isLeadSelfNamed : draft.lead === by || undefined;
  return { ...draft, id, space, isLeadSelfNamed, members };
}

/** A pool doesn't record who added a group, so it may have been the lead wherever the lead has added members. */
const mayHaveGroupsFromLead = ({ space, members }: Pool): boolean =>
  space !== undefined || members.some(({ isAddedByLead }) => isAddedByLead);

/**
 * Existing members keep their entries, and the first members of a new pool get the join time 0. A lead can add anyone,
 * so `isAddedByLead` hides a new member's personal absences from the lead.
 */
function withJoinTimes(
  members: readonly AccountId[],
  before: Pool | undefined,
  now: Instant,
  isAddedByLead: true | undefined,
): Pool['members'] {
  const formerMembers = new Map(before?.members.map((member) => [member.id, member]));
  return members.map((id) => formerMembers.get(id) ?? { id, joinedAt: before === undefined ? 0 : now, isAddedByLead });
}
