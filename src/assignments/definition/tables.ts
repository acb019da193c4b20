import { isDeepStrictEqual } from 'node:util';
import * as z from 'zod/mini';
import { type AuditEntry, auditKey, toAuditWrite } from '../../base/ledger/audit';
import { retryOnConflict } from '../../base/ledger/document';
import type { EntityWrite, Ports, StoreRef } from '../../base/ports';
import type { AccountId } from '../../base/shared/brand';
import { lazilyFor } from '../../base/shared/lazily';
import { type DeepReadonly, readOrThrow } from '../../base/shared/parse';
import { err, ok, type Result } from '../../base/shared/result';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { Project } from '../../clients/atlassian/jira/routing';
import type { Vocabulary } from '../../site/subjects/conditions/vocabulary';
import { namedSpacesIn } from '../../site/subjects/core/naming';
import { approvalsTestedBy, mapRuleIds } from '../core/choose/match';
import { fieldsTestedBy } from '../core/choose/tested-fields';
import { positionOf } from '../core/switches';
import {
  poolsOf,
  type RoutedSpace,
  type RoutingRule,
  routedSpace,
  type TableDraft,
  tableDraft,
} from '../schema/table-schema';
import { commitCatalog, loadCatalog, type RoutingCatalog } from './catalog';
import type { StagedPool } from './pools';
import { parseStoredSpace, type StoredSpace, spaceRef } from './space-row';
import { isServiceSpace } from './status-proposal';

const tableVersion = z.object({
  version: z.number(),
  savedAt: z.number(),
  savedBy: routedSpace.shape.savedBy,
  table: tableDraft,
});
const versionRow = z.object({ data: z.object({ v: z.literal(1), ...tableVersion.shape }) });

export type TableVersion = DeepReadonly<z.output<typeof tableVersion>>;
export type TableRefusal =
  | { readonly type: 'changed'; readonly by: AccountId | undefined; readonly version: number }
  | { readonly type: 'pool-gone' };

/** The facts about a space that come from Jira. */
type SpaceFacts = Pick<
  RoutedSpace,
  'id' | 'key' | 'siteUrl' | 'doneStatuses' | 'priorities' | 'flagField' | 'slaFields'
>;
/** `opened` is the version that was edited; 0 for the first. */
type SaveRequest = {
  readonly project: Project;
  readonly table: TableDraft;
  readonly opened: number;
  readonly by: AccountId;
  /** Applies only to the first version. */
  readonly isShadow?: boolean;
  readonly setupId?: string;
  /** Adds a new pool to the same commit. Returns undefined if the catalog can't take it. */
  readonly addPool?: (catalog: RoutingCatalog) => Promise<Omit<StagedPool, 'stored'> | undefined>;
};
/** If `isShadow` is undefined, the space keeps its shadow mode setting. */
type Switch = Pick<RoutedSpace, 'isOn' | 'isShadow'>;

export type Tables = {
  loadSpace(projectId: string): Promise<RoutedSpace | undefined>;
  /** Includes spaces where routing is turned off. */
  loadSpaces(): Promise<readonly RoutedSpace[]>;
  /** Sorted by name. */
  list(): Promise<readonly StoredSpace[]>;
  /** Returns the rules ready for matching, with the IDs of all names in them. */
  loadRules(space: Pick<RoutedSpace, 'id' | 'tableVersion'>): Promise<readonly RoutingRule[]>;
  /** Throws for a version that was never saved. */
  loadVersion(projectId: string, loadVersion: number): Promise<TableVersion>;
  fetchSpaceFacts(project: Project): Promise<SpaceFacts>;
  save(save: SaveRequest): Promise<Result<StoredSpace, TableRefusal>>;
  /** Undefined for a space without rules. */
  setSwitch(projectId: string, to: Switch, by: AccountId): Promise<StoredSpace | undefined>;
  /** Reads the key, statuses and priorities again. A space that Baton cannot see keeps its stored values. */
  refresh(projectId: string): Promise<void>;
};

type Deps = Pick<Ports, 'store' | 'clock' | 'correlation'> & {
  jira: Pick<Jira, 'fetchProject' | 'fetchStatuses' | 'fetchPriorities' | 'fetchRoutingFields' | 'fetchSiteUrl'>;
  vocabulary: Pick<Vocabulary, 'resolve' | 'refreshSpaces'>;
};

