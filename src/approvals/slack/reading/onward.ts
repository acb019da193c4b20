import type { Instant } from '../../../base/shared/brand';
import { label } from '../../../messaging/blocks/elements';
import type { OnwardButtons, UserAction } from '../../../messaging/bridge/engine';
import type { RestOfList } from '../../../messaging/core/list';
import { checkWithdrawal } from '../../core/commands/checks';
import type { Approval } from '../../core/model';
import { seatOf } from '../../core/steps/seat';
import { BUTTONS } from '../../notify/slack/actions';
import { button } from '../../notify/slack/buttons';
import { asksForDecision, undoBlockId } from '../commands';

/**
 * The buttons below a result or a refusal: Next request, Undo, and Review again. If the person came from a list of
 * requests, `rest` holds its other open lines. No button names the subject, because the person may lack access.
 */
export function onwardButtons(
  approval: Approval,
  { by, message, step, rest }: Pick<UserAction, 'by' | 'message' | 'step' | 'rest'>,
  at: Instant,
): OnwardButtons {
  if (message === undefined || !asksForDecision(message)) return {};
  const undoable = checkWithdrawal(approval, { type: 'withdraw', by, step }, at);
  const mayDecide = approval.outdatedAt === undefined && seatOf(approval, by, { at, only: step }).ok;
  const left = rest && countLeft(rest, approval, mayDecide);
  const nextLabel = label(`${BUTTONS['next-request'].label} (${left} left)`);
  return {
    next: rest?.next === undefined ? undefined : { ...button('next-request', rest.next), text: nextLabel },
    undo: undoable.ok ? button('withdraw', message.key, 'Undo your decision') : undefined,
    undoBlock: undoable.ok ? undoBlockId(undoable.value.decision) : undefined,
    again: mayDecide ? { ...button('read', message.key), text: label('Review again') } : undefined,
    isListDone: left === 0,
  };
}

/**
 * The number of approvals that are still open in the list: those of the other lines, plus this one if the reader can
 * still decide. Its own line may not show the latest decision yet.
 */
export const countLeft = ({ records }: RestOfList, { id }: Approval, mayDecide: boolean): number =>
  new Set(mayDecide ? [...records, id] : records).size;
