import * as z from 'zod/mini';
import type { Clock, Log, Store, StoreRef } from '../../base/ports';
import type { Instant, SlackTeamId } from '../../base/shared/brand';
import { MINUTE_MS } from '../../base/shared/durations';
import { describeError, TransientError } from '../../base/shared/errors';

/** At most `count` calls in any period of `windowMs`. */
type RateLimit = { readonly count: number; readonly windowMs: number };

const perMinute = (count: number): RateLimit => ({ count, windowMs: MINUTE_MS });
const TIER_2 = perMinute(20);
const TIER_3 = perMinute(50);
const TIER_4 = perMinute(100);

/**
 * Slack's limit for each method in each workspace. Slack publishes no number for `auth.test` or for a workspace's total
 * posts. https://docs.slack.dev/apis/web-api/rate-limits
 */
export const METHOD_LIMITS: ReadonlyMap<string, RateLimit> = new Map([
  ['auth.revoke', TIER_3],
  ['chat.postEphemeral', TIER_4],
  ['chat.update', TIER_3],
  ['conversations.info', TIER_3],
  ['conversations.join', TIER_3],
  ['conversations.list', TIER_2],
  ['users.conversations', TIER_2],
  ['conversations.members', TIER_4],
  ['usergroups.create', TIER_2],
  ['usergroups.enable', TIER_2],
  ['usergroups.list', TIER_2],
  ['team.profile.get', TIER_3],
  ['users.profile.get', TIER_4],
  ['usergroups.users.update', TIER_2],
  ['users.info', TIER_4],
  ['users.list', TIER_2],
  ['users.lookupByEmail', TIER_3],
  ['views.open', TIER_4],
  ['views.publish', TIER_4],
  ['views.update', TIER_4],
]);

export const CHANNEL_LIMITS: ReadonlyMap<string, RateLimit> = new Map([
  ['chat.postMessage', { count: 1, windowMs: 1_000 }],
]);

/** Returns how long to wait before the next call. `past` holds the times of earlier calls, oldest first. */
function waitMsUnder({ count, windowMs }: RateLimit, past: readonly Instant[], now: Instant): number {
  const oldest = past.at(-count);
  return oldest === undefined ? 0 : Math.min(Math.max(oldest + windowMs - now, 0), windowMs);
}

/** The calls that can still affect the limit. */
const recentCalls = ({ count }: RateLimit, past: readonly Instant[]): readonly Instant[] => past.slice(-count);

/** `channel` matters only if Slack limits the method per channel. */
export type PacedCall = { readonly method: string; readonly team: SlackTeamId; readonly channel?: string | undefined };

/** Baton held the call back itself, so it says nothing about Slack's state. */
export class PacedError extends TransientError {}

type Deps = {
  readonly clock: Clock;
  /** Shares pauses between invocations. */
  readonly store: Pick<Store, 'getMany' | 'setMany'>;
  readonly log: Log;
};

const SHORTEST_TTL_SECONDS = 60;
/** A stored pause is honored for at most this long. */
const LONGEST_PAUSE_MS = 3_600_000;
/** Slack asks for a one-second pause after too many posts in one channel. A longer pause comes from another limit. */
const CHANNEL_PAUSE_MS = 1_000;
const pause = z.object({ until: z.number() });

/**
 * Keeps one invocation within Slack's limits and remembers the pauses that Slack requests. It never sleeps: a call that
 * comes too early is refused, and the caller is told how long to wait. Invocations share pauses, but not call counts.
 */
