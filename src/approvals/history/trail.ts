import { isExternal, type PersonId } from '../../base/shared/brand';
import { quotedStepLabel } from '../../base/shared/steps/step-names';
import type { Trail } from '../../messaging/delivery/describe';
import type { SubjectKey } from '../../site/subjects/core/model';
import { isAskedAsEditor } from '../core/editors/asked-editors';
import { shownReason } from '../core/editors/editor-seats';
import type { Approval, Step } from '../core/model';
import { areApproversHidden, exclusionReason, readersOf } from '../core/steps/steps';
import { excludedText } from '../core/words';
import { correctionOf } from '../notify/copies/ids';
import { refusalsOn } from '../notify/starts/ids';

const MAX_EXPLAINED_APPROVALS = 5;

/**
 * Tells History which records can have notifications about a subject and, in a search for a person, why steps didn't
 * ask them. `approvals` are the subject's, oldest first.
 */
export function approvalTrail(
  subject: SubjectKey,
  approvals: readonly Approval[],
  person: PersonId | undefined,
): Trail {
  const newest = approvals.slice(-MAX_EXPLAINED_APPROVALS).reverse();
  return {
    records: [
      ...(subject.kind === 'page' ? [refusalsOn(subject)] : []),
      correctionOf(subject),
      ...approvals.map(({ id }) => id),
    ],
    notes: person === undefined ? [] : newest.flatMap((approval) => notesOn(approval, person)),
  };
}

const notesOn = (approval: Approval, person: PersonId): readonly string[] =>
  approval.steps.flatMap((step) => {
    const why = whyNotAsked(approval, step, person);
    return why === undefined ? [] : [`${approval.definition.name}, step ${quotedStepLabel(step.name)}: ${why}`];
  });

function whyNotAsked(approval: Approval, step: Step, person: PersonId): string | undefined {
  const because = shownReason(approval, person, exclusionReason(approval, step, person));
  const isCustomer = step.excluded.find(({ id }) => id === person)?.isCustomer;
  if (because !== undefined && !isAskedAsEditor(approval, step, person))
    return `This person ${excludedText({ because, isCustomer }, approval.subject.kind)}, so they can’t decide.`;
  // If another step has asked the person, a step that is for other people needs no explanation.
  const isForOthers = step.approvers.length > 0 && !readersOf(step).has(person);
  if (isForOthers && approval.steps.some((otherStep) => hasOpened(otherStep) && readersOf(otherStep).has(person)))
    return undefined;
  if (step.row?.isRetired) return 'The step was skipped, because the value that it was asked for was removed.';
  if (!hasOpened(step)) return whyNotOpened(approval, step);
  return readersOf(step).has(person) ? undefined : whyNotAmongApprovers(step, person);
}

function whyNotOpened({ byRule, status }: Approval, step: Step): string {
  if (byRule) return 'It was approved by rule, so this step asked no one.';
  if (step.status === 'left-out') return 'The step was skipped, because its condition didn’t apply.';
  return status === 'pending' ? 'The step hasn’t started yet.' : 'The approval ended before this step.';
}

const hasOpened = (step: Step): boolean => 'openedAt' in step && step.openedAt !== undefined;

/** One person can be both an account and an address, and Baton can't always tell that they belong together. */
function whyNotAmongApprovers(step: Step, person: PersonId): string {
  const problem = 'deadlock' in step ? step.deadlock?.reason : undefined;
  const couldNotAsk =
    problem !== undefined && (step.approvers.length === 0 || areApproversHidden(problem) || step.named?.id === person);
  if (couldNotAsk) return 'The step is stuck, and couldn’t ask its approvers. The work item or page says why.';
  if (isExternal(person))
    return 'No external approver has this address. If it belongs to an account, search for the person’s name.';
  return [...readersOf(step).keys()].some(isExternal)
    ? 'This account wasn’t asked. If this person is an external approver, search for their email address.'
    : 'This person isn’t an approver or a delegate.';
}