export function createTables({ store, clock, correlation, jira, vocabulary }: Deps): Tables {
  const read = ({ entity, key }: Required<StoreRef>): Promise<unknown> => store.getEntity(entity, key);

  async function find(projectId: string): Promise<StoredSpace | undefined> {
    const value = await read(spaceRef(projectId));
    return value === undefined ? undefined : parseStoredSpace(value);
  }

  async function list(): Promise<readonly StoredSpace[]> {
    const values = await store.getMany((await loadCatalog(store)).spaces.map(spaceRef));
    return [...values.values()].map(parseStoredSpace).sort((a, b) => a.name.localeCompare(b.name, 'en'));
  }

  // The meaning of a saved version never changes.
  const loadVersion: Tables['loadVersion'] = lazilyFor(
    async (projectId, number) =>
      readOrThrow(versionRow, await read(versionRef(projectId, number)), 'routing table').data,
  );

  const fetchSiteFacts = lazilyFor(() =>
    Promise.all([jira.fetchSiteUrl(), jira.fetchPriorities(), jira.fetchRoutingFields()]),
  );

  async function fetchSpaceFacts(project: Project): Promise<SpaceFacts> {
    const { id, key } = project;
    const [statuses, [siteUrl, priorities, { flagField, slaFields }]] = await Promise.all([
      jira.fetchStatuses(id),
      fetchSiteFacts(),
    ]);
    const doneStatuses = statuses.filter(({ category }) => category === 'done').map((each) => each.id);
    return {
      id,
      key,
      siteUrl,
      doneStatuses,
      priorities,
      flagField,
      slaFields: isServiceSpace(project) ? slaFields : undefined,
    };
  }

  async function saveOnce(
    save: SaveRequest,
    facts: SpaceFacts,
  ): Promise<Result<StoredSpace, TableRefusal> | undefined> {
    const { project, table, opened, by } = save;
    // The catalog is read first, because its version also guards the creation of the space's row.
    const loaded = await loadCatalog(store);
    const present = await find(project.id);
    const latest = present?.space.tableVersion ?? 0;
    if (latest !== opened) return err({ type: 'changed', by: present?.space.savedBy, version: latest });
    const { catalog, writes: along } = (await save.addPool?.(loaded)) ?? { catalog: loaded, writes: [] };
    const used = poolsOf(table.rules);
    if (!used.every((id) => catalog.pools.some((each) => each.id === id))) return err({ type: 'pool-gone' });

    const saved = { version: opened + 1, savedAt: clock.now(), savedBy: by, table };
    const { isOn, isShadow, since } = present?.space ?? { isOn: true, isShadow: save.isShadow, since: saved.savedAt };
    const approvals = approvalsTestedBy(table.rules);
    const space = {
      ...facts,
      isOn,
      isShadow,
      since,
      tableVersion: saved.version,
      savedBy: by,
      setupId: save.setupId,
      statusMap: table.statusMap,
      testsApprovals: approvals.length > 0 || undefined,
      testedFields: fieldsTestedBy(table.rules),
    };
    const next = { version: (present?.version ?? 0) + 1, name: project.name, space };
    const event = { type: 'routing-table.saved', space: space.key, version: saved.version, rules: table.rules.length };
    const writes = [...along, toWrite(next), toVersionWrite(space.id, saved), toAudit(next, by, event)];
    return (await commitCatalog(store, withApprovals(withUses(catalog, space.id, used), space.id, approvals), writes))
      ? ok(next)
      : undefined;
  }

  async function setSwitch(projectId: string, to: Switch, by: AccountId): Promise<StoredSpace | undefined> {
    const { stored } = await retryOnConflict(`space ${projectId}`, async () => {
      const present = await find(projectId);
      if (present === undefined) return { stored: present };
      const { isOn, isShadow = present.space.isShadow } = to;
      const space = { ...present.space, isOn, isShadow, since: present.space.isOn ? present.space.since : clock.now() };
      const [before, after] = [present.space, space].map(positionOf);
      if (before === after) return { stored: present };
      const next = { ...present, version: present.version + 1, space };
      const audit = toAudit(next, by, { type: 'routing.switched', space: space.key, before, after });
      return (await store.commit([toWrite(next), audit])) === 'committed' ? { stored: next } : undefined;
    });
    return stored;
  }

  async function refresh(projectId: string): Promise<void> {
    const project = await jira.fetchProject(projectId);
    if (project === undefined) return;
    const facts = await fetchSpaceFacts(project);
    await retryOnConflict(`space ${projectId}`, async () => {
      const present = await find(projectId);
      if (present === undefined) return true;
      const { tableVersion: current, testedFields: known } = present.space;
      const testedFields = known ?? fieldsTestedBy((await loadVersion(projectId, current)).table.rules);
      const next = { ...present, name: project.name, space: { ...present.space, ...facts, testedFields } };
      if (JSON.stringify(next) === JSON.stringify(present)) return true;
      return (await store.commit([toWrite({ ...next, version: next.version + 1 })])) === 'committed' || undefined;
    });
    await refreshNamedSpaces(projectId);
  }

  /** Adds IDs and up-to-date keys to the spaces named in the current rules. */
  async function refreshNamedSpaces(projectId: string): Promise<void> {
    const present = await find(projectId);
    if (present === undefined) return;
    const { table, ...saved } = await loadVersion(projectId, present.space.tableVersion);
    const rules = await vocabulary.refreshSpaces(table.rules, mapRuleIds);
    if (isDeepStrictEqual(namedSpacesIn(rules, mapRuleIds), namedSpacesIn(table.rules, mapRuleIds))) return;
    await store.commit([{ ...toVersionWrite(projectId, { ...saved, table: { ...table, rules } }), ifVersion: 1 }]);
  }

  function toWrite({ version: next, name, space }: StoredSpace): EntityWrite {
    const attributes = { version: next, state: space.isOn ? 'on' : 'off', space: space.id, savedAt: clock.now() };
    const value = { ...attributes, data: { v: 1, name, space } };
    return { ...spaceRef(space.id), value, ifVersion: next === 1 ? undefined : next - 1 };
  }

  function toAudit(
    { version: sequence, space }: StoredSpace,
    actor: AccountId,
    event: AuditEntry['event'],
  ): EntityWrite {
    const record = spaceRef(space.id).key;
    return toAuditWrite({ record, sequence, at: clock.now(), actor, list: 'settings', correlation, event });
  }

  return {
    loadSpace: async (projectId) => (await find(projectId))?.space,
    loadSpaces: async () => (await list()).map(({ space }) => space),
    list,
    async loadRules(space) {
      const { table, savedBy } = await loadVersion(space.id, space.tableVersion);
      return vocabulary.resolve(table.rules, mapRuleIds, savedBy);
    },
    loadVersion,
    fetchSpaceFacts,
    async save(save) {
      const facts = await fetchSpaceFacts(save.project);
      return retryOnConflict(`space ${facts.id}`, () => saveOnce(save, facts));
    },
    setSwitch,
    refresh,
  };
}

const versionRef = (projectId: string, version: number): Required<StoreRef> => ({
  entity: 'routing-table',
  key: auditKey(`rules-${projectId}`, version),
});

const toVersionWrite = (space: string, saved: TableVersion): EntityWrite => ({
  ...versionRef(space, saved.version),
  value: { version: 1, state: 'version', space, savedAt: saved.savedAt, data: { v: 1, ...saved } },
});

const withUses = (catalog: RoutingCatalog, space: string, used: readonly string[]): RoutingCatalog => ({
  ...catalog,
  spaces: [...new Set([...catalog.spaces, space])],
  pools: catalog.pools.map((pool) => {
    const others = pool.spaces.filter((each) => each !== space);
    return { ...pool, spaces: used.includes(pool.id) ? [...others, space] : others };
  }),
});

function withApprovals(catalog: RoutingCatalog, space: string, tested: readonly string[]): RoutingCatalog {
  const entries = Object.entries({ ...catalog.approvals, [space]: tested }).filter(([, ids]) => ids.length > 0);
  return { ...catalog, approvals: entries.length === 0 ? undefined : Object.fromEntries(entries) };
}
