import { workCatalog } from '../../../src/assignments/notify/catalog';
import { DAY_MS, MINUTE_MS } from '../../../src/base/shared/durations';
import { compare, exactly, type Range, type Scope, spanning } from './bounds';
import { type KnownPool, LAG_MS, type Span } from './history';
import type { OpenWork } from './open-work';
import type { Expected, TimedFigure } from './period';

/** Reads the figures in a lead's summary, and compares them with their second computation. */

/** A pool's morning, on which its summary is due if there is news. */
export type Morning = {
  readonly at: number;
  readonly pool: KnownPool;
  readonly expected: Expected;
  /** The open work while the summary was being written. */
  readonly looks: readonly OpenWork[];
  readonly dateOf: Scope['dateOf'];
  accountOf(mention: string): string | undefined;
};

/** A summary as it arrived, in Slack or by email. */
export type Arrival = { readonly words: string; readonly at: number };

/** `find` returns the groups of each match, and marks its text as read. */
type Summary = Morning & { readonly words: string; find(pattern: string): readonly (readonly string[])[] };

type Reader = (summary: Summary, scope: Scope) => readonly string[];

const WITHIN = String.raw`within (\d+ (?:minute|hour))`;
/** Slack gets the second. An email has the minute, which is read only if it is in UTC. */
const TIME = String.raw`(?:<!date\^(\d+)[^>]*>|([^.\n]+))`;

const numberIn = ({ find }: Summary, pattern: string): number => Number(find(pattern)[0]?.[0] ?? 0);

function timeIn({ find, at }: Summary, before: string): Range | undefined {
  const [seconds, text] = find(`${before} ${TIME}`)[0] ?? [];
  if (seconds !== undefined) return { min: Number(seconds) * 1_000, max: Number(seconds) * 1_000 + 999 };
  const minute = Date.parse(`${new Date(at).getUTCFullYear()} ${text?.replace(/^\w+, /, '')}`);
  return text?.endsWith('UTC') ? { min: minute, max: minute + MINUTE_MS - 1 } : undefined;
}

const seenIn = ({ looks }: Morning, count: (work: OpenWork) => Range): Range => spanning(looks.map(count));

/** Durations are rounded up. */
function secondsIn(text: string): Range {
  const unit = text.endsWith('hour') ? 3_600 : 60;
  const max = Number.parseInt(text, 10) * unit;
  return { min: max - unit, max };
}

const timingReader =
  (name: TimedFigure, label: string): Reader =>
  ({ find, expected }, scope) => {
    const { count, medianSeconds, p90Seconds } = expected.timing(name, scope);
    const [half, most = half] =
      find(`From creation to ${label}: (?:half ${WITHIN}s?, )?(?:9 in 10 )?${WITHIN}`)[0] ?? [];
    if (most === undefined) return compare(`${name}.count`, 0, count);
    return [
      ...compare(`${name}, half`, secondsIn(half ?? most), medianSeconds),
      ...compare(`${name}, 9 in 10`, secondsIn(most), p90Seconds),
    ];
  };

function readAccepted({ find, expected }: Summary, scope: Scope): readonly string[] {
  const [accepted = 0, offers = 0] = (find(String.raw`accepted (\d+) of (\d+) offer`)[0] ?? []).map(Number);
  const [time] = find(`offers?,(?: half of them)? ${WITHIN}`)[0] ?? [];
  const { count, medianSeconds } = expected.timing('toAnswer', scope);
  return [
    ...compare('accepted', accepted, expected.count('accepted', scope)),
    ...compare('missed', offers - accepted, expected.count('missed', scope)),
    ...(time ? compare('toAnswer', secondsIn(time), medianSeconds) : compare('toAnswer.count', 0, count)),
  ];
}

function readWaiting(summary: Summary): readonly string[] {
  const { words, pool } = summary;
  const check = (name: string, label: string, count: (work: OpenWork) => Range) =>
    compare(name, numberIn(summary, String.raw`(\d+) ${label}`), seenIn(summary, count));
  function checkOldest(label: string, since: (work: OpenWork) => Range): readonly string[] {
    const time = timeIn(summary, `${label}(?:, the oldest)? since`);
    return time === undefined ? [] : compare(`the oldest that is ${label}`, time, seenIn(summary, since));
  }
  // Offers are counted only if there is nothing else to say.
  const countsOffers = /waiting for an answer|Nothing is waiting/.test(words);
  return [
    ...check('waiting', 'work items? waiting(?! for an answer)', (work) => work.unoffered(pool)),
    ...checkOldest('waiting', (work) => work.unofferedSince(pool)),
    ...(countsOffers ? check('offered', 'work items? waiting for an', (work) => work.offered(pool)) : []),
    ...check('not ready', 'work items? not ready', (work) => work.notYet(pool)),
    ...checkOldest('not ready for routing', (work) => work.notYetSince(pool)),
    ...check('overdue', 'work items? assigned and overdue', (work) => work.overdue(pool)),
    ...check('unrouted', 'unassigned work item', (work) => work.unrouted(pool)),
  ];
}

