import { createRelay } from '../base/runtime/relay';
import { causedBy, pendingCorrelation } from '../base/runtime/tracing';
import type { ApprovalId, PersonId } from '../base/shared/brand';
import { lazily } from '../base/shared/lazily';
import { alongside } from '../base/shared/parallel';
import type { ApprovalListener } from '../features/approval-facts';
import { createPublisher } from '../features/webhooks/publish';
import { loadWebhooks, WEBHOOKS } from '../features/webhooks/store';
import type { Notification } from '../messaging/core/model';
import type { NotificationPlan, Notify, Snapshot } from '../messaging/core/notifier';
import { withCause } from '../messaging/core/trace';
import { forgetMessageTexts } from '../messaging/delivery/history/forget-texts';
import { noteLeftOut } from '../messaging/delivery/history/left-out';
import { redrawAll, redrawRows } from '../messaging/delivery/sending/redraw-all';
import { isCausedByEdit, slotOf } from './busy-subject/slots';
import {
  type LoadListed,
  leavesSubjectToTask,
  loadSharedVerdict,
  queueSubjectSync,
  reconcileApprovals,
} from './busy-subject/subject-sync';
import { loadSyncNote } from './busy-subject/sync-notes';
import { outdates } from './core/content/outdated';
import { isDirect } from './core/direct';
import { awaitsRevision } from './core/editors/edit-state';
import type { ApprovalEvent } from './core/event';
import type { Approval } from './core/model';
import { scriptVerdictOf } from './core/verdict/for-scripts';
import { labelsOfSeries } from './core/verdict/label-state';
import { LABELS_WRITE, PROPERTY_WRITE } from './notify/keys';
import { newsRowsOf, planNews } from './notify/news/plan';
import { claimAddressNotices, claimDelegateNotices } from './notify/planning/delegate-notices';
import { mayChangeOutcomeNotice } from './notify/planning/event-rules';
import { loadOutcomeNotices } from './notify/planning/outcome-notices';
import { plan } from './notify/planning/plan';
import { noticesToRedraw } from './notify/planning/questions';
import { concernsStoredNotices, requestNoticesToRedraw, turnNoticesOf } from './notify/planning/turn-notices';
import { claimUncheckedNotices } from './notify/planning/unchecked-notices';
import { excludedRecipientsIn } from './notify/planning/unsent';
import { notePagesInUse } from './notify/subject/page-properties';
import { approvalPublication, isPublishedTo } from './notify/webhook-events';
import { loadUnreached } from './process/arrivals';
import { markSeries } from './process/series-marks';
import type { ApprovalServices } from './services';
import { toAuditEntry } from './store/entries';
import type { StoredApproval } from './store/store';

/**
 * The relay runs after an approval's record has changed. It has the stored clicks checked, and then turns the outbox's
 * events into notifications, webhook events, and updates of the subject's other approvals. Events leave the outbox only
 * after that, so a failed run is repeated, and each step must be safe to repeat.
 */

type Outbox = StoredApproval['outbox'];

type Steps = {
  load(id: string): Promise<StoredApproval | undefined>;
  process(stored: StoredApproval): Promise<StoredApproval>;
  announce(stored: StoredApproval): Promise<'done' | 'more'>;
};

/**
 * Processes an approval's waiting work, and then announces the events in its outbox. If processing throws, they all
 * stay there, and the relay runs again.
 */
export async function relayApproval({ load, process, announce }: Steps, id: string): Promise<void> {
  const stored = await load(id);
  if (stored === undefined) return;
  if (stored.outbox.length === 0 && !stored.submitted?.length) return;
  const processed = await causedBy(pendingCorrelation(stored), () => process(stored));
  if ((await announce(processed)) === 'more') await relayApproval({ load, process, announce }, id);
}

type Audience = {
  /** Other modules that follow verdicts, such as routing. */
  readonly listeners: readonly ApprovalListener[];
  readonly notify: Notify;
  snapshot(
    stored: StoredApproval,
    read?: ApprovalServices['loadApprovals'],
    readUnreached?: () => Promise<readonly PersonId[]>,
  ): Snapshot;
};

