import { isAskedToWait, type RetryDecision } from '../../../base/ledger/judge';
import { causedBy } from '../../../base/ledger/tracing';
import type { Clock, Log, Wait } from '../../../base/ports';
import type { Instant } from '../../../base/shared/brand';
import { ConflictError, describeError, UnknownOutcomeError } from '../../../base/shared/errors';
import { UnansweredMailError, waitReasonOf } from '../../../clients/mail/mail-api';
import { MaybePostedError } from '../../../clients/slack/errors';
import type { People } from '../../../site/people/core/model';
import type { SubjectAccess } from '../../../site/subjects/access/access';
import { revealedAt } from '../../core/arrival';
import { redrawAfterDelivery } from '../../core/clicked';
import { IN_SHADOW } from '../../core/delivery';
import { explanationOf } from '../../core/explanation';
import type { Notification, Operation, PlannedNotification, Reason, SlackMessage } from '../../core/model';
import { isTooLateToRepeat, needsRedraw, nextAction } from '../../core/next-action';
import { clicksOn, type Snapshot } from '../../core/notifier';
import { belongsInInbox, newNotification, suppressIfObsolete } from '../../core/obsolete';
import {
  markClaimed,
  markDelivered,
  markFailed,
  postpone,
  reopenDeadRequest,
  settleExpiredClaim,
  suppress,
  withWantedSequence,
} from '../../core/progress';
import { deferForQuietHours } from '../../core/quiet';
import { limitWait } from '../../core/stall';
import { accessIn, type StoredAccess, toStoredAccess } from '../../core/stored-access';
import { latestCorrelation, withRetryCounts, withUpdateCause } from '../../core/trace';
import type { Wording } from '../../core/wording';
import { checkReadersAccess, isAccessFresh } from '../hiding/hide-subject';
import { recordTranscript } from '../history/transcript';
import type { Bursts } from '../lists/bursts';
import { awaitsList, holdForList, listEntryOf } from '../lists/rows';
import type { NotificationStore } from '../store';
import { attempt } from './attempt';
import { createOutcomeStorage } from './store-outcome';
import type { DeliveryContext, Surfaces } from './surfaces';

/** A row to update to match the snapshot. `row` is undefined if it doesn't exist yet. */
export type RowToDeliver = {
  readonly key: string;
  readonly planned: PlannedNotification;
  readonly row: Notification | undefined;
  readonly snapshot: Snapshot;
  readonly people: People;
  readonly reader: Reader;
};

