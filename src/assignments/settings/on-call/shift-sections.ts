import * as z from 'zod/mini';
import type { Clock } from '../../../base/ports';
import { type Answer, answered, refused } from '../../../base/shared/answer';
import { type AccountId, type Instant, toAccountId } from '../../../base/shared/brand';
import { checkCount, checkEach, type DefinitionFaults, faultIf } from '../../../base/shared/faults';
import { plural } from '../../../base/shared/format';
import { parseOrThrow } from '../../../base/shared/parse';
import { moment } from '../../../base/time/moment-schema';
import { loadWallClock } from '../../../base/time/wall-clock';
import type { SiteItem } from '../../../features/site-file/file-schema';
import { swapIds } from '../../../features/site-file/replace-people';
import {
  type ImportPlan,
  type PersonSwap,
  type PlanContext,
  type Section,
  turnsOnIf,
} from '../../../features/site-file/section';
import type { SchedulePersonCommand } from '../../core/on-call/command';
import { isSameOverride } from '../../core/on-call/import-overrides';
import { LIMITS } from '../../core/on-call/limits';
import { daysFrom, overlap, spanOf } from '../../core/on-call/spans';
import type { PoolReferences } from '../../definition/person-references';
import type { Pools } from '../../definition/pools';
import { REFUSALS } from '../../on-call/notify/refusals';
import type { ScheduleChanges } from '../../on-call/schedule-changes';
import type { Pool } from '../../schema/pool-schema';
import type { Override, Schedule, TimeSpan } from '../../schema/schedule-schema';
import { SHIFTS } from '../site-file';
import { checkTimeZone, throwIfAny } from './checks';
import { findCrew, onCallIn } from './site-file';

/**
 * Exports and imports the dated parts of on-call schedules in the site file, which holds a site's settings. `items`
 * exports. `plan` checks one item of the file, and returns what the site has (`present`), what it would get (`wanted`),
 * and a function that saves it.
 */

type Deps = {
  clock: Clock;
  pools: Pools;
  personReferences: Pick<PoolReferences, 'loadListed'>;
  changes: Pick<ScheduleChanges, 'load' | 'handle'>;
};

const account = z.pipe(z.string(), z.transform(toAccountId));
const span = { from: moment, until: moment };

/** A shift without a person is a gap. `timeZone` applies only to a schedule without a rotation. */
const shiftsFile = z.strictObject({
  timeZone: z.string(),
  shifts: z.array(z.strictObject({ ...span, person: z.optional(account) })),
});
/** `replaces` is set for one side of a swap. */
const overridesFile = z.strictObject({
  overrides: z.array(z.strictObject({ ...span, person: account, replaces: z.optional(account) })),
});

type FileShift = z.output<typeof shiftsFile>['shifts'][number];
type FileOverride = Omit<Override, 'id'>;

const withIsoTimes = <T extends TimeSpan>(entry: T) => ({
  ...entry,
  from: new Date(entry.from).toISOString(),
  until: new Date(entry.until).toISOString(),
});

const upcoming = <T extends TimeSpan>(all: readonly T[], at: Instant): readonly T[] =>
  all.filter(({ until }) => until > at);

const isAmong = (people: readonly { id: AccountId }[], person: AccountId | undefined): boolean =>
  people.some(({ id }) => id === person);

/** Empties the shifts of everyone but `kept`. Sorts as the schedule does, so that equal calendars compare as equal. */
function vacateOthers(kept: readonly { id: AccountId }[], all: readonly FileShift[]): readonly FileShift[] {
  const shifts = all.map((entry) => ({
    ...spanOf(entry),
    person: isAmong(kept, entry.person) ? entry.person : undefined,
  }));
  const vacantLast = (a: FileShift, b: FileShift): number => Number(!a.person) - Number(!b.person);
  return shifts.toSorted((a, b) => a.from - b.from || vacantLast(a, b));
}

