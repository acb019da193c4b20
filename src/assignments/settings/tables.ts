import { isDeepStrictEqual } from 'node:util';
import * as z from 'zod/mini';
import { type Answer, answered, refused, refusedFor } from '../../base/shared/answer';
import { unlessTransient } from '../../base/shared/errors';
import { inParallel } from '../../base/shared/parallel';
import { cutIssues } from '../../base/shared/parse';
import { err } from '../../base/shared/result';
import type { Project } from '../../clients/atlassian/jira/routing';
import { call, parsedLater } from '../../features/call';
import { refuseOlderVersion } from '../../site/people/newer-version';
import { type FieldUsage, findNewFieldFaults } from '../../site/subjects/fields/field-problems';
import { mapRuleIds } from '../core/choose/match';
import { isUsableIn } from '../core/choose/usable';
import { parseTableDraft } from '../definition/check/drafts';
import { checkReferences, fieldUsageOf } from '../definition/check/references';
import type { WarningOccasion } from '../definition/check/warnings';
import { refreshRuleValues } from '../definition/rule-values';
import type { StoredSpace } from '../definition/space-row';
import { proposeStatusMap } from '../definition/status-proposal';
import type { TableVersion } from '../definition/tables';
import { MAX_RULES } from '../schema/limits';
import type { RoutingWarning, TableDraft } from '../schema/table-schema';
import { runBackTest } from './back-test';
import { findNewChannelWarnings } from './channel-notes';
import type {
  BackTestView,
  RoutingCheck,
  RuleCounts,
  SpaceSummary,
  TableInput,
  TableVersionView,
  TableView,
} from './contract';
import type { SettingsCaller, SettingsDeps } from './deps';
import { previewSwitch } from './switch-preview';

export const spaceName = z.string().check(z.regex(/^\w{1,255}$/, 'must be the key or ID of a space'));
const version = z.int().check(z.minimum(0));
const spaceInput = z.object({ space: spaceName });
const getInput = z.object({ space: spaceName, version: z.optional(version) });
const versionsInput = z.object({ space: spaceName, before: z.optional(version) });
const draftInput = z.object({ space: spaceName, table: parsedLater<TableInput>() });
const shadow = { isShadow: z.optional(z.boolean()) };
const saveInput = z.object({ ...draftInput.shape, ...shadow, version, isImport: z.optional(z.boolean()) });
const switchInput = z.object({ space: spaceName, isOn: z.boolean(), ...shadow });

const limits = { rules: MAX_RULES };

const PAGE_SIZE = 20;

const NOT_ADMIN = refused('Only an admin of this space or a Jira admin can do this.');
export const HIDDEN = refused(
  'Baton can’t open this space. Check that it exists, and give Baton the “Browse projects” permission there.',
  'space',
);
const POOL_GONE = refused('A pool in these rules was just archived. Choose another one.', 'rules');

/** `isHidden` means that Baton has lost access to the space. Its rules can still be read and turned off. */
type Space = Project & { readonly isHidden?: true };

