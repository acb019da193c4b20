import { err, ok, type Result } from '../../../base/shared/result';
import { changesBetween } from '../../../site/subjects/core/changes';
import type { Fingerprint } from '../../../site/subjects/core/model';
import { currentContent, hasConsentToOtherContent } from '../approval';
import { may } from '../authority';
import type { ApprovalCommand, ApprovalRefusal } from '../command';
import { withQuotes } from '../content/baselines';
import { editsIn } from '../content/own-writes';
import { withEdit } from '../content/record-edit';
import { askedAgainBy, resubmitsToNoOne } from '../editors/asking-editors';
import { editNewsAfter } from '../editors/edit-news';
import { asksAsRequester } from '../editors/passive-editors';
import { editMarkOf, withVouching } from '../editors/vouching';
import type { ApprovalEvent } from '../event';
import {
  type Approval,
  type CommandCaller,
  MAX_COMMENT_CHARS,
  type PendingApproval,
  type ReturnedStep,
} from '../model';
import { withRoundFields } from '../steps/last-round';
import { withoutExcluded } from '../steps/merge-approvers';
import { askNow } from '../steps/round';
import { unapprovedEditorsOf } from '../steps/stand-in';
import { changeRequestIn, LOOKUP_DUE } from '../steps/steps';
import {
  type ApprovalCommandTime,
  type ApprovalTransition,
  reevaluateStep,
  reevaluateSteps,
  SYSTEM,
  withStep,
} from '../transition';
import { askAgain, changeEvent, type ObservedContent } from './ask-again';

/**
 * "Submit again" after a request for changes: asks the approvers of the returned step about the content in `seen`. If
 * others have decided on the old content and the policy requires it, all steps start over.
 */
export function resubmit(
  stored: PendingApproval,
  command: Extract<ApprovalCommand, { type: 'resubmit' }>,
  { at, sequence }: ApprovalCommandTime,
): Result<ApprovalTransition, ApprovalRefusal> {
  const { by, step: index, seen, baselines = stored.baselines, comment: rawComment = '' } = command;
  // An editor who submits again counts as a requester, so a step that excludes the requester excludes them
  // too. If that would leave a step without approvers (`resubmitsToNoOne`), the command is refused.
  const isByEditor = unapprovedEditorsOf(stored).includes(by.id);
  const asked = isByEditor ? askedAgainBy(stored, by.id) : stored;
  const approval = { ...withLookupsDue(stored, withSeenEditsVouched(asked, command)), baselines };
  const step = approval.steps[index];
  // Set if the reporter replies in the customer portal, where they need no role in the approval. `execute.ts` has
  // checked that they are the current reporter.
  const inPortal = command.portalAsk !== undefined || undefined;
  if (!inPortal && !may(stored, by, 'resubmit')) return err('not-the-requester');
  if (step?.status !== 'returned') return err('unchanged');
  if (isByEditor && resubmitsToNoOne(stored, by.id)) return err('no-approver-left');
  if (rawComment.length > MAX_COMMENT_CHARS) return err('comment-too-long');

  const comment = rawComment.trim() || undefined;
  const event: ApprovalEvent = {
    type: 'step.resubmitted',
    step: index,
    by: by.id,
    basis: seen.digest,
    comment,
    inPortal,
  };
  const answers = sharedAnswerTo(step, command);
  const reply = comment === undefined ? undefined : { step: index, by: by.id, at, sequence, inPortal, answers };
  // Edits that the policy ignored are not recorded until the step is resubmitted.
  const changedFrom = seen.digest === currentContent(approval).digest ? approval.changedFrom : sequence;
  const changes = withQuotes(approval, seen, changesBetween(approval.basis, seen));
  const resubmission = { seen, changes, at, index, by, sequence, reply, changedFrom };

  const { next, events } = mustRestartAllSteps(approval, index, seen)
    ? restartAllSteps(approval, resubmission)
    : restartReturnedStep(approval, step, resubmission);
  return ok({ next, events: [event, ...events] });
}

/** The request for changes whose author may read the note from outside. */
const sharedAnswerTo = (step: ReturnedStep, { isShared }: { readonly isShared?: true }): number | undefined =>
  isShared && changeRequestIn(step)?.decision.sequence;

const withSeenEditsVouched = (
  approval: PendingApproval,
  { by, editMark }: Extract<ApprovalCommand, { type: 'resubmit' }>,
): PendingApproval =>
  asksAsRequester(approval, by.id) && editMark === editMarkOf(approval) ? withVouching(approval, approval) : approval;