type Reader = {
  readonly wording?: Wording;
  readonly timeZone?: string;
  /** Adds the recipient's address to the row, if it is known. */
  readonly address: (row: Notification, at: Instant) => Notification;
  readonly quietUntil?: Instant | undefined;
  /** The earliest time at which the operation can succeed. */
  readonly heldUntil: (row: Notification, doing: Operation, at: Instant) => Instant;
  /** When a post stops waiting for Slack. Undefined unless Slack is asking Baton to wait. */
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
  | { readonly type: 'done'; readonly row: Notification };

type Attempt =
  | { readonly type: 'dropped'; readonly reason: Reason }
  | { readonly type: 'arrived'; readonly slack: SlackMessage | undefined; readonly storedAccess: StoredAccess }
  | {
      readonly type: 'failed';
      readonly verdict: RetryDecision;
      readonly at: Instant;
      readonly storedAccess: StoredAccess;
      readonly waitsFor: string | undefined;
      readonly explanation: string | undefined;
      readonly unanswered: true | undefined;
      readonly isRateLimited: boolean;
      readonly mayHaveCopy: true | undefined;
    };

export type RowDeliveryDeps = {
  clock: Clock;
  wait: Wait;
  log: Log;
  notifications: NotificationStore;
  surfaces: Surfaces;
  access: SubjectAccess;
  bursts: Pick<Bursts, 'admit'>;
  /** Notifies the people of a step whose channel cannot be used. */
  sendDirectly: (context: DeliveryContext) => Promise<void>;
  loadSnapshot: (record: string) => Promise<Snapshot | undefined>;
};

const MAX_ROUNDS = 6;
/** Long enough for another invocation's claim to expire. */
const BUSY_RETRY_MS = 61_000;
/** Shorter waits are not stored: the queued task is enough. */
const MIN_STORED_WAIT_MS = 15_000;

/**
 * Brings one row up to date with its record: claims the row, sends, stores the outcome, and checks for a newer state.
 * If another invocation holds the claim, only records the newer state on the row.
 */
export function createRowDelivery({
  clock,
  wait,
  log,
  notifications,
  surfaces,
  access,
  bursts,
  sendDirectly,
  loadSnapshot,
}: RowDeliveryDeps) {
  const storeOutcome = createOutcomeStorage({ clock, wait, notifications, log });

  /** Returns undefined if another invocation has taken over the row. */
  async function deliverRow({
    key,
    planned,
    row,
    snapshot,
    people,
    reader,
  }: RowToDeliver): Promise<Notification | undefined> {
    let present = snapshot;
    let claim =
      row === undefined ? await create({ planned, key, reader }, present) : await tryClaim(row, present, reader);

    for (let round = 1; claim.type !== 'done'; round += 1) {
      const after = await continueAfter(claim, { key, present, people, reader });
      if (after === undefined) return undefined;
      // Throw so that the task is retried. Claiming the row without sending would look like an unconfirmed post.
      if (round === MAX_ROUNDS) throw new ConflictError(`notification ${key} keeps changing`);
      present = await reloadIfNewer(after, present);
      claim = await tryClaim(after, present, reader);
    }
    return claim.row;
  }

  async function continueAfter(
    claim: Exclude<ClaimResult, { type: 'done' }>,
    to: { key: string; present: Snapshot; people: People; reader: Reader },
  ): Promise<Notification | undefined> {
    if (claim.type === 'claimed') return perform(claim.row, to.present, to);
    const stored = await notifications.load(to.key);
    // The store reported a conflict but can't find the row, so throw to have the task retried.
    if (stored === undefined) throw new ConflictError(`notification ${to.key} exists and cannot be read`);
    return stored;
  }

  /**
   * Reloads the snapshot if the record may have changed while the row was claimed. A change leaves no trace on the row
   * if its content hash matched the message as it was before this update.
   */
  async function reloadIfNewer(row: Notification, present: Snapshot): Promise<Snapshot> {
    const mayBeNewer =
      row.wanted > present.sequence ||
      row.redraw !== undefined ||
      (row.digest !== undefined && row.progress.status !== 'sent');
    return mayBeNewer ? ((await loadSnapshot(present.record)) ?? present) : present;
  }

  /** The write that creates a row also claims it. */
  async function create(
    { planned, key, reader }: { planned: PlannedNotification; key: string; reader: Reader },
    snapshot: Snapshot,
  ): Promise<ClaimResult> {
    const at = clock.now();
    const fresh = reader.address(newNotification(planned, { key, snapshot, at }), at);
    const { row, isClaimed } = await claimOrHold(deferForQuietHours(fresh, reader.quietUntil), snapshot, reader);
    if ((await notifications.create(row)) === 'exists') return { type: 'lost' };
    return { type: isClaimed ? 'claimed' : 'done', row };
  }

  async function tryClaim(row: Notification, snapshot: Snapshot, reader: Reader): Promise<ClaimResult> {
    const at = clock.now();
    const hasWaited = awaitsList(row, at);
    const { row: next, isClaimed } = await claimOrHold(
      refreshRow(row, snapshot, reader, at),
      snapshot,
      reader,
      hasWaited,
    );
    if (next === row) return { type: 'done', row };
    const stored = await notifications.replace(next);
    if (stored === undefined) return { type: 'lost' };
    return { type: isClaimed ? 'claimed' : 'done', row: stored };
  }

  /** Claims a row that is due, unless it has to wait for others of its kind. */
  async function claimOrHold(
    given: Notification,
    snapshot: Snapshot,
    reader: Reader,
    hasWaited = false,
  ): Promise<{ readonly row: Notification; readonly isClaimed: boolean }> {
    const { row, doing } = dueOperation(given, reader, clock.now());
    if (doing === undefined) return { row, isClaimed: false };

    const entry = listEntryOf(row, snapshot, clock.now());
    if (entry && (await bursts.admit(entry, { row, hasWaited })) === 'later')
      return { row: holdForList(row, clock.now()), isClaimed: false };
    return { row: markClaimed(entry ? { ...row, goesAlone: true } : row, doing, clock.now()), isClaimed: true };
  }

  /** Sends the notification, retrying immediately as long as the verdict is `again`. */
  async function perform(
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
      const tried = await causedBy(latestCorrelation(row), () => tryDelivering(context));
      const repeats = attempts - row.attempts;
      if (tried.type !== 'failed') {
        const finished = await finish(row, snapshot, tried, { repeats, stamp });
        await Promise.all(followUps.map((work) => work()));
        return finished;
      }
      const { verdict, at, storedAccess, waitsFor, explanation } = tried;
      unanswered ??= tried.unanswered;
      if (verdict.type === 'again') continue;

      const limit = waitLimitAfter(verdict, row, reader, at);
      const after = await storeOutcome({ row, snapshot }, (present) => {
        const counted = {
          ...withRetryCounts(present, repeats, tried),
          attempts,
          ...storedAccess,
          waitsFor,
          explanation,
          slackExplanation: row.claim?.doing === 'post' ? explanation : present.slackExplanation,
          unanswered,
          mayHaveCopy: present.mayHaveCopy ?? tried.mayHaveCopy,
        };
        return limitWait(markFailed(counted, verdict, at, snapshot.isAwaited(row)), limit, at);
      });
      if (after !== undefined && needsTask(after, at)) reader.scheduleRetry(after.retryAt);
      return after;
    }
  }

  function finish(
    row: Notification,
    snapshot: Snapshot,
    tried: Exclude<Attempt, { type: 'failed' }>,
    { repeats, stamp }: { repeats: number; stamp: ReturnType<typeof recordTranscript>['stamp'] },
  ): Promise<Notification | undefined> {
    if (tried.type === 'dropped') return storeOutcome({ row, snapshot }, (present) => suppress(present, tried.reason));
    const shown = {
      shown: snapshot.sequence,
      asks: belongsInInbox(row, snapshot),
      slack: tried.slack,
      hidden: tried.storedAccess.hidden,
      digest: snapshot.contentHash?.(row),
    };
    const about = { notification: row.key, ...snapshot.logFields };
    log.info('message-sent', { ...about, doing: row.claim?.doing, cause: row.cause?.correlation });
    return storeOutcome({ row, snapshot }, (present) =>
      markDelivered(
        {
          ...withRetryCounts(present, repeats),
          ...stamp(clock.now()),
          ...tried.storedAccess,
          redraw: redrawAfterDelivery(present, clicksOn(snapshot, row).length > 0),
          revealedAt: revealedAt(row, tried.storedAccess.hidden, clock.now()),
        },
        shown,
      ),
    );
  }

  async function tryDelivering(context: DeliveryContext): Promise<Attempt> {
    const { row, snapshot } = context;
    // Store the result of the access check even after a failure, because the message may have arrived.
    const before = toStoredAccess(row.outside ? 'outside' : accessIn(row));
    let storedAccess = before;
    const isNew = row.claim?.doing === 'post' || row.claim?.doing === 'email';
    const tried = await attempt(clock, row, async (): Promise<Attempt> => {
      if (isTooLateToRepeat(row, clock.now())) throw new UnknownOutcomeError('mail-unanswered');
      storedAccess = addsOnlyProgress(row, snapshot) ? before : await checkAccess(context);
      const mayBeDropped = isNew && (storedAccess.hidden || snapshot.subject === undefined);
      const reason = mayBeDropped && (await snapshot.findReasonToDrop?.(row));
      if (reason) return { type: 'dropped', reason };
      return { type: 'arrived', slack: await act({ ...context, row: { ...row, ...storedAccess } }), storedAccess };
    });
    if (tried.ok) return tried.value;

    const { error, verdict, at, isRateLimited } = tried.error;
    const { key: notification, attempts, claim } = row;
    log.warn('delivery-failed', {
      notification,
      ...snapshot.logFields,
      cause: row.cause?.correlation,
      doing: claim?.doing,
      attempts,
      verdict,
      ...describeError(error),
    });
    const unanswered = error instanceof UnansweredMailError || undefined;
    return {
      type: 'failed',
      verdict,
      at,
      // After a failed update, a message that hid its subject still hides it.
      storedAccess: claim?.doing === 'update' && (before.hidden || before.outside) ? before : storedAccess,
      waitsFor: waitReasonOf(error),
      explanation: explanationOf(error),
      unanswered,
      isRateLimited,
      mayHaveCopy: mayHaveLeftCopy(error),
    };
  }

  async function checkAccess({ row, snapshot }: DeliveryContext): Promise<StoredAccess> {
    const checkOutsider = snapshot.outsiderCheckOf?.(row);
    if (checkOutsider) return toStoredAccess(await checkOutsider());
    const isKnown = isAccessFresh(snapshot.accessSeenAt?.(row), clock.now());
    return toStoredAccess(isKnown ? 'yes' : await checkReadersAccess(access, row, snapshot));
  }

  async function act(context: DeliveryContext): Promise<SlackMessage | undefined> {
    const doing = context.row.claim?.doing;
    if (doing === undefined) throw new TypeError(`notification ${context.row.key} is acted on without a claim`);
    if (doing === 'post') return surfaces.post(context);
    await (doing === 'direct' ? bypassChannel(context) : surfaces[doing](context));
    return undefined;
  }

  /**
   * Falls back to direct messages. In shadow mode everyone already gets one, so this only records the text that the
   * channel would have received, unless the subject is restricted.
   */
  async function bypassChannel(context: DeliveryContext): Promise<void> {
    const [{ progress }, { subject, isMoved }] = [context.row, context.snapshot];
    if (progress.status !== 'pending' || progress.fallback !== IN_SHADOW) return sendDirectly(context);
    if (subject === undefined || (!isMoved && (await access.isOpen(subject)))) await surfaces.draft(context);
  }

  return deliverRow;
}

