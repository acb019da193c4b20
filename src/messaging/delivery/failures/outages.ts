import * as z from 'zod/mini';
import type { Ports, StoreRef } from '../../../base/ports';
import { defineDocument, type Versioned } from '../../../base/runtime/define-document';
import { retryOnConflict } from '../../../base/runtime/document';
import { isRateLimit } from '../../../base/runtime/judge';
import type { Instant, SlackTeamId } from '../../../base/shared/brand';
import { DAY_MS } from '../../../base/shared/durations';
import { describeError, PermanentError, TransientError, UnknownOutcomeError } from '../../../base/shared/errors';
import { knownStateOf } from '../../../base/shared/known-states';
import { PacedError } from '../../../clients/slack/rate-pacing';
import { EVIDENCE_LASTS_MS, isOngoing, STALLED, type Stall, stallAfterPost, stallAfterRefusal } from '../../core/stall';
import {
  afterAcceptance,
  afterRefusal,
  isSharedRefusal,
  type SharedRefusal,
  type SlackTraffic,
  sharedRefusal,
} from './slack-refusals';

/**
 * Tracks the health of a service in one stored document, which holds three kinds of trouble:
 * - An outage: the service doesn't answer, or refuses its key. Any success ends it. See also `isStale`.
 * - A stall: a Slack workspace keeps asking Baton to wait. It counts as an outage once a message gives up waiting.
 * - A shared refusal: Slack rejects messages for a cause that will hit others too. See `slack-refusals.ts`.
 */

export const SERVICES = ['slack', 'mail'] as const;
export type Service = (typeof SERVICES)[number];

const outage = z.object({ since: z.number(), lastAt: z.number(), reason: z.string() });
const stall = z.object({ since: z.number(), until: z.number(), outageSince: z.optional(z.number()) });
const schema = z.object({
  v: z.literal(1),
  outage: z.optional(outage),
  /** When the admins were last alerted. */
  toldAt: z.optional(z.number()),
  /** By Slack workspace. Only an accepted post ends a stall, because Slack limits each method separately. */
  stalls: z.optional(z.record(z.string(), stall)),
  refusals: z.optional(z.array(sharedRefusal)),
});
type State = z.output<typeof schema>;
type RefusalChange = (all: SharedRefusal[]) => SharedRefusal[];
type StoredOutages = Versioned<State>;

/** The failures of a service since its last success. */
export type Outage = z.output<typeof outage>;

export type Outages = {
  ref: StoreRef;
  /** Takes the stored outage from a batch read that included `ref`, to avoid a separate read. */
  learn(values: ReadonlyMap<string, unknown>): void;
  /** Reads the stored state again, after another part of the app may have changed it. */
  reload(): Promise<void>;
  /**
   * Runs the call and records whether it reached the service. Its result or error is passed on unchanged. `postingTo` is
   * the workspace of a new Slack message.
   */
  watch<T>(call: () => Promise<T>, postingTo?: SlackTeamId): Promise<T>;
  /** Records only a failure. Use it for calls whose success doesn't prove that messages can be sent. */
  noteFailure(error: unknown, postingTo?: SlackTeamId): Promise<void>;
  /** Runs the call, and records whether Slack accepts this kind of message. Its result or error is passed on unchanged. */
  watchRefusals<T>(sent: SlackTraffic, call: () => Promise<T>): Promise<T>;
  /** Uses the store only if the error is a refusal with a shared cause. */
  noteRefusal(sent: SlackTraffic, error: unknown): Promise<void>;
  noteAccepted(sent: SlackTraffic): Promise<void>;
  loadRefusals(): Promise<readonly SharedRefusal[]>;
  /** Writes nothing if `change` returns the same list. */
  changeRefusals(change: RefusalChange): Promise<void>;
  loadCurrent(): Promise<Outage | undefined>;
  /**
   * When the workspace's stall began. Without `team`, returns the latest start across all workspaces. Uses only state
   * that was already read or recorded.
   */
  stalledSince(team?: SlackTeamId): Instant | undefined;
  /** Records that a message stopped waiting for the workspace, which makes its stall an outage. */
  noteGivenUp(team: SlackTeamId | undefined, createdAt: Instant): Promise<void>;
  /** Returns the outage for the first of these workspaces where a stall has turned into an outage. */
  loadStallOutage(teams: readonly SlackTeamId[]): Promise<Outage | undefined>;
  /** Calls `send`, unless an alert has arrived within a day. `send` returns whether it reached anyone. */
  alertDaily(send: () => Promise<boolean>): Promise<void>;
};

