import * as z from 'zod/mini';
import type { Ports } from '../../base/ports';
import { auditKey } from '../../base/runtime/audit';
import { defineDocument } from '../../base/runtime/define-document';
import { retryOnConflict } from '../../base/runtime/document';
import type { Notification } from '../../messaging/core/model';
import type { DeliveryTask } from '../../messaging/delivery/due';
import { hasPendingWrite, isArchived, isWrittenByBaton } from '../core/assignment';
import type { Assignment } from '../schema/assignment-schema';
import { createAssignmentQueries, type StoredAssignment } from '../store/store';
import type { Events } from './planning/plan';

/**
 * The notice that Baton can't assign belongs to one assignment, but speaks for its whole space. So it ends only once
 * Baton itself has assigned something there, and no refused work item is still waiting. One row for each space keeps
 * track of that.
 */

type Deps = Pick<Ports, 'store' | 'clock'>;

const records = z.array(z.string());
const schema = z.object({
  v: z.literal(1),
  /** The latest assignments whose assignee Jira has refused since `lastEnd`. */
  refused: records,
  /** The assignments that have a notice from that time. */
  notified: records,
  /** When the refusals last ended, the audit key of the write that showed it, and whose notices that resolved. */
  lastEnd: z.optional(z.object({ at: z.number(), event: z.string(), notified: records })),
});

type Refusals = z.infer<typeof schema>;

/** The store reads this many rows in one call. */
const MAX_RECORDS = 25;

const refusalsIn = (space: string) =>
  defineDocument({
    entity: 'lease',
    key: `refused-assignees:${space}`,
    schema,
    initial: { v: 1, refused: [], notified: [] },
  });

const withRecord = (all: readonly string[], id: string): string[] => [...new Set([...all, id])].slice(-MAX_RECORDS);

const isWaitingForWrite = (assignment: Assignment): boolean =>
  hasPendingWrite(assignment) && assignment.closed === undefined && !isArchived(assignment);

/** Adds an assignment to its space's refusals. Returns when the ones before them ended, or 0. */
export async function noteRefusedAssignee(deps: Deps, { id, state }: StoredAssignment): Promise<number> {
  const { lastEnd } = await updateRefusals(deps, state, (row) => ({ ...row, refused: withRecord(row.refused, id) }));
  return lastEnd?.at ?? 0;
}

export async function noteRefusalNotice(deps: Deps, { id, state }: StoredAssignment): Promise<void> {
  await updateRefusals(deps, state, (row) => ({ ...row, notified: withRecord(row.notified, id) }));
}

function updateRefusals({ store }: Deps, { item }: Assignment, change: (row: Refusals) => Refusals): Promise<Refusals> {
  const document = refusalsIn(item.space);
  return retryOnConflict(document.ref.key, async () => {
    const { version, data } = await document.load(store);
    const next = change(data);
    return (await document.save(store, { version, data: next })) ? next : undefined;
  });
}

/** After Baton has written an assignee, ends the space's refusals if none is left, and has their notices redrawn. */
export async function endRefusedAssignees(
  { store, clock, queue }: Deps & Pick<Ports, 'queue'>,
  { id, state }: StoredAssignment,
  events: Events,
): Promise<void> {
  const written = events.findLast(({ event }) => event.type === 'assignment.written' && event.refusal === undefined);
  if (written === undefined || !isWrittenByBaton(state)) return;

  const event = auditKey(id, written.sequence);
  const document = refusalsIn(state.item.space);
  const resolved = await retryOnConflict(document.ref.key, async () => {
    const { version, data } = await document.load(store);
    const { refused, notified, lastEnd } = data;
    // The same event is relayed again if its tasks couldn't be queued.
    if (refused.length === 0) return lastEnd?.event === event ? lastEnd.notified : [];

    const assignments = await createAssignmentQueries(store).loadMany(refused);
    if (assignments.some((each) => each.state.item.space === state.item.space && isWaitingForWrite(each.state)))
      return [];
    const ended: Refusals = { v: 1, refused: [], notified: [], lastEnd: { at: clock.now(), event, notified } };
    return (await document.save(store, { version, data: ended })) ? notified : undefined;
  });
  const tasks = resolved.map((record): DeliveryTask => ({ record }));
  if (tasks.length > 0)
    await queue.pushAll(
      'delivery',
      tasks.map((task) => ({ task })),
    );
}

/** Whether the refusals that this notice reports have ended. */
export async function checkRefusalsEnded(
  { store }: Pick<Deps, 'store'>,
  { id, state }: StoredAssignment,
  { createdAt }: Notification,
): Promise<boolean> {
  if (isWaitingForWrite(state)) return false;
  const { notified, lastEnd } = (await refusalsIn(state.item.space).load(store)).data;
  if (notified.includes(id)) return false;
  // The row lists only the latest notices, so being left out doesn't end one.
  return isWrittenByBaton(state) || (lastEnd !== undefined && lastEnd.at >= createdAt);
}
