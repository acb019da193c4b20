import type { Instant } from '../../../base/shared/brand';
import type { SubjectFacts } from '../../../site/subjects/core/model';
import { furthestReachedIndex, scheduleSteps } from '../commands/conditions/schedule-steps';
import { withoutUnchecked } from '../content/unchecked';
import type { Approval, Step } from '../model';
import { resetToObjections, withoutSeat } from '../steps/foreign-seats';
import { isObjection, isPassed, termsOf } from '../steps/steps';
import { type ApprovalTransition, andThen, withStep } from '../transition';
import { awaitsResubmission, rowEvent, valuesLeftIn } from './change-rows';
import { uncoveredValues } from './coverage';
import { type IndexedRow, lacksRow, liveRowsOf, NO_ONE, type TableSteps, tablesIn } from './rows';
import { hasValue, valuesIn } from './values';

/**
 * Leaves out the rows whose values have gone from the subject, so that no one is asked in vain. A row in which someone
 * has objected stays. An edit never approves, so if nothing else is left to decide, a remaining row is asked again.
 */
export function retireRows(approval: Approval, facts: SubjectFacts, at: Instant): ApprovalTransition {
  const unchanged: ApprovalTransition = { next: approval, events: [] };
  return tablesIn(approval.steps).reduce(
    (transition, table) => andThen(transition, (current) => retireInTable(current, table.position, facts, at)),
    unchanged,
  );
}

function retireInTable(approval: Approval, position: number, facts: SubjectFacts, at: Instant): ApprovalTransition {
  const unchanged: ApprovalTransition = { next: approval, events: [] };
  const table = tablesIn(approval.steps).find((each) => each.position === position);
  if (table === undefined || awaitsResubmission(table) || uncoveredValues(table, facts).length > 0) return unchanged;

  const present = valuesIn(facts, table.fact);
  const staffedValues = table.rows.flatMap(({ step }) => (lacksRow(step) ? [] : step.row.values));
  // A step that was stuck for lack of room isn't needed for the values that other steps have taken over since.
  const hasItsValue = ({ step }: IndexedRow): boolean =>
    valuesLeftIn(step, present).some((value) => !lacksRow(step) || !hasValue(staffedValues, value));
  const unneeded = liveRowsOf(table).filter((row) => !hasItsValue(row) && mayLeave(row.step));
  const remaining = liveRowsOf(table).find(hasItsValue);
  if (unneeded.length === 0 || remaining === undefined) return unchanged;

  const retired = unneeded.reduce(
    (transition, row) => andThen(transition, (current) => retire(current, table, row, at)),
    unchanged,
  );
  const wasAwaited = unneeded.some(({ step }) => step.status !== 'left-out');
  if (!wasAwaited || !retired.next.steps.every(isPassed)) return retired;
  return andThen(retired, (current) => askAgain(current, table, remaining, at));
}

/** A row that has passed keeps its decisions, which count again if its value comes back. */
const mayLeave = (step: Step): boolean => step.status !== 'approved' && !hasOwnObjection(step);

/** Includes a request for changes, an objection that Baton had to refuse, and one that a new round has cleared. */
const hasOwnObjection = (step: Step): boolean =>
  step.approvers.some(
    ({ decision, hasObjected, objectedIn }) =>
      hasObjected || objectedIn !== undefined || (decision !== undefined && isObjection(step, decision)),
  );

/** Without its condition and approvers, the step never joins again by that. Only a new value can put it back to use. */
function retire(approval: Approval, table: TableSteps, { index, step }: IndexedRow, at: Instant): ApprovalTransition {
  const retired: Step = {
    ...termsOf(step),
    asks: NO_ONE,
    approvers: step.approvers.map((seat) => withoutSeat(seat, seat.left?.at ?? at)),
    places: undefined,
    excluded: [],
    ineligible: undefined,
    when: undefined,
    row: { ...step.row, values: [], isRetired: true },
    status: 'left-out',
    closedAt: at,
  };
  return {
    next: withoutUnchecked(withStep(approval, index, retired), (doubt) => doubt.step === index),
    events: step.status === 'left-out' ? [] : [rowEvent(approval, index, 'retired', table)],
  };
}

function askAgain(approval: Approval, table: TableSteps, { index, step }: IndexedRow, at: Instant): ApprovalTransition {
  const reset = withStep(approval, index, resetToObjections(approval, step, at));
  const { next, events } = scheduleSteps(reset, [index], at, Math.max(index, furthestReachedIndex(approval)));
  return { next, events: [rowEvent(approval, index, 'restarted', table), ...events] };
}
