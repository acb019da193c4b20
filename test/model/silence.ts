/**
 * Silence never outweighs a no. Under every quorum, no step whose result the silent could have changed passes beside an
 * objection, in any request of its series. This goes by what people said, in the order in which they said it.
 * A request for changes counts as a rejection.
 */

import { PEOPLE, type Person } from './company';
import { at, isObjection, type Memory, type Said } from './memory';
import type { Setup, StepSetup } from './setups';
import { type Answer, passes, type Seat, type Step } from './step';
import type { Action } from './story';

/** A step of the approval at position `n`. */
type Where = Pick<Said, 'n' | 'step'>;

export const approvesAtDeadline = ({ deadline }: StepSetup): boolean => deadline?.does === 'approve';

/** Whether an objection keeps silence from passing the step. */
export function isHeldByObjection(defined: StepSetup, memory: Memory, { n, step: index }: Where): boolean {
  const { steps, isBeside } = at(memory.approvals, n);
  const step = at(steps, index);
  const hasObjection = hasStandingNo(step) || rejectersInSeries(memory, step.of, isBeside).length > 0;
  const couldSilentChangeIt = !passesByPeople(defined, step) && !passes(defined, withSilentAs('reject', step));
  return hasObjection && couldSilentChangeIt;
}

/** The step as if each silent person had given this answer. */
export function withSilentAs(kind: Answer['kind'], step: Step): Step {
  const isSilent = ({ answer }: Seat) => answer === undefined || answer.kind === 'silence';
  const answerOf = ({ who }: Seat): Answer => ({ kind, by: who, content: 0, since: step.since });
  return { ...step, seats: step.seats.map((seat) => (isSilent(seat) ? { ...seat, answer: answerOf(seat) } : seat)) };
}

const passesByPeople = (defined: StepSetup, step: Step): boolean =>
  passes(defined, step, ({ answer }) => answer?.kind !== 'silence');

/**
 * Those who have rejected the definition's step in any request, unless they have approved it since, or people have passed
 * it. All rows of a table are one step.
 */
export function rejectersInSeries({ said = [], approvals }: Memory, index: number, isBeside?: true): Person[] {
  const aboutStep = said.filter(
    ({ n, step }) => at(at(approvals, n).steps, step).of === index && at(approvals, n).isBeside === isBeside,
  );
  const lastWordFor = (who: Person) => aboutStep.findLast(({ by, what }) => by === who || what === 'passed');
  return PEOPLE.filter((who) => lastWordFor(who)?.what === 'reject');
}

/** Whether the request itself says that it will expire. */
export const hasStandingNo = (step: Step): boolean =>
  step.failedObjectors !== undefined || rejectersIn(step).length > 0 || rejectersElsewhereOf(step).length > 0;

const rejectersElsewhereOf = ({ elsewhere }: Step): readonly Person[] =>
  PEOPLE.filter((who) => elsewhere?.[who] === 'stands');

/**
 * A rejection reaches the series' other open requests. Once a step has asked people, and so has said that it will
 * expire, only an approval there ends the rejection.
 */
export function noteRejectionsElsewhere(setup: Setup, memory: Memory, n: number): void {
  const { steps, outcome, isBeside } = at(memory.approvals, n);
  for (const step of steps) {
    if (outcome || step.status === 'approved' || !approvesAtDeadline(at(setup.steps, step.of))) continue;
    if (step.status !== 'open' && step.status !== 'returned') step.elsewhere = undefined;
    for (const who of rejectersInSeries(memory, step.of, isBeside))
      if (!rejectersIn(step).includes(who)) markElsewhere(step, who, 'stands');
  }
}

function markElsewhere(step: Step, who: Person, as: 'stands' | 'answered'): void {
  step.elsewhere = { ...step.elsewhere, [who]: as };
}

