import { PermanentError, TransientError } from '../../../base/shared/errors';
import { inSequence } from '../../../base/shared/parallel';
import { OVERRULED } from '../../../messaging/core/progress';
import type { DeliveryContext, Surfaces } from '../../../messaging/delivery/sending/surfaces';
import type { SubjectKey } from '../../../site/subjects/core/model';
import { undoneAmong } from '../../core/verdict/after-edit';
import { actionClearanceOf, overruledAmong } from '../../core/verdict/verdict';
import { CUSTOMER_OUTCOME } from '../../notify/keys';
import type { Approvals } from '../../store/approvals';
import type { StoredApproval } from '../../store/store';

/**
 * The approvals of one subject affect each other: a final rejection "overrules" others of its series, for example. This
 * file cancels such approvals, and holds back their actions.
 */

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
  await inSequence(toCancel, async (stored) => {
    const reason = overruled.includes(stored.state) ? 'overruled' : 'edit-undone';
    await approvals.note(stored, { type: 'cancel', by: { type: 'system' }, reason });
    await approvals.queueRelay(stored.state.id);
  });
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