export function createApprovalRelay(services: ApprovalServices, { listeners, notify, snapshot }: Audience) {
  const { clock, log, approvals, loadApprovals, upkeep, answers, delegations } = services;
  const publish = createPublisher(services);

  /** Turns events into notifications and webhook events. `announce` then writes their audit entries. */
  async function dispatchEvents(stored: StoredApproval, outbox: Outbox, loadListed: LoadListed): Promise<void> {
    const { state: approval } = stored;
    // Webhooks and routing rules are read after the record, so that all that were saved before the events hear of them.
    services.reads.expect([WEBHOOKS, ...listeners.flatMap(({ refs }) => refs)]);
    await answers.sendRefusals(approval, outbox);
    const isLeftToTask = await leavesSubjectToTask(stored, loadListed);
    await (isLeftToTask ? dispatchOwnPart(stored, outbox) : dispatchWithSubject(stored, outbox));
  }

  async function dispatchWithSubject(stored: StoredApproval, outbox: Outbox): Promise<void> {
    const { state: approval } = stored;
    const { subject } = approval;
    const isStarting = hasEvent(outbox, 'approval.started');
    // Delivery may read all of the subject's approvals to write its property. If it does, that read is reused below.
    let lastRead: readonly StoredApproval[] | undefined;
    const loadAndRemember = async () => {
      lastRead = await loadApprovals(subject);
      return lastRead;
    };
    const loadUnreachedOnce = lazily(() => loadUnreached(services, approval));
    const currentSnapshot = withCause(stored.outbox, snapshot(stored, loadAndRemember, loadUnreachedOnce));
    // The outcome needs the rows of the requests. Asking now shares the call in which delivery reads them.
    const earlyRead = hasEvent(outbox, 'approval.closed') ? loadUnreachedOnce() : undefined;
    const messageCount = await alongside(notifyPeople(stored, outbox, currentSnapshot), earlyRead);

    const onSubject = lastRead ?? (await loadAndRemember());
    const verdict = scriptVerdictOf(approval, statesOf(onSubject), clock.now());
    await publish(approvalPublication(stored, outbox, verdict));
    // Turns on the site's searches for page edits whose events were lost.
    if (subject.kind === 'page' && (isStarting || outbox.some(closesAsApproved))) await notePagesInUse(services.store);
    await propagateVerdict(stored, outbox, { onSubject, currentSnapshot });
    // The news comes last and has a plan of its own, so that its readers hold up no other message.
    await notify(currentSnapshot, planNews(approval, outbox, statesOf(onSubject)));
    if (approval.automatic && isStarting) await chargeForLargeStart(services, messageCount);
  }

  /** Leaves to a task all that needs the subject's other approvals: see `busy-subject/subject-sync.ts`. */
  async function dispatchOwnPart(stored: StoredApproval, outbox: Outbox): Promise<void> {
    const { state: approval } = stored;
    const currentSnapshot = withCause(stored.outbox, snapshot(stored));
    await notifyPeople(stored, outbox, currentSnapshot, withoutMarkWrites);
    const note = await loadSyncNote(services.store, stored);
    // A webhook's event carries the verdict, which only a read of the others gives.
    if (isPublishedTo(await loadWebhooks(services.store), outbox)) {
      const verdict = note?.verdict ?? (await loadSharedVerdict(services, approval));
      await publish(approvalPublication(stored, outbox, verdict));
    }
    if (approval.subject.kind === 'work-item' && outbox.some(mayChangeVerdict)) await tellListeners(approval, outbox);
    await notify(currentSnapshot, { created: [], updated: newsRowsOf(approval) });
    if (note === undefined) await queueSubjectSync(services, approval.subject);
  }

  /** Returns the number of new notifications, without the notices about delegates. */
  async function notifyPeople(
    { id, state: approval }: StoredApproval,
    outbox: Outbox,
    currentSnapshot: Snapshot,
    narrow = (whole: NotificationPlan): NotificationPlan => whole,
  ): Promise<number> {
    const storedNotices = await loadNotices(approval, outbox);
    const outOfDate = [
      ...noticesToRedraw(approval, outbox, storedNotices),
      ...requestNoticesToRedraw(approval, outbox, storedNotices),
    ];
    if (outOfDate.length > 0) await redrawRows(services, outOfDate, currentSnapshot.sequence);
    const basePlan = narrow(plan(approval, outbox, storedNotices));
    // Three notices would repeat across approvals, so only the first approval to claim one sends it: a step's condition
    // can't be checked, Ben's delegation to an email address was ignored, or an admin has named a delegate for him.
    const withUnchecked = await claimUncheckedNotices(basePlan, approval, outbox, services);
    const withAddresses = await claimAddressNotices(withUnchecked, approval, outbox, delegations);
    const fullPlan = await claimDelegateNotices(withAddresses, approval, outbox, delegations);
    await notify(currentSnapshot, fullPlan);

    // Each run of delivery resolves the notices whose turn has ended. This event may plan no message, so ask for a run.
    if (hasEvent(outbox, 'turns.changed')) await services.queue.push('delivery', { record: id, rows: [] });
    await redrawAfterRemoval(outbox, currentSnapshot);
    if (outbox.some(({ event }) => mayChangeOutcomeNotice(approval, event)))
      await redrawOutcome(approval, currentSnapshot);
    await noteLeftOut(services, currentSnapshot, excludedRecipientsIn(approval, outbox));
    return withAddresses.created.length;
  }

  /** Shelving (to archive, delete, or restore an approval) and removing quotes change all messages, planned or not. */
  async function redrawAfterRemoval(outbox: Outbox, currentSnapshot: Snapshot): Promise<void> {
    if (hasEvent(outbox, 'quotes.removed')) await forgetMessageTexts(services, currentSnapshot.record);
    if (hasEvent(outbox, 'quotes.removed') || hasEvent(outbox, 'approval.shelved'))
      await redrawAll(services, currentSnapshot);
  }

  /** The outcome's notice is otherwise sent once and left alone, so no plan updates it. */
  async function redrawOutcome(approval: Approval, { sequence }: Snapshot): Promise<void> {
    await redrawRows(services, await loadOutcomeNotices(services.notifications, approval, sequence), sequence);
  }

  /** Loads the stored notices that planning has to know of. Most changes concern none, and cost no read. */
  async function loadNotices(approval: Approval, outbox: Outbox): Promise<readonly Notification[]> {
    const expected = turnNoticesOf(approval).map(({ notice }) => notice);
    const isNeeded = expected.length > 0 || outbox.some(({ event }) => concernsStoredNotices(approval, event));
    return isNeeded ? services.notifications.loadNotices(approval.id, expected) : [];
  }

  /**
   * Called if newer events were stored during this run. Their relay may have come too early to update the reminders and
   * notices that this run sent, so this redraws them. Requests don't need that: every event plans them again.
   */
  async function onOvertaken({ state }: StoredApproval, outbox: Outbox, latest: StoredApproval): Promise<void> {
    const updated = [...plan(state, outbox).created, ...newsRowsOf(state)].filter(
      ({ kind, isKept }) => kind === 'reminder' || (kind === 'notice' && isKept),
    );
    if (updated.length > 0) await notify(snapshot(latest), { created: [], updated });
  }

  /**
   * Updates what depends on several of the subject's approvals: labels, routing, open approvals that are no longer
   * needed, and each approval's `listing`, its stored notes about the others, such as "replaced" or "overruled".
   */
  async function propagateVerdict(
    { state: approval }: StoredApproval,
    outbox: Outbox,
    {
      onSubject,
      currentSnapshot,
    }: { readonly onSubject: readonly StoredApproval[]; readonly currentSnapshot: Snapshot },
  ): Promise<void> {
    const { subject } = approval;
    const subjectApprovals = statesOf(onSubject);
    // `plan` covers an approval's own labels. This covers labels added by other approvals in its series.
    if (hasOthersLabels(approval, subjectApprovals) && outbox.some((entry) => mayChangeOthersLabels(approval, entry)))
      await notify(currentSnapshot, { created: [LABELS_WRITE], updated: [] });
    // Ben's rejection "overrules" a newer approval in its series that Ada had begun to approve. If she undoes her
    // decision, that approval counts again. Her undo is a neutral event, so only the stale listing reveals the change.
    const areListingsStale = await services.marks.areStale(subjectApprovals);
    if (subject.kind === 'work-item' && (areListingsStale || outbox.some(mayChangeVerdict)))
      await tellListeners(approval, outbox);
    // This must follow `tellListeners`: if that fails, the retry has to find the listings still stale.
    await reconcileApprovals(services, onSubject, areListingsStale);
  }

  async function tellListeners({ subject, definition }: Approval, outbox: Outbox): Promise<void> {
    const isDecisive = outbox.some(settlesOrEnds);
    const change = { workItemId: subject.id, space: subject.containerId, definition: definition.id, isDecisive };
    for (const listener of listeners) await listener.handle(change, services.store);
  }

  /**
   * Updates the listings before any message is planned, in the three cases where the messages depend on them:
   * - The approval starts. Its requests warn if a rejection would end other approvals.
   * - A direct request becomes outdated. No one has to request it again if a newer one has replaced it.
   * - The approval of Ada's page edit was rejected, expired, or was cancelled by a person (`awaitsRevision`). It is
   *   her turn to revise the edit only if nothing has happened to the page since.
   */
  async function refreshListing(stored: StoredApproval): Promise<StoredApproval> {
    const isStarting = hasEvent(stored.outbox, 'approval.started');
    const isOutdating = isDirect(stored.state.definition) && stored.outbox.some(({ event }) => outdates(event));
    if (!isStarting && !isOutdating && !awaitsRevision(stored.state)) return stored;
    const subjectApprovals = statesOf(await loadApprovals(stored.state.subject));
    if (!(await services.marks.areStale(subjectApprovals))) return stored;
    await markSeries(services, subjectApprovals, stored.state.id);
    return (await approvals.load(stored.state.id)) ?? stored;
  }

  /** Returns whether the events stay in the outbox for a later relay: see `busy-subject/slots.ts`. */
  async function waitForSlot(stored: StoredApproval, loadListed: LoadListed): Promise<boolean> {
    const { state: approval, outbox, submitted } = stored;
    const edit = outbox.find(isCausedByEdit);
    if (edit === undefined || submitted?.length || !(await leavesSubjectToTask(stored, loadListed))) return false;
    const slotAt = slotOf(approval, await loadListed(stored), edit.at);
    if (slotAt <= clock.now()) return false;
    // Searches don't wait for the slot. The sweep comes here too, when the sync is long done.
    const isSynced = async () => (await loadSyncNote(services.store, stored)) !== undefined;
    await queueSubjectSync(services, approval.subject, isSynced);
    await approvals.queueRelay(approval.id, slotAt);
    return true;
  }

  const process = async (stored: StoredApproval) => upkeep.processWaiting(await refreshListing(stored));

  return (id: string): Promise<void> => {
    let listed: readonly ApprovalId[] | undefined;
    const loadListed: LoadListed = async ({ state }) => {
      listed ??= (await services.subjectIndex.load(state.subject)).approvals;
      return listed;
    };
    async function load(): Promise<StoredApproval | undefined> {
      const stored = await approvals.load(id);
      return stored && (await waitForSlot(stored, loadListed)) ? undefined : stored;
    }
    const { announce } = createRelay({
      records: approvals.records,
      explain: toAuditEntry,
      log,
      dispatchEvents: (stored, outbox) => dispatchEvents(stored, outbox, loadListed),
      onOvertaken,
    });
    return relayApproval({ load, process, announce }, id);
  };
}