/** Those who have rejected the step, in this round or before, and haven't taken that back or approved there since. */
function rejectersIn({ seats, rejecters = [] }: Step): readonly Person[] {
  return PEOPLE.filter((who) => {
    const answer = seats.find((seat) => seat.answer?.by === who)?.answer;
    return isObjection(answer) || (rejecters.includes(who) && answer?.kind !== 'approve');
  });
}

/** The rejections that outlast the step's round. */
export function rejectionsAfter(defined: StepSetup, step: Step): Pick<Step, 'rejecters' | 'elsewhere'> {
  if (!approvesAtDeadline(defined) || (step.status === 'approved' && passesByPeople(defined, step)))
    return { rejecters: [], elsewhere: undefined };
  const elsewhere = Object.fromEntries(rejectersElsewhereOf(step).map((who) => [who, 'stands']));
  return { rejecters: rejectersIn(step), elsewhere };
}

/** An objection stops silence, and Approve without asking. */
const heedsObjections = ({ steps, approveWhen }: Setup, { of }: Step): boolean =>
  approveWhen !== undefined || approvesAtDeadline(at(steps, of));

/** Notes what a person says. Call it before the action changes their seat. */
export function noteSaid(setup: Setup, memory: Memory, action: Action): void {
  if (!('step' in action)) return;
  const { n, step: index, by } = action;
  const step = at(at(memory.approvals, n).steps, index);
  if (!heedsObjections(setup, step)) return;
  if (['reject', 'request-changes', 'late-click'].includes(action.do))
    addSaid(memory, { n, step: index, by, what: 'reject' });
  if (action.do === 'reject-unseen')
    step.failedObjectors = PEOPLE.filter((who) => who === by || step.failedObjectors?.includes(who));
  if (action.do === 'approve') {
    addSaid(memory, { n, step: index, by, what: 'approve' });
    const objectors = [...(step.failedObjectors ?? []), ...rejectersIn(step), ...rejectersElsewhereOf(step)];
    if (objectors.includes(by)) takeBackObjection(step, by);
    if (step.elsewhere?.[by]) markElsewhere(step, by, 'answered');
  }
  if (action.do === 'undo') noteUndo(memory, step, { n, step: index, by });
}

function noteUndo(memory: Memory, step: Step, { by, ...where }: Where & { readonly by: Person }): void {
  const answer = step.seats.find((seat) => seat.answer?.by === by)?.answer;
  if (answer?.kind === 'approve') {
    removeSaid(memory, { ...where, by, what: 'approve' });
    if (step.elsewhere?.[by]) markElsewhere(step, by, 'stands');
  }
  if (isObjection(answer)) {
    removeSaid(memory, { ...where, by, what: 'reject' });
    takeBackObjection(step, by);
  }
  if (step.status === 'approved') removeSaid(memory, { ...where, what: 'passed' });
}

/** The time during which the objection stood was no time to object. */
function takeBackObjection(step: Step, by: Person): void {
  const others = step.failedObjectors?.filter((who) => who !== by);
  step.failedObjectors = others?.length ? others : undefined;
  for (const seat of step.seats) seat.hadBesideNo = undefined;
}

/** Notes a step that has just been approved, if it didn't need silence for that. */
export function notePassing(setup: Setup, memory: Memory, where: Where): void {
  const step = at(at(memory.approvals, where.n).steps, where.step);
  if (heedsObjections(setup, step) && passesByPeople(at(setup.steps, step.of), step))
    addSaid(memory, { ...where, what: 'passed' });
}

/** Nothing matters before the first rejection, and keeping it would multiply the states. */
function addSaid(memory: Memory, entry: Said): void {
  const { said = [] } = memory;
  if (entry.what === 'reject' || said.length > 0) memory.said = [...said, entry];
}

function removeSaid(memory: Memory, { n, step, by, what }: Said): void {
  const last = memory.said?.findLast(
    (each) => each.n === n && each.step === step && each.by === by && each.what === what,
  );
  memory.said = memory.said?.filter((each) => each !== last);
}
