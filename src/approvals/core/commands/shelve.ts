import type { Instant } from '../../../base/shared/brand';
import { err, ok, type Result } from '../../../base/shared/result';
import { may } from '../authority';
import type { ApprovalCommand, ApprovalRefusal } from '../command';
import type { Approval } from '../model';
import type { ApprovalTransition } from '../transition';
import { subjectTurnsOf } from '../turns/closed-turns';

/** Archives, deletes or restores (`as: 'none'`) a final approval. Only admins can delete, which is permanent. */
export function shelve(
  approval: Approval,
  { by, as }: Extract<ApprovalCommand, { type: 'shelve' }>,
  at: Instant,
): Result<ApprovalTransition, ApprovalRefusal> {
  if (approval.status === 'pending' || !approval.settled) return err('not-closed');
  if (!may(approval, by, as === 'deleted' ? 'delete' : 'archive')) return err('not-allowed');
  const current = approval.shelved?.as ?? 'none';
  if (current === as || current === 'deleted') return err('unchanged');

  // If a person still has to act on the subject, for example after an edit, shelving ends that turn.
  const endsTurns = subjectTurnsOf(approval).length > 0 || undefined;
  const { shelved: _, ...rest } = approval;
  return ok({
    next: as === 'none' ? rest : { ...rest, shelved: { as, at, endsTurns } },
    events: [{ type: 'approval.shelved', as, by: by.id }],
  });
}
