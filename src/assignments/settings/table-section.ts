import * as z from 'zod/mini';
import type { Clock } from '../../base/ports';
import { isTimeUp } from '../../base/runtime/time-left';
import { type Answer, answered, refusedFor } from '../../base/shared/answer';
import { unlessTransient } from '../../base/shared/errors';
import { lazily } from '../../base/shared/lazily';
import { isSameName } from '../../base/shared/names';
import { inParallelUpTo } from '../../base/shared/parallel';
import { parseOrThrow } from '../../base/shared/parse';
import type { ApprovalFacts } from '../../features/approval-facts';
import type { ItemName } from '../../features/site-file/file-schema';
import { isImportedEarlier, isSameValue, type Section, turnsOnIf } from '../../features/site-file/section';
import type { Vocabulary } from '../../site/subjects/conditions/vocabulary';
import { definitionsIn, mapDefinitions } from '../../site/subjects/core/approval-fact';
import { idsNamed, withoutIds } from '../../site/subjects/core/naming';
import type { PinnedJira } from '../../site/subjects/reading/language';
import { mapRuleIds } from '../core/choose/match';
import { withoutSkillIds } from '../core/choose/skills';
import { isUsableIn } from '../core/choose/usable';
import type { SwitchPosition } from '../core/codes';
import { positionOf } from '../core/switches';
import { parseTableDraft } from '../definition/check/drafts';
import { fieldUsageOf } from '../definition/check/references';
import type { Pools } from '../definition/pools';
import type { Tables } from '../definition/tables';
import { type RoutedSpace, type TableDraft, tableDraft } from '../schema/table-schema';
import type { Schedules } from '../store/schedules';
import { findNewChannelWarnings } from './channel-notes';
import type { SettingsCaller } from './deps';
import { MAX_CONCURRENT, POOL, POSITION_TEXTS, SCHEDULE, SHIFTS, switchShape } from './site-file';
import type { TableCalls } from './tables';

/** Exports and imports routing rules. `site-file.ts` explains the terms. */

type Deps = {
  clock: Clock;
  jira: Pick<PinnedJira, 'fetchProjectsById' | 'fetchStatuses' | 'fetchFieldValues' | 'pinnedLanguage'>;
  pools: Pools;
  tables: Tables;
  schedules: Schedules;
  approvalFacts: ApprovalFacts;
};
type Named = { readonly id: string; readonly name: string };
const DEFINITION = 'definition';

const exportedTable = z.extend(tableDraft, switchShape);

/** Each item is named after its space's key, and refers to pools, statuses and approvals by name instead of by ID. */
export const tableSection = (
  { clock, jira, pools, tables, schedules, approvalFacts }: Deps,
  vocabulary: Vocabulary,
  calls: TableCalls,
): Section => ({
  kind: 'routing',

  items: () => exportTables({ clock, jira, pools, tables, approvalFacts }),

  async plan({ name: space, value }, { caller, references, earlier }) {
    const { position: positionInFile, ...tableWithNames } = await references.resolvePeopleAndFields(
      parseOrThrow(exportedTable, value, 'routing'),
      [{ key: space }],
    );
    const view = await calls['routing/get'](caller, { space });
    if (!view.ok) {
      references.missing.push({ kind: 'space', name: space });
      return view;
    }
    // Items that are imported before this one may not exist yet, so their names stand in for their IDs.
    const importedEarlier = (wanted: string) =>
      earlier.filter(({ kind }) => kind === wanted).map(({ name }) => ({ id: name, name }));
    const referable = {
      pool: [...(await pools.list()).filter((each) => isUsableIn(each, view.value.space.id)), ...importedEarlier(POOL)],
      status: view.value.statuses,
      definition: [...(await approvalFacts.list()), ...importedEarlier(DEFINITION)],
    };
    const dictionary = await vocabulary.fetchDraftDictionary(
      Object.keys(tableWithNames.statusMap).length > 0 ? ['status'] : [],
    );
    const tableWithIds = translate(tableWithNames, (kind, name) => {
      const ids = kind === 'status' ? idsNamed(dictionary, { field: kind, names: [name] }) : [];
      const found = referable[kind].filter((each) => isSameName(each.name, name) || ids.includes(each.id));
      if (found.length === 0) references.missing.push({ kind, name });
      return found.map(({ id }) => id);
    });
    const table = parseTableDraft(
      tableWithIds,
      referable.pool.map(({ id }) => id),
    );
    if (!table.ok) return refusedFor(table.error);
    await references.noteFieldWarnings(fieldUsageOf(view.value.space, table.value.rules));

    const { version } = view.value.space;
    const before = version === 0 ? undefined : positionOf(view.value.space);
    const position = positionInFile ?? before ?? 'on';
    const save = (): Promise<Answer<unknown>> =>
      saveTable(calls, caller, { space, version, table: table.value, position });
    const rules = withoutIds(view.value.table.rules, mapRuleIds).map(withoutSkillIds);
    const present = before && { ...view.value.table, rules, position: before };
    const unscheduled = await findPoolsWithoutSchedule({ pools, schedules }, tableWithNames, earlier);
    // Only Jira admins import, and they may edit every pool.
    const newChannels = await findNewChannelWarnings(pools, view.value.space.id, table.value, async () => true);
    const notes = [
      `Routing in ${space} is ${POSITION_TEXTS[position]}.`,
      ...unscheduled.map((pool) => `${pool} needs an on-call schedule. Add one under Pools.`),
      ...new Set(newChannels.map(({ text }) => text)),
    ];
    const turnsOn = position === 'on' ? listTurnedOn(space, before, !isSameValue(rules, table.value.rules)) : [];
    return answered({ present, wanted: { ...table.value, position }, notes, turnsOn, save });
  },
});

