import { type Instant, isExternal, type PersonId, toAccountId } from '../../../base/shared/brand';
import { err, type Result } from '../../../base/shared/result';
import { mayRetry, type Retrier } from '../authority';
import type { ApprovalRefusal } from '../command';
import { checkDecision, checkReminder, checkWithdrawal, type FoundDecision } from '../commands/checks';
import { checkReassignment } from '../commands/manage-approvers';
import { answerQuestion, askQuestion } from '../commands/questions';
import type { Approval, CommandCaller, OpenStep } from '../model';
import { type Seat, seatOf } from '../steps/seat';
import { hasActionEnded } from '../verdict/action-end';
import { inabilityOf } from '../whom-to-ask/inability';
import { isRequestAgainDue, restartRefusal } from './restart-check';

/**
 * Answers "may this person do this now?" by running the command's own check. Buttons, and sentences that promise an
 * action, take an `ActionOffer`, which only this folder makes. So no surface offers what the rules would refuse.
 *
 * Whether it is the person's turn is another question, which `turns/` answers. Access to the subject isn't checked.
 */

declare const accepted: unique symbol;

/** Proof that the rules accept this action, with what their check has found. */
export type ActionOffer<Action extends string, Found = unknown> = Found & { readonly [accepted]: Action };

/** The step in which the person can decide. */
export type StepToDecide = ActionOffer<'decide', OpenStep>;
type DecisionOffer = Seat & { readonly step: StepToDecide };
export type UndoOffer = ActionOffer<'withdraw', FoundDecision>;

/** Without `at`, the time is the latest that the record knows of: see `knownTimeOf`. */
export type InStep = { readonly step: number; readonly at?: Instant };

/** Stands for a person who has yet to be chosen. No account has this ID. */
export const ANYONE = toAccountId('placeholder');
/** Stands for a comment or a reason that has yet to be typed. */
export const ANY_TEXT = 'because';
/** The result of a trial is discarded, so its events need no real number. */
export const UNUSED_SEQUENCE = Number.MAX_SAFE_INTEGER;

const offerIf = <Action extends string, Found>(
  checked: Result<Found, unknown>,
): ActionOffer<Action, Found> | undefined => (checked.ok ? (checked.value as ActionOffer<Action, Found>) : undefined);

/**
 * Messages are drawn without a clock. `withDelegationsAt` gives their open steps the present time as `staffedAt`, and
 * a timer sets `undoEndedAt` when the time to undo a closed step has passed.
 */
export function knownTimeOf({ steps, undoEndedAt = 0 }: Approval, index: number): Instant {
  const step = steps[index];
  if (step?.status === 'open') return step.staffedAt;
  return Math.max(step && 'closedAt' in step ? step.closedAt : 0, undoEndedAt);
}

/**
 * Without `step`, this is about the first step in which the person has a seat. A delegate of several approvers acts for
 * `holder`, if possible.
 */
type SeatSearch = (InStep | { readonly step?: undefined; readonly at: Instant }) & { readonly holder?: PersonId };

/** For a surface that says why the person can't decide. */
export function decisionOfferOrRefusal(
  approval: Approval,
  by: PersonId,
  search: SeatSearch,
): Result<DecisionOffer, ApprovalRefusal> {
  if (approval.status !== 'pending') return err('approval-closed');
  const at = search.step === undefined ? search.at : (search.at ?? knownTimeOf(approval, search.step));
  const verified = search.holder && [search.holder];
  const seat = seatOf(approval, by, { at, only: search.step, preferred: verified });
  if (!seat.ok) return seat;

  const {
    index: step,
    step: { vote },
  } = seat.value;
  const choice = vote ? ({ kind: 'vote', options: [0] } as const) : ({ kind: 'approve' } as const);
  const command = { type: 'decide', by, via: 'slack', step, verified, comment: ANY_TEXT, ...choice } as const;
  return checkDecision(approval, command, { at }) as Result<DecisionOffer, ApprovalRefusal>;
}

export function decisionOffer(approval: Approval, by: PersonId, search: SeatSearch): DecisionOffer | undefined {
  const offered = decisionOfferOrRefusal(approval, by, search);
  return offered.ok ? offered.value : undefined;
}

