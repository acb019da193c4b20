import { oneLine } from '../../../clients/mail/text';
import { phrase } from '../../../messaging/templates/phrase';
import type { Step } from '../../core/model';
import { isFormerDelegate, seatsInvolving } from '../planning/closing';
import { withoutOwnDecision } from './closed-request';
import { formerDelegateNotes } from './former-delegate';
import { type ApprovalMessage, type MessageSource, nameFor, say } from './message';
import { outcomeMessage } from './outcome';

/** Notices that tell an approver that they are no longer asked. */

export function seatTaken(source: MessageSource, { approvers }: Step): ApprovalMessage {
  const { left, removal: adminRemoval } = approvers.find(({ id }) => id === source.row.recipient) ?? {};
  if (adminRemoval === undefined) {
    const to = left?.to;
    const reassignedBy = approvers.find(({ id }) => id === to)?.called?.by;
    return say(source, 'place-taken', { to, person: reassignedBy });
  }
  // A site's own text for `place-taken` may attribute every removal to the requester.
  return {
    ...say(source, 'removed'),
    notes: [phrase`${nameFor(source.row.recipient, adminRemoval.by)} removed you as an approver.`],
    quotes: adminRemoval.reason ? [[`Reason: ${oneLine(adminRemoval.reason)}`]] : undefined,
  };
}

/** The last email to a person who was asked by email: the outcome, or why they are no longer needed. */
export function closingEmail(source: MessageSource): ApprovalMessage {
  const { approval, row } = source;
  const reader = row.recipient;
  if (reader === undefined) throw new TypeError('a closing email has no reader');
  const index = approval.steps.findLastIndex((candidate) => seatsInvolving(candidate, reader).length > 0);
  const step = approval.steps[index];
  if (step === undefined) return say(source, 'removed');

  const inStep = { ...source, row: { ...row, step: index } };
  const hasLeft = approval.steps.every((candidate) =>
    seatsInvolving(candidate, reader).every(({ left }) => left !== undefined),
  );
  if (hasLeft) {
    const to = step.approvers.find(({ id }) => id === reader)?.left?.to;
    if (to !== undefined) return say(inStep, 'reassigned', { to });
    return { ...say(inStep, 'removed'), notes: formerDelegateNotes(inStep, step, reader) };
  }
  if (approval.status !== 'pending') return outcomeMessage(inStep, approval);

  const message = withoutOwnDecision(inStep, step, reader);
  const hasCoverEnded = seatsInvolving(step, reader).some((seat) => isFormerDelegate(step, seat, reader));
  if (message.notes === undefined || !hasCoverEnded) return message;
  // A delegate who is named again gets no second request.
  const ifNamedAgain = 'If you become their delegate again while this is open, the earlier request applies again.';
  return { ...message, notes: [...message.notes, [ifNamedAgain]] };
}
