import type { AccountId } from '../../base/shared/brand';
import { awaitsAnswer } from './commands/questions';
import { isShownToCustomer } from './customer';
import type { ApprovalEvent } from './event';
import type { Approval } from './model';
import { changeRequestIn } from './steps/steps';

/** A question or a request for changes. Its text is in the audit entry with this `sequence`. */
export type OpenAsk = {
  readonly type: 'question' | 'changes';
  readonly step: number;
  readonly sequence: number;
  readonly isPublic?: true;
};

/** What the approvers are waiting to hear, oldest first. */
export function openAsksOf(approval: Approval): readonly OpenAsk[] {
  if (approval.status !== 'pending') return [];
  const changeRequests = approval.steps.flatMap((step, index): OpenAsk[] => {
    const decision = step.status === 'returned' ? changeRequestIn(step)?.decision : undefined;
    return decision ? [{ type: 'changes', step: index, sequence: decision.sequence, isPublic: decision.isPublic }] : [];
  });
  const questions = (approval.questions ?? [])
    .filter((question) => awaitsAnswer(approval, question))
    .map(({ step, sequence, isPublic }): OpenAsk => ({ type: 'question', step, sequence, isPublic }));
  return [...changeRequests, ...questions].sort((one, other) => one.sequence - other.sequence);
}

/** The open asks that the customer can read, and so reply to. */
export const customerAsksOf = (approval: Approval): readonly OpenAsk[] =>
  isShownToCustomer(approval) ? openAsksOf(approval).filter(({ isPublic }) => isPublic) : [];

export type PortalReply = {
  readonly type: OpenAsk['type'];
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
