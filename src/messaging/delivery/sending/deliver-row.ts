import type { Wait } from '../../../base/ports';
import type { DocumentStore } from '../../../base/runtime/document';
import { isAskedToWait, isOutageWait, type RetryDecision } from '../../../base/runtime/judge';
import { causedBy } from '../../../base/runtime/tracing';
import type { Instant, SlackTeamId } from '../../../base/shared/brand';
import { ConflictError } from '../../../base/shared/errors';
import type { People } from '../../../site/people/core/model';
import { revealedAt } from '../../core/arrival';
import { redrawAfterDelivery } from '../../core/clicked';
import { isCutOff, markCutOff, mayHaveEmailCopy } from '../../core/cut-off';
import { isChannelNotice, type Notification, type Operation, type PlannedNotification } from '../../core/model';
import { nextAction } from '../../core/next-action';
import { clicksOn, type Snapshot } from '../../core/notifier';
import { belongsInInbox, newNotification } from '../../core/obsolete';
import { markClaimed, markDelivered, markFailed, postpone, settleExpiredClaim, suppress } from '../../core/progress';
import { deferForQuietHours } from '../../core/quiet';
import { limitWait } from '../../core/stall';
import { latestCorrelation, withRetryCounts } from '../../core/trace';
import type { Wording } from '../../core/wording';
import { CHANNEL_PACE, reservePostTime } from '../channel-pace';
import { withLinkAccess } from '../hiding/emailed-links';
import { recordTranscript } from '../history/transcript';
import type { Bursts } from '../lists/bursts';
import { awaitsList, holdForList, holdForRestOfDay, listEntryOf } from '../lists/rows';
import type { NotificationStore } from '../store';
import { withUnansweredWrite } from '../writes/timing';
import { applySnapshot, redrawTimeOf } from './apply-snapshot';
import { type SendOnceDeps, type SendResult, sendOnce } from './send-once';
import { createOutcomeStorage } from './store-outcome';
import { mayHaveSkippedChanges } from './waiting-updates';

/**
 * Brings one row (a stored notification) up to date with its record: claims the row, sends, stores the outcome, and
 * repeats until nothing is due. A claim is an expiring lock on the row, so only one invocation sends at a time. Any
 * other only raises `row.wanted`, the sequence number of the state to show, and the claim's holder picks that up.
 */

/** A row to update to match the snapshot. `row` is undefined if it doesn't exist yet. */
export type RowToDeliver = {
  readonly key: string;
  readonly planned: PlannedNotification;
  readonly row: Notification | undefined;
  readonly snapshot: Snapshot;
  readonly people: People;
  readonly reader: Reader;
};

/** Where, when, and in which words the row can be delivered. `deliver-batch.ts` supplies it. */
type Reader = {
  readonly wording?: Wording;
  readonly timeZone?: string;
  /** Whether many other readers are being notified at the same time. */
  readonly isBulk?: boolean;
  /** Whether the workspace was removed, or has lost its access. */
  readonly isGone: (team: SlackTeamId) => boolean;
  /** Adds the recipient's address to the row, if it is known. */
  readonly address: (row: Notification, at: Instant) => Notification;
  /** The end of the reader's quiet hours, or the start of their work. It delays only a new message's first attempt. */
  readonly quietUntil?: Instant | undefined;
  /** The earliest time at which the operation can succeed, such as the end of a pause that Slack asked for. */
  readonly heldUntil: (row: Notification, doing: Operation, at: Instant) => Instant;
  /** When a post gives up on Slack, and takes its next route. Undefined unless Slack is asking Baton to wait. */
  readonly waitLimit: (row: Notification) => Instant | undefined;
  /** Reports that a post has reached that limit. */
  readonly noteWaitEnded: (row: Notification) => void;
  /** Queues another attempt, so that the row doesn't have to wait for the sweep. */
  readonly scheduleRetry: (dueAt: Instant) => void;
};

type ClaimResult =
  /** This invocation holds the claim. */
  | { readonly type: 'claimed'; readonly row: Notification }
  /** Another invocation wrote the row first. */
  | { readonly type: 'lost' }
  /** There is nothing to send right now. */
  | { readonly type: 'done'; readonly row: Notification };

/** A failed attempt that isn't repeated right away. */
type FailureToStore = Extract<SendResult, { type: 'failed' }> & {
  readonly verdict: Exclude<RetryDecision, { type: 'again' }>;
};

