import type { TaskQueue } from '../../base/ports';
import type { ApprovalId } from '../../base/shared/brand';
import { PermanentError, TransientError } from '../../base/shared/errors';
import { inParallel } from '../../base/shared/parallel';
import { ok } from '../../base/shared/result';
import { OVERRULED } from '../../messaging/core/progress';
import type { DeliveryContext, Surfaces } from '../../messaging/delivery/sending/surfaces';
import type { SubjectKey } from '../../site/subjects/core/model';
import type { Approval } from '../core/model';
import { undoneAmong } from '../core/verdict/after-edit';
import { earlierApprovalsKey } from '../core/verdict/earlier-approvals';
import { actionClearanceOf, overruledAmong } from '../core/verdict/verdict';
import { CUSTOMER_OUTCOME } from '../notify/keys';
import type { Approvals } from '../store/approvals';
import type { Marks } from '../store/marks';
import type { StoredApproval } from '../store/store';

/**
 * The approvals of one subject affect each other: a final rejection "overrules" others of its series, for example. This
 * file carries such effects over. It cancels approvals, holds back their actions, and updates their "marks", the notes
 * in `listing` that each approval has about the others.
 */

export type MarkDeps = {
  correlation: string;
  queue: TaskQueue;
  approvals: Pick<Approvals, 'load' | 'records' | 'queueRelay'>;
  marks: Pick<Marks, 'update'>;
};

/** How soon an action runs after the rejection that held it up is undone. */
const ASK_AGAIN_MS = 60_000;

/**
 * Cancels the open approvals that are overruled, or whose edit was undone. Runs while one of the subject's approvals
 * still has an event in its outbox, so a failure here is retried.
 */
export async function cancelOverruledOrUndone(
  { approvals }: { approvals: Pick<Approvals, 'note' | 'queueRelay'> },
  onSubject: readonly StoredApproval[],
): Promise<void> {
  const all = onSubject.map(({ state }) => state);
  const overruled = overruledAmong(all);
  const undone = undoneAmong(all);
  const toCancel = onSubject.filter(({ state, submitted }) => {
    if (overruled.includes(state)) return true;
    // A waiting click may be an objection, so it is checked first. Its relay then calls this function again.
    return undone.includes(state) && !submitted?.length;
  });
  await inParallel(1, toCancel, async (stored) => {
    const reason = overruled.includes(stored.state) ? 'overruled' : 'edit-undone';
    await approvals.note(stored, { type: 'cancel', by: { type: 'system' }, reason });
    await approvals.queueRelay(stored.state.id);
  });
}

/**
 * Updates a subject's marks. An open approval's requests warn if a rejection would end another approval, and name an
 * earlier one, so they are rerendered when that changes. `starting` hasn't sent any requests yet.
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
  await inParallel(1, changes, (change) => redrawRequests(deps, change));
  await inParallel(1, after.filter(hasTurnChange), ({ id }) => announceTurnChange(deps, id));
}

/** `isBaseline` is set if only the earlier approvals that the requests refer to have changed. */
type SeriesChange = { readonly id: ApprovalId; readonly isBaseline?: boolean };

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

export const hasTurnChange = ({ listing }: Approval): boolean => listing?.turnChange !== undefined;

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
      events: state.listing?.turnChange === 'back' ? [{ type: 'turns.changed', isBack: true } as const] : [],
    });
  const cleared = await approvals.records.change(id, { id: `turns:${current?.version}`, correlation }, clear, {
    current,
  });
  if (cleared?.ok && cleared.value.stored.outbox.length > 0) await approvals.queueRelay(id);
}

/**
 * Checks the series before each attempt at an action, or at telling a customer the outcome, because a retry or a replay
 * can come long after it.
 */
export function unlessOverruled<S extends Pick<Surfaces, 'effect' | 'comment'>>(
  surface: S,
  { loadApprovals }: { loadApprovals: (subject: SubjectKey) => Promise<readonly StoredApproval[]> },
): S {
  async function throwIfOverruled({ snapshot, row }: DeliveryContext): Promise<void> {
    const onSubject = snapshot.subject ? (await loadApprovals(snapshot.subject)).map(({ state }) => state) : [];
    const approval = onSubject.find(({ id }) => id === row.record);
    const clearance = approval && actionClearanceOf(approval, onSubject);
    if (clearance === 'never') throw new PermanentError(OVERRULED);
    if (clearance === 'wait') throw new TransientError(OVERRULED, { retryAfterMs: ASK_AGAIN_MS });
  }
  return {
    ...surface,
    async effect(context: DeliveryContext) {
      await throwIfOverruled(context);
      await surface.effect(context);
    },
    async comment(context: DeliveryContext) {
      if (context.row.topic === CUSTOMER_OUTCOME) await throwIfOverruled(context);
      await surface.comment(context);
    },
  };
}
