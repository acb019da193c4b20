import * as z from 'zod/mini';
import { type Answer, answered, refused, refusedFor } from '../../base/shared/answer';
import { isSameName } from '../../base/shared/names';
import { parseOrThrow, pick } from '../../base/shared/parse';
import type { References } from '../../features/site-file/references';
import { type Section, turnsOnIf } from '../../features/site-file/section';
import type { SwitchPosition } from '../core/codes';
import { replaceInDraft } from '../core/replace-member';
import { type PoolDraft, poolDraft } from '../schema/pool-schema';
import type { SettingsDeps } from './deps';
import type { PoolCalls } from './pools';
import { POOL, POSITION_TEXTS, switchShape } from './site-file';
import type { SwitchCalls } from './switches';
import { HIDDEN, spaceName } from './tables';

/** Exports and imports pools. `site-file.ts` explains the terms. */

const OWNED_ELSEWHERE = refused(
  'A pool with this name belongs to another space, or to the site. Rename one of the two.',
);

const contentOf = (pool: PoolDraft): Omit<PoolDraft, 'name'> =>
  pick(pool, ['lead', 'people', 'groups', 'capacity', 'hours', 'summaries', 'channel']);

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
    const all = await pools.loadEvery();
    const ownerIds = [...new Set(all.flatMap(({ space }) => space ?? []))];
    // A space that Baton can't open any more may still have its key in a stored row.
    const owners =
      ownerIds.length === 0 ? [] : [...(await jira.fetchProjectsById(ownerIds)), ...(await tables.loadSpaces())];
    return all.map((pool) => ({
      name: pool.name,
      value: {
        ...contentOf(pool),
        space: pool.space && (owners.find(({ id }) => id === pool.space)?.key ?? pool.space),
        position: positions.get(pool.id) ?? 'on',
      },
    }));
  },

  replacePerson({ name, value }, swap) {
    const { data: pool } = exportedPool.safeParse({ ...value, name });
    return pool === undefined ? value : replaceInDraft(pool, swap);
  },

  async plan({ name, value }, { caller, references }) {
    const { position: positionInFile, space, ...draft } = parseOrThrow(exportedPool, { ...value, name }, 'pool');
    const pool = await adaptPool(draft, references);
    const listed = await findInSpace({ pools, jira }, { name, space }, references);
    if (!listed.ok) return listed;
    const { id, position: before = 'on' } = listed.value;
    const position = positionInFile ?? before;
    const checked = await calls['pools/check'](caller, { id, pool, space, isImport: true });
    if (!checked.ok) return checked;
    if (checked.value.faults.length > 0) return refusedFor(checked.value.faults);

    const present = id === undefined ? undefined : await pools.find(id);
    return answered({
      present: present && { ...contentOf(present.pool), position: before },
      wanted: { ...contentOf(pool), position },
      notes: [...poolNotes(space, before, position), ...checked.value.warnings.map(({ text }) => text)],
      turnsOn: position === 'on' ? listTurnedOn(pool, present?.pool, before) : [],
      async save() {
        const saved = await calls['pools/save'](caller, {
          id,
          version: present?.revision,
          pool,
          space,
          isImport: true,
        });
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

/** For a pool that will be on. `present` is undefined if it is new. */
const listTurnedOn = (
  { name, channel }: PoolDraft,
  present: PoolDraft | undefined,
  before: SwitchPosition,
): readonly string[] => [
  ...turnsOnIf(present === undefined || before !== 'on', `the pool ${name}`),
  ...turnsOnIf(channel !== undefined && channel.id !== present?.channel?.id, `offers in #${channel?.name}`),
];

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
