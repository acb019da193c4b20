import type { Timing } from '../../../src/assignments/team-load/contract';
import { DAY_MS, MINUTE_MS } from '../../../src/base/shared/durations';
import type { Hours, KnownPool, Span } from './history';

/** From outside, some things are sure and others only possible. So each figure gets a range, which is often one number. */

export type Range = { readonly min: number; readonly max: number };

/** One thing that counts, or may count, toward a figure. It belongs to one of `pools`, or to any if they are missing. */
export type Fact = {
  readonly isSure: boolean;
  readonly pools?: readonly (string | undefined)[];
  readonly person?: string;
  /** When it happened. */
  readonly at: Span;
  /** The time that decides its day, if that is another. */
  readonly dated?: Span;
  /** The start of its duration. Without `isOnCall`, it may count in clock time or in working time. */
  readonly since?: Span;
  readonly isOnCall?: boolean;
  /** Whose hours the duration counts, if that isn't `person`. */
  readonly worker?: string;
};

/** A worker who can't be told from outside. */
export const UNKNOWN_WORKER = 'unknown';

/** The dates are inclusive. Baton has counted what happened before `counted.from`, and nothing after `counted.to`. */
export type Scope = {
  readonly pool: KnownPool;
  readonly person?: string;
  readonly first: string;
  readonly last: string;
  readonly counted: Span;
  dateOf(at: number): string;
};

export const exactly = (value: number): Range => ({ min: value, max: value });

export const rangeOf = (things: readonly { readonly isSure: boolean }[]): Range => ({
  min: things.filter(({ isSure }) => isSure).length,
  max: things.length,
});

export const spanning = (ranges: readonly Range[]): Range => ({
  min: Math.min(...ranges.map(({ min }) => min)),
  max: Math.max(...ranges.map(({ max }) => max)),
});

/** A rounded figure is shown as the range of all values that it can stand for. */
export function compare(name: string, shown: number | Range, { min, max }: Range): readonly string[] {
  const value = typeof shown === 'number' ? exactly(shown) : shown;
  const textOf = (range: Range) => (range.min === range.max ? `${range.min}` : `${range.min} to ${range.max}`);
  return value.max >= min && value.min <= max ? [] : [`${name} is ${textOf(value)}, not ${textOf({ min, max })}`];
}

/** For a member of an answer that is a name, a right, or a setting. */
export const NO_FIGURE: readonly string[] = [];

/** Joins the checks of each member of an answer. A new member doesn't compile without one, and fails if it lacks a type. */
export function checkEach<Shown extends object>(
  shown: Shown,
  checks: Record<keyof NoInfer<Shown>, readonly string[]>,
): readonly string[] {
  const unknown = Object.keys(shown).filter((name) => !Object.hasOwn(checks, name));
  return [
    ...Object.values<readonly string[]>(checks).flat(),
    ...unknown.map((name) => `${name} has no second computation`),
  ];
}

export const keysOf = <Key extends string>(table: Record<Key, unknown>) => Object.keys(table) as Key[];

export const within = (name: string, texts: readonly string[]): readonly string[] =>
  texts.map((text) => `${name}: ${text}`);

/** Keeps the facts that may belong to the scope. Those that needn't are no longer sure. */
export function factsIn(
  { pool, person, first, last, counted, dateOf }: Scope,
  facts: readonly Fact[],
): readonly Fact[] {
  return facts.flatMap((fact) => {
    const { pools, at, dated = at } = fact;
    const [from, to] = [dateOf(dated.from), dateOf(dated.to)];
    const isOfOthers = person !== undefined && (fact.person ?? person) !== person;
    if (isOfOthers || pools?.includes(pool.name) === false || to < first || from > last || at.from > counted.to)
      return [];
    const isOwn = pools?.every((each) => each === pool.name) === true && (person ?? fact.person) === fact.person;
    return [{ ...fact, isSure: fact.isSure && isOwn && from >= first && to <= last && at.to < counted.from }];
  });
}

export function timingOf(pool: KnownPool, facts: readonly Fact[]): Record<keyof Timing, Range> {
  const durations = facts.map((fact) => ({ isSure: fact.isSure, ...secondsOf(pool, fact) }));
  const [sure, possible] = [durations.filter(({ isSure }) => isSure), durations.filter(({ isSure }) => !isSure)];

  /** The percentile with none of the possible durations, with the most extreme one, with two, and so on. */
  function percentiles(share: number, end: keyof Range): readonly number[] {
    const extremes = possible.map((each) => each[end]).sort((a, b) => (end === 'min' ? a - b : b - a));
    return Array.from({ length: extremes.length + 1 }, (_, count) =>
      [...sure.map((each) => each[end]), ...extremes.slice(0, count)].sort((a, b) => a - b),
    ).flatMap((all) => all[Math.ceil(all.length * share) - 1] ?? []);
  }
  const percentile = (share: number): Range => ({
    min: Math.min(...percentiles(share, 'min')),
    max: Math.max(...percentiles(share, 'max')),
  });
  return { count: rangeOf(facts), medianSeconds: percentile(0.5), p90Seconds: percentile(0.9) };
}

/** Baton rounds to whole minutes with two significant digits, or below a minute to seconds. */
const roundingOf = (seconds: number): number => (seconds < 59 ? 1 : 30 + (seconds < 6_000 ? 0 : seconds / 20));

function secondsOf(pool: KnownPool, { at, since = at, person = '', worker = person, isOnCall }: Fact): Range {
  const working = possibleHoursOf(pool, worker);
  const calendars = [...(isOnCall === true ? [] : working), ...(isOnCall === false ? [] : [undefined])];
  const min = Math.min(...calendars.map((hours) => workingMs(hours, { from: since.to, to: at.from }))) / 1_000;
  const max = Math.max(...calendars.map((hours) => workingMs(hours, { from: since.from, to: at.to }))) / 1_000;
  return { min: Math.floor(min - roundingOf(min)), max: Math.ceil(max + roundingOf(max)) };
}

function possibleHoursOf(pool: KnownPool, worker: string): readonly (Hours | undefined)[] {
  if (worker === UNKNOWN_WORKER) return [pool.hours, ...pool.ownHours.values()];
  const own = pool.ownHours.get(worker) ?? pool.hours;
  // A person's own hours leave the pool with them.
  return pool.formerMembers.includes(worker) ? [own, pool.hours] : [own];
}

function workingMs(hours: Hours | undefined, { from, to }: Span): number {
  if (hours === undefined) return Math.max(0, to - from);
  let sum = 0;
  for (let day = from - (from % DAY_MS) - DAY_MS; day < to + DAY_MS; day += DAY_MS) {
    if (hours.skipsWeekends && new Date(day).getUTCDay() % 6 === 0) continue;
    const midnight = day - (hours.utcOffsetMs ?? 0);
    sum += Math.max(
      0,
      Math.min(to, midnight + hours.to * MINUTE_MS) - Math.max(from, midnight + hours.from * MINUTE_MS),
    );
  }
  return sum;
}