/** Set if the delegate's decision would count for `holder`, and the step's last lookup found that both have access. */
export function delegateOffer(
  approval: Approval,
  delegate: PersonId,
  search: InStep & { readonly holder: PersonId },
): DecisionOffer | undefined {
  const offer = decisionOffer(approval, delegate, search);
  if (offer?.approver.id !== search.holder) return undefined;
  const inability = inabilityOf(approval, offer.step, delegate, search.holder);
  return inability === undefined || inability === 'away' ? offer : undefined;
}

export const undoOffer = (
  approval: Approval,
  by: PersonId,
  { step, at = knownTimeOf(approval, step) }: InStep,
): UndoOffer | undefined => offerIf(checkWithdrawal(approval, { type: 'withdraw', by, step }, at));

export function reminderOffer(
  approval: Approval,
  by: CommandCaller,
  { step, at = knownTimeOf(approval, step) }: InStep,
): ActionOffer<'remind'> | undefined {
  return approval.status === 'pending' ? offerIf(checkReminder(approval, { by, step }, at)) : undefined;
}

/** For handing on the person's own seat. */
export function reassignOffer(
  approval: Approval,
  id: PersonId,
  { step, at = knownTimeOf(approval, step) }: InStep,
): ActionOffer<'reassign'> | undefined {
  if (approval.status !== 'pending' || isExternal(id)) return undefined;
  const command = { type: 'reassign', by: { id }, step, from: id, to: ANYONE, active: true, reason: ANY_TEXT } as const;
  return offerIf(checkReassignment(approval, command, at));
}

export const questionOffer = (
  approval: Approval,
  by: PersonId,
  { step, at = knownTimeOf(approval, step) }: InStep,
): ActionOffer<'ask'> | undefined =>
  offerIf(askQuestion(approval, { type: 'ask', by, step, comment: ANY_TEXT }, { at, sequence: UNUSED_SEQUENCE }));

/** On the page behind a personal link. */
export function linkQuestionOffer(
  approval: Approval,
  by: PersonId,
  { step, at = knownTimeOf(approval, step) }: InStep,
): ActionOffer<'ask-via-link'> | undefined {
  const command = { type: 'ask', by, step, comment: ANY_TEXT, viaLink: true } as const;
  return offerIf(askQuestion(approval, command, { at, sequence: UNUSED_SEQUENCE }));
}

/** `question` is the sequence of the event that asked it. */
export function answerOffer(
  approval: Approval,
  by: PersonId | undefined,
  question: { readonly sequence: number; readonly at: Instant } | undefined,
): ActionOffer<'answer'> | undefined {
  if (by === undefined || question === undefined) return undefined;
  const command = { type: 'answer', by, question: question.sequence, comment: ANY_TEXT } as const;
  return offerIf(answerQuestion(approval, command, { at: question.at, sequence: UNUSED_SEQUENCE }));
}

/** Restart, on Baton's pages. */
export const restartOffer = (approval: Approval, by: CommandCaller): ActionOffer<'restart'> | undefined =>
  restartRefusal(approval, by) === undefined ? ({} as ActionOffer<'restart'>) : undefined;

/** Request again, in a message or a list. Unlike Restart, it never replaces an approval that is going well. */
export function requestAgainOffer(
  approval: Approval,
  id: PersonId | undefined,
): ActionOffer<'request-again'> | undefined {
  if (id === undefined || isExternal(id) || !isRequestAgainDue(approval, id)) return undefined;
  return restartOffer(approval, { id }) && ({} as ActionOffer<'request-again'>);
}

/** Try again, for the outcome's action at `index`. That it has failed is in its own row, and not in the approval. */
export const retryOffer = (
  approval: Approval,
  by: Retrier,
  { index, at }: { readonly index: number; readonly at?: Instant },
): ActionOffer<'retry-action'> | undefined =>
  mayRetry(approval, by) && !hasActionEnded(approval, index, at) ? ({} as ActionOffer<'retry-action'>) : undefined;