const shiftsIn = ({ imported, vacant = [] }: Schedule, { members }: Pool, at: Instant): readonly FileShift[] =>
  vacateOthers(members, upcoming([...imported, ...vacant], at));

const overridesIn = ({ overrides }: Schedule, at: Instant): readonly FileOverride[] =>
  upcoming(overrides, at).map(({ from, until, person, replaces }) => ({ from, until, person, replaces }));

const checkSpans = (field: string, spans: readonly TimeSpan[], at: Instant): DefinitionFaults =>
  checkEach(field, spans, (path, { from, until }) => [
    ...faultIf(until <= from, `${path}.until`, 'must be later than the start'),
    ...faultIf(from > daysFrom(at, LIMITS.daysAhead).until, `${path}.from`, 'must be within the next 12 months'),
  ]);

/**
 * Two overrides of the same person must not overlap, unless one is part of a swap. Those of different people may: the
 * later one applies.
 */
const checkOverlaps = (overrides: readonly FileOverride[]): DefinitionFaults =>
  checkEach('overrides', overrides, (path, override, index) => {
    const earlier = overrides
      .slice(0, index)
      .filter((entry) => entry.replaces === undefined && entry.person === override.person);
    const overlaps = override.replaces === undefined && earlier.some((entry) => overlap(entry, override));
    return faultIf(overlaps, path, 'must not overlap another override of the same person');
  });

/** The successor must not be on call twice at once, or cover a shift that they have given away. */
function replaceInEntries(
  item: SiteItem,
  swap: PersonSwap,
  entries: readonly (FileShift & Pick<FileOverride, 'replaces'>)[] = [],
): SiteItem['value'] | undefined {
  const taken = entries.filter(({ person, replaces }) => person === swap.to || replaces === swap.to);
  const isConflict = entries.some((entry) => entry.person === swap.from && taken.some((each) => overlap(each, entry)));
  return isConflict ? undefined : swapIds(item, swap);
}

const pastNotes = (count: number): readonly string[] =>
  count === 0 ? [] : [plural(count, '# is over, and is left out.', '# are over, and are left out.')];

/** A plan that changes nothing, so that an old file can't empty a schedule that has moved on. */
function emptyPlan({ references }: PlanContext): Answer<ImportPlan> {
  references.notes.push('Nothing in it is still to come.');
  return answered({ present: null, wanted: null, turnsOn: [], save: async () => answered(null) });
}

/**
 * Calendar shifts and overrides are separate items, each named after its pool, so that either can be left out. Neither
 * includes past entries.
 */
