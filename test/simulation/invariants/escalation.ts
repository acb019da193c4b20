import type { PlannedDeadline } from '../plan';
import type { Poll } from '../polling';
import type { Observed } from './observed';

const MINUTE_MS = 60_000;

/** A period in which the step's timer wasn't restarted. An undo moves the deadline, but not the escalations. */
type Round = { readonly openedAt: number; readonly until: number };

/** Whether an escalation to the person was due by `at`. A new round withdraws it, except after an edit under `tell`. */
export function isEscalationDue(observed: Observed, index: number, who: string, at: number): boolean {
  const deadline = observed.plan.steps[index]?.deadline;
  if (deadline === undefined) return false;
  const rounds = roundsOf(observed, index, deadline).filter(({ until }) => !isWithdrawn(observed, index, until, at));
  return rounds.some(({ openedAt, until }) => {
    const end = Math.min(at, until);
    let dueAt = Number.POSITIVE_INFINITY;
    return deadline.escalate.some(({ afterMinutes, to }, level) => {
      const previous = deadline.escalate[level - 1]?.to;
      // The next level follows at once if the previous person can't decide.
      const isEarly = previous !== undefined && wasUnable(observed, index, previous, { from: dueAt, to: end });
      if (!isEarly) dueAt = openedAt + afterMinutes * MINUTE_MS;
      return to === who && dueAt <= end;
    });
  });
}

/** Whether the escalations of a round that lasted until `until` were gone at `at`. */
function isWithdrawn({ plan, polls }: Observed, index: number, until: number, at: number): boolean {
  const since = polls.filter((poll) => until <= poll.at && poll.at < at);
  const isEdit = ({ steps }: Poll) => plan.terms.onChange === 'tell' && steps[index]?.state === 'open';
  return !since.every(isEdit);
}

/**
 * Plans with escalations have no office hours, so a round's start can be derived from its first deadline. If an admin has
 * extended an earlier round, that deadline is later, and the round began when the web API showed it.
 */
function roundsOf({ polls }: Observed, index: number, { dueInMinutes }: PlannedDeadline): readonly Round[] {
  const dueAts = polls.map(({ steps }) => steps[index]?.dueAt);
  return dueAts.flatMap((dueAt, position) => {
    if (dueAt === undefined || dueAts[position - 1] !== undefined) return [];
    const until = polls[dueAts.indexOf(undefined, position)]?.at ?? Number.POSITIVE_INFINITY;
    return [{ openedAt: Math.min(dueAt - dueInMinutes * MINUTE_MS, polls[position]?.readFrom ?? dueAt), until }];
  });
}

/** Whether the person had no access, or wasn't listed in the step, at some time in the period. */
function wasUnable(
  observed: Observed,
  index: number,
  who: string,
  { from, to }: { from: number; to: number },
): boolean {
  const { day, plan, polls } = observed;
  const readers = day.world.readers.get(plan.place.id)?.between(from, to) ?? [];
  const isMissing = polls.some(
    ({ at, steps }) => from <= at && at <= to && !steps[index]?.approvers.some(({ id }) => id === who),
  );
  return isMissing || readers.some((people) => !people.includes(who));
}
