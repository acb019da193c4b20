import { isDeepStrictEqual } from 'node:util';
import * as z from 'zod/mini';
import type { EntityWrite, Ports, StoreRef } from '../../base/ports';
import { type AuditEntry, auditKey, toAuditWrite } from '../../base/runtime/audit';
import { retryOnConflict } from '../../base/runtime/document';
import type { AccountId } from '../../base/shared/brand';
import { lazilyFor } from '../../base/shared/lazily';
import { withoutNewer } from '../../base/shared/newer-rows';
import { type DeepReadonly, readOrThrow } from '../../base/shared/parse';
import { err, ok, type Result } from '../../base/shared/result';
import { isSameJson } from '../../base/shared/same-json';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { Project } from '../../clients/atlassian/jira/routing';
import { confirmDeletedFields } from '../../site/subjects/conditions/deleted-fields';
import type { Vocabulary } from '../../site/subjects/conditions/vocabulary';
import type { SubjectFacts } from '../../site/subjects/core/model';
import { withShownIds } from '../../site/subjects/core/naming';
import { approvalsTestedBy, mapRuleIds } from '../core/choose/match';
import { fieldsTestedBy, testedSinceAfter } from '../core/choose/tested-fields';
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
import { loadSkillMapper, type RuleValueDeps, refreshRuleValues } from './rule-values';
import { parseStoredSpace, type StoredSpace, spaceRef } from './space-row';
import { isServiceSpace } from './status-proposal';

/**
 * Stores the routing rules of each space. Every save adds a row with that version of the rules. The space's own row has
 * the current `tableVersion`, the switch (on, off, or shadow mode, which only records choices), and facts copied from
 * Jira. A save commits both rows with the catalog, so no rule can refer to an archived pool.
 */

const tableVersion = z.object({
  version: z.number(),
  savedAt: z.number(),
  savedBy: routedSpace.shape.savedBy,
  table: tableDraft,
});
const versionRow = z.object({ data: z.object({ v: z.literal([1, 2, 3]), ...tableVersion.shape }) });

export type TableVersion = DeepReadonly<z.output<typeof tableVersion>>;
export type TableRefusal =
  | { readonly type: 'changed'; readonly by: AccountId | undefined; readonly version: number }
  | { readonly type: 'pool-gone' };

/** The facts about a space that come from Jira. */
type SpaceFacts = Pick<
  RoutedSpace,
  'id' | 'key' | 'siteUrl' | 'doneStatuses' | 'priorities' | 'priorityIds' | 'flagField' | 'slaFields'
>;
/** `opened` is the version that was edited; 0 for the first. */
type SaveRequest = {
  readonly project: Project;
  readonly table: TableDraft;
  readonly opened: number;
  readonly by: AccountId;
  /** Applies only to the first version. */
  readonly isShadow?: boolean;
  /** The ID of the request from "Set up routing", by which a repeat of that request is recognized. */
  readonly setupId?: string;
  /** Adds a new pool to the same commit. Returns undefined if the catalog can't take it. */
  readonly addPool?: (catalog: RoutingCatalog) => Promise<Omit<StagedPool, 'stored'> | undefined>;
};
/** If `isShadow` is undefined, the space keeps its shadow mode setting. */
type Switch = Pick<RoutedSpace, 'isOn' | 'isShadow'>;

type CurrentRules = Pick<RoutedSpace, 'id' | 'tableVersion'>;