export function shiftSections({ clock, pools, personReferences, changes }: Deps): readonly Section[] {
  async function loadItems(toValue: (schedule: Schedule, pool: Pool) => SiteItem['value'] | undefined) {
    return (await personReferences.loadListed()).flatMap(({ pool, schedule }) => {
      const value = schedule && toValue(schedule, pool);
      return value === undefined ? [] : [{ name: pool.name, value }];
    });
  }

  async function save(pool: Pool | undefined, command: SchedulePersonCommand): Promise<Answer<unknown>> {
    const applied = pool && (await changes.handle(pool.id, command));
    return applied?.ok ? answered(null) : refused(REFUSALS[applied?.error ?? 'no-pool']);
  }

  async function planShifts(item: SiteItem, context: PlanContext): Promise<Answer<ImportPlan>> {
    const { timeZone, shifts: inFile } = parseOrThrow(shiftsFile, item.value, 'imported shifts');
    const at = clock.now();
    throwIfAny([
      ...checkCount('shifts', inFile, { max: LIMITS.importedShifts, one: 'shift', many: 'shifts' }),
      ...checkTimeZone(timeZone, (await loadWallClock()).isTimeZone),
      ...checkSpans('shifts', inFile, at),
    ]);
    const coming = upcoming(inFile, at);
    if (coming.length === 0) return emptyPlan(context);
    const crew = await findCrew(
      pools,
      item,
      coming.flatMap(({ person }) => person ?? []),
      context,
    );
    if (!crew.ok) return crew;

    const { pool, active } = crew.value;
    const wanted = vacateOthers(active, coming);
    const shifts = wanted.flatMap(({ person, ...entry }) => (person === undefined ? [] : [{ ...entry, person }]));
    if (shifts.length === 0) return refused('The shifts need at least one person with an active account.');
    const vacant = wanted.filter(({ person }) => person === undefined).map(spanOf);
    const present = pool === undefined ? [] : shiftsIn(await changes.load(pool.id), pool, at);
    return answered({
      present: present.length === 0 ? undefined : present,
      wanted,
      notes: [
        plural(shifts.length, '# shift. It overrules the rotation.', '# shifts. They overrule the rotation.'),
        ...(vacant.length === 0
          ? []
          : [plural(vacant.length, '# more shift has nobody.', '# more shifts have nobody.')]),
        ...pastNotes(inFile.length - coming.length),
      ],
      turnsOn: turnsOnIf(present.length === 0, onCallIn(item)),
      save: () => save(pool, { type: 'import', by: context.caller.accountId, shifts, vacant, timeZone }),
    });
  }

  async function planOverrides(item: SiteItem, context: PlanContext): Promise<Answer<ImportPlan>> {
    const { overrides: inFile } = parseOrThrow(overridesFile, item.value, 'overrides');
    const at = clock.now();
    throwIfAny(checkCount('overrides', inFile, { max: LIMITS.overrides, one: 'override', many: 'overrides' }));
    throwIfAny([...checkSpans('overrides', inFile, at), ...checkOverlaps(inFile)]);
    const coming = upcoming(inFile, at);
    if (coming.length === 0) return emptyPlan(context);
    const crew = await findCrew(
      pools,
      item,
      coming.map(({ person }) => person),
      context,
    );
    if (!crew.ok) return crew;

    const { pool, active } = crew.value;
    const overrides = coming.filter(({ person }) => isAmong(active, person));
    if (overrides.length === 0) return refused('The overrides need at least one person with an active account.');
    const present = pool === undefined ? [] : overridesIn(await changes.load(pool.id), at);
    const removed = present.filter(
      (existing) => !overrides.some((entry) => isSameOverride(existing, entry, at)),
    ).length;
    const fromNow = (all: readonly FileOverride[]) =>
      all.map((entry) => ({ ...entry, from: Math.max(entry.from, at) }));
    return answered({
      present: present.length === 0 ? undefined : fromNow(present),
      wanted: fromNow(overrides),
      notes: [
        `${plural(overrides.length, '# override or swapped shift', '# overrides and swapped shifts')}. People are told if their shifts change.`,
        ...(removed === 0 ? [] : [`Removes ${removed} of yours that the file doesn’t have.`]),
        ...pastNotes(inFile.length - coming.length),
      ],
      turnsOn: turnsOnIf(present.length === 0, onCallIn(item)),
      save: () => save(pool, { type: 'import-overrides', by: context.caller.accountId, overrides }),
    });
  }

  return [
    {
      kind: SHIFTS,
      items: () =>
        loadItems((schedule, pool) => {
          const shifts = shiftsIn(schedule, pool, clock.now());
          return shifts.some(({ person }) => person)
            ? { timeZone: schedule.timeZone, shifts: shifts.map(withIsoTimes) }
            : undefined;
        }),
      plan: planShifts,
      replacePerson: (item, swap) => replaceInEntries(item, swap, shiftsFile.safeParse(item.value).data?.shifts),
    },
    {
      kind: 'overrides',
      items: () =>
        loadItems((schedule, { members }) => {
          const overrides = overridesIn(schedule, clock.now()).filter(({ person }) => isAmong(members, person));
          return overrides.length === 0 ? undefined : { overrides: overrides.map(withIsoTimes) };
        }),
      plan: planOverrides,
      replacePerson: (item, swap) => replaceInEntries(item, swap, overridesFile.safeParse(item.value).data?.overrides),
    },
  ];
}
