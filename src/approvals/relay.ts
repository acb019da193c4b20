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
import { cancelOverruledOrUndone, hasTurnChange, markSeries } from './process/overruling';
import type { ApprovalServices } from './services';
import { toAuditEntry } from './store/entries';
import type { StoredApproval } from './store/store';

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
  if (stored === undefined || (stored.outbox.length === 0 && !stored.submitted?.length)) return;
  const processed = await causedBy(pendingCorrelation(stored), () => process(stored));
  if ((await announce(processed)) === 'more') await relayApproval({ load, process, announce }, id);
}

/** The price of an automatic start covers a few messages. Each further one costs an access check. */
const START = { messages: 3, pointsPerMessage: 3 };

async function chargeForLargeStart({ quota }: Pick<ApprovalServices, 'quota'>, messages: number): Promise<void> {
  if (messages > START.messages) await quota.spend({ points: (messages - START.messages) * START.pointsPerMessage });
}

type Audience = {
  readonly listeners: readonly ApprovalListener[];
  readonly notify: Notify;
  snapshot(stored: StoredApproval, read?: ApprovalServices['loadApprovals']): Snapshot;
};

export function createApprovalRelay(services: ApprovalServices, { listeners, notify, snapshot }: Audience) {
  const { clock, log, approvals, loadApprovals, upkeep, answers, delegations } = services;
  const publish = createPublisher(services);

  /** Turns events into notifications and webhook events. The ledger then writes their audit entries. */
  async function dispatchEvents(stored: StoredApproval, outbox: StoredApproval['outbox']): Promise<void> {
    // Not with the record: a rule that is saved before the events are stored must hear of them.
    services.reads.expect([WEBHOOKS, ...listeners.flatMap(({ refs }) => refs)]);
    await answers.sendRefusals(stored.state, outbox);
    const { subject } = stored.state;
    // The subject's property needs all of its approvals anyway, so reuse that read.
    let lastRead: readonly StoredApproval[] | undefined;
    const read = async () => {
      lastRead = await loadApprovals(subject);
      return lastRead;
    };
    const present = withCause(stored.outbox, snapshot(stored, read));
    const notices = await loadNotices(stored.state, outbox);
    const own = await claimUncheckedNotices(plan(stored.state, outbox, notices), stored.state, outbox, services.store);
    const planned = await claimAddressNotices(own, stored.state, outbox, delegations);
    await notify(present, await claimDelegateNotices(planned, stored.state, outbox, delegations));
    // Delivery resolves notices along with other rows, and this event may have planned none.
    if (outbox.some(({ event }) => event.type === 'turns.changed'))
      await services.queue.push('delivery', { record: stored.id, rows: [] });
    await redrawAfterRemoval(outbox, present);
    await noteLeftOut(services, present, excludedRecipientsIn(stored.state, outbox));
    const onSubject = lastRead ?? (await read());
    await publish(approvalPublication(stored, outbox, scriptVerdictOf(stored.state, statesOf(onSubject), clock.now())));
    if (subject.kind === 'page' && outbox.some((each) => each.event.type === 'approval.started' || isApproval(each)))
      await notePagesInUse(services.store);
    await propagateVerdict(stored, outbox, { onSubject, present });
    if (stored.state.automatic && outbox.some(({ event }) => event.type === 'approval.started'))
      await chargeForLargeStart(services, planned.created.length);
  }

  /** Archiving, deleting, and removing quotes change all messages, also those that no plan covers. */
  async function redrawAfterRemoval(outbox: StoredApproval['outbox'], present: Snapshot): Promise<void> {
    const types = outbox.map(({ event }) => event.type);
    if (types.includes('quotes.removed')) await forgetMessageTexts(services, present.record);
    if (types.includes('quotes.removed') || types.includes('approval.shelved')) await redrawAll(services, present);
  }

  /** Most changes need no notice, and read none. */
  async function loadNotices(approval: Approval, outbox: StoredApproval['outbox']): Promise<readonly Notification[]> {
    const expected = turnNoticesOf(approval).map(({ notice }) => notice);
    const isNeeded = expected.length > 0 || outbox.some(({ event }) => concernsStoredNotices(approval, event));
    return isNeeded ? services.notifications.loadNotices(approval.id, expected) : [];
  }

  /** Only existing reminders and notices need an update here, because every later event plans the requests again. */
  async function onOvertaken(
    { state }: StoredApproval,
    outbox: StoredApproval['outbox'],
    latest: StoredApproval,
  ): Promise<void> {
    const updated = plan(state, outbox).created.filter(
      ({ kind, isKept }) => kind === 'reminder' || (kind === 'notice' && isKept),
    );
    if (updated.length > 0) await notify(snapshot(latest), { created: [], updated });
  }

  /**
   * Updates everything that depends on several approvals: labels, routing, lists, and open approvals that are
   * overruled.
   */
  async function propagateVerdict(
    { state: approval }: StoredApproval,
    outbox: StoredApproval['outbox'],
    { onSubject, present }: { readonly onSubject: readonly StoredApproval[]; readonly present: Snapshot },
  ): Promise<void> {
    const { subject, definition } = approval;
    const all = statesOf(onSubject);
    // `plan` covers an approval's own labels. This covers labels added by other approvals in its series.
    if (hasOthersLabels(approval, all) && outbox.some((each) => mayChangeOthersLabels(approval, each)))
      await notify(present, { created: [LABELS_WRITE], updated: [] });
    // A decision within a step can lift an overruling, which shows up as a change in the lists.
    const movesInLists = hasStaleListings(all);
    const toTell = subject.kind === 'work-item' && (movesInLists || outbox.some(mayChangeState)) ? listeners : [];
    for (const each of toTell) await each.handle({ workItemId: subject.id, definition: definition.id }, services.store);
    await cancelOverruledOrUndone(services, onSubject);
    if (movesInLists || all.some(hasTurnChange)) await markSeries(services, all);
  }

  /**
   * A new approval must be placed in its series before its requests are rendered, since they say what a rejection would
   * end. An outdated direct request, or a failed one about an edit, must know whether it is still anyone's turn.
   */
  async function refreshListing(stored: StoredApproval): Promise<StoredApproval> {
    const isStarting = stored.outbox.some(({ event }) => event.type === 'approval.started');
    const isOutdating = isDirect(stored.state.definition) && stored.outbox.some(({ event }) => outdates(event));
    if (!isStarting && !isOutdating && !awaitsRevision(stored.state)) return stored;
    const all = statesOf(await loadApprovals(stored.state.subject));
    if (!hasStaleListings(all)) return stored;
    await markSeries(services, all, stored.state.id);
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
const WITHIN_STEPS = /^(step|decision|question|approver|requester|command|line|turns|quotes)\./;

const mayChangeState = ({ event }: { readonly event: ApprovalEvent }): boolean => !WITHIN_STEPS.test(event.type);

const isApproval = ({ event }: { readonly event: ApprovalEvent }): boolean =>
  event.type === 'approval.closed' && event.outcome === 'approved';

function hasOthersLabels(approval: Approval, onSubject: readonly Approval[]): boolean {
  const others = onSubject.filter(({ id }) => id !== approval.id);
  return !approval.subjectDeleted && labelsOfSeries(approval, others).length > 0;
}

/** Approving never removes another approval's labels, and the approval's own labels are added by its actions. */
function mayChangeOthersLabels({ status, outdatedAt }: Approval, entry: { readonly event: ApprovalEvent }): boolean {
  const isApproving = isApproval(entry) || (entry.event.type === 'approval.settled' && status === 'approved');
  return mayChangeState(entry) && !(isApproving && outdatedAt === undefined);
}

const statesOf = (stored: readonly StoredApproval[]): readonly Approval[] => stored.map(({ state }) => state);
