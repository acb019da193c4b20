/** Silence never outweighs a no: under every quorum, no step that needed silence to pass has an objection. */

import { PEOPLE, type Person } from './company';
import { type Approval, at, type Memory } from './memory';
import type { StepSetup } from './setups';
import { passes, type Step } from './step';

export const approvesAtDeadline = ({ deadline }: StepSetup): boolean => deadline?.does === 'approve';

/** Those who have rejected the step, in this round or before, and haven't taken that back or approved there since. */
export function rejectersIn({ seats, rejecters = [] }: Step): readonly Person[] {
  const hasAnswered = (who: Person, kind: string) =>
    seats.some(({ answer }) => answer?.by === who && answer.kind === kind);
  return PEOPLE.filter(
    (who) => hasAnswered(who, 'reject') || (rejecters.includes(who) && !hasAnswered(who, 'approve')),
  );
}

export const hasStandingNo = (step: Step): boolean => rejectersIn(step).length > 0;

const passesByPeople = (defined: StepSetup, step: Step): boolean =>
  passes(defined, step, ({ answer }) => answer?.kind !== 'silence');

/** The rejections that outlast the step's round. */
export const rejectersAfter = (defined: StepSetup, step: Step): readonly Person[] =>
  !approvesAtDeadline(defined) || (step.status === 'approved' && passesByPeople(defined, step))
    ? []
    : rejectersIn(step);

/** What a new request inherits: from the last one in its series, and from those that were rejected in since that began. */
export function inheritedRejecters(
  defined: StepSetup,
  { approvals }: Memory,
  index: number,
  isBeside?: true,
): Person[] {
  const isInSeries = (each: Approval) => each.isBeside === isBeside;
  const last = approvals.findLastIndex(isInSeries);
  if (last < 0) return [];
  const answers = approvals
    .filter(isInSeries)
    .flatMap(({ steps }) => at(steps, index).seats.map(({ answer }) => answer));
  const ofLast = rejectersAfter(defined, at(at(approvals, last).steps, index));
  return PEOPLE.filter(
    (who) => ofLast.includes(who) || answers.some((answer) => answer?.by === who && (answer.newest ?? -1) >= last),
  );
}

/** Judges a step that its deadline has just approved. */
export const faultOfSilence = (defined: StepSetup, step: Step): string | undefined =>
  hasStandingNo(step) && !passesByPeople(defined, step) ? 'Heard: silence outweighed a no' : undefined;
