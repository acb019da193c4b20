import { PAGE_OWNER, PEOPLE } from '../cast';
import type { PlannedStep } from '../plan';
import { brokenOf } from '../routing/evidence';
import { commandsOn, givesTo } from './commands';
import { editsBetween, hasWritten } from './edits';
import { type Applied, decisionsIn, type Observed, standingFor } from './observed';

/** Ada has reported every work item. */
const REPORTER = 'ada';

/**
 * In a step that excludes the requester, neither an author nor a person who has approved another step approves while
 * colleagues can pass the step.
 */
export const approvalsInPlaceOfColleagues = (observed: Observed): string[] =>
  observed.applied
    .filter((decision) => decision.kind === 'approve' && couldColleaguesPass(observed, decision))
    .filter((decision) => !wasGivenSeat(observed, decision, decision.by))
    .flatMap((decision) =>
      brokenOf({
        'as an author': authorsOf(observed).includes(decision.by),
        'after another step': hasApprovedBefore(decision),
      }).map((text) => `${decision.by} approves step ${decision.step} ${text}, although colleagues could`),
    );

function authorsOf(observed: Observed): readonly string[] {
  const { plan, polls } = observed;
  if (plan.place.kind === 'work-item') return [REPORTER];
  // If the page changed while the approval started, either version may be the requested one.
  const [requested, ...later] = polls[0] ? editsBetween(observed, polls[0].readFrom, polls[0].at) : [];
  return requested === undefined || later.length > 0 ? [PAGE_OWNER] : [PAGE_OWNER, requested.by];
}

const hasApprovedBefore = ({ by, step, decidedAt = 0, poll }: Applied): boolean =>
  decisionsIn(poll).some(
    (other) => other.by === by && other.step !== step && other.kind === 'approve' && (other.decidedAt ?? 0) < decidedAt,
  );

/** By a person, by a replacement, or by an escalation. */
const wasGivenSeat = (observed: Observed, { step, poll }: Applied, who: string): boolean =>
  commandsOn(observed).some((command) => command.step === step && givesTo(command, who)) ||
  standingFor(observed, who, poll.at).length > 1 ||
  observed.plan.steps[step]?.deadline?.escalate.some(({ to }) => to === who) === true;

/** Undefined if the step has no reserve. Quorums that name people are left to the model. */
function approvalsNeededIn({ exclude, vote, quorum }: PlannedStep): number | undefined {
  if (!exclude.includes('requester') || vote !== undefined || quorum.fail !== undefined) return undefined;
  if (quorum.type === 'any') return 1;
  return quorum.type === 'number' ? quorum.pass : undefined;
}

function couldColleaguesPass(observed: Observed, decision: Applied): boolean {
  const { step, poll, approver } = decision;
  const planned = observed.plan.steps[step];
  const needed = planned && approvalsNeededIn(planned);
  const colleagues = (poll.steps[step]?.approvers ?? []).filter(
    ({ id, decision: kind = 'approve' }) =>
      id !== approver &&
      kind === 'approve' &&
      !wasGivenSeat(observed, decision, id) &&
      !mayBeInReserve(observed, decision, id) &&
      wasAlwaysAtWork(observed, id, poll.at),
  );
  return needed !== undefined && colleagues.length >= needed;
}

const mayBeInReserve = (observed: Observed, { step, poll }: Applied, who: string): boolean =>
  who === (observed.plan.place.kind === 'page' ? PAGE_OWNER : REPORTER) ||
  hasWritten(observed, who, poll.at) ||
  observed.applied.some((other) => other.by === who && other.step !== step);

/** Baton learns of a return only at its next lookup, so any absence or lack of access during the day excuses it. */
function wasAlwaysAtWork({ day, plan }: Observed, who: string, until: number): boolean {
  const { readers, active } = day.world;
  const hasAbsence =
    day.routing.absences.some(({ handle }) => handle === who) ||
    day.asked.some(({ handle, functionKey }) => handle === who && functionKey === 'delegations/save');
  const hadAccess = (readers.get(plan.place.id)?.between(0, until) ?? []).every((people) => people.includes(who));
  return (
    PEOPLE.includes(who) && !hasAbsence && hadAccess && active.get(who)?.between(0, until).includes(false) === false
  );
}
