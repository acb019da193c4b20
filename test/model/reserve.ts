/** Whom a step leaves out while colleagues can pass it: the subject's authors, and those who have approved another step. */

import { INVOLVED, isMember, type Person } from './company';
import { firstEditorsOfNextRequest } from './edits';
import {
  type Approval,
  at,
  type Defined,
  definedIn,
  definedSeats,
  editorsIn,
  hasSay,
  isGone,
  type Memory,
  otherStepsIn,
  reporterOf,
  stepSetupOf,
} from './memory';
import type { Rule, Setup } from './setups';
import type { Seat, Step } from './step';

/** The reporter. On a page: its first version's writers, whoever published the requested one, and its creator. */
export function authorsOfRequest(setup: Setup, memory: Memory): Person[][] {
  if (!setup.isPage) return [[reporterOf(setup, memory)]];
  const { lastEditor = INVOLVED['last-editor'] } = memory;
  const ranks = [firstEditorsOfNextRequest(memory) ?? [], [lastEditor], setup.creator ? [setup.creator] : []];
  return ranks.map((rank) => rank.filter(isMember));
}

/**
 * Takes away the seats of those who are left out now, and gives the others theirs back. That can fail a step, if
 * everyone else has rejected.
 */
export function followReserve(
  setup: Setup,
  memory: Memory,
  approval: Approval,
  index: number,
  former: Step['status'],
): void {
  const [defined, step] = [definedIn(setup, approval, index), at(approval.steps, index)];
  const isRunning = step.status === 'open' || (step.status === 'rejected' && former !== 'rejected');
  if (!isRunning && step.status !== 'waiting') return;
  const isBack = ({ who }: Seat) => step.reserve?.includes(who) && !step.seats.some((seat) => seat.who === who);
  const seats = [...step.seats, ...definedSeats(defined, memory, step).filter(isBack)];
  const ranks = isRunning ? ranksOf(setup, approval, index) : [];
  // Those who are asked if no one is left are there so that the author never decides alone.
  const authors = step.hasInstead && ranks.length > 0 ? [approval.reporter, ...approval.authors.flat()] : [];
  const reserve = ranks
    .map((_, count) => ranks.slice(0, count + 1).flat())
    .findLast((people) => canColleaguesPass(defined, memory, withoutSeatsOf(seats, people), people));
  const leftOut = [...(reserve ?? []), ...authors];
  step.seats = withoutSeatsOf(seats, leftOut);
  step.reserve = leftOut.length > 0 ? [...new Set(leftOut)].sort() : undefined;
}

/** A decision stands, and so does a seat that a person has given. */
const withoutSeatsOf = (seats: readonly Seat[], people: readonly Person[]): Seat[] =>
  seats.filter(({ who, answer, isGiven }) => !people.includes(who) || answer !== undefined || isGiven);

/** If the step can't do without all of them, it asks the last ones. */
function ranksOf(setup: Setup, approval: Approval, index: number): Person[][] {
  const {
    quorum,
    fail,
    vote,
    escalateAfter,
    from,
    excludes = ['requester'],
  } = stepSetupOf(setup, at(approval.steps, index));
  const rules = rulesIn(quorum);
  const hasVetoes = vote !== undefined || fail !== undefined || !rules.every(takesFixedNumber);
  if (hasVetoes) return [];

  const { authors, reporter } = approval;
  const consents = otherStepsIn(approval, index).flatMap(({ seats }) =>
    seats.flatMap(({ who, answer }) => (answer?.kind === 'approve' ? [{ who, by: answer.by }] : [])),
  );
  const [first = [], ...others] = authors;
  const written = setup.isPage ? [[...first, ...editorsIn(approval)], ...others] : [first, [reporter]];
  const ranks =
    excludes.includes('requester') || from === 'manager'
      ? [...written, consents.map(({ by }) => by)]
      : [consents.flatMap(({ who, by }) => (who === by ? [] : [by]))];
  const isNeeded = (who: Person) =>
    (who === 'tom' && escalateAfter !== undefined) ||
    rules.some((rule) => typeof rule === 'object' && 'named' in rule && rule.named.includes(who));
  return ranks.map((rank) => rank.filter((who) => !isNeeded(who)));
}

const rulesIn = (rule: Rule): Rule[] =>
  typeof rule === 'object' && 'anyOf' in rule ? rule.anyOf.flatMap(rulesIn) : [rule];

const takesFixedNumber = (rule: Rule): boolean => (typeof rule === 'object' ? !('percent' in rule) : rule === 'any');

/** No one is asked just to overrule a colleague. But a rejection is no reason to wait for another who is away. */
function canColleaguesPass(
  defined: Defined,
  memory: Memory,
  seats: Step['seats'],
  reserve: readonly Person[],
): boolean {
  const counts = ({ who, answer, isGiven }: Seat): boolean => {
    if (answer === undefined) return hasSay(defined, who) && !isGone(memory, who);
    return answer.kind === 'reject' ? !reserve.includes(who) || isGiven === true : answer.kind !== 'abstain';
  };
  const colleagues = seats.filter((seat) => seat.kind === 'own' && counts(seat));
  const canTomStandIn =
    !reserve.includes('tom') &&
    !defined.excluded.includes('tom') &&
    !seats.some(({ who, answer }) => who === 'tom' || answer?.by === 'tom');
  const isBenOut = memory.ben === 'away' || (memory.ben === 'delegate' && !canTomStandIn);
  const absent = colleagues.find(({ who, answer }) => who === 'ben' && isBenOut && !answer);
  const counted = absent ? colleagues.filter((seat) => seat !== absent && seat.answer?.kind !== 'reject') : colleagues;
  return rulesIn(defined.quorum).some((rule) => {
    if (typeof rule !== 'object') return counted.length > 0;
    if ('named' in rule) return rule.named.every((who) => counted.some(({ named }) => named === who));
    return 'pass' in rule && counted.length >= rule.pass;
  });
}
