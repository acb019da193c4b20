import * as z from 'zod/mini';
import { type Answer, answered, refused, refusedFor } from '../../base/shared/answer';
import { isSameName } from '../../base/shared/names';
import { inParallel } from '../../base/shared/parallel';
import { parseOrThrow } from '../../base/shared/parse';
import type { ApprovalFacts } from '../../features/approval-facts';
import type { ItemName } from '../../features/site-file/file-schema';
import type { References } from '../../features/site-file/references';
import { isImportedEarlier, type Section, unwrapAnswer } from '../../features/site-file/section';
import type { Vocabulary } from '../../site/subjects/conditions/vocabulary';
import { definitionsIn, mapDefinitions } from '../../site/subjects/core/approval-fact';
import { idsNamed, withoutIds } from '../../site/subjects/core/naming';
import { mapRuleIds } from '../core/choose/match';
import { isUsableIn } from '../core/choose/usable';
import { POSITIONS, type SwitchPosition } from '../core/codes';
import { positionOf } from '../core/switches';
import { parseTableDraft } from '../definition/check/drafts';
import { fieldUsageOf } from '../definition/check/references';
import type { Pools } from '../definition/pools';
import { type PoolDraft, poolDraft } from '../schema/pool-schema';
import { type TableDraft, tableDraft } from '../schema/table-schema';
import type { Schedules } from '../store/schedules';
import type { SettingsCaller, SettingsDeps } from './deps';
import type { PoolCalls } from './pools';
import type { SwitchCalls } from './switches';
import { HIDDEN, spaceName, type TableCalls } from './tables';

/**
 * Exports and imports pools and routing rules in the site file, which holds a site's settings. `items` exports. `plan`
 * checks one item of the file, and returns what the site has (`present`), what it would get (`wanted`), and a function
 * that saves it. Anything added to `references.missing` blocks the item. A position is that of a routing switch: on,
 * off, or shadow mode.
 */

type Deps = { pools: Pools; schedules: Schedules; approvalFacts: ApprovalFacts };

export const POOL = 'pool';
export const SCHEDULE = 'schedule';
export const SHIFTS = 'shifts';
const DEFINITION = 'definition';
const MAX_CONCURRENT = 4;
const OWNED_ELSEWHERE = refused(
  'A pool with this name belongs to another space, or to the site. Rename one of the two.',
);
const POSITION_TEXTS: Record<SwitchPosition, string> = { on: 'turned on', shadow: 'in shadow mode', off: 'turned off' };

const contentOf = ({
  lead,
  people,
  groups,
  capacity,
  hours,
  summaries,
  channel,
}: PoolDraft): Omit<PoolDraft, 'name'> => ({
  lead,
  people,
  groups,
  capacity,
  hours,
  summaries,
  channel,
});

/** Older files have no position. Existing switches then stay unchanged, and only new ones default to on. */
const switchShape = { position: z.optional(z.enum(POSITIONS)) };
const ifTurnedOn = (what: string, before: SwitchPosition | undefined, after: SwitchPosition): string | undefined =>
  after === 'on' && before !== 'on' ? what : undefined;

/** A space's ID means nothing on another site, so the file has the key of the space that owns the pool. */
const exportedPool = z.extend(poolDraft, { ...switchShape, space: z.optional(spaceName) });

export const poolSection = (
  { pools, tables, jira }: Pick<SettingsDeps, 'pools' | 'tables' | 'jira'>,
  calls: PoolCalls,
  switches: SwitchCalls,
): Section => ({
  kind: POOL,

  async items() {
    const positions = new Map((await pools.list()).map(({ id, position }) => [id, position]));
    const fetchSpaceKey = async (id: string) =>
      ((await jira.fetchProject(id)) ?? (await tables.loadSpace(id)))?.key ?? id;
    return inParallel(MAX_CONCURRENT, await pools.loadAll(), async (pool) => ({
      name: pool.name,
      value: {
        ...contentOf(pool),
        space: pool.space && (await fetchSpaceKey(pool.space)),
        position: positions.get(pool.id) ?? 'on',
      },
    }));
  },

  async plan({ name, value }, { caller, references }) {
    const { position: positionInFile, space, ...draft } = parseOrThrow(exportedPool, { ...value, name }, 'pool');
    const pool = await adaptPool(draft, references);
    const listed = await findInSpace({ pools, jira }, { name, space }, references);
    if (!listed.ok) return listed;
    const { id, position: before = 'on' } = listed.value;
    const position = positionInFile ?? before;
    const checked = await calls['pools/check'](caller, { id, pool, space });
    if (!checked.ok) return checked;
    if (checked.value.faults.length > 0) return refusedFor(checked.value.faults);

    const present = id === undefined ? undefined : await pools.find(id);
    return answered({
      present: present && { ...contentOf(present.pool), position: before },
      wanted: { ...contentOf(pool), position },
      notes: [...poolNotes(space, before, position), ...checked.value.warnings.map(({ text }) => text)],
      turnsOn: ifTurnedOn(`the pool ${name}`, before, position),
      async save() {
        const saved = await calls['pools/save'](caller, { id, version: present?.revision, pool, space });
        return saved.ok && position !== before
          ? switches['pools/switch'](caller, { id: saved.value.id, position })
          : saved;
      },
    });
  },
});

