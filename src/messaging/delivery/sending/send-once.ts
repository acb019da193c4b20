import type { Clock, Log } from '../../../base/ports';
import type { RetryDecision } from '../../../base/runtime/judge';
import { assertTimeToSend } from '../../../base/runtime/time-left';
import type { AccountId, Instant } from '../../../base/shared/brand';
import {
  describeError,
  UnansweredWriteError,
  UnconfirmedByJiraError,
  UnknownOutcomeError,
} from '../../../base/shared/errors';
import { isMailUnanswered, waitReasonOf } from '../../../clients/mail/mail-api';
import { MaybePostedError } from '../../../clients/slack/errors';
import type { Directory } from '../../../site/people/directory';
import { IN_SHADOW } from '../../core/delivery';
import { explanationOf } from '../../core/explanation';
import {
  isChannelNotice,
  type Notification,
  REMINDED_IN_COMMENT,
  type Reason,
  type SlackMessage,
} from '../../core/model';
import { isTooLateToRepeat } from '../../core/next-action';
import { clicksOn, type Snapshot, urgencyOf } from '../../core/notifier';
import { accessIn, type StoredAccess, toStoredAccess } from '../../core/stored-access';
import { checkReadersAccess, findChannelObstacle, isAccessFresh, type ReadersAccessDeps } from '../hiding/hide-subject';
import { LANDING_MS } from '../writes/timing';
import { readerAccountOf } from './addressing';
import { attempt } from './attempt';
import type { DeliveryContext, Surfaces } from './surfaces';

export type SendOnceDeps = ReadersAccessDeps & {
  clock: Clock;
  log: Log;
  surfaces: Surfaces;
  directory: Partial<Pick<Directory, 'throwIfUnavailable'>>;
  /** Notifies the people of a step whose channel cannot be used. */
  sendDirectly: (context: DeliveryContext) => Promise<void>;
};

/** `storedAccess` says whether the message hides its subject (`hidden`), or its reader is an outsider (`outside`). */
export type SendResult =
  | { readonly type: 'dropped'; readonly reason: Reason }
  | { readonly type: 'arrived'; readonly slack: SlackMessage | undefined; readonly storedAccess: StoredAccess }
  | {
      readonly type: 'failed';
      readonly verdict: RetryDecision;
      readonly at: Instant;
      readonly storedAccess: StoredAccess;
      readonly waitsFor: string | undefined;
      readonly explanation: string | undefined;
      /** The email was never confirmed, and may have arrived. */
      readonly unanswered: true | undefined;
      readonly isUnconfirmedByJira: true | undefined;
      readonly isRateLimited: boolean;
      /** Slack answered with an HTTP 5xx, and may have posted the message anyway. */
      readonly mayHaveCopy: true | undefined;
      /** Set if a write got no answer. */
      readonly mayLandUntil: Instant | undefined;
    };

/**
 * Makes one attempt at the operation that a notification's row is claimed for (`row.claim.doing`), after checking that
 * its readers may see the subject. A failure is returned, not thrown. `deliver-row.ts` stores the result.
 */
export async function sendOnce(deps: SendOnceDeps, context: DeliveryContext, isBulk = false): Promise<SendResult> {
  const { clock, log } = deps;
  const { row, snapshot } = context;
  const doing = row.claim?.doing;
  const earlierAccess = toStoredAccess(row.outside ? 'outside' : accessIn(row));
  // The result of the access check is stored even after a failure, because the message may have arrived.
  let storedAccess = earlierAccess;

  const message = { ...row, isBulk, ...urgencyOf(snapshot, row) };
  const result = await attempt(clock, message, async (): Promise<SendResult> => {
    if (isTooLateToRepeat(row, clock.now())) throw new UnknownOutcomeError('mail-unanswered');
    // A comment is read only by those who can open its page.
    if (doing !== 'reword' && !addsOnlyClickProgress(row, snapshot)) storedAccess = await checkAccess(deps, context);

    const reason = await findReasonNotToSend({ ...row, ...storedAccess }, snapshot);
    if (reason) return { type: 'dropped', reason };

    await deps.directory.throwIfUnavailable?.(accountsNeededFor(context), context.people);
    // The checks may have taken long.
    assertTimeToSend(clock);
    const slack = await runOperation(deps, { ...context, row: { ...row, ...storedAccess } });
    return { type: 'arrived', slack, storedAccess };
  });
  if (result.ok) return result.value;

  const { error, verdict, at, isRateLimited } = result.error;
  if (verdict.type === 'give-up' && verdict.reason === REMINDED_IN_COMMENT)
    return { type: 'dropped', reason: verdict.reason };
  log.warn('delivery-failed', {
    notification: row.key,
    ...snapshot.logFields,
    cause: row.cause?.correlation,
    doing,
    attempts: row.attempts,
    verdict,
    ...describeError(error),
  });
  // After a failed update, a message that hid its subject still hides it.
  const keepsEarlierAccess = doing === 'update' && (earlierAccess.hidden || earlierAccess.outside);
  return {
    type: 'failed',
    verdict,
    at,
    storedAccess: keepsEarlierAccess ? earlierAccess : storedAccess,
    waitsFor: waitReasonOf(error),
    explanation: explanationOf(error),
    unanswered: isMailUnanswered(error) || undefined,
    isUnconfirmedByJira: error instanceof UnconfirmedByJiraError || undefined,
    isRateLimited,
    mayLandUntil: error instanceof UnansweredWriteError ? at + LANDING_MS : undefined,
    mayHaveCopy: error instanceof MaybePostedError || undefined,
  };
}

