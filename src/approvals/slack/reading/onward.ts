import type { Instant } from '../../../base/shared/brand';
import { label } from '../../../messaging/blocks/elements';
import type { OnwardButtons, UserAction } from '../../../messaging/bridge/engine';
import type { RestOfList } from '../../../messaging/core/list';
import type { Approval } from '../../core/model';
import { decisionOffer, undoOffer } from '../../core/offers/offers';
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
  const undo = undoOffer(approval, by, { step, at });
  const mayDecide = decisionOffer(approval, by, { step, at }) !== undefined;
  const left = rest && countLeft(rest, approval, mayDecide);
  const nextLabel = label(`${BUTTONS['next-request'].label} (${left} left)`);
  return {
    next: rest?.next === undefined ? undefined : { ...button('next-request', rest.next), text: nextLabel },
    undo: undo && button('withdraw', message.key, 'Undo your decision'),
    undoBlock: undo && undoBlockId(undo.decision),
    toUndo: undo && button('own-decision', message.key),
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