/** For a space in which routing will be on. Other rules can take work that the present ones leave alone. */
const listTurnedOn = (space: string, before: SwitchPosition | undefined, hasOtherRules: boolean): readonly string[] =>
  before === 'on' ? turnsOnIf(hasOtherRules, `new routing rules in ${space}`) : [`routing in ${space}`];

/**
 * Statuses and renamed values take calls for each space. Once the time is up, statuses come from the site's list, and
 * values keep the names that the daily check has stored.
 */
async function exportTables({
  clock,
  jira,
  pools,
  tables,
  approvalFacts,
}: Omit<Deps, 'schedules'>): ReturnType<Section['items']> {
  const [listed, spaces] = await Promise.all([pools.list(), tables.loadEverySpace()]);
  const [projects, saved] = await Promise.all([
    jira.fetchProjectsById(spaces.map(({ id }) => id)),
    inParallelUpTo(MAX_CONCURRENT, spaces, async (space) => {
      const { table } = await tables.loadVersion(space.id, space.tableVersion);
      const definitions = await approvalFacts.find(table.rules.flatMap(({ when }) => definitionsIn(when)));
      return { space, table, definitions };
    }),
  ]);
  const fetchSiteStatuses = lazily(async () =>
    jira.fetchFieldValues('status', (await jira.pinnedLanguage()) ?? 'en-US'),
  );

  async function fetchStatuses({ id }: RoutedSpace, { statusMap }: TableDraft): Promise<readonly Named[]> {
    if (Object.keys(statusMap).length === 0) return [];
    return isTimeUp(clock) ? fetchSiteStatuses() : jira.fetchStatuses(id);
  }

  return inParallelUpTo(MAX_CONCURRENT, saved, async ({ space, table, definitions }) => {
    const referable = { pool: listed, status: await fetchStatuses(space, table), definition: definitions };
    const renamed = isTimeUp(clock) ? undefined : await unlessTransient(tables.refreshValues(space));
    const tableWithNames = translate({ ...table, rules: renamed ?? table.rules }, (kind, key) =>
      referable[kind].filter((each) => each.id === key).map(({ name }) => name),
    );
    const { key } = projects.find(({ id }) => id === space.id) ?? space;
    return { name: key, value: { ...tableWithNames, position: positionOf(space) } };
  });
}

/** `version` is that of the space's current rules, or 0 if it has none. */
type TableImport = { space: string; version: number; table: TableDraft; position: SwitchPosition };

/** Saves the rules and sets the switch, so that new rules are never live in a space that shouldn't be on. */
async function saveTable(
  calls: TableCalls,
  caller: SettingsCaller,
  { space, version, table, position }: TableImport,
): Promise<Answer<unknown>> {
  const setSwitch = (): Promise<Answer<unknown>> =>
    calls['routing/switch'](caller, { space, isOn: position !== 'off', isShadow: position === 'shadow' });
  // The first save turns routing on, so a space that should be off starts in shadow mode.
  const saveRules = (): Promise<Answer<unknown>> =>
    calls['routing/save'](caller, { space, version, table, isShadow: position !== 'on', isImport: true });

  const hasRules = version > 0;
  if (hasRules && position !== 'on') {
    const switched = await setSwitch();
    return switched.ok ? saveRules() : switched;
  }
  const saved = await saveRules();
  return saved.ok ? setSwitch() : saved;
}

/** The names of the pools that an on-call rule uses, but that will have no schedule. */
async function findPoolsWithoutSchedule(
  { pools, schedules }: Pick<Deps, 'pools' | 'schedules'>,
  { rules }: TableDraft,
  earlier: readonly ItemName[],
): Promise<readonly string[]> {
  const listed = await pools.list();
  const onCallPools = new Set(rules.filter(({ strategy }) => strategy === 'on-call').flatMap(({ pool }) => pool ?? []));
  const lacking = await inParallelUpTo(MAX_CONCURRENT, [...onCallPools], async (name) => {
    const pool = listed.find((each) => isSameName(each.name, name));
    const isComing = [SCHEDULE, SHIFTS].some((kind) => isImportedEarlier(earlier, kind, name));
    return isComing || (pool && (await schedules.loadRota(pool.id))) ? [] : [name];
  });
  return lacking.flat();
}

/** Replaces IDs with names, or names with IDs. Unknown statuses are left out. */
const translate = (
  { rules, statusMap }: TableDraft,
  lookUp: (kind: 'pool' | 'status' | 'definition', key: string) => readonly string[],
): TableDraft => ({
  rules: withoutIds(rules, mapRuleIds).map((rule) => ({
    ...withoutSkillIds(rule),
    when: rule.when && mapDefinitions(rule.when, (key) => lookUp('definition', key)[0] ?? key),
    pool: rule.pool && (lookUp('pool', rule.pool)[0] ?? rule.pool),
    fallbackPool: rule.fallbackPool && lookUp('pool', rule.fallbackPool)[0],
  })),
  statusMap: Object.fromEntries(
    Object.entries(statusMap).flatMap(([status, progress]) => lookUp('status', status).map((key) => [key, progress])),
  ),
});
