import type { AccountId, Instant, PersonId } from '../../../base/shared/brand';
import type { Quorum, QuorumRule } from '../definition';
import type { Approver, StepTerms } from '../model';

/**
 * How a seat in a step passes from one person to another. A reassignment hands it over at once. "Replace everywhere"
 * also records a `successor`, who waits as the seat's heir if it has a decision or its step has closed. Raising an
 * approver's `round` sends them a new request.
 */

type StepSeats = Pick<StepTerms, 'approvers' | 'quorum'>;
type Handover = {
  readonly to: PersonId;
  readonly by: AccountId;
  readonly reason: string;
  readonly round?: number;
  /** Set if the admin of this space gives the seat. */
  readonly space?: string;
  readonly byAdmin?: true;
};

/**
 * Gives the seat to `to`, with its weight in the quorum and its space. The old holder stays listed as `left`, so that
 * no lookup brings them back.
 */
export function handOver<S extends StepSeats>(
  step: S,
  seat: Approver,
  { to, by, reason, round, byAdmin, space = seat.space }: Handover,
  at: Instant,
): S {
  const oldHolder: Approver = { ...seat, left: { reason: 'reassigned', at, to } };
  // A person who was deactivated before being asked has a seat to hand over, but no entry yet.
  const isListed = step.approvers.some(({ id }) => id === seat.id);
  const listed = isListed ? step.approvers : [...step.approvers, seat];
  const { added, onTop, formerReporter } = seat;
  // `inPlaceOf` is the person whom the step first named for this seat. A seat that was added later may have none.
  const inPlaceOf = seat.inPlaceOf ?? (added ? undefined : seat.id);
  const called = { by, reason };
  const seatFields = { added: added ?? 'by-hand', onTop, inPlaceOf, space, formerReporter, byAdmin, called } as const;
  return {
    ...step,
    approvers: withApprover(listed, to, seatFields, round).map((entry) => (entry.id === seat.id ? oldHolder : entry)),
    // An `onTop` seat is no part of the quorum.
    quorum: seat.onTop ? step.quorum : replaceInQuorum(step.quorum, seat.id, to),
  };
}

/**
 * Adds the approver. A delegate stays in the round of the request that they have. A person who had left gets a new
 * request, and keeps only their history: whether they objected, and which content they were asked about.
 */
export function withApprover(
  approvers: readonly Approver[],
  who: PersonId,
  seatFields: Pick<Approver, 'added' | 'onTop' | 'inPlaceOf' | 'space' | 'formerReporter' | 'called' | 'byAdmin'>,
  round = roundAsDelegate(approvers, who) ?? 0,
): readonly Approver[] {
  const oldEntry = approvers.find(({ id }) => id === who);
  if (oldEntry === undefined) return [...approvers, { id: who, round, delegates: [], ...seatFields }];
  const { hasObjected, objectedIn, attempt, askedAbout } = oldEntry;
  const rejoined: Approver = {
    id: who,
    round: Math.max(oldEntry.round + 1, round),
    delegates: [],
    hasObjected,
    objectedIn,
    attempt,
    askedAbout,
    ...seatFields,
  };
  return approvers.map((entry) => (entry === oldEntry ? rejoined : forwardReassignment(oldEntry, entry)));
}

/**
 * Keeps a chain of reassignments intact when a person rejoins, which overwrites their entry. If a seat went from Ann to
 * Bob to Cy and Bob rejoins, Ann's entry now points to Cy.
 */
function forwardReassignment({ id, left: departure }: Approver, approver: Approver): Approver {
  const { left } = approver;
  return departure?.reason === 'reassigned' && left?.to === id
    ? { ...approver, left: { ...left, to: departure.to } }
    : approver;
}

function roundAsDelegate(approvers: readonly Approver[], who: PersonId): number | undefined {
  const rounds = approvers.flatMap(({ delegates, round }) => (delegates.some(({ id }) => id === who) ? [round] : []));
  return rounds.length === 0 ? undefined : Math.max(...rounds);
}

/**
 * The round in which a new approver starts. A delegate keeps a request that they can still answer, unless the content
 * has changed since. A former delegate gets a new one, because no one notices when an old message gets its buttons back.
 */
export function firstRoundOf({ approvers }: Pick<StepSeats, 'approvers'>, who: PersonId, at: Instant): number {
  const round = roundAsDelegate(approvers, who);
  if (round === undefined) return 0;
  const hasUsableRequest = approvers.some(({ left, decision, ineligible, askedAbout, delegates }) => {
    const isSeatUndecided = left === undefined && decision === undefined && ineligible === undefined;
    const isContentUnchanged = askedAbout === undefined;
    return isSeatUndecided && isContentUnchanged && delegates.some(({ id, until }) => id === who && at < until);
  });
  return hasUsableRequest ? round : round + 1;
}

/** Replaces the old approver with the new one wherever the quorum names them. */
export function replaceInQuorum(quorum: Quorum, from: PersonId, to: PersonId): Quorum {
  const replaceId = (id: PersonId): PersonId => (id === from ? to : id);
  const replaceInRule = <R extends QuorumRule>(rule: R): R =>
    rule.type === 'named' ? { ...rule, people: rule.people.map(replaceId) } : rule;
  return quorum.type === 'any-of' ? { ...quorum, rules: quorum.rules.map(replaceInRule) } : replaceInRule(quorum);
}

/** Whether the person is an approver in the step, or has decided there for one. */
export const hasSeatIn = ({ approvers }: Pick<StepSeats, 'approvers'>, person: PersonId): boolean =>
  approvers.some(({ id, left, decision }) => left === undefined && (id === person || decision?.by === person));

/** The person who will take this seat when its step asks again. A reassigned seat has already passed on. */
export const heirOf = ({ successor, left }: Approver): AccountId | undefined =>
  left?.reason === 'reassigned' ? undefined : successor?.to;

/**
 * Gives each seat without a decision to its successor, when a step starts over. A successor who has gained a seat of
 * their own in the meantime doesn't get a second one. A step that goes back to waiting passes no `at`, so its handovers
 * are dated to the replacement.
 */
export const withSuccessors = <S extends StepSeats>(step: S, at?: Instant): S =>
  step.approvers.reduce((current, seat) => {
    const { successor, decision } = seat;
    if (successor === undefined || heirOf(seat) === undefined || decision !== undefined) return current;
    return hasSeatIn(current, successor.to) ? current : handOver(current, seat, successor, at ?? successor.at);
  }, step);

/** Whether an admin has replaced this person for good. The step no longer asks them, or keeps a seat for them. */
export const isReplacedIn = ({ approvers }: Pick<StepSeats, 'approvers'>, person: PersonId): boolean =>
  approvers.some(
    ({ id, left, successor }) => id === person && left?.reason === 'reassigned' && successor !== undefined,
  );

/** Follows the chain of replacements from a person to their current successor. `hopsLeft` ends a circular chain. */
export function latestSuccessorOf(
  step: Pick<StepSeats, 'approvers'>,
  person: AccountId,
  hopsLeft = step.approvers.length,
): AccountId {
  const next = step.approvers.find(({ id }) => id === person)?.successor?.to;
  return next === undefined || hopsLeft === 0 ? person : latestSuccessorOf(step, next, hopsLeft - 1);
}
