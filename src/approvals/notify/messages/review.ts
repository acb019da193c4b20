import type { PersonId } from '../../../base/shared/brand';
import type { Notification } from '../../../messaging/core/model';
import { readsFromOutside } from '../../../messaging/core/stored-access';
import type { Review } from '../../../messaging/templates/review';
import { splitAtPeople } from '../../../site/subjects/core/person-token';
import { internalQuestionsOf } from '../../core/commands/questions';
import { earlierBaselineFor } from '../../core/content/baselines';
import type { Approval } from '../../core/model';
import { hasRejections, hasRemarks, ownEarlierRemark, remarksBefore, replyForOutside } from '../../core/steps/remarks';
import { readerSeat } from '../../core/steps/seat';
import { type ApprovalCard, cardOf } from '../card';
import { comparedParts } from '../words/compared';
import type { MessageSource } from './message';

/**
 * The review is the part of a request with the requester's note, the field values, and the remarks. Remarks are what
 * people wrote earlier in the approval, such as the comment on a rejection.
 */

/** Whether this reader's request may quote an earlier comment or a note, which have to be loaded first. */
export function showsRemarks(approval: Approval, row: Pick<Notification, 'recipient' | 'outside' | 'step'>): boolean {
  const { recipient, step } = row;
  if (approval.status !== 'pending' || recipient === undefined) return false;
  if (!readsFromOutside(row)) return hasRemarks(approval, step);
  return (replyForOutside(approval, step, recipient) ?? ownEarlierRemark(approval, step, recipient)) !== undefined;
}

/**
 * Whether redrawing the message may show a remark that it doesn't have yet, so that the reader's access has to be
 * checked again. `shown` is the sequence number of the state that the message shows now.
 */
export function mayGainRemarks(
  approval: Approval,
  { recipient, step, shown }: Pick<Notification, 'recipient' | 'step' | 'shown'>,
): boolean {
  if (recipient === undefined || readsFromOutside({ recipient })) return false;
  if (approval.cancellation !== undefined) return true;
  const hasRemarksDuringRound = hasRejections(approval) || internalQuestionsOf(approval).length > 0;
  if (hasRemarksDuringRound && readerSeat(approval, recipient, step).ok) return true;
  return remarksBefore(approval, step).some(({ isOfPastRound, sequence }) => isOfPastRound || sequence > shown);
}

export const toReview = ({ note, noteLabel, noteAt, remarks, fields }: ApprovalCard): Review => ({
  note,
  noteLabel,
  noteAt,
  remarks,
  fields: fields.map(({ name, text }) => ({ label: [name], value: splitAtPeople(text) })),
});

/**
 * If a request comes back unchanged after a rejection, a remark already says who rejected it, and when. So a plain
 * sentence below that remark takes the place of the section "Same text as rejected".
 */
export function withOneRejectionNote(approval: Approval, reader: PersonId, card: ApprovalCard): ApprovalCard {
  const same = card.sections.find(({ isUnchanged, rejectedAt }) => isUnchanged && rejectedAt !== undefined);
  const lastRejection = card.remarks.findLastIndex(({ undated }) => undated !== undefined);
  const policy = earlierBaselineFor(approval, reader)?.rejected?.policy;
  const parts = policy && comparedParts(approval, policy);
  if (same === undefined || lastRejection === -1 || parts === undefined) return card;
  const label = [[`Since then, nothing has changed in the ${parts}.`, ...same.notes].join(' ')];
  return {
    ...card,
    sections: card.sections.filter((section) => section !== same),
    remarks: card.remarks.toSpliced(lastRejection + 1, 0, { label }),
  };
}

/** The card for a message that asks its reader for nothing. A message that hides its subject has none. */
export const cardIn = ({ approval, row }: MessageSource): ApprovalCard | undefined =>
  row.hidden ? undefined : cardOf(approval, { id: row.recipient });
