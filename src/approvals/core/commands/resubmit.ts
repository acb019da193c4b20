import { err, ok, type Result } from '../../../base/shared/result';
import { changesBetween } from '../../../site/subjects/core/changes';
import type { Fingerprint } from '../../../site/subjects/core/model';
import { currentContent, hasConsentToOtherContent } from '../approval';
import { may } from '../authority';
import type { ApprovalCommand, ApprovalRefusal } from '../command';
import { withQuotes } from '../content/baselines';
import { editsIn } from '../content/own-writes';
import { withEdit } from '../content/seen';
import type { ApprovalEvent } from '../event';
import { MAX_COMMENT_CHARS, type PendingApproval } from '../model';
import { withRoundFields } from '../steps/last-round';
import { askNow } from '../steps/round';
import {
  type ApprovalCommandTime,
  type ApprovalTransition,
  reevaluateStep,
  reevaluateSteps,
  SYSTEM,
  withStep,
} from '../transition';
import { editNewsAfter } from '../turns/edit-news';
import { askAgain, changeEvent } from './ask-again';
import { withoutExcluded } from './merge-approvers';

/**
 * Asks the approvers of the returned step again. If others have decided on the old content and the policy requires it,
 * all steps start over.
 */
export function resubmit(
  stored: PendingApproval,
  {
    by,
    step: index,
    seen,
    baselines = stored.baselines,
    comment: typed = '',
    portalAsk,
  }: Extract<ApprovalCommand, { type: 'resubmit' }>,
  { at, sequence }: ApprovalCommandTime,
): Result<ApprovalTransition, ApprovalRefusal> {
  const approval = { ...stored, baselines };
  const step = approval.steps[index];
  if (portalAsk === undefined && !may(approval, by, 'resubmit')) return err('not-the-requester');
  if (step?.status !== 'returned') return err('unchanged');
  if (typed.length > MAX_COMMENT_CHARS) return err('comment-too-long');

  const comment = typed.trim() || undefined;
  const inPortal = portalAsk !== undefined || undefined;
  const submitted: ApprovalEvent = {
    type: 'step.resubmitted',
    step: index,
    by: by.id,
    basis: seen.digest,
    comment,
    inPortal,
  };
  const withReply = ({ replies: before = [] }: Pick<PendingApproval, 'replies'>): PendingApproval['replies'] => {
    const own = comment === undefined ? [] : [{ step: index, by: by.id, at, sequence, inPortal }];
    const all = [...before.filter((each) => each.step !== index), ...own];
    return all.length === 0 ? undefined : all;
  };
  // Edits that the policy ignored are not recorded until the step is resubmitted.
  const changedFrom = seen.digest === currentContent(approval).digest ? approval.changedFrom : sequence;
  const changes = withQuotes(approval, seen, changesBetween(approval.basis, seen));
  if (mustStartOver(approval, index, seen)) {
    const again = askAgain(approval, { seen, changes, at }, 'now');
    const after = reevaluateSteps(again, { at, by: SYSTEM });
    const edit = { meaning: 'ask-again', sequence: sequence + 1, at, authors: [by] } as const;
    return ok({
      next: { ...after.next, editNews: editNewsAfter(approval, edit), changedFrom, replies: withReply(after.next) },
      events: [submitted, ...after.events],
    });
  }

  const { changed: _, outdatedAt: __, ...rest } = withRoundFields(approval);
  const askedAgain =
    changes.length === 0
      ? undefined
      : { at, changes, from: approval.basis.digest, fromVersion: approval.basis.version };
  const asked = askNow({ ...step, approvers: withoutExcluded(approval, step, at) }, at);
  const resubmitted = { ...rest, askedAgain, changedFrom, basis: seen, replies: withReply(approval) };
  // This is where the other steps pick up edits that the policy ignored.
  const { steps, edits } = withEdit(approval, resubmitted, [changeEvent('tell', seen, changes)]);
  const next = withStep({ ...resubmitted, steps, edits }, index, asked);
  const evaluated = reevaluateStep(next, index, { at, by: SYSTEM });
  return ok({ next: evaluated.next, events: [submitted, ...evaluated.events] });
}

/** Whether another step's round covers different content, and the policy doesn't allow that. */
function mustStartOver(approval: PendingApproval, returned: number, seen: Fingerprint): boolean {
  const isChanged = approval.terms.changes.onChange === 'ask-again' && editsIn(approval, seen).length > 0;
  const isAsking = approval.steps.some(
    ({ status }, n) => n !== returned && (status === 'open' || status === 'returned'),
  );
  return (isChanged && isAsking) || hasConsentToOtherContent(approval, seen.digest, returned);
}

/** Stores when to remind the requester. Runs once, after the step has been returned or the question asked. */
export function planPrompts(
  approval: PendingApproval,
  { step: index, at, question }: Extract<ApprovalCommand, { type: 'plan-prompts' }>,
): Result<ApprovalTransition, ApprovalRefusal> {
  if (question !== undefined) {
    const questions = approval.questions?.map((each) =>
      each.sequence === question ? { ...each, promptAt: at[0] } : each,
    );
    return ok({ next: { ...approval, questions }, events: [] });
  }
  const step = approval.steps[index];
  if (step?.status !== 'returned' || step.promptAt !== undefined) return err('unchanged');
  return ok({ next: withStep(approval, index, { ...step, promptAt: at }), events: [] });
}