export type RowDeliveryDeps = SendOnceDeps & {
  wait: Wait;
  store: DocumentStore;
  notifications: NotificationStore;
  bursts: Pick<Bursts, 'admit'>;
  loadSnapshot: (record: string) => Promise<Snapshot | undefined>;
};

const MAX_PASSES = 6;
/** Long enough for another invocation's claim to expire. */
const BUSY_RETRY_MS = 61_000;
/** Shorter waits are not stored: the queued task is enough. */
const MIN_STORED_WAIT_MS = 15_000;

export function createRowDelivery(deps: RowDeliveryDeps) {
  const { clock, wait, log, notifications, bursts, loadSnapshot } = deps;
  const storeOutcome = createOutcomeStorage({ clock, wait, notifications, log });

  /** Returns undefined if another invocation has taken over the row. */
  async function deliverRow(delivery: RowToDeliver): Promise<Notification | undefined> {
    const { key, row, reader } = delivery;
    let { snapshot } = delivery;
    let claim = row === undefined ? await createAndClaim(delivery) : await tryClaim(row, snapshot, reader);

    for (let pass = 1; claim.type !== 'done'; pass += 1) {
      snapshot = await refreshSnapshotAfterWait(claim, snapshot);
      const latestRow = await sendOrReload(claim, { ...delivery, snapshot });
      if (latestRow === undefined) return undefined;
      // Throw so that the task is retried. Claiming the row without sending would look like an unconfirmed post.
      if (pass === MAX_PASSES) throw new ConflictError(`notification ${key} keeps changing`);
      snapshot = await refreshSnapshot(latestRow, snapshot);
      claim = await tryClaim(latestRow, snapshot, reader);
    }
    return claim.row;
  }

  async function refreshSnapshot(row: Notification, snapshot: Snapshot): Promise<Snapshot> {
    if (!mayRecordHaveChanged(row, snapshot)) return snapshot;
    return (await loadSnapshot(snapshot.record)) ?? snapshot;
  }

  /** A change leaves no trace on a row whose update waits, so only the record can tell: see `waiting-updates.ts`. */
  async function refreshSnapshotAfterWait(claim: ClaimResult, snapshot: Snapshot): Promise<Snapshot> {
    if (claim.type !== 'claimed' || !mayHaveSkippedChanges(claim.row)) return snapshot;
    return (await loadSnapshot(snapshot.record)) ?? snapshot;
  }

  /** Sends a claimed row. After a lost race, reads what the other invocation wrote instead. */
  async function sendOrReload(
    claim: Exclude<ClaimResult, { type: 'done' }>,
    { key, snapshot, people, reader }: RowToDeliver,
  ): Promise<Notification | undefined> {
    if (claim.type === 'claimed') return sendAndStore(claim.row, snapshot, { people, reader });
    const stored = await notifications.load(key);
    // The store reported a conflict but can't find the row, so throw to have the task retried.
    if (stored === undefined) throw new ConflictError(`notification ${key} exists and cannot be read`);
    return stored;
  }

  /** The write that creates a row also claims it. */
  async function createAndClaim({ planned, key, reader, snapshot }: RowToDeliver): Promise<ClaimResult> {
    const at = clock.now();
    const newRow = reader.address(newNotification(planned, { key, snapshot, at }), at);
    const { row, isClaimed } = await claimOrHold(deferForQuietHours(newRow, reader.quietUntil, at), snapshot, reader);
    if ((await notifications.create(row)) === 'exists') return { type: 'lost' };
    return { type: isClaimed ? 'claimed' : 'done', row };
  }

  async function tryClaim(row: Notification, snapshot: Snapshot, reader: Reader): Promise<ClaimResult> {
    const at = clock.now();
    const hasWaited = awaitsList(row, at);
    const refreshed = refreshRow(row, snapshot, reader, at);
    const { row: next, isClaimed } = await claimOrHold(refreshed, snapshot, reader, hasWaited);
    if (next === row) return { type: 'done', row };
    const stored = await notifications.replace(next);
    if (stored === undefined) return { type: 'lost' };
    return { type: isClaimed ? 'claimed' : 'done', row: stored };
  }

  /**
   * Claims a row that is due. If its reader is getting many similar messages, the row is held for a list instead.
   * `hasWaited` says that it was already held, for a list or by quiet hours.
   */
  async function claimOrHold(
    candidate: Notification,
    snapshot: Snapshot,
    reader: Reader,
    hasWaited = false,
  ): Promise<{ readonly row: Notification; readonly isClaimed: boolean }> {
    const { row, doing } = chooseOperation(candidate, reader, clock.now());
    if (doing === undefined) return { row, isClaimed: false };

    if (doing === 'post' && isChannelNotice(row) && row.waitsFor !== CHANNEL_PACE) {
      const postAt = await reservePostTime(deps.store, clock.now());
      if (postAt > clock.now()) {
        reader.scheduleRetry(postAt);
        return { row: { ...postpone(row, postAt), waitsFor: CHANNEL_PACE }, isClaimed: false };
      }
    }

    const listEntry = listEntryOf(row, snapshot, clock.now());
    if (listEntry === undefined) return { row: markClaimed(row, doing, clock.now()), isClaimed: true };

    const admission = await bursts.admit(listEntry, { row, hasWaited });
    if (admission === 'later') return { row: holdForList(row, clock.now()), isClaimed: false };
    return { row: markClaimed({ ...row, goesAlone: true }, doing, clock.now()), isClaimed: true };
  }

  /** Sends the notification, retrying immediately as long as the verdict is `again`. */
  async function sendAndStore(
    row: Notification,
    snapshot: Snapshot,
    { people, reader }: { people: People; reader: Reader },
  ): Promise<Notification | undefined> {
    let { unanswered } = row;
    for (let attempts = row.attempts; ; attempts += 1) {
      const followUps: (() => Promise<void>)[] = [];
      const { context, stamp } = recordTranscript({
        row: { ...row, attempts },
        snapshot,
        people,
        wording: reader.wording,
        timeZone: reader.timeZone,
        afterArrival: (work) => followUps.push(work),
      });
      const result = await causedBy(latestCorrelation(row), () => sendOnce(deps, context, reader.isBulk));
      const repeats = attempts - row.attempts;
      if (result.type !== 'failed') {
        const finished = await storeSentOrDropped(row, snapshot, result, { repeats, stamp });
        await Promise.all(followUps.map((work) => work()));
        return finished;
      }
      // Once an email has gone unconfirmed, the row says so, whatever later attempts return.
      unanswered ??= result.unanswered;
      const { verdict } = result;
      if (verdict.type !== 'again')
        return storeFailure(row, snapshot, { ...result, verdict, unanswered }, { repeats, reader });
    }
  }

  async function storeFailure(
    row: Notification,
    snapshot: Snapshot,
    failure: FailureToStore,
    { repeats, reader }: { repeats: number; reader: Reader },
  ): Promise<Notification | undefined> {
    const { verdict, at, storedAccess, waitsFor, explanation, unanswered } = failure;
    const waitLimit = isAskedToWait(verdict) ? checkWaitLimit(row, row.claim?.doing, reader, at) : undefined;
    const stored = await storeOutcome({ row, snapshot }, (latestRow) => {
      const withFailure = {
        ...withRetryCounts(latestRow, repeats, failure),
        attempts: isOutageWait(verdict) ? row.attempts : row.attempts + repeats,
        ...storedAccess,
        waitsFor,
        explanation,
        slackExplanation: row.claim?.doing === 'post' ? explanation : latestRow.slackExplanation,
        unanswered,
        isUnconfirmedByJira: (row.claim?.doing === 'email' ? failure : latestRow).isUnconfirmedByJira,
        mayLandUntil: failure.mayLandUntil,
        mayHaveCopy: latestRow.mayHaveCopy ?? failure.mayHaveCopy,
      };
      return limitWait(markFailed(withFailure, verdict, at, snapshot.isAwaited(row)), waitLimit, at);
    });
    if (stored !== undefined && needsTask(stored, at)) reader.scheduleRetry(stored.retryAt);
    return stored;
  }

  function storeSentOrDropped(
    row: Notification,
    snapshot: Snapshot,
    result: Exclude<SendResult, { type: 'failed' }>,
    { repeats, stamp }: { repeats: number; stamp: ReturnType<typeof recordTranscript>['stamp'] },
  ): Promise<Notification | undefined> {
    if (result.type === 'dropped')
      return storeOutcome({ row, snapshot }, (latestRow) => suppress(latestRow, result.reason));
    const shown = {
      shown: snapshot.sequence,
      asks: belongsInInbox(row, snapshot),
      slack: result.slack,
      hidden: result.storedAccess.hidden,
      digest: snapshot.contentHash?.(row),
    };
    const logFields = { notification: row.key, ...snapshot.logFields };
    log.info('message-sent', { ...logFields, doing: row.claim?.doing, cause: row.cause?.correlation });
    return storeOutcome({ row, snapshot }, (latestRow) =>
      markDelivered(
        {
          ...withRetryCounts(latestRow, repeats),
          ...stamp(clock.now()),
          ...result.storedAccess,
          redraw: redrawAfterDelivery(latestRow, clicksOn(snapshot, row).length > 0),
          redrawAt: redrawTimeOf({ ...row, ...result.storedAccess, slack: result.slack ?? row.slack }, snapshot),
          revealedAt: revealedAt(row, result.storedAccess.hidden, clock.now()),
        },
        shown,
      ),
    );
  }

  return deliverRow;
}

