import type { PeriodFigures, RoutingFigures, Timing } from '../../../src/assignments/team-load/contract';
import {
  checkEach,
  compare,
  exactly,
  type Fact,
  factsIn,
  keysOf,
  NO_FIGURE,
  type Range,
  rangeOf,
  type Scope,
  timingOf,
  within,
} from './bounds';
import type { History, KnownPool } from './history';
import { accepted, declined, missed, moved, offered } from './offers';
import { handOvers, overrides, repairs, startedInTime, startedLate, toAccept, toRoute, toStart } from './work';

/** Compares the figures of a period with their second computation. */

type Figure = keyof RoutingFigures;
export type TimedFigure = { [Name in Figure]-?: RoutingFigures[Name] extends number ? never : Name }[Figure];
type CountedFigure = Exclude<Figure, TimedFigure>;

/** A new figure doesn't compile until it has a line in one of these tables. */
const COUNTS: Record<CountedFigure, (history: History) => readonly Fact[]> = {
  offers: offered,
  accepted,
  declined,
  missed,
  moved,
  startedInTime,
  startedLate,
  handOvers,
  overrides,
  repairs,
};
const TIMES: Record<TimedFigure, (history: History) => readonly Fact[]> = {
  toRoute,
  toAccept,
  toStart,
  toAnswer: accepted,
};
const PER_PERSON: readonly Figure[] = ['offers', 'accepted', 'declined', 'missed', 'moved', 'toAnswer'];

export type Expected = {
  /** How often each figure counts in the scope. */
  counts(scope: Scope): Readonly<Record<string, Range>>;
  count(name: CountedFigure, scope: Scope): Range;
  timing(name: TimedFigure, scope: Scope): Record<keyof Timing, Range>;
};

export function expectedFrom(histories: readonly History[]): Expected {
  const all = new Map(Object.entries({ ...COUNTS, ...TIMES }).map(([name, read]) => [name, histories.flatMap(read)]));
  const factsOf = (name: Figure, scope: Scope): readonly Fact[] =>
    scope.person === undefined || PER_PERSON.includes(name) ? factsIn(scope, all.get(name) ?? []) : [];
  return {
    counts: (scope) =>
      Object.fromEntries(keysOf({ ...COUNTS, ...TIMES }).map((name) => [name, rangeOf(factsOf(name, scope))])),
    count: (name, scope) => rangeOf(factsOf(name, scope)),
    timing: (name, scope) => timingOf(scope.pool, factsOf(name, scope)),
  };
}

export function dateFormatter(timeZone: string): Scope['dateOf'] {
  const format = new Intl.DateTimeFormat('en-CA', { timeZone });
  const known = new Map<number, string>();
  return (at) => {
    const date = known.get(at) ?? format.format(at);
    known.set(at, date);
    return date;
  };
}

type Row = Partial<RoutingFigures & { date: string; id: string }>;

function compareFigures(shown: Row, expected: Expected, scope: Scope): readonly string[] {
  const { offers = 0, accepted = 0, declined = 0, missed = 0, moved = 0 } = shown;
  function compareTiming(name: TimedFigure): readonly string[] {
    const [timing, ranges] = [shown[name], expected.timing(name, scope)];
    if (timing === undefined) return compare(`${name}.count`, 0, ranges.count);
    return checkEach(
      timing,
      tableOf(ranges, (part) => compare(`${name}.${part}`, timing[part], ranges[part])),
    );
  }
  return [
    ...checkEach(shown, {
      ...tableOf(COUNTS, (name) => compare(name, shown[name] ?? 0, expected.count(name, scope))),
      ...tableOf(TIMES, compareTiming),
      date: NO_FIGURE,
      id: NO_FIGURE,
    }),
    ...compare('the number of outcomes', accepted + declined + missed + moved, { min: 0, max: offers }),
  ];
}

const tableOf = <Key extends string>(keys: Record<Key, unknown>, check: (key: Key) => readonly string[]) =>
  Object.fromEntries(keysOf(keys).map((key) => [key, check(key)])) as Record<Key, readonly string[]>;

/** The whole period that the page shows. */
export function scopeOf({ days, timeZone, countedUntil }: PeriodFigures, pool: KnownPool, now: number): Scope {
  const dateOf = dateFormatter(timeZone);
  return {
    pool,
    first: days[0]?.date ?? '',
    last: dateOf(now),
    counted: { from: countedUntil ?? now, to: now },
    dateOf,
  };
}

export function checkPeriod(shown: PeriodFigures, expected: Expected, pool: KnownPool, now: number): readonly string[] {
  const { total, days, people, countedUntil = now, timeZone } = shown;
  const scope = scopeOf(shown, pool, now);
  const persons = new Set([...pool.members, ...pool.formerMembers, ...people.map(({ id }) => id)]);

  return checkEach(shown, {
    timeZone:
      pool.hours === undefined ? [] : compare('the time zone’s offset', offsetOf(timeZone, now), offsetIn(pool)),
    // The site has been at rest for days.
    countedUntil: compare('the uncounted time', now - countedUntil, exactly(0)),
    total: within('total', compareFigures(total, expected, scope)),
    days: days.flatMap((day) =>
      within(day.date, compareFigures(day, expected, { ...scope, first: day.date, last: day.date })),
    ),
    people: [...persons].flatMap((person) =>
      within(person, compareFigures(people.find(({ id }) => id === person) ?? {}, expected, { ...scope, person })),
    ),
  });
}

const offsetIn = ({ hours }: KnownPool): Range => exactly(hours?.utcOffsetMs ?? 0);

const offsetOf = (timeZone: string, at: number): number =>
  Date.parse(`${new Date(at).toLocaleString('sv', { timeZone })}Z`) - (at - (at % 1_000));