export type Tables = {
  loadSpace(projectId: string): Promise<RoutedSpace | undefined>;
  /** Includes spaces where routing is turned off, but none in a newer format. */
  loadSpaces(): Promise<readonly RoutedSpace[]>;
  /** Like `loadSpaces`, but throws if one is in a newer format. */
  loadEverySpace(): Promise<readonly RoutedSpace[]>;
  /** Sorted by name. Leaves out those in a newer format. */
  list(): Promise<readonly StoredSpace[]>;
  /** Returns the rules ready for matching, with the IDs of all names in them. */
  loadRules(space: CurrentRules): Promise<readonly RoutingRule[]>;
  /** Throws for a version that was never saved. */
  loadVersion(projectId: string, version: number): Promise<TableVersion>;
  fetchSpaceFacts(project: Project): Promise<SpaceFacts>;
  save(save: SaveRequest): Promise<Result<StoredSpace, TableRefusal>>;
  /** Undefined for a space without rules. */
  setSwitch(projectId: string, to: Switch, by: AccountId): Promise<StoredSpace | undefined>;
  /** Reads the key, statuses and priorities again. A space that Baton cannot see keeps its stored values. */
  refresh(projectId: string): Promise<void>;
  /** Fills in the IDs and current names of the list values in the current rules, and returns the rules. */
  refreshValues(space: CurrentRules): Promise<readonly RoutingRule[]>;
  /** Saves the IDs that these work items show for the list values in the current rules. */
  addShownIds(space: CurrentRules, items: readonly SubjectFacts[]): Promise<void>;
};

type RoutingFields = Awaited<ReturnType<Jira['fetchRoutingFields']>>;

type Deps = Pick<Ports, 'store' | 'clock' | 'correlation'> &
  RuleValueDeps & {
    jira: Pick<
      Jira,
      'fetchProject' | 'fetchStatuses' | 'fetchPriorities' | 'fetchRoutingFields' | 'fetchSiteUrl' | 'fetchQueryErrors'
    >;
    vocabulary: Pick<Vocabulary, 'resolve' | 'refreshSpaces'>;
  };

/** Each version of the rules has a row of its own, so the version of that row never goes up. */
const RULES_ROW_VERSION = 1;