/** Finds the pool that an item would change. An import never moves a pool into or out of a space. */
async function findInSpace(
  { pools, jira }: Pick<SettingsDeps, 'pools' | 'jira'>,
  { name, space }: { name: string; space?: string },
  references: References,
): Promise<Answer<{ id?: string; position?: SwitchPosition }>> {
  const owner = space === undefined ? undefined : await jira.fetchProject(space);
  if (space !== undefined && owner === undefined) {
    references.missing.push({ kind: 'space', name: space });
    return HIDDEN;
  }
  const listed = (await pools.list()).find((each) => isSameName(each.name, name));
  return listed !== undefined && listed.space !== owner?.id ? OWNED_ELSEWHERE : answered(listed ?? {});
}

const poolNotes = (space: string | undefined, before: SwitchPosition, after: SwitchPosition): readonly string[] => [
  ...(space === undefined ? [] : [`Only ${space} can use the pool, and its admins can change it.`]),
  ...(after === before ? [] : [`The pool is ${POSITION_TEXTS[after]}.`]),
];

/** Matches the file's people, groups, and channel to those of this site. */
async function adaptPool(draft: PoolDraft, references: References): Promise<PoolDraft> {
  const wanted = draft.channel && {
    mode: 'channel' as const,
    workspace: draft.channel.workspace,
    channel: draft.channel,
  };
  const { channel, workspace } = (wanted && (await references.delivery(wanted))) ?? {};
  return {
    ...draft,
    lead: await references.resolvePeopleAndFields(draft.lead),
    people: await references.keepActiveMembers(draft.people),
    groups: await references.groups(draft.groups),
    channel: channel && workspace && { ...channel, workspace },
  };
}

const exportedTable = z.extend(tableDraft, switchShape);

/** Each item is named after its space's key, and refers to pools, statuses and approvals by name instead of by ID. */
export const tableSection = (
  { pools, schedules, approvalFacts }: Deps,
  vocabulary: Vocabulary,
  calls: TableCalls,
): Section => ({
  kind: 'routing',

  async items(caller) {
    const listed = await pools.list();
    return inParallel(MAX_CONCURRENT, unwrapAnswer(await calls['routing/spaces'](caller, {})), async ({ id }) => {
      const { space, table, statuses } = unwrapAnswer(await calls['routing/get'](caller, { space: id }));
      const definitions = await approvalFacts.find(table.rules.flatMap(({ when }) => definitionsIn(when)));
      const referable = { pool: listed, status: statuses, definition: definitions };
      const tableWithNames = translate(table, (kind, key) =>
        referable[kind].filter((each) => each.id === key).map(({ name }) => name),
      );
      return { name: space.key, value: { ...tableWithNames, position: positionOf(space) } };
    });
  },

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
    const rules = withoutIds(view.value.table.rules, mapRuleIds);
    const present = before && { ...view.value.table, rules, position: before };
    const unscheduled = await findPoolsWithoutSchedule({ pools, schedules }, tableWithNames, earlier);
    const notes = [
      `Routing in ${space} is ${POSITION_TEXTS[position]}.`,
      ...unscheduled.map((pool) => `${pool} needs an on-call schedule. Add one under Pools.`),
    ];
    const turnsOn = ifTurnedOn(`routing in ${space}`, before, position);
    return answered({ present, wanted: { ...table.value, position }, notes, turnsOn, save });
  },
});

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
  const lacking = await inParallel(MAX_CONCURRENT, [...onCallPools], async (name) => {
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
    ...rule,
    when: rule.when && mapDefinitions(rule.when, (key) => lookUp('definition', key)[0] ?? key),
    pool: rule.pool && (lookUp('pool', rule.pool)[0] ?? rule.pool),
    fallbackPool: rule.fallbackPool && lookUp('pool', rule.fallbackPool)[0],
  })),
  statusMap: Object.fromEntries(
    Object.entries(statusMap).flatMap(([status, progress]) => lookUp('status', status).map((key) => [key, progress])),
  ),
});
