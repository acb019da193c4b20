import { countsIn } from '../../model/rights';
import type { Asks } from '../plan';
import { commandsOn, givesTo, rolesOf } from './commands';
import { factsDuring, isReadable } from './facts';
import { type Observed, type Passed, type ReadPeriod, standingFor } from './observed';

/** Whether the consent that `who` gave to a step, or their silence, may count in the subject's space at this time. */
export function countsHere(observed: Observed, passed: Passed, who: string, at: number): boolean {
  const { index, poll } = passed;
  const decided = observed.applied.findLast(
    (each) => each.step === index && each.approver === who && each.poll.at <= poll.at,
  );
  const hasDecided = passed.step.approvers.some(({ id, decision }) => id === who && decision !== undefined);
  const origins = originsOf(observed, index, who, hasDecided && decided ? decided.poll : poll);
  return spacesDuring(observed, { readFrom: at, at }).some((space) =>
    origins.some((from) => countsIn(space, from, observed.plan.owner && observed.plan.place.space)),
  );
}

const spacesDuring = (observed: Observed, period: ReadPeriod) =>
  factsDuring(observed, period).map(({ space }) => space);

/**
 * The spaces that the person's seat in a step may have come from. Undefined stands for a seat that counts everywhere.
 */
function originsOf(observed: Observed, index: number, who: string, period: ReadPeriod): (string | undefined)[] {
  const { asks, deadline } = observed.plan.steps[index] ?? {};
  const given = commandsOn(observed).filter(
    (each) => each.step === index && givesTo(each, who) && each.readFrom <= period.at,
  );
  const isFromSpace = isLookedUpInSpace(asks);
  const isNamedElsewhere =
    deadline?.escalate.some(({ to }) => to === who) === true || standingFor(observed, who, period.at).length > 1;
  const sinceStart = { readFrom: observed.polls[0]?.readFrom ?? 0, at: period.at };
  const isUnlisted = asks !== undefined && 'people' in asks && !asks.people.includes(who) && given.length > 0;
  return [
    ...(isNamedElsewhere || (!isFromSpace && !isUnlisted) ? [undefined] : []),
    // Without access, Baton keeps the people of the space in which it last read the subject.
    ...(isFromSpace ? spacesDuring(observed, isReadable(observed, period) ? period : sinceStart) : []),
    ...given.flatMap((command) =>
      rolesOf(observed, command).join() === 'space-admin' ? spacesDuring(observed, command) : [undefined],
    ),
  ];
}

export const hasSeatsOfSpace = (observed: Observed): boolean =>
  observed.plan.steps.some(({ asks }) => isLookedUpInSpace(asks)) ||
  commandsOn(observed).some((each) => (each.to ?? each.who) && rolesOf(observed, each).includes('space-admin'));

const isLookedUpInSpace = (asks: Asks | undefined): boolean =>
  asks?.type === 'role' || asks?.type === 'space-permission';