export function createTables({ store, clock, correlation, jira, vocabulary, pools }: Deps): Tables {
  const read = ({ entity, key }: Required<StoreRef>): Promise<unknown> => store.getEntity(entity, key);

  async function find(projectId: string): Promise<StoredSpace | undefined> {
    const value = await read(spaceRef(projectId));
    return value === undefined ? undefined : parseStoredSpace(value);
  }

  async function loadSpaceRows(): Promise<readonly unknown[]> {
    return [...(await store.getMany((await loadCatalog(store)).spaces.map(spaceRef))).values()];
  }

  const list: Tables['list'] = async () => withoutNewer(await loadSpaceRows(), parseStoredSpace).sort(byName);

  // The meaning of a saved version never changes.
  const loadVersion: Tables['loadVersion'] = lazilyFor(readVersion);

  async function readVersion(projectId: string, number: number): Promise<TableVersion> {
    return readOrThrow(versionRow, await read(versionRef(projectId, number)), 'routing table').data;
  }

  const fetchSiteFacts = lazilyFor(() =>
    Promise.all([jira.fetchSiteUrl(), jira.fetchPriorities(), jira.fetchRoutingFields()]),
  );

  async function fetchSpaceFacts(project: Project): Promise<SpaceFacts> {
    const { id, key } = project;
    const [statuses, [siteUrl, priorities, listed]] = await Promise.all([jira.fetchStatuses(id), fetchSiteFacts()]);
    const { flagField, slaFields } = await addUnlistedFields(id, listed);
    const doneStatuses = statuses.filter(({ category }) => category === 'done').map((each) => each.id);
    return {
      id,
      key,
      siteUrl,
      doneStatuses,
      priorities: priorities.map(({ name }) => name),
      priorityIds: priorities.map((priority) => priority.id),
      flagField,
      slaFields: isServiceSpace(project) ? slaFields : undefined,
    };
  }

  /** Keeps the fields that the space already uses, and that still exist although Jira has stopped listing them. */
  async function addUnlistedFields(projectId: string, listed: RoutingFields): Promise<RoutingFields> {
    const known = (await find(projectId))?.space;
    const unlistedSlas = known?.slaFields?.filter((id) => !listed.slaFields.includes(id)) ?? [];
    const deleted = await confirmDeletedFields(jira, unlistedSlas, 'asApp');
    return {
      flagField: listed.flagField ?? known?.flagField,
      slaFields: [...listed.slaFields, ...unlistedSlas.filter((id) => !deleted.includes(id))],
    };
  }

  /** Returns undefined if another write came first. */
  async function saveOnce(
    save: SaveRequest,
    facts: SpaceFacts,
  ): Promise<Result<StoredSpace, TableRefusal> | undefined> {
    const { project, table, opened, by } = save;
    // The catalog is read first, because its version also guards the creation of the space's row.
    const loaded = await loadCatalog(store);
    const existing = await find(project.id);
    const latest = existing?.space.tableVersion ?? 0;
    if (latest !== opened) return err({ type: 'changed', by: existing?.space.savedBy, version: latest });
    const { catalog, writes: poolWrites } = (await save.addPool?.(loaded)) ?? { catalog: loaded, writes: [] };
    const usedPools = poolsOf(table.rules);
    if (!usedPools.every((id) => catalog.pools.some((each) => each.id === id))) return err({ type: 'pool-gone' });

    const saved = { version: opened + 1, savedAt: clock.now(), savedBy: by, table };
    const { isOn, isShadow, since } = existing?.space ?? { isOn: true, isShadow: save.isShadow, since: saved.savedAt };
    const approvals = approvalsTestedBy(table.rules);
    const space = {
      ...facts,
      isOn,
      isShadow,
      since,
      tableVersion: saved.version,
      savedBy: by,
      savedAt: saved.savedAt,
      setupId: save.setupId,
      statusMap: table.statusMap,
      testsApprovals: approvals.length > 0 || undefined,
      testedFields: fieldsTestedBy(table.rules),
      testedSince: testedSinceAfter(existing?.space, table.rules, saved.version),
    };
    const next = { version: (existing?.version ?? 0) + 1, name: project.name, space };
    const event = { type: 'routing-table.saved', space: space.key, version: saved.version, rules: table.rules.length };
    const writes = [...poolWrites, toSpaceWrite(next), toVersionWrite(space.id, saved), toAudit(next, by, event)];
    const nextCatalog = withTestedApprovals(withPoolUses(catalog, space.id, usedPools), space.id, approvals);
    const isCommitted = await commitCatalog(store, nextCatalog, writes);
    return isCommitted ? ok(next) : undefined;
  }

  async function setSwitch(projectId: string, to: Switch, by: AccountId): Promise<StoredSpace | undefined> {
    // The result is wrapped in an object, because undefined would ask for another attempt.
    const { stored } = await retryOnConflict(`space ${projectId}`, async () => {
      const existing = await find(projectId);
      if (existing === undefined) return { stored: existing };
      const { isOn, isShadow = existing.space.isShadow } = to;
      // `since` is when routing was last turned on. Older work items are routed only on request.
      const since = existing.space.isOn ? existing.space.since : clock.now();
      const space = { ...existing.space, isOn, isShadow, since };
      const before = positionOf(existing.space);
      const after = positionOf(space);
      if (before === after) return { stored: existing };
      const next = { ...existing, version: existing.version + 1, space };
      const audit = toAudit(next, by, { type: 'routing.switched', space: space.key, before, after });
      return (await store.commit([toSpaceWrite(next), audit])) === 'committed' ? { stored: next } : undefined;
    });
    return stored;
  }

  async function refresh(projectId: string): Promise<void> {
    const project = await jira.fetchProject(projectId);
    if (project === undefined) return;
    const facts = await fetchSpaceFacts(project);
    await retryOnConflict(`space ${projectId}`, async () => {
      const existing = await find(projectId);
      if (existing === undefined) return true;
      // Only in format 1 and earlier (no longer written), a row lacks `testedFields`. It gets them here.
      const testedFields =
        existing.space.testedFields ??
        fieldsTestedBy((await loadVersion(projectId, existing.space.tableVersion)).table.rules);
      const next = { ...existing, name: project.name, space: { ...existing.space, ...facts, testedFields } };
      if (isSameJson(next, existing)) return true;
      return (await store.commit([toSpaceWrite({ ...next, version: next.version + 1 })])) === 'committed' || undefined;
    });
    await refreshNamedSpaces(projectId);
  }

  /** Adds IDs and up-to-date keys to the spaces named in the current rules. */
  async function refreshNamedSpaces(projectId: string): Promise<void> {
    const existing = await find(projectId);
    if (existing !== undefined)
      await amendRules(existing.space, (rules) => vocabulary.refreshSpaces(rules, mapRuleIds));
  }

  /** Rewrites a saved version with IDs and names that leave its meaning as it is. Returns the new rules. */
  async function amendRules(
    { id, tableVersion }: CurrentRules,
    amend: (rules: readonly RoutingRule[]) => Promise<readonly RoutingRule[]>,
  ): Promise<readonly RoutingRule[]> {
    const { table, ...saved } = await readVersion(id, tableVersion);
    const rules = await amend(table.rules);
    // The round trip through JSON drops undefined members, as the store does.
    const [before, after] = JSON.parse(JSON.stringify([table.rules, rules]));
    if (isDeepStrictEqual(before, after)) return rules;
    await store.commit([
      { ...toVersionWrite(id, { ...saved, table: { ...table, rules } }), ifVersion: RULES_ROW_VERSION },
    ]);
    return rules;
  }

  async function addShownIds(space: CurrentRules, items: readonly SubjectFacts[]): Promise<void> {
    const { rules: loaded } = (await loadVersion(space.id, space.tableVersion)).table;
    const mapSkills = await loadSkillMapper(pools, loaded);
    function complete(rules: readonly RoutingRule[]): readonly RoutingRule[] {
      const withConditionIds = withShownIds(rules, mapRuleIds, items) ?? rules;
      return withShownIds(withConditionIds, mapSkills, items) ?? withConditionIds;
    }
    if (complete(loaded) !== loaded) await amendRules(space, async (rules) => complete(rules));
  }

  function toSpaceWrite({ version: next, name, space }: StoredSpace): EntityWrite {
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
    loadEverySpace: async () =>
      (await loadSpaceRows())
        .map(parseStoredSpace)
        .sort(byName)
        .map(({ space }) => space),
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
    refreshValues: (space) =>
      amendRules(space, (rules) => refreshRuleValues({ vocabulary, pools }, space.id, rules, rules)),
    addShownIds,
  };
}