const mayHaveLeftCopy = (error: unknown): true | undefined => error instanceof MaybePostedError || undefined;

/** Such an update reveals nothing new, so it needs no access check, which would fail while the product is down. */
const addsOnlyProgress = (row: Notification, snapshot: Snapshot): boolean =>
  row.claim?.doing === 'update' &&
  clicksOn(snapshot, row).length > 0 &&
  !snapshot.hasUnshownContent?.(row) &&
  (row.digest === undefined ? row.shown === snapshot.sequence : row.digest === snapshot.contentHash?.(row));

/** Dead rows that are still being retried need no task, because they can wait for the sweep. */
const needsTask = ({ retryAt, progress }: Notification, at: Instant): boolean =>
  retryAt > at && progress.status !== 'dead';

/** Returns what can be done with the row now, if anything. Otherwise schedules a retry where needed. */
function dueOperation(
  row: Notification,
  reader: Reader,
  at: Instant,
): { readonly row: Notification; readonly doing?: Operation } {
  const next = nextAction(row, at);
  if (next.type === 'busy') reader.scheduleRetry(at + BUSY_RETRY_MS);
  if (next.type !== 'act') return { row };

  const heldUntil = reader.heldUntil(row, next.doing, at);
  if (heldUntil <= at) return { row, doing: next.doing };

  const limit = waitLimitFor(row, next.doing, reader, at);
  if (limit !== undefined && limit <= at) {
    const givenUp = limitWait(row, limit, at);
    if (needsTask(givenUp, at)) reader.scheduleRetry(givenUp.retryAt);
    return dueOperation(givenUp, reader, at);
  }
  const until = Math.min(heldUntil, limit ?? heldUntil);
  reader.scheduleRetry(until);
  return { row: until - at > MIN_STORED_WAIT_MS ? postpone(row, until) : row };
}

