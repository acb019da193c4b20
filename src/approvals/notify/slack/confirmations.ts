import { shortNameOf, slackDate } from '../../../messaging/blocks/elements';
import { escapeMrkdwn } from '../../../messaging/blocks/limits';
import type { Sentence } from '../../../messaging/core/inbox';
import { asksCustomerForChanges } from '../../core/customer';
import type { Approval, ClosedApproval, DecisionKind, Step } from '../../core/model';
import { type ClickContext, waitingFor } from './answers';

type CompletedAction =
  | { readonly type: 'withdraw' }
  | { readonly type: 'remind' }
  | { readonly type: 'answer' }
  | { readonly type: 'reassign-in-slack'; readonly user: string }
  | { readonly type: 'decide'; readonly kind: DecisionKind };

const DECISION_TEXTS: Record<DecisionKind, string> = {
  approve: 'You approved',
  reject: 'You rejected',
  'request-changes': 'You requested changes to',
  abstain: 'You abstained on',
  vote: 'You voted on',
};

export function doneText(done: CompletedAction, { approval, step, by }: ClickContext): Sentence {
  const name = escapeMrkdwn(shortNameOf(approval.subject), 100);
  switch (done.type) {
    case 'remind':
      return (nameOf) =>
        `Reminder sent to ${waitingFor(approval.steps[step], nameOf, by) || 'the other approvers'} about ${name}.`;
    case 'reassign-in-slack':
      return () => `You reassigned ${name} to <@${done.user}>.`;
    case 'answer':
      return () => `Your answer about ${name} is on its way by email.`;
    case 'withdraw':
      return () =>
        `Your decision on ${name} is undone. ${approval.status === 'pending' ? 'You can decide again.' : OUTCOME_TEXTS[approval.status]}`;
    case 'decide':
      return () => `${DECISION_TEXTS[done.kind]} ${name}. ${nextText(approval, step)}`.trimEnd();
  }
}

/** An answer is never updated, so it doesn't say who has yet to decide. The request above it does. */
function nextText(approval: Approval, index: number): string {
  if (approval.status !== 'pending') return outcomeText(approval);
  const step = approval.steps[index];
  if (step?.status === 'returned') return `You’ll be asked again when ${submitterOf(approval, step)} submits them.`;

  const reached = approval.steps.find(({ status }) => status === 'resolving');
  return reached === undefined ? '' : `Next step: ${escapeMrkdwn(reached.name, 80)}.`;
}

function submitterOf({ ownerStandsIn }: Approval, step: Step): string {
  if (asksCustomerForChanges(step)) return 'the customer';
  return ownerStandsIn ? 'the service team' : 'the requester';
}

const OUTCOME_TEXTS: Record<Exclude<Approval['status'], 'pending'>, string> = {
  approved: 'The approval is complete.',
  rejected: 'The approval is rejected.',
  expired: 'The approval has expired.',
  cancelled: 'The approval was cancelled.',
};

function outcomeText({ status, settled, finalAt, closedAt }: ClosedApproval): string {
  if (settled || finalAt <= closedAt) return OUTCOME_TEXTS[status];
  return status === 'approved'
    ? `It’s approved. You can undo your decision until ${slackDate(finalAt)}, when it becomes final.`
    : `${OUTCOME_TEXTS[status]} You can undo your decision until ${slackDate(finalAt)}.`;
}