const byName = (a: StoredSpace, b: StoredSpace): number => a.name.localeCompare(b.name, 'en');

const versionRef = (projectId: string, version: number): Required<StoreRef> => ({
  entity: 'routing-table',
  key: auditKey(`rules-${projectId}`, version),
});

const toVersionWrite = (space: string, saved: TableVersion): EntityWrite => ({
  ...versionRef(space, saved.version),
  value: { version: RULES_ROW_VERSION, state: 'version', space, savedAt: saved.savedAt, data: { v: 3, ...saved } },
});

const withPoolUses = (catalog: RoutingCatalog, space: string, usedPools: readonly string[]): RoutingCatalog => ({
  ...catalog,
  spaces: [...new Set([...catalog.spaces, space])],
  pools: catalog.pools.map((pool) => {
    const others = pool.spaces.filter((each) => each !== space);
    return { ...pool, spaces: usedPools.includes(pool.id) ? [...others, space] : others };
  }),
});

function withTestedApprovals(catalog: RoutingCatalog, space: string, tested: readonly string[]): RoutingCatalog {
  const entries = Object.entries({ ...catalog.approvals, [space]: tested }).filter(([, ids]) => ids.length > 0);
  return { ...catalog, approvals: entries.length === 0 ? undefined : Object.fromEntries(entries) };
}
