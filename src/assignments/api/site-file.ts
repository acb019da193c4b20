import * as z from 'zod/mini';
import { type Answer, answered, refusedFor, type Served } from '../../shared/answer';
import { isSameName } from '../../shared/names';
import { inParallel } from '../../shared/parallel';
import { parseOrThrow } from '../../shared/parse';
import { accepted, type Section } from '../../site-file/section';
import { readTable } from '../definition/check/drafts';
import { type PoolDraft, poolDraft } from '../definition/pool-schema';
import type { Pools } from '../definition/pools';
import { type TableDraft, tableDraft } from '../definition/table-schema';
import type { RoutingSettingsApi } from './contract';
import type { Caller } from './settings-parts';

type Api = Served<RoutingSettingsApi, Caller>;

const POOL = 'pool';
const AT_ONCE = 4;

const contentOf = ({ lead, people, groups, capacity, hours, channel }: PoolDraft): Omit<PoolDraft, 'name'> => ({
  lead,
  people,
  groups,
  capacity,
  hours,
  channel,
});

export const poolSection = (pools: Pools, api: Api): Section => ({
  kind: POOL,
  items: async () => (await pools.all()).map((pool) => ({ name: pool.name, value: contentOf(pool) })),

  async plan({ name, value }, { caller, references }) {
    const draft = parseOrThrow(poolDraft, { ...value, name }, 'pool');
    const { channel, workspace } =
      (draft.channel &&
        (await references.delivery({ mode: 'channel', workspace: draft.channel.workspace, channel: draft.channel }))) ??
      {};
    const pool: PoolDraft = {
      ...draft,
      lead: await references.peopleAndFields(draft.lead),
      people: await references.members(draft.people),
      groups: await references.groups(draft.groups),
      channel: channel && workspace && { ...channel, workspace },
    };
    const id = (await pools.listed()).find((each) => isSameName(each.name, name))?.id;
    const checked = await api['pools/check'](caller, { id, pool });
    if (!checked.ok) return checked;
    if (checked.value.faults.length > 0) return refusedFor(checked.value.faults);

    const present = id === undefined ? undefined : await pools.find(id);
    return answered({
      present: present && contentOf(present.pool),
      wanted: contentOf(pool),
      notes: checked.value.warnings.map(({ text }) => text),
      save: () => api['pools/save'](caller, { id, version: present?.revision, pool }),
    });
  },
});

const exportedTable = z.extend(tableDraft, { isOn: z.boolean() });

/** An item is named by the key of its space. Its pools and statuses have names instead of IDs. */
export const tableSection = (pools: Pools, api: Api): Section => ({
  kind: 'routing',

  async items(caller) {
    const listed = await pools.listed();
    return inParallel(AT_ONCE, accepted(await api['routing/spaces'](caller, {})), async ({ id }) => {
      const { space, table, statuses } = accepted(await api['routing/get'](caller, { space: id }));
      const known = { pool: listed, status: statuses };
      const named = translate(table, (kind, key) => known[kind].find((each) => each.id === key)?.name);
      return { name: space.key, value: { ...named, isOn: space.isOn } };
    });
  },

  async plan({ name: space, value }, { caller, references, earlier }) {
    const { isOn, ...named } = await references.peopleAndFields(parseOrThrow(exportedTable, value, 'routing'));
    const view = await api['routing/get'](caller, { space });
    if (!view.ok) {
      references.missing.push({ kind: 'space', name: space });
      return view;
    }
    const planned = earlier.filter(({ kind }) => kind === POOL).map(({ name }) => ({ id: name, name }));
    const known = { pool: [...(await pools.listed()), ...planned], status: view.value.statuses };
    const translated = translate(named, (kind, name) => {
      const found = known[kind].find((each) => isSameName(each.name, name));
      if (found === undefined) references.missing.push({ kind, name });
      return found?.id;
    });
    const table = readTable(
      translated,
      known.pool.map(({ id }) => id),
    );
    if (!table.ok) return refusedFor(table.error);

    const { version, isOn: wasOn } = view.value.space;
    const save = async (): Promise<Answer<unknown>> => {
      const saved = await api['routing/save'](caller, { space, version, table: table.value });
      return saved.ok && saved.value.space.isOn !== isOn ? api['routing/switch'](caller, { space, isOn }) : saved;
    };
    const present = version === 0 ? undefined : { ...view.value.table, isOn: wasOn };
    return answered({ present, wanted: { ...table.value, isOn }, notes: notesOn(space, isOn, named), save });
  },
});

const notesOn = (space: string, isOn: boolean, { rules }: TableDraft): readonly string[] => [
  isOn ? `New work items in ${space} are routed by these rules.` : `Routing is off in ${space}.`,
  ...rules
    .filter(({ strategy }) => strategy === 'on-call')
    .map(({ pool }) => `${pool} needs an on-call schedule, which isn’t in the file.`),
];

/** Swaps IDs for names, or back. A status that isn't known is left out. */
const translate = (
  { rules, statusMap }: TableDraft,
  to: (kind: 'pool' | 'status', key: string) => string | undefined,
): TableDraft => ({
  rules: rules.map((rule) => ({
    ...rule,
    pool: to('pool', rule.pool) ?? rule.pool,
    fallbackPool: rule.fallbackPool && to('pool', rule.fallbackPool),
  })),
  statusMap: Object.fromEntries(
    Object.entries(statusMap).flatMap(([status, progress]) => {
      const key = to('status', status);
      return key === undefined ? [] : [[key, progress]];
    }),
  ),
});