function readLoad(summary: Summary): readonly string[] {
  const { find, pool, accountOf } = summary;
  const openOf = (person: string) => seenIn(summary, (work) => work.open([person]));
  const lines = find(String.raw`^(.+): (\d+) of (\d+) open$`);
  if (lines.length === 0) return pool.members.flatMap((id) => compare(`the open work of ${id}`, 0, openOf(id)));
  return [
    ...compare('the number of members', lines.length, exactly(pool.members.length)),
    ...lines.flatMap(([name = '', open, capacity]) => [
      ...compare(`the open work of ${name}`, Number(open), openOf(accountOf(name) ?? name)),
      ...compare(`the capacity of ${name}`, Number(capacity), exactly(pool.capacity)),
    ]),
  ];
}

const dayOf = (date: string): Range => exactly(new Date(date).getUTCDate());

/** A summary breaks the promise if its template has a variable that is missing here. */
const READERS: Readonly<Record<string, Reader>> = {
  // The summary was found by the pool's name, which its date follows.
  pool: ({ find, dateOf, at }, { first }) =>
    find(String.raw`^(?:Team summary: )?\w+, (week of )?\w+, \w+ (\d+)`).flatMap(([isWeek, day]) =>
      compare('its date', Number(day), dayOf(isWeek ? first : dateOf(at))),
    ),
  since: ({ find }, { first }) =>
    find(String.raw`Since \w+, \w+ (\d+)`).flatMap(([day]) => compare('the first day', Number(day), dayOf(first))),
  waiting: readWaiting,
  accepted: readAccepted,
  load: readLoad,
  toRoute: timingReader('toRoute', 'finding someone'),
  toAccept: timingReader('toAccept', 'acceptance'),
  toStart: timingReader('toStart', 'the start of work'),
  exceptions(summary, scope) {
    const check = (name: 'overrides' | 'repairs', label: string) =>
      compare(name, numberIn(summary, String.raw`(\d+) ${label}`), summary.expected.count(name, scope));
    return [...check('overrides', 'assignees? changed in Jira'), ...check('repairs', 'repair')];
  },
};

const isMonday = ({ dateOf, at }: Morning): boolean => new Date(dateOf(at)).getUTCDay() === 1;

/** The summary of a Monday covers the week before. Any other covers yesterday and today. */
function scopeOf(morning: Morning, counted: Span): Scope {
  const { at, pool, dateOf } = morning;
  const daysAgo = (days: number): string => dateOf(at - days * DAY_MS);
  const [first, last] = isMonday(morning) ? [daysAgo(7), daysAgo(1)] : [daysAgo(1), daysAgo(0)];
  return { pool, first, last, counted, dateOf };
}

export function checkSummary(morning: Morning, { words, at }: Arrival): readonly string[] {
  const isRead = new Array<boolean>(words.length).fill(false);
  const find: Summary['find'] = (pattern) =>
    [...words.matchAll(new RegExp(pattern, 'gm'))].map((match) => {
      isRead.fill(true, match.index, match.index + match[0].length);
      return match.slice(1);
    });
  const summary = { ...morning, words, find };
  const scope = scopeOf(morning, { from: timeIn(summary, 'Counted until')?.min ?? at - LAG_MS, to: at });
  const broken = Object.keys(
    workCatalog.say(isMonday(morning) ? 'weekly-summary' : 'summary').template.variables,
  ).flatMap((name) => READERS[name]?.(summary, scope) ?? [`${name} has no second computation`]);
  // Mentions and links have digits too.
  find(String.raw`<@\w+>|https?://\S+`);
  const unread = [...words.matchAll(/\d+/g)].filter(({ index }) => !isRead[index]);
  return [...broken, ...unread.map(([number]) => `the number ${number} has no second computation`)];
}

/** A summary comes if the pool has made an offer, or has work that waits or is overdue. Otherwise, none does. */
export function checkArrival(morning: Morning, hasArrived: boolean): readonly string[] {
  const { at, pool, expected } = morning;
  const scope = scopeOf(morning, { from: at, to: at + DAY_MS });
  const news = [
    expected.count('offers', scope),
    ...(isMonday(morning) ? [expected.timing('toRoute', scope).count] : []),
    ...(['unoffered', 'notYet', 'overdue'] as const).map((name) => seenIn(morning, (work) => work[name](pool))),
  ];
  if (hasArrived) return news.some(({ max }) => max > 0) ? [] : ['it came without any news'];
  return pool.isLeadReachable && news.some(({ min }) => min > 0) ? ['it is missing'] : [];
}
