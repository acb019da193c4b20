import type { Instant } from '../../../base/shared/brand';
import { label } from '../../../messaging/blocks/elements';
import type { OnwardButtons, UserAction } from '../../../messaging/bridge/engine';
import { checkWithdrawal } from '../../core/commands/checks';
import type { Approval } from '../../core/model';
import { seatOf } from '../../core/steps/seat';
import { button } from '../../notify/slack/buttons';

/** Names no subject, because the reader may just have been refused for lack of access. */
export function onwardButtons(
  approval: Approval,
  { by, message, step, next }: Pick<UserAction, 'by' | 'message' | 'step' | 'next'>,
  at: Instant,
): OnwardButtons {
  if (message?.kind !== 'request' && message?.kind !== 'reminder') return {};
  const mayUndo = checkWithdrawal(approval, { type: 'withdraw', by, step }, at).ok;
  const mayDecide = approval.outdatedAt === undefined && seatOf(approval, by, { at, only: step }).ok;
  return {
    next: next === undefined ? undefined : button('next-request', next),
    undo: mayUndo ? button('withdraw', message.key, 'Undo your decision') : undefined,
    again: mayDecide ? { ...button('read', message.key), text: label('Review again') } : undefined,
  };
}
