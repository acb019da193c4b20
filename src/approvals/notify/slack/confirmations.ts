import { shortNameOf, slackDate } from '../../../messaging/blocks/elements';
import { escapeMrkdwn } from '../../../messaging/blocks/limits';
import type { Sentence } from '../../../messaging/core/inbox';
import { formatPhrase } from '../../../messaging/templates/phrase';
import { isPassedByVote, isTrial, undoableUntil } from '../../core/approval';
import { questionAt } from '../../core/commands/questions';
import { asksCustomerForChanges } from '../../core/customer';
import { peopleRemindedBy } from '../../core/deadlines/reminding';
import type { Approval, ClosedApproval, DecisionKind, Step } from '../../core/model';
import { decisionOf } from '../../core/steps/seat';
import { DECIDED, decidedText } from '../../core/words';
import { OUTCOME_SENTENCES, TRIAL_RESULT, voidTextOf, whenFinal } from '../words/status';
import { type ClickContext, namesInSlack } from './answers';

type CompletedAction =
  | { readonly type: 'withdraw' }
  | { readonly type: 'remind' }
  | { readonly type: 'ask' }
  | { readonly type: 'answer'; readonly question: number }
  | { readonly type: 'reassign-in-slack'; readonly user: string }
  | { readonly type: 'decide'; readonly kind: DecisionKind };

const DECISION_TEXTS: Record<DecisionKind, string> = {
  approve: 'You approved',
  reject: 'You rejected',
  'request-changes': 'You requested changes to',
  abstain: 'You abstained on',
  vote: 'You voted on',
};

/** `hasUndo` is set if the answer itself leads to Undo, and so has to say how long it works. */
type AnswerContext = ClickContext & { readonly hasUndo?: boolean };

const subjectName = ({ subject }: Approval): string => escapeMrkdwn(shortNameOf(subject), 100);

/** What Baton tells a person once their click has been applied. */
export function doneText(done: CompletedAction, context: AnswerContext): Sentence {
  const { approval, step, by } = context;
  const name = subjectName(approval);
  switch (done.type) {
    case 'remind':
      return (nameOf) =>
        `Reminder sent to ${namesInSlack(peopleRemindedBy(approval, step, by), nameOf) || 'the other approvers'} about ${name}.`;
    case 'reassign-in-slack':
      return () => `You reassigned ${name} to <@${done.user}>.`;
    case 'ask':
      return () => `Your question about ${name} is on its way. You can wait for the answer, or decide without it.`;
    case 'answer':
      return () =>
        `Your answer about ${name} is on its way${questionAt(approval, done.question)?.isInternal ? '' : ' by email'}.`;
    case 'withdraw':
      return () =>
        `Your decision on ${name} is undone. ${approval.status === 'pending' ? 'You can decide again.' : outcomeText(approval)}`;
    case 'decide':
      if (isTrial(approval) && approval.status !== 'pending') return () => `The test worked. ${TRIAL_RESULT}`;
      return () => [decisionConfirmationText(done.kind, context), ...consequencesOf(done.kind, context)].join(' ');
  }
}

const MAX_CHOICE_CHARS = 300;

export function decisionConfirmationText(kind: DecisionKind, { approval, step: index, by }: ClickContext): string {
  const step = approval.steps[index];
  const decision = step && decisionOf(step, by);
  if (kind !== 'vote' || decision?.kind !== 'vote') return `${DECISION_TEXTS[kind]} ${subjectName(approval)}.`;
  return `You ${escapeMrkdwn(decidedText(step?.vote, decision), MAX_CHOICE_CHARS)} on ${subjectName(approval)}.`;
}

/** An answer is never updated, so it doesn't say who has yet to decide. The request above it does. */
function consequencesOf(kind: DecisionKind, context: AnswerContext): readonly string[] {
  const { approval, hasUndo } = context;
  if (approval.status !== 'pending') return outcomeSentences(kind, approval);
  const step = approval.steps[context.step];
  if (step?.status === 'returned') return [`You’ll be asked again when ${submitterOf(approval, step)} submits them.`];

  const nextStep = approval.steps.find(({ status }) => status === 'resolving');
  return [
    ...(kind === 'reject' ? [goesOnText(step)] : []),
    ...(nextStep ? [`Next step: ${escapeMrkdwn(nextStep.name, 80)}.`] : []),
    ...(hasUndo ? undoLimit(context) : []),
  ];
}

/** For a rejection that leaves the approval pending. Others can still approve, unless the step is stuck or closed. */
const goesOnText = (step: Step | undefined): string =>
  step?.status === 'open' && step.deadlock === undefined
    ? 'The approval goes on, because others can still approve.'
    : 'Your rejection doesn’t end the approval.';

/** Only a decision that has closed its step has a time limit. */
function undoLimit({ approval, step: index, by }: ClickContext): readonly string[] {
  const step = approval.steps[index];
  const decision = step && 'closedAt' in step ? decisionOf(step, by) : undefined;
  if (decision === undefined) return [];
  const until = undoableUntil(approval, decision);
  return until > decision.at ? [`You can undo your decision until ${slackDate(until)}.`] : [];
}

function submitterOf({ ownerStandsIn, afterEdit }: Approval, step: Step): string {
  if (asksCustomerForChanges(step)) return 'the customer';
  if (afterEdit !== undefined) return 'the requester or an editor';
  return ownerStandsIn ? 'the service team' : 'the requester';
}

const outcomeText = (approval: ClosedApproval): string =>
  isPassedByVote(approval) ? 'The vote is closed.' : OUTCOME_SENTENCES[approval.status];

function outcomeSentences(kind: DecisionKind, approval: ClosedApproval): readonly string[] {
  const voidText = voidTextOf(approval);
  if (voidText !== undefined) return [voidText];
  const { status, settled, finalAt, closedAt } = approval;
  const isSameAsDecision = DECIDED[kind] === status;
  const isFinal = settled || finalAt <= closedAt;
  // "The approval is rejected" would only repeat "You rejected".
  if (isFinal && isSameAsDecision && kind === 'reject') return [];
  if (isFinal) return [outcomeText(approval)];
  const when = formatPhrase(whenFinal(approval), { text: String, person: String, time: slackDate });
  if (isPassedByVote(approval)) return [`The result is final ${when}.`];
  return [isSameAsDecision ? `It’s final ${when}.` : `It’s ${status}, and final ${when}.`];
}