/** What the editor of the rules shares with the setup. */
export function createTableAccess(deps: SettingsDeps) {
  const { jira, routingRights, pools, tables, vocabulary } = deps;

  /** Refuses callers who don't administer the space. `input.space` is the ID or key of a Jira project. */
  const asSpaceAdmin =
    <Input extends { space: string }, T>(
      run: (space: Space, input: Input, caller: SettingsCaller) => Promise<Answer<T>>,
    ) =>
    async (input: Input, caller: SettingsCaller): Promise<Answer<T>> => {
      const space = (await jira.fetchProject(input.space)) ?? (await loadHiddenSpace(input.space));
      if (!(await routingRights.mayEditTable(space?.id ?? input.space))) return NOT_ADMIN;
      return space === undefined ? HIDDEN : run(space, input, caller);
    };

  async function loadHiddenSpace(idOrKey: string): Promise<Space | undefined> {
    const found = (await tables.list()).find(({ space }) => [space.id, space.key].includes(idOrKey));
    return found && { id: found.space.id, key: found.space.key, name: found.name, isHidden: true };
  }

  async function loadSavedUsage(id: string): Promise<FieldUsage | undefined> {
    const space = await tables.loadSpace(id);
    return space && fieldUsageOf(space, (await tables.loadVersion(id, space.tableVersion)).table.rules);
  }

  /**
   * Parses and checks draft rules, and adds the IDs of the names in their conditions. `newPool` is a pool that will be
   * saved with them. An import isn't refused for problems with Jira fields, because its plan warns about them.
   */
  async function checkTable(
    { id, key }: Space,
    input: unknown,
    { newPool, isImport }: { newPool?: string; isImport?: boolean } = {},
  ): Promise<ReturnType<typeof parseTableDraft>> {
    const usable = (await pools.list()).filter((pool) => isUsableIn(pool, id));
    const poolIds = usable.map((pool) => pool.id).concat(newPool ?? []);
    const table = parseTableDraft(input, poolIds);
    if (!table.ok) return table;
    const faults = [...(await checkReferences(deps, { id, key }, table.value.rules))];
    if (!isImport) {
      const usage = fieldUsageOf({ id, key }, table.value.rules);
      faults.push(...(await findNewFieldFaults(deps.fieldList, usage, () => loadSavedUsage(id))));
    }
    if (faults.length > 0) return err(cutIssues(faults));
    const stored = await tables.loadSpace(id);
    const former = stored === undefined ? [] : (await tables.loadVersion(id, stored.tableVersion)).table.rules;
    const withNames = await vocabulary.resolveDraft(table.value.rules, mapRuleIds, stored?.savedBy);
    const rules = await refreshRuleValues(deps, id, withNames, former);
    const resolved = parseTableDraft({ ...table.value, rules }, poolIds);
    // If adding the IDs makes the table too large, save it without them. The names are then resolved on each use.
    return resolved.ok ? resolved : table;
  }

  async function loadView(project: Space, wantedVersion?: number): Promise<Answer<TableView>> {
    const { id, key, name } = project;
    const [stored, statuses] = await Promise.all([tables.loadSpace(id), jira.fetchStatuses(id)]);
    const space = {
      id,
      key,
      name,
      isOn: stored?.isOn ?? false,
      isShadow: stored?.isShadow,
      version: stored?.tableVersion ?? 0,
    };
    const shown = wantedVersion ?? space.version;
    if (shown > space.version) return refused(`The rules of ${key} have no version ${shown}.`, 'version');
    const proposedStatusMap = proposeStatusMap(project, statuses);
    if (shown === 0) return answered({ space, statuses, proposedStatusMap, table: { rules: [], statusMap: {} } });
    const saved = await tables.loadVersion(id, shown);
    const renamed =
      stored && shown === stored.tableVersion ? await unlessTransient(tables.refreshValues(stored)) : undefined;
    const table = { ...saved.table, rules: renamed ?? saved.table.rules };
    return answered({ space, statuses, proposedStatusMap, table, saved: toVersionView(saved) });
  }

  return { asSpaceAdmin, checkTable, loadView };
}