/** Whether the record may have moved past the snapshot while the row was claimed. */
function mayRecordHaveChanged(row: Notification, snapshot: Snapshot): boolean {
  const isNewerStateWanted = row.wanted > snapshot.sequence;
  const wasClicked = row.redraw !== undefined;
  // `digest` is a hash of the content. If this update changed the message from A to B just as the record went back to
  // A, the other invocation saw a matching hash, and left no trace on the row.
  const mayHaveMissedChange = row.digest !== undefined && row.progress.status !== 'sent';
  return isNewerStateWanted || wasClicked || mayHaveMissedChange;
}

/** A later retry needs a queued task, except that of a dead row, which can wait for the sweep. */
const needsTask = ({ retryAt, progress }: Notification, at: Instant): boolean =>
  retryAt > at && progress.status !== 'dead';

/** Returns what can be done with the row now, if anything. Otherwise schedules a retry where needed. */
function chooseOperation(
  row: Notification,
  reader: Reader,
  at: Instant,
): { readonly row: Notification; readonly doing?: Operation } {
  const next = nextAction(row, at);
  if (next.type === 'busy') reader.scheduleRetry(at + BUSY_RETRY_MS);
  if (next.type !== 'act') return { row };

  const heldUntil = reader.heldUntil(row, next.doing, at);
  if (heldUntil <= at) return { row, doing: next.doing };

  const limit = checkWaitLimit(row, next.doing, reader, at);
  if (limit !== undefined && limit <= at) {
    // The post has waited too long, so the row moves on to its next route, such as email.
    const givenUp = limitWait(row, limit, at);
    if (needsTask(givenUp, at)) reader.scheduleRetry(givenUp.retryAt);
    return chooseOperation(givenUp, reader, at);
  }
  const until = Math.min(heldUntil, limit ?? heldUntil);
  reader.scheduleRetry(until);
  if (until - at <= MIN_STORED_WAIT_MS) return { row };
  // The list of the day's renewals looks its reader up by itself, so it can take along a row that waits for that.
  const mayJoinList = row.isDaily && next.doing === 'post' && row.slack === undefined;
  return { row: mayJoinList ? holdForRestOfDay(row, until) : postpone(row, until) };
}

/** Returns when a post stops waiting for Slack, and reports if that time has come. Other operations have no limit. */
function checkWaitLimit(
  row: Notification,
  doing: Operation | undefined,
  reader: Reader,
  at: Instant,
): Instant | undefined {
  const limit = doing === 'post' ? reader.waitLimit(row) : undefined;
  if (limit !== undefined && limit <= at) reader.noteWaitEnded(row);
  return limit;
}

/** Applies the snapshot, the address and the quiet hours to a row before anything is sent. */
function refreshRow(row: Notification, snapshot: Snapshot, reader: Reader, at: Instant): Notification {
  const { address, isGone, quietUntil } = reader;
  const applied = applySnapshot(settleExpiredClaim(withUnansweredWrite(row, at), at), snapshot);
  const updated = withLinkAccess(applied, snapshot, at);
  if (updated.claim !== undefined) return deferForQuietHours(updated, quietUntil, at);
  // A request can reopen long after its workspace has gone, as after an undo.
  const mustAskAgain =
    isCutOff(updated, isGone) && !mayHaveEmailCopy(updated) && snapshot.obsoleteReason(updated) === undefined;
  return deferForQuietHours(address(mustAskAgain ? markCutOff(updated, at) : updated, at), quietUntil, at);
}
