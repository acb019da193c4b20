import type { PersonId } from '../../../base/shared/brand';
import { may } from '../authority';
import { leavesNoApprover } from '../editors/asking-editors';
import { mayVouch } from '../editors/vouching';
import type { Approval, CommandCaller } from '../model';
import { needsNewApproval } from '../verdict/follow-up';

/** The checks of a restart that need only the record. */

/**
 * Why a restart by the caller would fail. `not-the-requester` is final. The other two go by Baton's last read of the
 * subject and its definition, so the restart itself judges them again with fresh facts.
 */
export function restartRefusal(
  approval: Approval,
  by: CommandCaller,
): 'not-the-requester' | 'no-approver-left' | 'cannot-restart' | undefined {
  if (!may(approval, by, 'restart')) return 'not-the-requester';
  if (!mayVouch(approval, by.id) && leavesNoApprover(approval, by.id)) return 'no-approver-left';
  return approval.startObstacle === undefined ? undefined : 'cannot-restart';
}

/** Whether Request again in a message still has a purpose. A message can be old, so its click checks this too. */
export const isRequestAgainDue = (approval: Approval, by: PersonId): boolean =>
  needsNewApproval(approval) || mayVouch(approval, by);