/** Parallel steps look up their approvers again, because they may now exclude or admit an editor. */
function withLookupsDue(approval: PendingApproval, asked: PendingApproval): PendingApproval {
  if (asked === approval) return approval;
  const steps = asked.steps.map((step) => (step.status === 'open' ? { ...step, staffedAt: LOOKUP_DUE } : step));
  return { ...asked, steps };
}

type Resubmission = ObservedContent & {
  readonly index: number;
  readonly by: CommandCaller;
  readonly sequence: number;
  /** The requester's note to the approvers. */
  readonly reply: NonNullable<PendingApproval['replies']>[number] | undefined;
  /** The first event whose messages show the latest content. */
  readonly changedFrom: number | undefined;
};

function restartAllSteps(approval: PendingApproval, resubmission: Resubmission): ApprovalTransition {
  const { at, by, sequence, changedFrom } = resubmission;
  const { next, events } = reevaluateSteps(askAgain(approval, resubmission, 'now'), { at, by: SYSTEM });
  // People are told of the edit through `content.changed`, which is the event right after `step.resubmitted`.
  const editNews = editNewsAfter(approval, { meaning: 'ask-again', sequence: sequence + 1, at, authors: [by] });
  return { next: { ...next, editNews, changedFrom, replies: repliesAfter(next, resubmission) }, events };
}

function restartReturnedStep(
  approval: PendingApproval,
  step: ReturnedStep,
  resubmission: Resubmission,
): ApprovalTransition {
  const { seen, changes, at, index, changedFrom } = resubmission;
  const { changed: _, outdatedAt: __, ...upToDate } = withRoundFields(approval);
  const cause = { at, changes, from: approval.basis.digest, fromVersion: approval.basis.version };
  const askedAgain = changes.length === 0 ? undefined : cause;
  const reopenedStep = askNow(withoutExcluded(approval, step, at), at);
  const replies = repliesAfter(approval, resubmission);
  const resubmitted = { ...upToDate, askedAgain, changedFrom, basis: seen, replies };
  // This is where the other steps pick up edits that the policy ignored.
  const { steps, edits } = withEdit(approval, resubmitted, [changeEvent('tell', seen, changes)]);
  const next = withStep({ ...resubmitted, steps, edits }, index, reopenedStep);
  return reevaluateStep(next, index, { at, by: SYSTEM });
}

/** A step keeps only the note of its latest resubmission. */
function repliesAfter({ replies = [] }: Approval, { index, reply }: Resubmission): Approval['replies'] {
  const ofOtherSteps = replies.filter(({ step }) => step !== index);
  if (reply !== undefined) return [...ofOtherSteps, reply];
  return ofOtherSteps.length === 0 ? undefined : ofOtherSteps;
}

/**
 * Whether another step's round covers different content, and the policy doesn't allow that. Under `ask-again`, a step
 * that is still running is enough. Consent that was already given to other content counts under `mark` too.
 */
function mustRestartAllSteps(approval: PendingApproval, returnedIndex: number, seen: Fingerprint): boolean {
  const needsNewRound = approval.terms.changes.onChange === 'ask-again' && editsIn(approval, seen).length > 0;
  const isOtherStepRunning = approval.steps.some(
    ({ status }, n) => n !== returnedIndex && (status === 'open' || status === 'returned'),
  );
  return (needsNewRound && isOtherStepRunning) || hasConsentToOtherContent(approval, seen.digest, returnedIndex);
}

/** Stores when to remind the requester. Runs once, after the step has been returned or the question asked. */
export function planPrompts(
  approval: PendingApproval,
  { step: index, at, question }: Extract<ApprovalCommand, { type: 'plan-prompts' }>,
): Result<ApprovalTransition, ApprovalRefusal> {
  if (question !== undefined) {
    // A question has only one such time, at which the definition's owner is told that the customer hasn't answered.
    const questions = approval.questions?.map((stored) =>
      stored.sequence === question ? { ...stored, promptAt: at[0] } : stored,
    );
    return ok({ next: { ...approval, questions }, events: [] });
  }
  const step = approval.steps[index];
  if (step?.status !== 'returned' || step.promptAt !== undefined) return err('unchanged');
  return ok({ next: withStep(approval, index, { ...step, promptAt: at }), events: [] });
}