/** A new text waits for the names in it. An urgent one needs only its reader's Slack user, and an update no one. */
function accountsNeededFor({ row, snapshot }: DeliveryContext): readonly AccountId[] {
  const doing = row.claim?.doing;
  if (doing !== 'post' && doing !== 'email' && doing !== 'comment') return [];
  if (!snapshot.isUrgent?.(row)) return snapshot.accountsIn([row]);
  const reader = readerAccountOf(row);
  return doing === 'post' && row.slack === undefined && reader !== undefined ? [reader] : [];
}

async function findReasonNotToSend(row: Notification, snapshot: Snapshot): Promise<Reason | undefined> {
  const doing = row.claim?.doing;
  const isShadowNotice = doing === 'direct' && isChannelNotice(row);
  const isNewMessage = doing === 'post' || doing === 'email' || isShadowNotice;
  if (!isNewMessage) return undefined;

  const withheldFor = await snapshot.findReasonToWithhold?.(row);
  if (withheldFor) return withheldFor;
  // The engine may drop a message, such as one to a deactivated account, unless its reader can open the subject.
  return row.hidden || snapshot.subject === undefined ? snapshot.findReasonToDrop?.(row) : undefined;
}

/**
 * An update that only adds "Saving your decision…" reveals nothing new. So it needs no access check, which would fail
 * while Jira or Confluence is down.
 */
function addsOnlyClickProgress(row: Notification, snapshot: Snapshot): boolean {
  if (row.claim?.doing !== 'update' || clicksOn(snapshot, row).length === 0) return false;
  if (snapshot.hasUnshownContent?.(row)) return false;
  const { digest: shownHash, shown: shownSequence } = row;
  return shownHash === undefined ? shownSequence === snapshot.sequence : shownHash === snapshot.contentHash?.(row);
}

async function checkAccess(deps: SendOnceDeps, { row, snapshot }: DeliveryContext): Promise<StoredAccess> {
  const checkOutsider = snapshot.outsiderCheckOf?.(row);
  if (checkOutsider) return toStoredAccess(await checkOutsider());
  // An email through Jira can't be repeated after a server error, so the check has to find an outage first.
  const hasEngineJustChecked =
    row.claim?.doing !== 'email' && isAccessFresh(snapshot.accessSeenAt?.(row), deps.clock.now());
  return toStoredAccess(hasEngineJustChecked ? 'yes' : await checkReadersAccess(deps, row, snapshot));
}

/** Returns the location of a new Slack message, and undefined for any other operation. */
async function runOperation(deps: SendOnceDeps, context: DeliveryContext): Promise<SlackMessage | undefined> {
  const doing = context.row.claim?.doing;
  if (doing === undefined) throw new TypeError(`notification ${context.row.key} is acted on without a claim`);
  if (doing === 'post') return deps.surfaces.post(context);
  if (doing === 'direct') await bypassChannel(deps, context);
  else await deps.surfaces[doing](context);
  return undefined;
}

/**
 * Falls back to direct messages. For a channel in shadow mode, a dry run, everyone already gets one. Then this only
 * records the text that the channel would have received, unless it may not see the subject.
 */
async function bypassChannel(deps: SendOnceDeps, context: DeliveryContext): Promise<void> {
  const { row, snapshot } = context;
  const { progress } = row;
  const isInShadow = progress.status === 'pending' && progress.fallback === IN_SHADOW;
  if (!isInShadow) return deps.sendDirectly(context);

  const wouldBePosted = (await findChannelObstacle(deps, row, snapshot)) === undefined;
  if (wouldBePosted) await deps.surfaces.draft(context);
}
