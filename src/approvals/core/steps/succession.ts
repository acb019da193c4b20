import type { AccountId, Instant, PersonId } from '../../../base/shared/brand';
import type { Quorum, QuorumRule } from '../definition';
import type { Approver, StepTerms } from '../model';

/** How a seat in a step passes from one person to another. */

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
 * The seat keeps its weight in the quorum, and its space. Its holder stays listed, so that no lookup brings them back.
 */
export function handOver<S extends StepSeats>(
  step: S,
  seat: Approver,
  { to, by, reason, round, byAdmin, space = seat.space }: Handover,
  at: Instant,
): S {
  const left: Approver = { ...seat, left: { reason: 'reassigned', at, to } };
  const isListed = step.approvers.some(({ id }) => id === seat.id);
  const listed = isListed ? step.approvers : [...step.approvers, seat];
  const { added, onTop, formerReporter, inPlaceOf = added ? undefined : seat.id } = seat;
  const called = { by, reason };
  const how = { added: added ?? 'by-hand', onTop, inPlaceOf, space, formerReporter, byAdmin, called } as const;
  return {
    ...step,
    approvers: withApprover(listed, to, how, round).map((each) => (each.id === seat.id ? left : each)),
    quorum: seat.onTop ? step.quorum : replaceInQuorum(step.quorum, seat.id, to),
  };
}

/** Adds the approver. An approver who previously left the step starts a new round. */
export function withApprover(
  approvers: readonly Approver[],
  who: PersonId,
  how: Pick<Approver, 'added' | 'onTop' | 'inPlaceOf' | 'space' | 'formerReporter' | 'called' | 'byAdmin'>,
  round = roundAsDelegate(approvers, who) ?? 0,
): readonly Approver[] {
  const known = approvers.find(({ id }) => id === who);
  if (known === undefined) return [...approvers, { id: who, round, delegates: [], ...how }];
  const { hasObjected, askedAbout } = known;
  const again: Approver = {
    id: who,
    round: Math.max(known.round + 1, round),
    delegates: [],
    hasObjected,
    askedAbout,
    ...how,
  };
  return approvers.map((each) => (each === known ? again : forwardReassignment(known, each)));
}

/**
 * Each person is listed only once. If they rejoin, the approver who gave them their earlier seat is pointed at that
 * seat's next holder.
 */
function forwardReassignment({ id, left: gone }: Approver, other: Approver): Approver {
  const { left } = other;
  return gone?.reason === 'reassigned' && left?.to === id ? { ...other, left: { ...left, to: gone.to } } : other;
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
  const canDecide = approvers.some(
    ({ left, decision, barred, askedAbout, delegates }) =>
      (left ?? decision ?? barred ?? askedAbout) === undefined &&
      delegates.some(({ id, until }) => id === who && at < until),
  );
  return canDecide ? round : round + 1;
}

/** Replaces the old approver with the new one wherever the quorum names them. */
export function replaceInQuorum(quorum: Quorum, from: PersonId, to: PersonId): Quorum {
  const rename = <R extends QuorumRule>(rule: R): R =>
    rule.type === 'named' ? { ...rule, people: rule.people.map((each) => (each === from ? to : each)) } : rule;
  return quorum.type === 'any-of' ? { ...quorum, rules: quorum.rules.map(rename) } : rename(quorum);
}

/** Whether the person is an approver in the step, or has decided there for one. */
export const hasSeatIn = ({ approvers }: Pick<StepSeats, 'approvers'>, person: PersonId): boolean =>
  approvers.some(({ id, left, decision }) => left === undefined && (id === person || decision?.by === person));

/** The person who will take this seat when its step asks again. */
export const heirOf = ({ successor, left }: Approver): AccountId | undefined =>
  left?.reason === 'reassigned' ? undefined : successor?.to;

/**
 * Gives each seat without a decision to its successor, when a step starts over. A successor who has gained a seat of
 * their own in the meantime doesn't get a second one.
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

/** Follows the chain of replacements from a person named by the step to their current successor. */
export function latestSuccessorOf(
  step: Pick<StepSeats, 'approvers'>,
  person: AccountId,
  hops = step.approvers.length,
): AccountId {
  const next = step.approvers.find(({ id }) => id === person)?.successor?.to;
  return next === undefined || hops === 0 ? person : latestSuccessorOf(step, next, hops - 1);
}
