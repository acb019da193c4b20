import type { Instant } from '../../../../base/shared/brand';
import { err, ok, type Result } from '../../../../base/shared/result';
import { doubtsAbout, isNeeded } from '../../../../site/subjects/core/doubts';
import type { ApprovalRefusal } from '../../command';
import { fieldNamesOf } from '../../content/left-out';
import { isAboutEmpty, noteUnchecked, stepsAwaitingValues, withoutUnchecked } from '../../content/unchecked';
import { standingObjectionIn } from '../../deadlines/objections';
import { withLeftOutSteps } from '../../fields/empty-fields';
import { type FieldSource, fieldsReadBySteps, partOf } from '../../fields/fields';
import type { Approval, PendingApproval, Step } from '../../model';
import { askLater, withoutKeptRejections } from '../../steps/round';
import { termsOf } from '../../steps/steps';
import { moderatorTurnsIn } from '../../steps/vote';
import { retireRows } from '../../table/retire-rows';
import { isSameDefinedStep, withOtherRows } from '../../table/rows';
import { type ApprovalTransition, advance, andThen, reevaluateSteps, SYSTEM, withStep } from '../../transition';

/**
 * Finance is asked from 5,000, and also while Amount is empty. If the forgotten amount turns out to be 500, Finance
 * leaves the approval. That takes two moves, because entering the amount can be an edit that clears all decisions:
 * `keepSteps` sees the objections before it, and `dropSteps` lets the approval go on only after it.
 */

/** A step stays for good if the value that has arrived meets its condition, or if someone in it has objected. */
export function keepSteps(approval: Approval, source: FieldSource): ApprovalTransition {
  const unchanged: ApprovalTransition = { next: approval, events: [] };
  return stepsAwaitingValues(approval).reduce(
    (transition, index) => andThen(transition, (current) => keepIfWanted(current, index, source)),
    unchanged,
  );
}

function keepIfWanted(approval: Approval, index: number, source: FieldSource): ApprovalTransition {
  const step = approval.steps[index];
  const isWanted =
    step !== undefined &&
    (isStillNeeded(approval, step, source) || withOtherRows(approval.steps, step).some(isContested));
  return isWanted ? keepIfFilledIn(approval, index, source) : { next: approval, events: [] };
}

/**
 * People undo a decision to make another, so their step stays although its value arrived while it was closed.
 * Otherwise, the undo itself would approve. Without a `source`, the value may have arrived.
 */
export function keepAfterUndo(approval: Approval, index: number, source: FieldSource | undefined): ApprovalTransition {
  if (!stepsAwaitingValues(approval).includes(index)) return { next: approval, events: [] };
  if (source !== undefined) return keepIfFilledIn(approval, index, source);
  return { next: withoutUnchecked(approval, (doubt) => doubt.step === index && isAboutEmpty(doubt)), events: [] };
}

function keepIfFilledIn(approval: Approval, index: number, source: FieldSource): ApprovalTransition {
  const step = approval.steps[index];
  const awaited = approval.unchecked?.find((doubt) => doubt.step === index && isAboutEmpty(doubt));
  const unchanged: ApprovalTransition = { next: approval, events: [] };
  if (step?.when === undefined) return unchanged;

  const doubts = doubtsAbout(step.when, source.facts, fieldNamesOf(approval, source));
  if (doubts.some((doubt) => isAboutEmpty(doubt) && partOf(doubt.fact) === awaited?.part)) return unchanged;
  // The condition may have another doubt, such as a second empty field.
  const settled = withoutUnchecked(approval, (doubt) => doubt === awaited);
  return noteUnchecked(settled, [index], source);
}

/** Leaves out the steps that were asked only for an empty field or for a value that has gone, and goes on without them. */
export function dropSteps(
  approval: Approval,
  source: FieldSource,
  at: Instant,
): Result<ApprovalTransition, ApprovalRefusal> {
  if (approval.outdatedAt !== undefined) return err('unchanged');
  const unchanged: ApprovalTransition = { next: approval, events: [] };
  const dropped = stepsAwaitingValues(approval).reduce(
    (transition, index) => andThen(transition, (current) => dropStep(current, index, source, at)),
    unchanged,
  );
  const retired = andThen(dropped, (current) => retireRows(current, source.facts, at));
  if (retired.next === approval) return err('unchanged');
  const advanced = andThen(retired, (current) => advance(current, at, SYSTEM));
  return ok(reevaluateSteps(advanced, { at, by: SYSTEM }));
}

function dropStep(approval: PendingApproval, index: number, source: FieldSource, at: Instant): ApprovalTransition {
  const step = approval.steps[index];
  // Without any step, the approval would count as approved although no one has decided.
  const isOnlyStep = approval.steps.every((other) => isSameDefinedStep(step, other) || other.status === 'left-out');
  const stays = step === undefined || 'closedAt' in step || isOnlyStep || isStillNeeded(approval, step, source);
  if (stays) return { next: approval, events: [] };

  // If the step joins again, it begins a new round.
  const leftOut: Step = { ...termsOf(askLater(withoutKeptRejections(step), at)), status: 'left-out', closedAt: at };
  const next = withoutUnchecked(withStep(approval, index, leftOut), (doubt) => doubt.step === index);
  const [turn] = moderatorTurnsIn([step]);
  return {
    next: withLeftOutSteps(next, source.facts),
    events: [{ type: 'step.dropped', step: index, turn, fields: fieldsReadBySteps(approval, [index]) }],
  };
}

const isStillNeeded = (approval: Approval, { when }: Step, source: FieldSource): boolean =>
  when === undefined || isNeeded(when, source.facts, fieldNamesOf(approval, source));

/**
 * Wider than the verdict's `hasObjection`, which goes by each approver's last decision. This also counts an objection
 * that Baton refused, one from another request, and one from an earlier round whose maker has approved since.
 */
const isContested = (step: Step): boolean =>
  standingObjectionIn(step) !== undefined || step.approvers.some(({ hasObjected }) => hasObjected);