/** The calls for the editor of a space's routing rules. */
export function createTableCalls(deps: SettingsDeps) {
  const { jira, routingRights, tables, warnings, profiles, assignments, metrics } = deps;
  const { asSpaceAdmin, checkTable, loadView } = createTableAccess(deps);

  const findWarnings = async (
    space: Space,
    table: TableDraft,
    occasion: WarningOccasion,
    caller: SettingsCaller,
  ): Promise<readonly RoutingWarning[]> => [
    ...(await findNewChannelWarnings(deps.pools, space.id, table, (pool) =>
      routingRights.mayEditPool(caller.accountId, pool),
    )),
    ...(await warnings.findForTable(space, table, occasion, caller.accountId)),
  ];

  return {
    /** Spaces that have rules. Only for Jira admins. */
    'routing/spaces': call({
      access: 'shared',
      run: async (): Promise<Answer<readonly SpaceSummary[]>> =>
        (await routingRights.isAdmin())
          ? answered((await tables.list()).map(toSummary))
          : refused('Only a Jira admin can list all spaces.'),
    }),

    'routing/get': call({
      access: 'shared',
      input: getInput,
      run: asSpaceAdmin((space, input) => loadView(space, input.version)),
    }),

    /** Up to 20 versions below `before`, the newest first. */
    'routing/versions': call({
      access: 'shared',
      input: versionsInput,
      run: asSpaceAdmin(
        async ({ id }, { before = Number.POSITIVE_INFINITY }): Promise<Answer<readonly TableVersionView[]>> => {
          const newest = Math.min((await tables.loadSpace(id))?.tableVersion ?? 0, before - 1);
          const numbers = Array.from({ length: Math.min(PAGE_SIZE, newest) }, (_, index) => newest - index);
          return answered((await inParallel(numbers, (each) => tables.loadVersion(id, each))).map(toVersionView));
        },
      ),
    }),

    /** Empty unless the caller can see every work item that was counted. */
    'routing/counts': call({
      access: 'shared',
      input: spaceInput,
      run: asSpaceAdmin(async ({ id, key }, _input, { accountId }): Promise<Answer<RuleCounts>> => {
        const seesAll = (await jira.mayBrowse(key, accountId)) === true && (await jira.isBrowsedAsWhole(key));
        return answered(seesAll ? await metrics.loadRuleCounts(id) : { rules: [] });
      }),
    }),

    'routing/check': call({
      access: 'shared',
      input: draftInput,
      limits,
      run: asSpaceAdmin(async (space, input, caller): Promise<Answer<RoutingCheck>> => {
        if (space.isHidden) return answered({ faults: [], warnings: [{ field: 'space', text: HIDDEN.error }] });
        const table = await checkTable(space, input.table);
        if (!table.ok) return answered({ faults: table.error, warnings: [] });
        return answered({ faults: [], warnings: await findWarnings(space, table.value, 'draft', caller) });
      }),
    }),

    /**
     * `version` is the space's version when the editor opened. The first save turns routing on, or starts shadow mode.
     */
    'routing/save': call({
      access: 'shared',
      input: saveInput,
      limits,
      run: asSpaceAdmin(
        async (project, input, { accountId: by }): Promise<Answer<TableView & Pick<RoutingCheck, 'warnings'>>> => {
          if (project.isHidden) return HIDDEN;
          const table = await checkTable(project, input.table, { isImport: input.isImport });
          if (!table.ok) return refusedFor(table.error);
          // Call Jira before saving, so that a Jira failure cannot make a successful save look like a failed one.
          const [found, statuses] = await Promise.all([
            findWarnings(project, table.value, 'save', { accountId: by }),
            jira.fetchStatuses(project.id),
          ]);
          const former = await tables.loadSpace(project.id);
          const stored = await tables.save({
            project,
            table: table.value,
            opened: input.version,
            by,
            isShadow: input.isShadow,
          });
          if (!stored.ok) {
            if (stored.error.type === 'pool-gone') return POOL_GONE;
            return refuseOlderVersion(profiles, { ...stored.error, field: 'version', viewer: by });
          }
          // Assignments store a progress that comes from the status map. If the map has changed, `reads` has the
          // review read their work items from Jira again.
          const isRemapped = former !== undefined && !isDeepStrictEqual(former.statusMap, table.value.statusMap);
          await assignments.queueReview({ space: project.id }, { reads: isRemapped || undefined });
          const space = toSummary(stored.value);
          const saved = toVersionView(await tables.loadVersion(space.id, space.version));
          const proposedStatusMap = proposeStatusMap(project, statuses);
          return answered({ space, statuses, proposedStatusMap, table: table.value, saved, warnings: found });
        },
      ),
    }),

    /** Turning routing off withdraws open offers. */
    'routing/switch': call({
      access: 'shared',
      input: switchInput,
      run: asSpaceAdmin(async ({ id, key, isHidden }, to, { accountId }): Promise<Answer<SpaceSummary>> => {
        if (isHidden && to.isOn) return HIDDEN;
        const stored = await tables.setSwitch(id, to, accountId);
        if (stored === undefined) return refused(`${key} has no rules yet. Publish rules to start routing.`);
        await assignments.queueReview({ space: id });
        return answered(toSummary(stored));
      }),
    }),

    /** Like `switches/preview`, but also available to the admins of the space. */
    'routing/preview-switch': call({
      access: 'shared',
      input: spaceInput,
      run: asSpaceAdmin(async ({ id }) => answered(await previewSwitch(deps, { kind: 'space', id }))),
    }),

    'routing/test': call({
      access: 'shared',
      input: draftInput,
      limits,
      run: asSpaceAdmin(async (space, input, caller): Promise<Answer<BackTestView>> => {
        if (space.isHidden) return HIDDEN;
        const table = await checkTable(space, input.table);
        return table.ok ? runBackTest(deps, space, table.value, caller.accountId) : refusedFor(table.error);
      }),
    }),
  };
}

export type TableCalls = ReturnType<typeof createTableCalls>;

const toSummary = ({ name, space: { id, key, isOn, isShadow, tableVersion } }: StoredSpace): SpaceSummary => ({
  id,
  key,
  name,
  isOn,
  isShadow,
  version: tableVersion,
});

const toVersionView = ({ table: _table, ...saved }: TableVersion): TableVersionView => saved;
