import type { Instant, PersonId } from '../../../base/shared/brand';
import type { Staffing } from '../command';
import type { Approval, Approver, ExcludedPerson, OpenStep, Step } from '../model';
import { excludedDeciders } from '../steps/eligibility';
import { mergeApprovers } from '../steps/merge-approvers';
import { areEnough, countsEveryone, namedIn, seatsIn } from '../steps/quorum';
import { unapprovedEditorsOf } from '../steps/stand-in';
import { hasInsteadSeats, isConsent, isUndecided } from '../steps/steps';
import { isSameDefinedStep } from '../table/rows';
import { type ApprovalWithAbsences, canAnyoneActFor, runningDelegatesOf } from './inability';

/**
 * No one should approve what they wrote, or pass two steps, if a colleague can decide instead. So a step holds such
 * people in reserve: it doesn't ask them while the others are enough, and can answer. That makes no step wait, and never takes a veto
 * away. They are listed as `excluded`, but may still be given a seat.
 *
 * A step that excludes the requester does so with the subject's authors, and everyone who has approved another step.
 * Any other step, and an approval without `authors`, does so only with those who have approved another step as delegates.
 */

/** People whom a step leaves out all together, or not at all. */
type Rank = readonly ExcludedPerson[];

/**
 * The people whom the step would rather not ask, beginning with those who have most at stake. If it can't do without them
 * all, it asks the last ranks. So if Ben wrote the page, and Cleo only created it, Cleo decides.
 */
export function reserveRanks(approval: Approval, index: number): readonly Rank[] {
  const step = approval.steps[index];
  return step === undefined || givesEveryoneVeto(step) ? [] : ranksIn(approval, step);
}

/** The subject's authors, if the step would rather not ask them, whatever its quorum. */
export function authorsForReserve(approval: Approval, index: number): Rank {
  const step = approval.steps[index];
  const ranked = step === undefined ? [] : ranksIn(approval, step).flat();
  return ranked.filter(({ because }) => isAuthorship(because));
}

function ranksIn(approval: Approval, step: Step): readonly Rank[] {
  const needed = [...namedIn(step.quorum), ...(step.deadline?.escalate.map(({ to }) => to) ?? [])];
  const toRank = (people: readonly PersonId[], because: ExcludedPerson['because']): Rank =>
    people.filter((id) => !needed.includes(id)).map((id) => ({ id, because }));

  const { authors, subject } = approval;
  const consents = consentsOutside(approval, step);
  if (authors === undefined || !step.exclude.includes('requester')) {
    const delegates = consents.flatMap(({ decision }) => decision?.by ?? []);
    return [toRank(delegates, 'earlier-deciders')];
  }
  const isPage = subject.kind === 'page';
  const deciders = consents.map(({ id, decision }) => decision?.by ?? id);
  return [
    toRank(isPage ? unapprovedEditorsOf(approval) : [], 'wrote'),
    ...authors.map((author) => toRank([author], isPage ? 'wrote' : 'reported')),
    toRank(deciders, 'earlier-deciders'),
  ];
}

/** Whether one person's answer can change the outcome, whatever their colleagues say. */
const givesEveryoneVeto = ({ vote, quorum }: Step): boolean =>
  vote !== undefined || quorum.fail !== undefined || countsEveryone(quorum);

/** The seats that have approved in the approval's other steps. A table's rows count as one. */
const consentsOutside = ({ steps }: Approval, step: Step): readonly Approver[] =>
  steps
    .filter((other) => !isSameDefinedStep(step, other))
    .flatMap((other) => other.approvers.filter(({ decision }) => decision && isConsent(other, decision)));

/** Everyone in `reserveRanks`. */
export const reserveCandidates = (approval: Approval, index: number): readonly PersonId[] =>
  reserveRanks(approval, index).flatMap((rank) => rank.map(({ id }) => id));

/** Moves the people in reserve from a lookup's result to its excluded ones. */
export function withoutReserve(
  approval: Approval,
  { index, step }: { readonly index: number; readonly step: OpenStep },
  found: Staffing,
  at: Instant,
): Staffing {
  const ranks = reserveRanks(approval, index);
  if (ranks.flat().length === 0) return found;
  const merged = { ...step, approvers: mergeApprovers(step, found, at), staffedAt: at };
  const reserve = dispensableIn({ sharing: approval.sharing, away: found.away }, merged, ranks);
  return {
    ...found,
    people: withoutPeople(found.people, reserve),
    excluded: [...found.excluded, ...reserve],
  };
}

