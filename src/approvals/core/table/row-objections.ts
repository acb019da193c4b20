import type { PersonId } from '../../../base/shared/brand';
import {
  consentsInRound,
  ownRejectersIn,
  standingObjectionIn,
  standingRejectionsElsewhere,
} from '../deadlines/objections';
import type { Approval, Step } from '../model';
import { staffedEvent } from '../steps/merge-approvers';
import type { ApprovalCommandTime, ApprovalTransition } from '../transition';
import { isRetired, withOtherRows } from './rows';

/** A table's rows count as one step, so an objection in one of them keeps silence from passing the others. */

/** Who has objected in the table's other rows, or tried to, and hasn't approved in any of its rows since. */
export function objectorsInOtherRows({ steps }: Approval, step: Step): readonly PersonId[] {
  const rows = withOtherRows(steps, step).filter((row) => !isRetired(row));
  const consents = rows.flatMap(consentsInRound);
  const objectors = rows
    .filter((other) => other !== step)
    .flatMap((other) => {
      const attempts = other.approvers.flatMap(({ id, objectedIn, attempt }) =>
        objectedIn === undefined ? [] : [attempt?.by ?? id],
      );
      const hasDecidedHere = (person: PersonId) =>
        other.approvers.some(({ id, decision }) => decision !== undefined && (decision.by ?? id) === person);
      const stands = (person: PersonId) => hasDecidedHere(person) || !consents.some(({ by }) => by === person);
      return [...attempts, ...ownRejectersIn(other).filter(stands)];
    });
  return [...new Set(objectors)];
}

/**
 * Messages are drawn from one step, so each row notes the others' objections, as it does those of other requests. A note
 * ends when its maker approves in another row. The events have the requests redrawn.
 */
export function noteRowObjections(approval: Approval, now: ApprovalCommandTime): ApprovalTransition {
  const steps = approval.steps.map((step) => {
    const maySilenceApprove = step.deadline?.onExpiry === 'approve' && !('closedAt' in step);
    return step.row !== undefined && maySilenceApprove ? withNotes(approval, step, now) : step;
  });
  if (steps.every((step, index) => step === approval.steps[index])) return { next: approval, events: [] };
  const events = steps.flatMap((step, index) => {
    const before = approval.steps[index] ?? step;
    const isPromiseChanged = (standingObjectionIn(before) === undefined) !== (standingObjectionIn(step) === undefined);
    return step.status === 'open' && isPromiseChanged ? [staffedEvent(index, before, step)] : [];
  });
  return { next: { ...approval, steps }, events };
}

function withNotes(approval: Approval, step: Step, { at, sequence }: ApprovalCommandTime): Step {
  const objectors = objectorsInOtherRows(approval, step);
  const consents = withOtherRows(approval.steps, step).flatMap(consentsInRound);
  const standing = standingRejectionsElsewhere(step);
  const ended = standing.filter(
    (noted) =>
      !objectors.includes(noted.by) && consents.some((each) => each.by === noted.by && each.sequence >= noted.sequence),
  );
  const known = [
    ...ownRejectersIn(step),
    ...standing.map(({ by }) => by),
    ...consentsInRound(step).map(({ by }) => by),
  ];
  const added = objectors.filter((person) => !known.includes(person));
  if (added.length + ended.length === 0) return step;
  const kept = (step.rejectedElsewhere ?? [])
    .filter(({ by }) => !added.includes(by))
    .map((noted) => (ended.includes(noted) ? { ...noted, endedAt: at } : noted));
  return { ...step, rejectedElsewhere: [...kept, ...added.map((by) => ({ by, at, sequence }))] };
}
