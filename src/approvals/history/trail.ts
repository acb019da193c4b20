import type { PersonId } from '../../base/shared/brand';
import { quotedStepLabel } from '../../base/shared/step-names';
import type { Trail } from '../../messaging/delivery/describe';
import type { SubjectKey } from '../../site/subjects/core/model';
import type { Approval, Step } from '../core/model';
import { exclusionReason, readersOf } from '../core/steps/steps';
import { excludedText } from '../core/words';
import { refusalsOn } from '../notify/starts/ids';

const EXPLAINED = 5;

/** Summarizes approvals for the notification history. `approvals` belong to one subject and are sorted oldest first. */
export function approvalTrail(
  subject: SubjectKey,
  approvals: readonly Approval[],
  person: PersonId | undefined,
): Trail {
  const newest = approvals.slice(-EXPLAINED).reverse();
  return {
    records: [...(subject.kind === 'page' ? [refusalsOn(subject)] : []), ...approvals.map(({ id }) => id)],
    notes: person === undefined ? [] : newest.flatMap((approval) => notesOn(approval, person)),
  };
}

const notesOn = (approval: Approval, person: PersonId): readonly string[] =>
  approval.steps.flatMap((step) => {
    const why = whyNotAsked(approval, step, person);
    return why === undefined ? [] : [`${approval.definition.name}, step ${quotedStepLabel(step.name)}: ${why}`];
  });

function whyNotAsked(approval: Approval, step: Step, person: PersonId): string | undefined {
  const because = exclusionReason(approval, step, person);
  const isCustomer = step.excluded.find(({ id }) => id === person)?.isCustomer;
  if (because !== undefined) return `This person ${excludedText({ because, isCustomer })}, so they can’t decide.`;
  if (step.status === 'left-out') return 'The step was skipped, because its condition didn’t apply.';
  if (!('openedAt' in step) || step.openedAt === undefined) {
    return approval.status === 'pending' ? 'The step hasn’t started yet.' : 'The approval ended before this step.';
  }
  return readersOf(step).has(person) ? undefined : 'This person isn’t an approver or a delegate.';
}