const waitLimitAfter = (verdict: RetryDecision, row: Notification, reader: Reader, at: Instant): Instant | undefined =>
  isAskedToWait(verdict) ? waitLimitFor(row, row.claim?.doing, reader, at) : undefined;

/** Only a post has a limit: an update keeps waiting. */
function waitLimitFor(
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
function refreshRow(row: Notification, snapshot: Snapshot, { address, quietUntil }: Reader, at: Instant): Notification {
  const present = applySnapshot(withEndedClicks(settleExpiredClaim(row, at), snapshot), snapshot);
  return deferForQuietHours(present.claim === undefined ? address(present, at) : present, quietUntil);
}

const withEndedClicks = (row: Notification, snapshot: Snapshot): Notification =>
  row.redraw === 'after-click' && clicksOn(snapshot, row).length === 0 ? { ...row, redraw: 'owed' } : row;

/**
 * Marks the snapshot as the state to show, and drops obsolete requests from the inbox. Returns the same row if nothing
 * changes.
 */
function applySnapshot(row: Notification, snapshot: Snapshot): Notification {
  const { sequence } = snapshot;
  const next =
    sequence > row.wanted && !hasSameContent(row, snapshot)
      ? withWantedSequence(withUpdateCause(row, snapshot), sequence)
      : row;
  const asks = sequence >= row.wanted ? belongsInInbox(row, snapshot) : row.asks;
  const present = asks && !row.asks ? reopenDeadRequest(next) : next;
  return suppressIfObsolete(asks === row.asks ? present : { ...present, asks }, snapshot);
}

const hasSameContent = (row: Notification, { contentHash }: Snapshot): boolean =>
  row.digest !== undefined &&
  row.claim === undefined &&
  row.shown >= row.wanted &&
  !needsRedraw(row) &&
  row.digest === contentHash?.(row);
