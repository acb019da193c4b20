import { createHash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { isSet, retryOnConflict, writeNext } from '../../base/ledger/document';
import { queryPages } from '../../base/ledger/paging';
import type { Ports } from '../../base/ports';
import type { AccountId, Instant } from '../../base/shared/brand';
import { DAY_MS } from '../../base/shared/durations';
import { inParallel } from '../../base/shared/parallel';
import { type SubjectKey, subjectRef } from '../../site/subjects/core/model';
import { parseWaiting, WAITING_PREFIX, type WaitingRow, type WaitingWork, waitingRef } from '../store/waiting-row';

/** A row waits for the backlog while it has events, and then for the site's share. */
type Stage = 'events' | 'starts';

/** `lane` identifies the person who caused the work. */
type Turn = { readonly lane: string; readonly subject: SubjectKey };

const MAX_CONCURRENT = 4;
const REVIEWED_ROWS = 500;
const REVIVED_PER_REVIEW = 100;
const ALL = { entity: 'subject', index: 'by-key', prefix: WAITING_PREFIX } as const;
/** The lane of changes by unknown people. It sorts before all hashes. */
const NO_PERSON = '-';
/** Sorts after every character of a turn. */
const END = '~';

/** Keeps one row for each subject that Baton is behind on, and lets the rows take turns by who caused them. */
export function createWaitingRows({ store, clock }: Pick<Ports, 'store' | 'clock'>) {
  async function load(subject: SubjectKey, rows?: ReadonlyMap<string, unknown>): Promise<WaitingRow | undefined> {
    const { key } = waitingRef(subject);
    const value = rows === undefined ? await store.getEntity('subject', key) : rows.get(key);
    return value === undefined ? undefined : parseWaiting(value);
  }

  /**
   * Deletes the row once it is empty, but never while another invocation adds to it. `rows`, if read with `waitingRef`,
   * saves the first attempt a read.
   */
  async function change(
    { kind, id }: SubjectKey,
    to: (waiting: WaitingWork) => WaitingWork,
    rows?: ReadonlyMap<string, unknown>,
  ): Promise<void> {
    const ref = waitingRef({ kind, id });
    const known = [rows];
    await retryOnConflict(ref.key, async () => {
      const { version = 0, data = { v: 1, subject: { kind, id }, events: [], starts: [] } } =
        (await load({ kind, id }, known.pop())) ?? {};
      const next = to(data);
      if (next === data) return true;
      if (next.events.length + next.starts.length === 0)
        return version === 0 || (await store.deleteVersion(ref.entity, ref.key, version)) || undefined;
      const placed = { ...next, queuedAt: next.queuedAt ?? clock.now() };
      return (await writeNext(store, { ...ref, version }, { turn: turnOf(placed), data: placed })) || undefined;
    });
  }

  /** The oldest rows of up to `most` people, beginning after the lane `after`: first one of each, then their second. */
  async function loadNextTurns(stage: Stage, most: number, after = ''): Promise<readonly Turn[]> {
    const lanes = new Map<string, Turn[]>();
    await collect(lanes, `${stage}:${after}${after && END}`, `${stage}:${END}`, most);
    if (after !== '') await collect(lanes, `${stage}:`, `${stage}:${after}${END}`, most);
    return [...lanes.values()]
      .flatMap((turns) => [...turns.entries()])
      .sort(([one], [other]) => one - other)
      .map(([, turn]) => turn)
      .slice(0, most);
  }

  /** Skips the rest of a lane that fills a page, so that the cost doesn't depend on the size of a bulk change. */
  async function collect(lanes: Map<string, Turn[]>, from: string, to: string, most: number): Promise<void> {
    if (lanes.size >= most || from >= to) return;
    const range = { from, to };
    const { rows, cursor } = await store.query({ entity: 'subject', index: 'by-turn', range, limit: most });
    const found = rows.map(({ value }) => parseWaiting(value).data);
    for (const { lane = NO_PERSON, subject } of found) lanes.set(lane, [...(lanes.get(lane) ?? []), { lane, subject }]);
    const last = found.at(-1);
    if (last && cursor !== undefined)
      await collect(lanes, `${stageOf(last)}:${last.lane ?? NO_PERSON}${END}`, to, most);
  }

  /** Gives a turn to rows that have rested, or that an earlier version stored, and says what waits. */
  async function review(): Promise<Readonly<Record<Stage | 'revived', boolean>>> {
    const { rows, isCut } = await loadFirst(REVIEWED_ROWS);
    const found = isCut ? [...rows, ...(await loadNextInTurn())] : rows;
    const awake = found.filter(({ data }) => (data.restsUntil ?? 0) <= clock.now());
    const withoutTurn = awake.filter(({ turn, data }) => !isSet(turn) || data.restsUntil !== undefined);
    const subjects = new Map(withoutTurn.map(({ data }) => [subjectRef(data.subject), data.subject]));
    const revived = await inParallel(MAX_CONCURRENT, [...subjects.values()].slice(0, REVIVED_PER_REVIEW), (subject) =>
      change(subject, (waiting) => ({ ...waiting, restsUntil: undefined })),
    );
    const waitsFor = (stage: Stage) => awake.some(({ data }) => data[stage].length > 0);
    return { events: waitsFor('events'), starts: waitsFor('starts'), revived: revived.length > 0 };
  }

  async function loadFirst(most: number): Promise<{ rows: readonly WaitingRow[]; isCut: boolean }> {
    const rows: WaitingRow[] = [];
    for await (const page of queryPages(store, ALL)) {
      rows.push(...page.map(({ value }) => parseWaiting(value)));
      if (rows.length >= most) return { rows, isCut: true };
    }
    return { rows, isCut: false };
  }

  /** The rows whose rest is over, and the first row of each stage. */
  async function loadNextInTurn(): Promise<readonly WaitingRow[]> {
    const query = (from: string, to: string, limit: number) =>
      store.query({ entity: 'subject', index: 'by-turn', range: { from, to }, limit });
    const pages = await Promise.all([
      query('rest:', `rest:${clock.now()}${END}`, REVIVED_PER_REVIEW),
      query('events:', `events:${END}`, 1),
      query('starts:', `starts:${END}`, 1),
    ]);
    return pages.flatMap(({ rows }) => rows.map(({ value }) => parseWaiting(value)));
  }

  async function countStarts(most: number): Promise<number> {
    let count = 0;
    for await (const rows of queryPages(store, ALL)) {
      const all = rows.map(({ value }) => parseWaiting(value).data);
      count += all.filter(({ starts, restsUntil }) => starts.length > 0 && restsUntil === undefined).length;
      if (count >= most) break;
    }
    return Math.min(count, most);
  }

  return { load, change, loadNextTurns, review, countStarts };
}

export type WaitingRows = ReturnType<typeof createWaitingRows>;

const stageOf = ({ events }: WaitingWork): Stage => (events.length > 0 ? 'events' : 'starts');

function turnOf(waiting: WaitingWork): string {
  const { lane = NO_PERSON, queuedAt, subject, restsUntil } = waiting;
  return restsUntil === undefined
    ? `${stageOf(waiting)}:${lane}:${queuedAt}:${subjectRef(subject)}`
    : `rest:${restsUntil}`;
}

/** A row takes the turns of the person who caused its first start, or else its last event. */
export function withLane(waiting: WaitingWork, by: AccountId | undefined): WaitingWork {
  const isKept = by === undefined || waiting.starts.length > 0;
  const lane = isKept ? waiting.lane : createHash('sha256').update(by).digest('hex').slice(0, 8);
  return { ...waiting, lane, restsUntil: undefined };
}

/** A row rests as long as it has already waited, and a day at most. */
export function withBackoff(waiting: WaitingWork, now: Instant): WaitingWork {
  const since = Math.min(...[...waiting.events, ...waiting.starts].map((each) => each.since));
  return { ...waiting, restsUntil: now + Math.min(now - since, DAY_MS) };
}

export const nextSerial = ({ events, starts }: WaitingWork): number =>
  Math.max(0, ...[...events, ...starts].map(({ serial = 0 }) => serial)) + 1;

/** Compares by value, because a row is read again before it is changed. */
export const without = <T>(all: readonly T[], done: readonly T[]): readonly T[] =>
  all.filter((each) => !done.some((one) => isDeepStrictEqual(each, one)));
