import type { AccountId } from '../../../base/shared/brand';
import { isShownToCustomer } from '../customer';
import type { ApprovalEvent } from '../event';
import type { Approval } from '../model';
import { changeRequestIn } from '../steps/steps';
import { awaitsAnswer } from './questions';

/** A question or a request for changes. Its text is in the audit entry with this `sequence`. */
export type Ask = {
  readonly type: 'question' | 'changes';
  readonly step: number;
  readonly sequence: number;
  readonly isPublic?: true;
};

/** What the approvers are waiting to hear, oldest first. */
export function openAsksOf(approval: Approval): readonly Ask[] {
  if (approval.status !== 'pending') return [];
  const changes = approval.steps.flatMap((each, step): Ask[] => {
    const made = each.status === 'returned' ? changeRequestIn(each)?.decision : undefined;
    return made ? [{ type: 'changes', step, sequence: made.sequence, isPublic: made.isPublic }] : [];
  });
  const questions = (approval.questions ?? [])
    .filter((each) => awaitsAnswer(approval, each))
    .map(({ step, sequence, isPublic }): Ask => ({ type: 'question', step, sequence, isPublic }));
  return [...changes, ...questions].sort((one, other) => one.sequence - other.sequence);
}

/** The open asks that the customer can read, and so reply to. */
export const customerAsksOf = (approval: Approval): readonly Ask[] =>
  isShownToCustomer(approval) ? openAsksOf(approval).filter(({ isPublic }) => isPublic) : [];

export type PortalReply = {
  readonly type: Ask['type'];
  readonly step: number;
  readonly by: AccountId;
  readonly text: string;
};

/** What a customer wrote in the portal, if the event is about that. */
export function portalReplyIn(event: ApprovalEvent): PortalReply | undefined {
  if ((event.type !== 'question.answered' && event.type !== 'step.resubmitted') || !event.inPortal) return undefined;
  const { type, step, by, comment: text = '' } = event;
  return { type: type === 'question.answered' ? 'question' : 'changes', step, by, text };
}
