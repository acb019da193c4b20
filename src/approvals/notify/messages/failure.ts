import type { PersonId } from '../../../base/shared/brand';
import { failureLines } from '../../../messaging/delivery/failures/failure-text';
import type { Effect } from '../../../site/subjects/core/model';
import { effectsOf } from '../../core/approval';
import { type ApprovalMessage, type MessageSource, say } from './message';

/** `approver` is undefined if the notice covers a whole step. */
export const notDelivered = (source: MessageSource, approver: PersonId | undefined): ApprovalMessage => ({
  ...say(source, 'not-delivered', { approver }),
  ...failureLines(source.row.failure),
});

export function actionFailed(source: MessageSource): ApprovalMessage {
  const { approval, row, isEmail } = source;
  const effect = row.failure && effectsOf(approval)[row.failure.round];
  return {
    ...say(source, 'action-failed', { action: actionText(effect), inSlack: !isEmail }),
    ...failureLines(row.failure),
    offers: { retry: true },
  };
}

export const wrongMark = (source: MessageSource): ApprovalMessage => ({
  ...say(source, 'wrong-mark', { mark: source.row.failure?.mark }),
  ...failureLines(source.row.failure),
});

function actionText(effect: Effect | undefined): string {
  switch (effect?.type) {
    case 'transition':
      return `change the status to ${effect.to}`;
    case 'add-label':
      return `add the label “${effect.label}”`;
    case 'set-field':
      return 'set a field';
    case 'comment':
      return 'add a comment';
    case undefined:
      return 'run an action';
  }
}
