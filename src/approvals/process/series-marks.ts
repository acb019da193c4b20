import type { TaskQueue } from '../../base/ports';
import type { ApprovalId } from '../../base/shared/brand';
import { inSequence } from '../../base/shared/parallel';
import { ok } from '../../base/shared/result';
import type { ApprovalEvent } from '../core/event';
import type { Approval } from '../core/model';
import { earlierApprovalsKey } from '../core/verdict/earlier-approvals';
import { voidReasonOf } from '../core/verdict/verdict';
import type { Approvals } from '../store/approvals';
import type { Marks } from '../store/marks';

/**
 * Updates the "marks", the notes in `listing` that each approval of a subject has about the others, and the messages
 * that depend on them.
 */

export type MarkDeps = {
  correlation: string;
  queue: TaskQueue;
  approvals: Pick<Approvals, 'load' | 'records' | 'queueRelay'>;
  marks: Pick<Marks, 'update' | 'areStale'>;
};

/**
 * Updates a subject's marks, and redraws the requests that show them. For example, if a page has an approved approval
 * and a pending one, the pending one's requests can warn that a rejection would end the other. `before` has the
 * subject's approvals with their old marks. `starting` is one that has no requests to redraw yet.
 */
export async function markSeries(deps: MarkDeps, before: readonly Approval[], starting?: ApprovalId): Promise<void> {
  const [first] = before;
  if (first === undefined) return;
  const after = await deps.marks.update(first.subject);
  const changes = after.flatMap((approval): SeriesChange[] => {
    const { id, listing } = approval;
    const previous = before.find((candidate) => candidate.id === id);
    if (previous === undefined || id === starting) return [];
    if (endsOthers(previous) !== endsOthers(approval)) return [{ id }];
    if (earlierApprovalsKey(previous.listing) !== earlierApprovalsKey(listing)) return [{ id, isBaseline: true }];
    return [];
  });
  await inSequence(changes, (change) => redrawRequests(deps, change));
  await inSequence(after.filter(hasTurnChange), ({ id }) => announceTurnChange(deps, id));
  await inSequence(after.filter(hasOverrulingChange), ({ id }) => announceOverruling(deps, id));
}

/** Whether the approval's messages have yet to follow its new marks. */
export const hasUnannouncedMarks = (approval: Approval): boolean =>
  hasTurnChange(approval) || hasOverrulingChange(approval);

/** `isBaseline` is set if only the earlier approvals that the requests refer to have changed. */
type SeriesChange = { readonly id: ApprovalId; readonly isBaseline?: boolean };

/** Whether a rejection of this pending approval would keep other approvals from counting. */
const endsOthers = ({ listing }: Approval): boolean => listing?.ends !== undefined;

/** Adds an event that makes the relay redraw a pending approval's requests. `line` is the stored word for a series. */
async function redrawRequests({ approvals, correlation }: MarkDeps, { id, isBaseline }: SeriesChange): Promise<void> {
  const current = await approvals.load(id);
  if (current?.state.status !== 'pending') return;
  const events = [{ type: 'line.changed', endsOthers: endsOthers(current.state), isBaseline }] as const;
  const cause = { id: `line:${current.version}`, correlation };
  await approvals.records.change(id, cause, (next) => ok({ next, events }), { current });
  await approvals.queueRelay(id);
}

/** Whether new marks have ended a person's turn or brought it back, and their notices have yet to follow. */
const hasTurnChange = ({ listing }: Approval): boolean => listing?.turnChange !== undefined;

/**
 * New marks can end a person's turn or bring it back, but they add no event. So this has delivery update the notices
 * that were sent, and, if a turn is back, adds the event from which the relay plans new ones.
 */
async function announceTurnChange({ approvals, queue, correlation }: MarkDeps, id: ApprovalId): Promise<void> {
  await queue.push('delivery', { record: id, rows: [] });
  const current = await approvals.load(id);
  const clear = (state: Approval) =>
    ok({
      next: { ...state, listing: { ...state.listing, turnChange: undefined } },
      events: turnChangeEvents(state),
    });
  const cleared = await approvals.records.change(id, { id: `turns:${current?.version}`, correlation }, clear, {
    current,
  });
  if (cleared?.ok && cleared.value.stored.outbox.length > 0) await approvals.queueRelay(id);
}

function turnChangeEvents({ status, listing, afterEdit }: Approval): readonly ApprovalEvent[] {
  if (listing?.turnChange === 'back') return [{ type: 'turns.changed', isBack: true }];
  // The notice of a rejection stands for no turn, so only an event takes its Request again away.
  return listing?.turnChange && status === 'rejected' && afterEdit === undefined ? [{ type: 'turns.changed' }] : [];
}

const hasOverrulingChange = ({ listing }: Approval): boolean => listing?.hasOverrulingChanged === true;

/** Adds the event that makes the relay redraw an approved approval's messages with their new heading. */
async function announceOverruling({ approvals, correlation }: MarkDeps, id: ApprovalId): Promise<void> {
  const current = await approvals.load(id);
  function announce(state: Approval) {
    const isOverruled = voidReasonOf(state) === 'overruled';
    const event = { type: 'line.changed', endsOthers: endsOthers(state), isOverruled } as const;
    return ok({
      next: { ...state, listing: { ...state.listing, hasOverrulingChanged: undefined } },
      events: hasOverrulingChange(state) && state.status === 'approved' ? [event] : [],
    });
  }
  await approvals.records.change(id, { id: `overruling:${current?.version}`, correlation }, announce, { current });
  await approvals.queueRelay(id);
}
