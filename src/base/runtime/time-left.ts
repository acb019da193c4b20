import { AsyncLocalStorage } from 'node:async_hooks';
import type { Clock, TimeLimit } from '../ports';
import type { Instant } from '../shared/brand';
import { OutOfTimeError } from '../shared/errors';

/**
 * Knows how much time is left. Forge ends a function without warning, and a message that was claimed then looks like
 * one that may have been sent. So every time limit has three parts: loops begin new work only in the first, calls to
 * Jira and Confluence end with the second, and the third is for sending and storing what was begun.
 *
 * A lease or a claim is a time limit too, and the earlier limit wins.
 */

/** Work in progress still has to end, and a usual run should stay well below its limit. */
const WORK_SHARE = 0.4;
const STORE_MS = 3_000;
/** Slack and the email services get ten seconds to answer. */
const SEND_MS = 10_000 + STORE_MS;
/** Between the last call to Jira or Confluence and its message. */
const RENDER_MS = 2_000;
/** No call gets less time than this, so a call that is cut off shows that its product is slow. */
const SHORTEST_CALL_MS = 4_000;
/** For answering, or for asking for a retry, after a call to Forge itself was given up. */
const ANSWER_MS = 1_000;
/** A healthy store or queue answers within this time. */
const SHORTEST_FORGE_CALL_MS = 200;
/** Shorter limits, such as the 25 seconds of a page's call, keep no time for a message. */
const LONG_LIMIT_MS = 40_000;

/** The limits of the leases and claims that the running code holds. */
const held = new AsyncLocalStorage<readonly TimeLimit[]>();

/** Runs work that must end within `limit`, even if its function has more time. */
export const withTimeLimit = <T>(limit: TimeLimit, work: () => Promise<T>): Promise<T> =>
  held.run([...(held.getStore() ?? []), limit], work);

/** When loops stop beginning new work. */
export const workEndsAt = (clock: Clock): Instant =>
  earliest(clock, (limit) => limit.startedAt + lengthOf(limit) * WORK_SHARE);

/** Whether a loop should stop, and leave the rest for later or say what is left. */
export const isTimeUp = (clock: Clock): boolean => clock.now() >= workEndsAt(clock);

/** For work that is repeated if it fails, and that keeps what it has done so far. */
export function throwIfTimeUp(clock: Clock): void {
  if (isTimeUp(clock)) throw new OutOfTimeError();
}

/** Whether work that needs no calls, and can't be left for later, has to be given up so that the function can answer. */
export const isAboutToEnd = (clock: Clock): boolean =>
  clock.now() >= earliest(clock, ({ endsAt }) => endsAt - STORE_MS);

/**
 * How long a call to Jira or Confluence may take, up to `longestMs`. Undefined if it is too late to send it.
 *
 * If a call that must not be repeated is cut short, no one can tell whether it arrived. So in a long function, such as
 * a task, it gets all of its time or none. A function of 25 seconds would hardly ever have that much left, so there it
 * gets what is left, like any other call.
 */
export function timeForCall(clock: Clock, longestMs: number, isOnceOnly = false): number | undefined {
  const neededMs = isOnceOnly && isLong(clock.timeLimit) ? longestMs : SHORTEST_CALL_MS;
  const reserveOf = (limit: TimeLimit): number => (isLong(limit) && !isOnceOnly ? RENDER_MS + SEND_MS : STORE_MS);
  const leftMs = Math.floor(earliest(clock, (limit) => limit.endsAt - reserveOf(limit)) - clock.now());
  return leftMs >= neededMs ? Math.min(leftMs, longestMs) : undefined;
}

/** How long a call to one of Forge's own services may take. A lease doesn't shorten it, because results must be stored. */
export const timeForForgeCall = (clock: Clock): number =>
  Math.max(Math.floor(clock.timeLimit.endsAt - ANSWER_MS - clock.now()), SHORTEST_FORGE_CALL_MS);

/** Whether a message can get its answer from Slack or the email service, and be stored, before the time ends. */
export const hasTimeToSend = (clock: Clock): boolean =>
  clock.now() <= earliest(clock, ({ endsAt }) => endsAt - SEND_MS);

export function assertTimeToSend(clock: Clock): void {
  if (!hasTimeToSend(clock)) throw new OutOfTimeError();
}

const earliest = (clock: Clock, timeOf: (limit: TimeLimit) => Instant): Instant =>
  Math.min(...[clock.timeLimit, ...(held.getStore() ?? [])].map(timeOf));

const lengthOf = ({ startedAt, endsAt }: TimeLimit): number => endsAt - startedAt;
const isLong = (limit: TimeLimit): boolean => lengthOf(limit) >= LONG_LIMIT_MS;
