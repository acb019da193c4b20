import { workCatalog } from '../../../src/assignments/notify/catalog';
import { DAY_MS } from '../../../src/base/shared/durations';
import { compare, exactly, type Range, type Scope, spanning } from './bounds';
import { type KnownPool, LAG_MS } from './history';
import type { OpenWork } from './open-work';
import type { Expected, TimedFigure } from './period';

/** Reads the figures in a lead's summary, and compares them with their second computation. */

export type Summary = {
  readonly words: string;
  readonly postedAt: number;
  readonly pool: KnownPool;
  readonly expected: Expected;
  /** The open work just before it arrived, and just after. */
  readonly looks: readonly OpenWork[];
  readonly dateOf: Scope['dateOf'];
  accountOf(mention: string): string | undefined;
};

type Reader = (summary: Summary, scope: Scope) => readonly string[];

const WITHIN = String.raw`within (\d+ (?:minute|hour))`;

const numberIn = (words: string, pattern: RegExp): number => Number(pattern.exec(words)?.[1] ?? 0);
const seenIn = ({ looks }: Summary, count: (work: OpenWork) => Range): Range => spanning(looks.map(count));

/** Durations are rounded up. */
function secondsIn(text: string): Range {
  const unit = text.endsWith('hour') ? 3_600 : 60;
  const max = Number.parseInt(text, 10) * unit;
  return { min: max - unit, max };
}

const timingReader =
  (name: TimedFigure, label: string): Reader =>
  ({ words, expected }, scope) => {
    const { count, medianSeconds, p90Seconds } = expected.timing(name, scope);
    const line = new RegExp(`From creation to ${label}: .*`).exec(words)?.[0] ?? '';
    const [median, p90 = median] = [...line.matchAll(new RegExp(WITHIN, 'g'))].map(([, text = '']) => secondsIn(text));
    if (median === undefined || p90 === undefined) return compare(`${name}.count`, 0, count);
    return [...compare(`${name}, half`, median, medianSeconds), ...compare(`${name}, 9 in 10`, p90, p90Seconds)];
  };

function readAccepted({ words, expected }: Summary, scope: Scope): readonly string[] {
  const [, accepted = 0, offers = 0] = (/accepted (\d+) of (\d+) offer/.exec(words) ?? []).map(Number);
  const within = new RegExp(`offers?,(?: half of them)? ${WITHIN}`).exec(words)?.[1];
  return [
    ...compare('accepted', accepted, expected.count('accepted', scope)),
    ...compare('missed', offers - accepted, expected.count('missed', scope)),
    ...(within ? compare('toAnswer', secondsIn(within), expected.timing('toAnswer', scope).medianSeconds) : []),
  ];
}

function readWaiting(summary: Summary): readonly string[] {
  const { words, pool } = summary;
  const check = (name: string, pattern: RegExp, count: (work: OpenWork) => Range) =>
    compare(name, numberIn(words, pattern), seenIn(summary, count));
  // Offers are counted only if there is nothing else to say.
  const countsOffers = /waiting for an answer|Nothing is waiting/.test(words);
  return [
    ...check('waiting', /(\d+) work items? waiting(?! for an answer)/, (work) => work.unoffered(pool)),
    ...(countsOffers ? check('offered', /(\d+) work items? waiting for an/, (work) => work.offered(pool)) : []),
    ...check('not ready', /(\d+) work items? not ready/, (work) => work.notYet(pool)),
    ...check('overdue', /(\d+) work items? assigned and overdue/, (work) => work.overdue()),
    ...check('unrouted', /(\d+) unassigned work item/, (work) => work.unrouted()),
  ];
}

function readLoad(summary: Summary): readonly string[] {
  const { words, pool, accountOf } = summary;
  const openOf = (person: string) => seenIn(summary, (work) => work.open([person]));
  const lines = [...words.matchAll(/^(.+): (\d+) of (\d+) open$/gm)];
  if (lines.length === 0) return pool.members.flatMap((id) => compare(`the open work of ${id}`, 0, openOf(id)));
  return [
    ...compare('the number of members', lines.length, exactly(pool.members.length)),
    ...lines.flatMap(([, name = '', open, capacity]) => [
      ...compare(`the open work of ${name}`, Number(open), openOf(accountOf(name) ?? name)),
      ...compare(`the capacity of ${name}`, Number(capacity), exactly(pool.capacity)),
    ]),
  ];
}

/** A summary breaks the promise if its template has a variable that is missing here. */
const READERS: Readonly<Record<string, Reader>> = {
  // The summary was found by this name.
  pool: () => [],
  since({ words }, { first }) {
    const day = /Since \w+, \w+ (\d+)/.exec(words)?.[1];
    return day === undefined ? [] : compare('the first day', Number(day), exactly(new Date(first).getUTCDate()));
  },
  waiting: readWaiting,
  accepted: readAccepted,
  load: readLoad,
  toRoute: timingReader('toRoute', 'finding someone'),
  toAccept: timingReader('toAccept', 'acceptance'),
  toStart: timingReader('toStart', 'the start of work'),
  exceptions: ({ words, expected }, scope) => [
    ...compare('overrides', numberIn(words, /(\d+) assignees? changed in Jira/), expected.count('overrides', scope)),
    ...compare('repairs', numberIn(words, /(\d+) repair/), expected.count('repairs', scope)),
  ],
};

/** The summary of a Monday covers the week before. Any other covers yesterday and today. */
export function checkSummary(summary: Summary): readonly string[] {
  const { words, postedAt, pool, dateOf } = summary;
  const isWeek = new Date(dateOf(postedAt)).getUTCDay() === 1;
  const daysAgo = (days: number): string => dateOf(postedAt - days * DAY_MS);
  const countedUntil = numberIn(words, /Counted until <!date\^(\d+)/) * 1_000 || postedAt - LAG_MS;
  const counted = { from: countedUntil, to: postedAt };
  const scope = { pool, first: daysAgo(isWeek ? 7 : 1), last: daysAgo(isWeek ? 1 : 0), counted, dateOf };
  return Object.keys(workCatalog.say(isWeek ? 'weekly-summary' : 'summary').template.variables).flatMap(
    (name) => READERS[name]?.(summary, scope) ?? [`${name} has no second computation`],
  );
}
