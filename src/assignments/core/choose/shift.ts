import type { AccountId, Instant } from '../../../base/shared/brand';
import { MINUTE_MS } from '../../../base/shared/durations';
import { NEVER } from '../../../base/time/instant';
import { isFromPool, type Offer, offerOf } from '../assignment';
import { type AssignmentTransition, emit, set, setSearch } from '../transition';
import { nextAtWork, type Team } from './team';

/**
 * An open offer doesn't stay with an off-duty person if a colleague can take it. Ana gets an offer at 16:50 and leaves
 * at 17:00, so `watchShift` has the router look again then (`checkAt`). At 17:00, it marks the offer as `isResting`,
 * and `passOnAfterShift` moves it to Ben, who is still at work.
 *
 * `team` is the pool that Ana was chosen from. `teams` has every pool involved in this work item by ID, such as the
 * rule's fallback pool. A member has a `layer` (their position among those on call) only while they are on call.
 */

export const ifBefore = (until: Instant, at: Instant): Instant | undefined => (at < until ? at : undefined);

/** Records whether the chosen person is on duty, and when their shift ends or their absence begins. */
export function watchShift(
  transition: AssignmentTransition,
  team: Team | undefined,
  teams: ReadonlyMap<string, Team>,
): AssignmentTransition {
  const phase = transition.next.search?.phase;
  // Only the phases `offered` and `suggested` have a person (`to`). One who isn't from the pool isn't watched.
  if (phase === undefined || !('to' in phase) || !isFromPool(phase.why)) return transition;
  const member = team?.members.find(({ id }) => id === phase.to);
  // The router loads no team for a pool that is gone, so nothing can be watched.
  if (team === undefined || member === undefined)
    return setSearch(transition, { phase: { ...phase, checkAt: undefined } });
  if (phase.type === 'suggested')
    return setSearch(transition, { phase: { ...phase, checkAt: ifBefore(phase.until, member.leavesAt ?? NEVER) } });
  return watchOffer(transition, phase, member, team, teams);
}

function watchOffer(
  transition: AssignmentTransition,
  phase: Offer,
  member: Team['members'][number],
  team: Team,
  teams: ReadonlyMap<string, Team>,
): AssignmentTransition {
  const { leavesAt = NEVER } = member;
  const isOnDuty = phase.isByRota ? member.layer !== undefined : member.isWorking;
  // The offer stays due until `passOnAfterShift` has looked for a colleague.
  if (!isOnDuty) {
    const shiftEndsAt = phase.isResting ? phase.shiftEndsAt : Math.min(phase.shiftEndsAt ?? NEVER, transition.at);
    return setSearch(transition, { phase: { ...phase, isResting: true, shiftEndsAt, checkAt: transition.at } });
  }
  const shiftEndsAt = ifBefore(phase.until, team.dutyEndsAt(phase.to, phase.isByRota === true));
  const checkAt = ifBefore(phase.until, Math.min(leavesAt, shiftEndsAt ?? NEVER));
  // Only the offer's wording depends on this: it warns that the offer may move on when the shift ends.
  const mayMove =
    shiftEndsAt !== undefined &&
    hasColleagueOnDuty(phase, transition.next.asked, team.later(shiftEndsAt), teams, shiftEndsAt);
  return setSearch(transition, {
    phase: { ...phase, isResting: undefined, checkAt, shiftEndsAt, mayMove: mayMove || undefined },
  });
}

/**
 * Whether a colleague who hasn't been asked is on duty while the person is off. `ownTeam` is the person's pool at `at`,
 * the end of their shift. Load and absences are left out, because they can change by then.
 */
function hasColleagueOnDuty(
  offer: Offer,
  asked: readonly AccountId[],
  ownTeam: Team,
  teams: ReadonlyMap<string, Team>,
  at: Instant,
): boolean {
  const isOnCall = offer.isByRota === true;
  if (isOnCall && ownTeam.members.some(({ id, layer }) => id === offer.to && layer !== undefined)) return false;
  const backAt = isOnCall ? offer.until : nextAtWork(ownTeam, offer.to);
  return [...teams.values()].some((teamNow) => {
    const team = teamNow.later(at);
    return team.members.some(({ id, isActive, isAssignable, layer }) => {
      if (id === offer.to || asked.includes(id) || !isActive || !isAssignable) return false;
      return isOnCall && team.id === ownTeam.id ? layer !== undefined : nextAtWork(team, id) < backAt;
    });
  });
}

type WithTeams = { readonly teams: ReadonlyMap<string, Team> };
type Interruption = {
  readonly who: AccountId;
  readonly because: 'off-shift' | 'away';
  readonly shiftEndedAt?: Instant;
};

/**
 * Withdraws Baton's choice of an off-duty person, and makes the search `due` for a new choice. They aren't added to
 * `asked` (the people whom the search skips), so they can get the offer again. They then have only the time that was
 * left, so an offer can't bounce between shifts forever.
 */
export function interrupt(
  transition: AssignmentTransition,
  { teams }: WithTeams,
  interruption: Interruption,
): AssignmentTransition {
  const { routing, search } = transition.next;
  const ended = emit(setSearch(transition, { phase: { type: 'due' } }), {
    type: 'assignment.rejected',
    ...interruption,
  });
  const offer = offerOf(transition.next);
  if (offer === undefined) return ended;
  const { who } = interruption;
  // The time left is working time, or clock time for on-call work.
  const team = routing?.isOnCall ? undefined : teams.get(routing?.pool ?? '');
  const minutes = team?.minutesUntil(who, offer.until) ?? (offer.until - transition.at) / MINUTE_MS;
  const others = search?.interrupted?.filter((each) => each.who !== who) ?? [];
  return setSearch(ended, { interrupted: [...others, { who, minutesLeft: Math.max(1, Math.floor(minutes)) }] });
}

/**
 * Passes on an off-duty person's offer if `resolve`, which chooses the next person, finds someone. Otherwise, that
 * attempt is discarded, and the offer stays until the next look.
 */
export function passOnAfterShift<R extends AssignmentTransition>(
  transition: AssignmentTransition,
  { teams }: WithTeams,
  resolve: (transition: AssignmentTransition) => R,
): R | AssignmentTransition {
  const offer = offerOf(transition.next);
  if (!offer?.isResting) return transition;
  // `round` identifies the offer's message. With `isShiftOver`, it tells the person that they didn't miss the offer.
  const asks = transition.next.asks.map((ask) =>
    ask.round === offer.round ? { ...ask, isShiftOver: true as const } : ask,
  );
  const shiftEnd: Interruption = { who: offer.to, because: 'off-shift', shiftEndedAt: offer.shiftEndsAt };
  const moved = resolve(interrupt(set(transition, { asks }), { teams }, shiftEnd));
  if (moved.events.some((event) => event.type === 'assignment.resolved' && hasFoundPerson(event.outcome))) return moved;

  const changeTimes = [...teams.values()].flatMap(({ changesAt, members }) => [
    changesAt,
    members.find(({ id }) => id === offer.to)?.leavesAt ?? NEVER,
  ]);
  return setSearch(transition, { phase: { ...offer, checkAt: ifBefore(offer.until, Math.min(...changeTimes)) } });
}

const hasFoundPerson = (outcome: string): boolean => outcome === 'offered' || outcome === 'assigned';