export function createPacing({ clock, store, log }: Deps) {
  const callTimes = new Map<string, readonly Instant[]>();
  const pauseEnds = new Map<string, Instant>();

  /** Returning `go` counts the call against the limit. Does not use the store, so that clicks stay fast. */
  function admit(call: PacedCall): 'go' | { readonly waitMs: number } {
    const now = clock.now();
    const heldMs = remainingWaitMs(call, now);
    if (heldMs > 0) return { waitMs: heldMs };

    for (const { key, limit } of limitsOf(call))
      callTimes.set(key, recentCalls(limit, [...(callTimes.get(key) ?? []), now]));
    return 'go';
  }

  function remainingWaitMs(call: PacedCall, now: Instant): number {
    const waits = limitsOf(call).map(({ key, limit }) => waitMsUnder(limit, callTimes.get(key) ?? [], now));
    return Math.max(pausedUntil(call) - now, ...waits, 0);
  }

  /**
   * Returns the waiting time, including pauses from other invocations. Lets callers avoid preparing many calls that
   * would be refused.
   */
  async function waitMs(call: PacedCall): Promise<number> {
    await tryToShare(async () => learn([call], await store.getMany(refs([call]))));
    return remainingWaitMs(call, clock.now());
  }

  /** Returns the end of the known pause for this call, or a time in the past if there is none. */
  const pausedUntil = (call: PacedCall): Instant =>
    Math.max(0, ...pauseKeys(call).map((key) => pauseEnds.get(key) ?? 0));

  /**
   * Stores and shares a pause. Slack limits posts both per channel and per workspace without saying which limit was
   * hit, so a long pause is applied to all channels.
   */
  async function notePause(call: PacedCall, retryAfterMs: number): Promise<void> {
    const now = clock.now();
    const key = retryAfterMs > CHANNEL_PAUSE_MS ? methodKey(call) : limitKey(call);
    const until = now + retryAfterMs;
    extendPause(key, until);
    await tryToShare(async () => {
      const storedUntil = parsePauseEnd((await store.getMany([{ key }])).get(key));
      extendPause(key, storedUntil);
      if (storedUntil >= until) return;
      const ttlSeconds = Math.max(Math.ceil(retryAfterMs / 1_000), SHORTEST_TTL_SECONDS);
      await store.setMany([{ key, value: { until } }], ttlSeconds);
    });
  }

  /** Store keys of pauses, to be read together with other data and passed to `learn`. */
  const refs = (calls: readonly PacedCall[]): readonly StoreRef[] =>
    [...new Set(calls.flatMap(pauseKeys))].map((key) => ({ key }));

  /** Adopts the pauses that other invocations have stored. `values` is the result of reading `refs(calls)`. */
  function learn(calls: readonly PacedCall[], values: ReadonlyMap<string, unknown>): void {
    for (const { key } of refs(calls)) extendPause(key, parsePauseEnd(values.get(key)));
  }

  function parsePauseEnd(value: unknown): Instant {
    const parsed = pause.safeParse(value);
    return parsed.success ? Math.min(parsed.data.until, clock.now() + LONGEST_PAUSE_MS) : 0;
  }

  /** Sharing a pause is best effort: if it fails, Slack simply refuses the next invocation too. */
  async function tryToShare(work: () => Promise<unknown>): Promise<void> {
    try {
      await work();
    } catch (error) {
      log.warn('slack-pause-not-shared', { ...describeError(error) });
    }
  }

  const extendPause = (key: string, until: Instant) => pauseEnds.set(key, Math.max(pauseEnds.get(key) ?? 0, until));

  return { admit, waitMs, notePause, refs, learn, pausedUntil };
}

function limitsOf(call: PacedCall): readonly { readonly key: string; readonly limit: RateLimit }[] {
  const limit = METHOD_LIMITS.get(call.method) ?? CHANNEL_LIMITS.get(call.method);
  return limit === undefined ? [] : [{ key: limitKey(call), limit }];
}

const methodKey = ({ method, team }: PacedCall): string => `slack-pause:${team}:${method}`;

/**
 * Names what a limit applies to: a method in a workspace and, for posts, a channel. It is also the store key of a
 * pause, so it uses only characters that store keys allow.
 */
function limitKey(call: PacedCall): string {
  const { method, channel } = call;
  const channelSuffix =
    CHANNEL_LIMITS.has(method) && channel !== undefined ? `:${channel.replace(/[^\w.#-]/g, '_')}` : '';
  return `${methodKey(call)}${channelSuffix}`;
}

/** Returns the keys of the pauses that can apply to a call: one for the channel and one for the method. */
const pauseKeys = (call: PacedCall): readonly string[] => [...new Set([limitKey(call), methodKey(call)])];

export type Pacing = ReturnType<typeof createPacing>;