/**
 * These events don't report a change of the verdict. If they close the approval, a separate event reports that.
 * `line` is the stored word for a series: `markSeries` adds `line.changed` to have requests redrawn.
 */
const VERDICT_NEUTRAL_EVENTS = /^(step|decision|question|approver|requester|command|line|turns|quotes)\./;

const mayChangeVerdict = ({ event }: { readonly event: ApprovalEvent }): boolean =>
  !VERDICT_NEUTRAL_EVENTS.test(event.type);

function settlesOrEnds({ event }: { readonly event: ApprovalEvent }): boolean {
  if (event.type === 'approval.shelved') return event.as === 'deleted';
  return event.type === 'approval.settled' || event.type === 'approval.lapsed' || outdates(event);
}

const closesAsApproved = ({ event }: { readonly event: ApprovalEvent }): boolean =>
  event.type === 'approval.closed' && event.outcome === 'approved';

function hasOthersLabels(approval: Approval, onSubject: readonly Approval[]): boolean {
  const others = onSubject.filter(({ id }) => id !== approval.id);
  return !approval.subjectDeleted && labelsOfSeries(approval, others).length > 0;
}

/**
 * Any event that can change the verdict can change the labels of the series. The exception is approving content that
 * isn't outdated: that removes no label, and the approval's actions add its own.
 */
