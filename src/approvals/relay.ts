import { createRelay } from '../base/ledger/relay';
import { causedBy, pendingCorrelation } from '../base/ledger/tracing';
import type { ApprovalListener } from '../features/approval-facts';
import { createPublisher } from '../features/webhooks/publish';
import { WEBHOOKS } from '../features/webhooks/store';
import type { Notification } from '../messaging/core/model';
import type { Notify, Snapshot } from '../messaging/core/notifier';
import { withCause } from '../messaging/core/trace';
import { forgetMessageTexts } from '../messaging/delivery/history/forget-texts';
import { noteLeftOut } from '../messaging/delivery/history/left-out';
import { redrawAll } from '../messaging/delivery/sending/redraw-all';
import { outdates } from './core/content/outdated';
import { isDirect } from './core/direct';
import type { ApprovalEvent } from './core/event';
import type { Approval } from './core/model';
import { awaitsRevision } from './core/turns/edit-state';
import { scriptVerdictOf } from './core/verdict/for-scripts';
import { labelsOfSeries } from './core/verdict/label-state';
import { hasStaleListings } from './core/verdict/series';
import { LABELS_WRITE } from './notify/keys';
import { claimAddressNotices } from './notify/planning/address-notices';
import { claimDelegateNotices } from './notify/planning/delegate-notices';
import { plan } from './notify/planning/plan';
import { concernsStoredNotices, turnNoticesOf } from './notify/planning/turn-notices';
import { claimUncheckedNotices } from './notify/planning/unchecked-notices';
import { excludedRecipientsIn } from './notify/planning/unsent';
import { notePagesInUse } from './notify/subject/page-properties';
import { approvalPublication } from './notify/webhook-events';
import { cancelOverruledOrUndone } from './process/overruling';
import { hasTurnChange, markSeries } from './process/series-marks';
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
  snapshot(stored: StoredApproval, read?: ApprovalServices['loadApprovals']): Snapshot;
};