/** The people who are still asked, but whom the step's next lookup will put in reserve, as far as the record can tell. */
export function aboutToJoinReserve(approval: Approval, index: number): readonly PersonId[] {
  const step = approval.steps[index];
  const ranks = reserveRanks(approval, index);
  if (step?.status !== 'open' || ranks.flat().length === 0) return [];
  return dispensableIn(approval, step, ranks).map(({ id }) => id);
}

/** The people in as many of the first ranks as the step can do without. */
function dispensableIn(approval: ApprovalWithAbsences, step: OpenStep, ranks: readonly Rank[]): Rank {
  const asked = sparableIn(step);
  for (let count = ranks.length; count > 0; count -= 1) {
    const ranked = ranks.slice(0, count).flat();
    // A person in several ranks gets the reason of the first.
    const reserve = asked.flatMap((person) => ranked.find(({ id }) => id === person) ?? []);
    // If Ben and Cleo both had to be asked, her rejection doesn't make her a colleague who can take his place.
    const isPeersRejection = ({ id, added, decision }: Approver): boolean =>
      decision?.kind === 'reject' && !added && ranked.some((person) => person.id === id);
    const others = withoutPeople(step.approvers, reserve).filter((seat) => !isPeersRejection(seat));
    if (canDoWith(approval, { ...step, approvers: others })) return reserve;
  }
  return [];
}

/** The undecided approvers and their delegates. An approver who was given their seat by hand keeps it. */
function sparableIn(step: OpenStep): readonly PersonId[] {
  const undecided = step.approvers.filter(isUndecided);
  const approvers = undecided.filter(({ added }) => !added).map(({ id }) => id);
  return [...new Set([...approvers, ...undecided.flatMap(({ id }) => runningDelegatesOf(step, id))])];
}

function withoutPeople<Seat extends Pick<Approver, 'id' | 'delegates'>>(
  seats: readonly Seat[],
  people: Rank,
): readonly Seat[] {
  const stays = (person: { readonly id: PersonId }): boolean => !people.some(({ id }) => id === person.id);
  return seats.filter(stays).map((seat) => ({ ...seat, delegates: seat.delegates.filter(stays) }));
}

/** Whether the step's `approvers` are enough, and don't make it wait for someone who can't answer. */
function canDoWith(approval: ApprovalWithAbsences, step: OpenStep): boolean {
  const suffice = (seats: readonly Approver[]): boolean =>
    areEnough(
      step.quorum,
      seats.map(({ id }) => id),
    );
  // A colleague who has rejected still counts, or a person in reserve would be asked just to overrule them.
  const colleagues = seatsIn(step.approvers).filter(
    ({ ineligible, decision }) => !ineligible && decision?.kind !== 'abstain',
  );
  const unable = colleagues.filter(({ id, decision }) => !decision && !canAnyoneActFor(approval, step, id));
  if (unable.length === 0) return suffice(colleagues);
  return suffice(colleagues.filter((seat) => !unable.includes(seat) && seat.decision?.kind !== 'reject'));
}

/** Whether the others have ceased to be enough, so that the next lookup asks the reserve after all. */
export function needsReserve(approval: Approval, index: number, step: OpenStep): boolean {
  // An author whose place the people of `instead` have taken stays out, even if those are away or abstain.
  const replaced = hasInsteadSeats(step) ? step.excluded.filter(({ because }) => isAuthorship(because)) : [];
  const reserve = reserveOf(approval, index, step).filter((person) => !replaced.some(({ id }) => id === person));
  return reserve.length > 0 && !canDoWith(approval, step);
}

/** The people who are listed as `excluded` only because they are in reserve. */
export function reserveOf(approval: Approval, index: number, { excluded }: Step): readonly PersonId[] {
  const isOnlyInReserve = ({ id, because }: ExcludedPerson): boolean =>
    because === 'earlier-deciders'
      ? reserveCandidates(approval, index).includes(id) && !excludedDeciders(approval, index).has(id)
      : isAuthorship(because);
  return excluded.filter(isOnlyInReserve).map(({ id }) => id);
}

export const isAuthorship = (because: ExcludedPerson['because'] | undefined): boolean =>
  because === 'wrote' || because === 'reported';