function mayChangeOthersLabels({ status, outdatedAt }: Approval, entry: { readonly event: ApprovalEvent }): boolean {
  const isApproving = closesAsApproved(entry) || (entry.event.type === 'approval.settled' && status === 'approved');
  return mayChangeVerdict(entry) && !(isApproving && outdatedAt === undefined);
}

const withoutMarkWrites = ({ created, updated }: NotificationPlan): NotificationPlan => ({
  created: created.filter((row) => row !== PROPERTY_WRITE && row !== LABELS_WRITE),
  updated,
});

const statesOf = (stored: readonly StoredApproval[]): readonly Approval[] => stored.map(({ state }) => state);

/** The REST points that an automatic start is charged cover a few messages. Each further one costs an access check. */
const MESSAGES_COVERED_BY_START = 3;
const POINTS_PER_MESSAGE = 3;

async function chargeForLargeStart({ quota }: Pick<ApprovalServices, 'quota'>, messages: number): Promise<void> {
  const extraMessages = messages - MESSAGES_COVERED_BY_START;
  if (extraMessages > 0) await quota.spend({ points: extraMessages * POINTS_PER_MESSAGE });
}

const hasEvent = (outbox: Outbox, type: ApprovalEvent['type']): boolean =>
  outbox.some(({ event }) => event.type === type);