export function createApprovalRelay(services: ApprovalServices, { listeners, notify, snapshot }: Audience) {
  const { clock, log, approvals, loadApprovals, upkeep, answers, delegations } = services;
  const publish = createPublisher(services);

  /** Turns events into notifications and webhook events. The ledger then writes their audit entries. */
  async function dispatchEvents(stored: StoredApproval, outbox: Outbox): Promise<void> {
    const { state: approval } = stored;
    const { subject } = approval;
    const isStarting = hasEvent(outbox, 'approval.started');
    // Webhooks and routing rules are read after the record, so that all that were saved before the events hear of them.
    services.reads.expect([WEBHOOKS, ...listeners.flatMap(({ refs }) => refs)]);
    await answers.sendRefusals(approval, outbox);

    // Delivery may read all of the subject's approvals to write its property. If it does, that read is reused below.
    let lastRead: readonly StoredApproval[] | undefined;
    const loadAndRemember = async () => {
      lastRead = await loadApprovals(subject);
      return lastRead;
    };
    const currentSnapshot = withCause(stored.outbox, snapshot(stored, loadAndRemember));
    const messageCount = await notifyPeople(stored, outbox, currentSnapshot);

    const onSubject = lastRead ?? (await loadAndRemember());
    const verdict = scriptVerdictOf(approval, statesOf(onSubject), clock.now());
    await publish(approvalPublication(stored, outbox, verdict));
    if (subject.kind === 'page' && (isStarting || outbox.some(closesAsApproved))) await notePagesInUse(services.store);
    await propagateVerdict(stored, outbox, { onSubject, currentSnapshot });
    if (approval.automatic && isStarting) await chargeForLargeStart(services, messageCount);
  }

  /** Returns the number of new notifications, without the notices about delegates. */
  async function notifyPeople(
    { id, state: approval }: StoredApproval,
    outbox: Outbox,
    currentSnapshot: Snapshot,
  ): Promise<number> {
    const storedNotices = await loadNotices(approval, outbox);
    const basePlan = plan(approval, outbox, storedNotices);
    // Some notices concern many approvals, such as "this condition can't be checked". The first to claim one sends it.
    const withUnchecked = await claimUncheckedNotices(basePlan, approval, outbox, services.store);
    const withAddresses = await claimAddressNotices(withUnchecked, approval, outbox, delegations);
    const fullPlan = await claimDelegateNotices(withAddresses, approval, outbox, delegations);
    await notify(currentSnapshot, fullPlan);

    // Each run of delivery resolves the notices whose turn has ended. This event may plan no message, so ask for a run.
    if (hasEvent(outbox, 'turns.changed')) await services.queue.push('delivery', { record: id, rows: [] });
    await redrawAfterRemoval(outbox, currentSnapshot);
    await noteLeftOut(services, currentSnapshot, excludedRecipientsIn(approval, outbox));
    return withAddresses.created.length;
  }

  /** Archiving, deleting, and removing quotes change all messages, also those that no plan covers. */
  async function redrawAfterRemoval(outbox: Outbox, currentSnapshot: Snapshot): Promise<void> {
    if (hasEvent(outbox, 'quotes.removed')) await forgetMessageTexts(services, currentSnapshot.record);
    if (hasEvent(outbox, 'quotes.removed') || hasEvent(outbox, 'approval.shelved'))
      await redrawAll(services, currentSnapshot);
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
    const updated = plan(state, outbox).created.filter(
      ({ kind, isKept }) => kind === 'reminder' || (kind === 'notice' && isKept),
    );
    if (updated.length > 0) await notify(snapshot(latest), { created: [], updated });
  }

  /**
   * Updates everything that depends on several approvals: labels, routing, lists, and open approvals that are
   * overruled, which means that another one's rejection keeps them from counting.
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
    // A decision within a step can lift an overruling, which shows up as a change in the lists.
    const areListingsStale = hasStaleListings(subjectApprovals);
    if (subject.kind === 'work-item' && (areListingsStale || outbox.some(mayChangeVerdict)))
      await tellListeners(approval);
    await cancelOverruledOrUndone(services, onSubject);
    if (areListingsStale || subjectApprovals.some(hasTurnChange)) await markSeries(services, subjectApprovals);
  }

  async function tellListeners({ subject, definition }: Approval): Promise<void> {
    for (const listener of listeners)
      await listener.handle({ workItemId: subject.id, definition: definition.id }, services.store);
  }

  /**
   * Updates the approval's `listing`, its notes about the subject's other approvals, if its messages depend on it. A
   * new approval's requests say what a rejection would end. An outdated direct request, or a failed request about an
   * edit, must know whether it is still anyone's turn.
   */
  async function refreshListing(stored: StoredApproval): Promise<StoredApproval> {
    const isStarting = hasEvent(stored.outbox, 'approval.started');
    const isOutdating = isDirect(stored.state.definition) && stored.outbox.some(({ event }) => outdates(event));
    if (!isStarting && !isOutdating && !awaitsRevision(stored.state)) return stored;
    const subjectApprovals = statesOf(await loadApprovals(stored.state.subject));
    if (!hasStaleListings(subjectApprovals)) return stored;
    await markSeries(services, subjectApprovals, stored.state.id);
    return (await approvals.load(stored.state.id)) ?? stored;
  }

  const { announce } = createRelay({
    records: approvals.records,
    explain: toAuditEntry,
    log,
    dispatchEvents,
    onOvertaken,
  });
  const process = async (stored: StoredApproval) => upkeep.processWaiting(await refreshListing(stored));
  return (id: string): Promise<void> => relayApproval({ load: approvals.load, process, announce }, id);
}

/**
 * These events never change whether an approval counts as approved. If they close it, a separate event reports that.
 */
const VERDICT_NEUTRAL_EVENTS = /^(step|decision|question|approver|requester|command|line|turns|quotes)\./;

const mayChangeVerdict = ({ event }: { readonly event: ApprovalEvent }): boolean =>
  !VERDICT_NEUTRAL_EVENTS.test(event.type);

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
