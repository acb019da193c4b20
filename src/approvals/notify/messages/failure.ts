import type { PersonId } from '../../../base/shared/brand';
import { failureLines } from '../../../messaging/delivery/failures/failure-text';
import { isSubjectUnseen } from '../../../site/subjects/core/writes/obstacles';
import { effectsOf } from '../../core/approval';
import type { Step } from '../../core/model';
import { retryOffer } from '../../core/offers/offers';
import { actionIndex, isForwarded } from '../keys';
import { howToLetIn } from '../words/advice';
import { shutOutCause } from '../words/shut-out';
import { actionText, itemOf } from '../words/status';
import { type ApprovalMessage, type MessageSource, say } from './message';

/** `approver` is undefined if the notice covers a whole step. */
export const notDelivered = (source: MessageSource, approver: PersonId | undefined): ApprovalMessage => ({
  ...say(source, 'not-delivered', { approver }),
  ...failureLines(source.row.failure),
  options: ['reassign'],
});

/** `approver` is undefined if the notice covers the whole step. */
export function approverNoAccess(source: MessageSource, step: Step, approver: PersonId | undefined): ApprovalMessage {
  const cause = shutOutCause(source.approval, step, approver);
  const problem = cause && `${cause} keeps out people without Jira.`;
  return {
    ...say(source, 'approver-no-access', { approver, problem }),
    advice: [[`${howToLetIn(cause)}.`]],
    options: ['reassign'],
  };
}

export function actionFailed(source: MessageSource): ApprovalMessage {
  const { approval, row, isEmail, isTitlesOnly } = source;
  const { notes, quotes } = failureLines(row.failure);
  const effect = row.failure && effectsOf(approval)[actionIndex(row.failure)];
  const reader = row.recipient && { id: row.recipient, isStandIn: isForwarded(row) };
  const retry = reader && row.failure && retryOffer(approval, reader, { index: actionIndex(row.failure) });
  // An email has no Try again.
  const hasButtonInPanel = isEmail && !isForwarded(row);
  return {
    ...say(source, 'action-failed', { action: actionText(effect), inSlack: !isEmail }),
    notes: [
      ...notes,
      ...(isTitlesOnly ? [[`For details, see Approvals on the ${itemOf(approval.subject)}.`]] : []),
      ...(hasButtonInPanel ? [['Try again is under Approvals.']] : []),
    ],
    quotes,
    offers: { retry },
    options: isEmail && !hasButtonInPanel ? ['retry-in-history'] : [],
  };
}

export const cannotEdit = (source: MessageSource): ApprovalMessage => ({
  ...say(source, 'cannot-edit', {}),
  notes: failureLines(source.row.failure).notes,
});

/**
 * Says that a failed write has left a label or property (the "mark") on the subject that wrongly says "approved". If
 * Baton can't open the subject, it doesn't know that: a person or an unconfirmed write may have removed the mark.
 */
export function wrongMark(source: MessageSource): ApprovalMessage {
  const { failure } = source.row;
  const isUnseen = failure !== undefined && isSubjectUnseen(failure.reason);
  return {
    ...say(source, 'wrong-mark', { mark: failure?.mark, isUnseen }),
    ...failureLines(failure),
    options: ['check-health'],
  };
}
