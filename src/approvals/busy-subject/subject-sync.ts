import type { StoreRef } from '../../base/ports';
import { queueKeptTask } from '../../base/runtime/background/kept-tasks';
import type { ApprovalId } from '../../base/shared/brand';
import type { RecordNotifier } from '../../messaging/delivery/services';
import { notificationKey } from '../../messaging/delivery/store';
import { type SubjectKey, subjectRef } from '../../site/subjects/core/model';
import { isSubjectGone } from '../core/approval';
import type { ApprovalEvent } from '../core/event';
import type { Approval } from '../core/model';
import { type ScriptVerdict, scriptVerdictOf } from '../core/verdict/for-scripts';
import { PROPERTY_WRITE } from '../notify/keys';
import { cancelOverruledOrUndone } from '../process/outcome/overruling';
import { spreadRejections } from '../process/outcome/spread-rejections';
import { hasUnannouncedMarks, markSeries } from '../process/series-marks';
import type { ApprovalServices } from '../services';
import type { StoredApproval } from '../store/store';
import { subjectSyncTask } from '../store/tasks';
import { BUSY_ABOVE, MAX_AT_ONCE } from './limits';
import { saveSyncNotes } from './sync-notes';

/**
 * Part of a relay reads all approvals of its subject. An edit or a timer can reach all of them at once, so on a busy
 * subject that part would cost with the square of their number. There, their relays leave it to one task.
 */

/** The relays within this time share a task. */
const WINDOW_SECONDS = 30;
/** The task starts this long after its window, because the clocks of two functions can differ. */
const MARGIN_SECONDS = 5;

/** What edits and timers cause. A decision, a start, or an outcome never waits. */
const SHARED_CAUSE_EVENTS = /^(content|steps|step|line|turns)\./;

/** Whether the subject's marks can't turn into a wrong "approved" while these events wait for the task. */
function mayWaitForSync({ status, listing }: Approval, events: readonly ApprovalEvent[]): boolean {
  const mayHold = status !== 'pending' && listing?.setAside === undefined;
  return !mayHold && events.every(({ type }) => SHARED_CAUSE_EVENTS.test(type));
}

const waitsForSync = ({ state, outbox }: StoredApproval): boolean =>
  outbox.length > 0 &&
  mayWaitForSync(
    state,
    outbox.map(({ event }) => event),
  );

/** Loads the IDs of all approvals of this one's subject, oldest first. */
export type LoadListed = (stored: StoredApproval) => Promise<readonly ApprovalId[]>;

export const leavesSubjectToTask = async (stored: StoredApproval, loadListed: LoadListed): Promise<boolean> =>
  waitsForSync(stored) && (await loadListed(stored)).length > BUSY_ABOVE;

/** Reads the verdict for a webhook's event, and shares the read with the relays that don't wait for the task. */
export async function loadSharedVerdict(services: ApprovalServices, approval: Approval): Promise<ScriptVerdict> {
  const onSubject = await services.loadApprovals(approval.subject);
  const at = services.clock.now();
  // The notes promise a sync that starts after this read.
  await queueSubjectSync(services, approval.subject);
  await saveSyncNotes(services.store, onSubject.slice(-MAX_AT_ONCE).filter(waitsForSync), { onSubject, at });
  return scriptVerdictOf(
    approval,
    onSubject.map(({ state }) => state),
    at,
  );
}

/** Makes sure that a task starts after now. The stored time only prevents duplicates, and so does `isDone`. */
export async function queueSubjectSync(
  services: ApprovalServices,
  { kind, id }: SubjectKey,
  isDone?: () => Promise<boolean>,
): Promise<void> {
  const { store, clock } = services;
  const window: StoreRef = { key: `sync-subject:${subjectRef({ kind, id })}` };
  const windowEndsAt = Number((await store.getMany([window])).get(window.key) ?? 0);
  const at = clock.now();
  if (at < windowEndsAt || (await isDone?.())) return;
  const task = subjectSyncTask.of({ type: 'sync-subject', subject: { kind, id } });
  await queueKeptTask(services, task, WINDOW_SECONDS + MARGIN_SECONDS);
  await store.setMany([{ key: window.key, value: at + WINDOW_SECONDS * 1_000 }], WINDOW_SECONDS);
}

/** Does once what the relays of a busy subject have left. */
export async function syncSubject(
  services: ApprovalServices,
  notifier: Pick<RecordNotifier, 'snapshot'>,
  subject: SubjectKey,
): Promise<void> {
  const onSubject = await services.loadApprovals(subject);
  const areListingsStale = await services.marks.areStale(onSubject.map(({ state }) => state));
  await reconcileApprovals(services, onSubject, areListingsStale);

  const writer = await findPropertyWriter(services, onSubject);
  const snapshot = writer && (await notifier.snapshot(writer.id));
  if (snapshot) await services.delivery.notify(snapshot, { created: [PROPERTY_WRITE], updated: [] });
  await saveSyncNotes(services.store, onSubject.filter(waitsForSync), { onSubject, at: services.clock.now() });
}

/** Any approval's row writes the whole subject's property, but only if that row is behind its record. */
async function findPropertyWriter(
  { notifications }: ApprovalServices,
  onSubject: readonly StoredApproval[],
): Promise<StoredApproval | undefined> {
  const candidates = onSubject.filter(({ state }) => mayWaitForSync(state, []) && !isSubjectGone(state));
  const rows = await notifications.loadAll(candidates.map(({ id }) => notificationKey(id, PROPERTY_WRITE)));
  const wanted = new Map(rows.map((row) => [row.record, row.wanted]));
  return candidates.findLast(({ id, sequence }) => (wanted.get(id) ?? 0) < sequence);
}

/** Brings a subject's approvals into line with each other. */
export async function reconcileApprovals(
  services: ApprovalServices,
  onSubject: readonly StoredApproval[],
  areListingsStale: boolean,
): Promise<void> {
  // Cancels open approvals that a final rejection overrules, and those started by an edit that has been reverted.
  await cancelOverruledOrUndone(services, onSubject);
  await spreadRejections(services, onSubject);
  // Stores the new listings, and updates the requests that show them and the notices of turns that they end or bring back.
  const approvals = onSubject.map(({ state }) => state);
  if (areListingsStale || approvals.some(hasUnannouncedMarks)) await markSeries(services, approvals);
}
