/** If no one is left, ask…: these people join a step whose exclusions leave too few, or only the author. */

import type { Person } from './company';
import {
  type Approval,
  at,
  type Defined,
  definedIn,
  definedSeats,
  hasSay,
  isGone,
  type Memory,
  seatHeldBy,
} from './memory';
import type { Setup } from './setups';
import type { Seat, Step } from './step';
import type { ShownStep } from './story';

/** Gives them their seats once the step needs them. They may keep those when it no longer does. */
export function followInstead(setup: Setup, memory: Memory, approval: Approval, index: number, now: ShownStep): void {
  const [defined, step] = [definedIn(setup, approval, index), at(approval.steps, index)];
  const { instead } = defined;
  if (instead === undefined || step.status !== 'open') return;
  const own = ownPeopleOf(defined, memory, step);
  const isAsked = instead.some((who) => !own.includes(who) && [...now.awaited, ...now.decided].includes(who));
  const present = own.filter((who) => !isGone(memory, who));
  // They must join where exclusions leave too few, and may where leavers do.
  const mayJoin = step.hasInstead === true || hasTooFew(defined, approval, step, present);
  const joins = hasTooFew(defined, approval, step, own) || (isAsked && mayJoin);
  const isStaying = ({ who, answer, isGiven }: Seat) =>
    own.includes(who) || !instead.includes(who) || answer || isGiven;
  if (joins && !step.hasInstead)
    step.seats.push(
      ...definedSeats({ ...defined, asks: instead, from: undefined }, memory, step).filter(
        ({ who }) => !seatHeldBy(step, who),
      ),
    );
  if (joins && !step.hasInstead) takeLeaversPlace(memory, step);
  if (!joins) step.seats = step.seats.filter(isStaying);
  step.hasInstead = joins || undefined;
}

function takeLeaversPlace(memory: Memory, step: Step): void {
  const vacancy = step.seats.find(({ who, answer }) => isGone(memory, who) && !answer);
  if (vacancy === undefined) return;
  step.seats = step.seats.filter((seat) => seat !== vacancy);
  step.replaced = { ...step.replaced, [vacancy.who]: true };
}

/** Everyone whom the step names, also if it excludes them. */
const ownPeopleOf = (defined: Defined, memory: Memory, step: Step): Person[] =>
  definedSeats({ ...defined, excluded: [], from: undefined }, memory, { ...step, hasInstead: undefined }).map(
    ({ who }) => who,
  );

/** An editor's consent doesn't count. */
const canConsent = (defined: Defined, who: Person): boolean =>
  hasSay(defined, who) && !defined.askedEditors.includes(who);

function hasTooFew(defined: Defined, { authors, reporter }: Approval, step: Step, people: readonly Person[]): boolean {
  const { quorum, excludes = ['requester'] } = defined;
  const given = step.seats.filter(({ isGiven, kind }) => isGiven && kind === 'own').map(({ who }) => who);
  const left = [...new Set([...people, ...given])].filter((who) => canConsent(defined, who));
  const needed = typeof quorum === 'object' && 'pass' in quorum ? quorum.pass : 1;
  const isAuthor = (who: Person) => excludes.includes('requester') && [reporter, ...authors.flat()].includes(who);
  return left.length < needed || left.every(isAuthor);
}
