import { createHash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import type { Ports } from '../../base/ports';
import { isSet, retryOnConflict, writeNext } from '../../base/runtime/document';
import { queryPages } from '../../base/runtime/paging';
import type { AccountId, Instant } from '../../base/shared/brand';
import { DAY_MS } from '../../base/shared/durations';
import { withoutNewer } from '../../base/shared/newer-rows';
import { inParallel } from '../../base/shared/parallel';
import { type SubjectKey, subjectRef } from '../../site/subjects/core/model';
import { parseWaiting, WAITING_PREFIX, type WaitingRow, type WaitingWork, waitingRef } from '../store/waiting-row';

/**
 * Keeps one row for each subject that has deferred events or starts. The rows that one person caused form a "lane", and
 * lanes take turns, so that one person's bulk change doesn't hold up everyone else. A row whose event failed, or whose
 * subject is hidden, "rests": it takes no turns until `review` revives it, or new work is added to it.
 *
 * The index `by-turn` sorts rows by `<stage>:<lane>:<queuedAt>:<subject>`, and resting ones by `rest:<until>`.
 */

/** `event-backlog.ts` handles a row's events first, and then `waiting-starts.ts` its starts. */
type Stage = 'events' | 'starts';

/** `lane` identifies the person who caused the work. */
type Turn = { readonly lane: string; readonly subject: SubjectKey };

const REVIEWED_ROWS = 500;
const REVIVED_PER_REVIEW = 100;
const ALL = { entity: 'subject', index: 'by-key', prefix: WAITING_PREFIX } as const;
/** The lane of changes by unknown people. It sorts before all hashes. */
const NO_PERSON = '-';
/** Sorts after every character of a turn. */
const END = '~';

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
    update: (waiting: WaitingWork) => WaitingWork,
    rows?: ReadonlyMap<string, unknown>,
  ): Promise<void> {
    const ref = waitingRef({ kind, id });
    const empty: WaitingWork = { v: 1, subject: { kind, id }, events: [], starts: [] };
    let preloaded = rows;
    // An attempt returns true when it is done, and undefined if another write came first.
    await retryOnConflict(ref.key, async () => {
      const { version = 0, data = empty } = (await load({ kind, id }, preloaded)) ?? {};
      preloaded = undefined;
      const next = update(data);
      if (next === data) return true;
      return (await saveOrDelete(ref, version, next)) || undefined;
    });
  }

  /** Returns false if another write came first. Version 0 means that the row doesn't exist. */
  async function saveOrDelete(
    ref: ReturnType<typeof waitingRef>,
    version: number,
    waiting: WaitingWork,
  ): Promise<boolean> {
    const isEmpty = waiting.events.length === 0 && waiting.starts.length === 0;
    if (isEmpty && version === 0) return true;
    if (isEmpty) return store.deleteVersion(ref.entity, ref.key, version);
    const queued = { ...waiting, queuedAt: waiting.queuedAt ?? clock.now() };
    return writeNext(store, { ...ref, version }, { turn: turnOf(queued), data: queued });
  }

  /** The oldest rows of up to `most` people, beginning after the lane `after`: first one of each, then their second. */
  async function loadNextTurns(stage: Stage, most: number, after = ''): Promise<readonly Turn[]> {
    const lanes = new Map<string, Turn[]>();
    const stageStart = `${stage}:`;
    const resumeAt = after === '' ? stageStart : `${stage}:${after}${END}`;
    await collect(lanes, resumeAt, `${stage}:${END}`, most);
    // Wrap around to the first lanes.
    if (after !== '') await collect(lanes, stageStart, resumeAt, most);
    return [...lanes.values()]
      .flatMap((turns) => turns.map((turn, positionInLane) => ({ turn, positionInLane })))
      .sort((first, second) => first.positionInLane - second.positionInLane)
      .map(({ turn }) => turn)
      .slice(0, most);
  }

  /** Adds a range's rows to `lanes`. Each further query skips to the next lane, so a long lane costs only one. */
  async function collect(lanes: Map<string, Turn[]>, from: string, to: string, most: number): Promise<void> {
    if (lanes.size >= most || from >= to) return;
    const range = { from, to };
    const { rows, cursor } = await store.query({ entity: 'subject', index: 'by-turn', range, limit: most });
    const found = withoutNewer(rows, ({ value }) => parseWaiting(value).data);
    for (const { lane = NO_PERSON, subject } of found) lanes.set(lane, [...(lanes.get(lane) ?? []), { lane, subject }]);
    const last = found.at(-1);
    if (last && cursor !== undefined)
      await collect(lanes, `${stageOf(last)}:${last.lane ?? NO_PERSON}${END}`, to, most);
  }

  /** Revives the rows whose rest is over, or that have no `turn` yet. Returns which stages have work. */
  async function review(): Promise<Readonly<Record<Stage | 'revived', boolean>>> {
    const { rows, isCut } = await loadFirst(REVIEWED_ROWS);
    const found = isCut ? [...rows, ...(await loadNextInTurn())] : rows;
    const awake = found.filter(({ data }) => (data.restsUntil ?? 0) <= clock.now());
    const withoutTurn = awake.filter(({ turn, data }) => !isSet(turn) || data.restsUntil !== undefined);
    const subjects = new Map(withoutTurn.map(({ data }) => [subjectRef(data.subject), data.subject]));
    const revived = await inParallel([...subjects.values()].slice(0, REVIVED_PER_REVIEW), (subject) =>
      change(subject, (waiting) => ({ ...waiting, restsUntil: undefined })),
    );
    const waitsFor = (stage: Stage) => awake.some(({ data }) => data[stage].length > 0);
    return { events: waitsFor('events'), starts: waitsFor('starts'), revived: revived.length > 0 };
  }

  async function loadFirst(most: number): Promise<{ rows: readonly WaitingRow[]; isCut: boolean }> {
    const rows: WaitingRow[] = [];
    for await (const page of queryPages(store, ALL)) {
      rows.push(...withoutNewer(page, ({ value }) => parseWaiting(value)));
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
    return pages.flatMap(({ rows }) => withoutNewer(rows, ({ value }) => parseWaiting(value)));
  }

  async function countStarts(most: number): Promise<number> {
    let count = 0;
    for await (const rows of queryPages(store, ALL)) {
      const all = withoutNewer(rows, ({ value }) => parseWaiting(value).data);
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
  const staysInLane = by === undefined || waiting.starts.length > 0;
  const lane = staysInLane ? waiting.lane : createHash('sha256').update(by).digest('hex').slice(0, 8);
  return { ...waiting, lane, restsUntil: undefined };
}

/** A row rests as long as it has already waited, and a day at most. */
export function withBackoff(waiting: WaitingWork, now: Instant): WaitingWork {
  const since = Math.min(...[...waiting.events, ...waiting.starts].map((each) => each.since));
  return { ...waiting, restsUntil: now + Math.min(now - since, DAY_MS) };
}

/** Makes an entry that is added again differ from the old one, so that a run that handled the old one leaves it in. */
export const nextSerial = ({ events, starts }: WaitingWork): number =>
  Math.max(0, ...[...events, ...starts].map(({ serial = 0 }) => serial)) + 1;

/** Compares by value, because a row is read again before it is changed. */
export const without = <T>(all: readonly T[], done: readonly T[]): readonly T[] =>
  all.filter((each) => !done.some((one) => isDeepStrictEqual(each, one)));
