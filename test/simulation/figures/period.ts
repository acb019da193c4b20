import type { PeriodFigures, RoutingFigures, Timing } from '../../../src/assignments/team-load/contract';
import { compare, exactly, type Fact, factsIn, type Range, rangeOf, type Scope, timingOf } from './bounds';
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

export const keysOf = <Key extends string>(table: Record<Key, unknown>) => Object.keys(table) as Key[];

export type Expected = {
  count(name: CountedFigure, scope: Scope): Range;
  timing(name: TimedFigure, scope: Scope): Record<keyof Timing, Range>;
};

export function expectedFrom(histories: readonly History[]): Expected {
  const all = new Map(Object.entries({ ...COUNTS, ...TIMES }).map(([name, read]) => [name, histories.flatMap(read)]));
  const factsOf = (name: Figure, scope: Scope): readonly Fact[] =>
    scope.person === undefined || PER_PERSON.includes(name) ? factsIn(scope, all.get(name) ?? []) : [];
  return {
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

function compareFigures(shown: Partial<RoutingFigures>, expected: Expected, scope: Scope): readonly string[] {
  const { offers = 0, accepted = 0, declined = 0, missed = 0, moved = 0 } = shown;
  return [
    ...keysOf(COUNTS).flatMap((name) => compare(name, shown[name] ?? 0, expected.count(name, scope))),
    ...keysOf(TIMES).flatMap((name) => {
      const [timing, ranges] = [shown[name], expected.timing(name, scope)];
      if (timing === undefined) return compare(`${name}.count`, 0, ranges.count);
      return keysOf(ranges).flatMap((part) => compare(`${name}.${part}`, timing[part], ranges[part]));
    }),
    ...compare('the number of outcomes', accepted + declined + missed + moved, { min: 0, max: offers }),
  ];
}

export function checkPeriod(shown: PeriodFigures, expected: Expected, pool: KnownPool, now: number): readonly string[] {
  const { total, days, people, countedUntil = now, timeZone } = shown;
  const dateOf = dateFormatter(timeZone);
  const counted = { from: countedUntil, to: now };
  const scope = { pool, first: days[0]?.date ?? '', last: dateOf(now), counted, dateOf };
  const within = (name: string, texts: readonly string[]) => texts.map((text) => `${name}: ${text}`);
  const persons = new Set([...pool.members, ...pool.formerMembers, ...people.map(({ id }) => id)]);

  const checks: Record<keyof PeriodFigures, readonly string[]> = {
    timeZone: pool.hours === undefined ? [] : compare('its offset', offsetOf(timeZone, now), offsetIn(pool)),
    // The site has been at rest for days.
    countedUntil: compare('the uncounted time', now - countedUntil, exactly(0)),
    total: compareFigures(total, expected, scope),
    days: days.flatMap((day) =>
      within(day.date, compareFigures(day, expected, { ...scope, first: day.date, last: day.date })),
    ),
    people: [...persons].flatMap((person) =>
      within(person, compareFigures(people.find(({ id }) => id === person) ?? {}, expected, { ...scope, person })),
    ),
  };
  return Object.entries(checks).flatMap(([name, texts]) => within(name, texts));
}

const offsetIn = ({ hours }: KnownPool): Range => exactly(hours?.utcOffsetMs ?? 0);

const offsetOf = (timeZone: string, at: number): number =>
  Date.parse(`${new Date(at).toLocaleString('sv', { timeZone })}Z`) - (at - (at % 1_000));