/** For test messages, which neither start nor end an outage. */
export const UNTRACKED: Pick<Outages, 'watch' | 'watchRefusals'> = {
  watch: (call) => call(),
  watchRefusals: (_, call) => call(),
};

/** Admins are alerted to outages that last this long. */
export const LASTING_MS = 30 * 60_000;

/** A refused key and a used-up plan don't go away by themselves. */
export const needsAdmin = ({ reason }: Outage): boolean => reason === 'mail-key-refused' || reason === 'mail-plan-used';

/** Whether the last failure is too old to say that the service is still down. */
export const isStale = (outage: Outage, now: Instant): boolean =>
  !needsAdmin(outage) && now - outage.lastAt >= EVIDENCE_LASTS_MS;

/** Limits a burst of failures to one write a minute. */
const WRITE_EVERY_MS = 60_000;

/** Records when a service goes down and when it recovers. Nothing is written while the service is healthy. */
export function createOutages(
  { store, clock, log }: Pick<Ports, 'store' | 'clock' | 'log'>,
  /** Webhooks and the products use only `alertDaily`. */
  service: Service | 'webhooks' | 'jira' | 'confluence',
): Outages {
  const document = defineDocument({ entity: 'lease', key: `outage:${service}`, schema, initial: { v: 1 } });
  const { ref } = document;
  let cachedRead: ReadonlyMap<string, unknown> | undefined;
  /** The latest stalls that were read or recorded. They outlive `cachedRead`, so `stalledSince` needs no read. */
  let stalls: State['stalls'];

  async function load(): Promise<StoredOutages> {
    cachedRead ??= new Map([[ref.key, await store.getEntity(ref.entity, ref.key)]]);
    const stored = document.from(cachedRead);
    stalls = stored.data.stalls;
    return stored;
  }

  async function write({ version, data }: StoredOutages, changes: Partial<StoredOutages['data']>): Promise<boolean> {
    try {
      return await document.save(store, { version, data: { ...data, ...changes } });
    } finally {
      cachedRead = undefined;
    }
  }

  /** If the write fails or loses a race, the next call records the state instead. */
  async function tryToRecord(next: (before: State) => State): Promise<void> {
    try {
      const stored = await load();
      const after = next(stored.data);
      stalls = after.stalls;
      if (after.outage !== stored.data.outage || after.stalls !== stored.data.stalls) await write(stored, after);
    } catch (error) {
      logNotNoted(error);
    }
  }

  const logNotNoted = (error: unknown): void => log.warn('outage-not-noted', { service, ...describeError(error) });

  /**
   * Unlike `tryToRecord`, this retries after a lost race: there may be no later message of this kind to make up for it.
   */
  async function changeRefusals(change: RefusalChange): Promise<void> {
    await retryOnConflict(ref.key, async () => {
      const stored = await load();
      const before = stored.data.refusals ?? [];
      const refusals = change(before);
      if (refusals === before) return true;
      const isWritten = await write(stored, { refusals });
      return isWritten ? true : undefined;
    });
  }

  async function noteRefusal(sent: SlackTraffic, error: unknown): Promise<void> {
    if (isSharedRefusal(error))
      await changeRefusals((all) => afterRefusal(all, sent, error, clock.now())).catch(logNotNoted);
  }

  const noteAccepted = (sent: SlackTraffic): Promise<void> =>
    changeRefusals((all) => afterAcceptance(all, sent)).catch(logNotNoted);

  function addFailure(before: Outage | undefined, reason: string): Outage {
    const at = clock.now();
    // A gap in Slack's failures means nothing, because the hourly probe would have ended the outage.
    const isNew = before === undefined || (service === 'mail' && isStale(before, at));
    if (isNew) return { since: at, lastAt: at, reason };
    const isNoted = before.reason === reason && at - before.lastAt < WRITE_EVERY_MS;
    return isNoted ? before : { since: before.since, lastAt: at, reason };
  }

  async function noteFailure(error: unknown, postingTo?: SlackTeamId): Promise<void> {
    const reason = outageReasonOf(error);
    const waitMs = postingTo === undefined ? undefined : waitAskedBy(error);
    if (reason === undefined && waitMs === undefined) return;
    await tryToRecord((before) => {
      const after = reason === undefined ? before : { ...before, outage: addFailure(before.outage, reason) };
      if (waitMs === undefined) return after;
      return withStall(after, postingTo, (stall) => stallAfterRefusal(stall, clock.now(), waitMs));
    });
  }

  const ongoingStalls = (team: SlackTeamId | undefined): readonly (readonly [string, Stall])[] =>
    Object.entries(stalls ?? {}).filter(
      ([id, stall]) => (team === undefined || id === team) && isOngoing(stall, clock.now()),
    );

  /** Such an outage dates from when the message that gave up began to wait in the stall. */
  function withStallsAsOutages(before: State, team: SlackTeamId | undefined, messageCreatedAt: Instant): State {
    let state = before;
    for (const [id, stall] of ongoingStalls(team)) {
      if (stall.outageSince !== undefined) continue;
      state = withStall(state, id, () => ({ ...stall, outageSince: Math.max(stall.since, messageCreatedAt) }));
    }
    return state;
  }

  return {
    ref,
    noteFailure,
    learn(values) {
      cachedRead = values;
      stalls = document.from(values).data.stalls;
    },
    async reload() {
      cachedRead = undefined;
      await load();
    },
    stalledSince(team) {
      const starts = ongoingStalls(team).map(([, { since }]) => since);
      return starts.length === 0 ? undefined : Math.max(...starts);
    },
    noteGivenUp: (team, createdAt) => tryToRecord((before) => withStallsAsOutages(before, team, createdAt)),
    async loadStallOutage(teams) {
      const { data } = await load();
      const now = clock.now();
      return teams
        .flatMap((team) => data.stalls?.[team] ?? [])
        .flatMap(({ outageSince: since, until }) =>
          since === undefined ? [] : [{ since, lastAt: Math.min(until, now), reason: STALLED }],
        )
        .find((outage) => !isStale(outage, now));
    },
    async watch(call, postingTo) {
      try {
        const result = await call();
        await tryToRecord((before) =>
          withStall({ ...before, outage: undefined }, postingTo, (stall) => stallAfterPost(stall, clock.now())),
        );
        return result;
      } catch (error) {
        await noteFailure(error, postingTo);
        throw error;
      }
    },
    async watchRefusals(sent, call) {
      try {
        const result = await call();
        await noteAccepted(sent);
        return result;
      } catch (error) {
        await noteRefusal(sent, error);
        throw error;
      }
    },
    noteRefusal,
    noteAccepted,
    changeRefusals,
    loadRefusals: async () => (await load()).data.refusals ?? [],
    loadCurrent: async () => (await load()).data.outage,
    async alertDaily(send) {
      const at = clock.now();
      const { toldAt = 0 } = (await load()).data;
      if (at - toldAt < DAY_MS || !(await send())) return;
      // Stored after sending, because a repeated alert is better than none.
      await retryOnConflict(ref.key, async () => ((await write(await load(), { toldAt: at })) ? true : undefined));
    },
  };
}

/** Returns the same state if the workspace's stall doesn't change. */
function withStall(
  state: State,
  team: string | undefined,
  change: (stall: Stall | undefined) => Stall | undefined,
): State {
  if (team === undefined) return state;
  const { [team]: before, ...others } = state.stalls ?? {};
  const after = change(before);
  if (after === before) return state;
  return { ...state, stalls: after === undefined ? others : { ...others, [team]: after } };
}

/** The wait that Slack itself asked for. A `PacedError` comes from Baton's own pacing, and doesn't count. */
const waitAskedBy = (error: unknown): number | undefined =>
  error instanceof TransientError && !(error instanceof PacedError) ? error.retryAfterMs : undefined;

/** A single rate limit or the rejection of one message is not an outage. */
function outageReasonOf(error: unknown): string | undefined {
  // A call can also fail in Forge's store, before it reaches the service.
  if (knownStateOf(error) !== undefined) return undefined;
  if (error instanceof PermanentError) return error.code === 'mail-key-refused' ? error.code : undefined;
  const isUnanswered = error instanceof TransientError || error instanceof UnknownOutcomeError;
  return isUnanswered && !isRateLimit(error) ? error.message : undefined;
}
