import type { AccountId, Instant } from '../../../base/shared/brand';
import { MINUTE_MS } from '../../../base/shared/durations';
import { NEVER } from '../../../base/time/instant';
import { type Offer, offerOf } from '../assignment';
import { type AssignmentTransition, emit, set, setSearch } from '../transition';
import type { Team } from './team';

/**
 * An open offer doesn't stay with an off-duty person if a colleague can take it. `watchShift` sets when to look again
 * (`checkAt`), and marks the offer as `isResting` once its person is off duty. `passOnAfterShift` then tries to move
 * it.
 */

/** Whether the person was asked for being on call, not for being at work. Older offers don't store this. */
const isByRota = (offer: Offer): boolean => offer.isByRota ?? offer.why === 'on-call';

const ifBefore = (until: Instant, at: Instant): Instant | undefined => (at < until ? at : undefined);

/** Records whether the chosen person is on duty, and when their shift ends or their absence begins. */
export function watchShift(
  transition: AssignmentTransition,
  team: Team | undefined,
  teams: ReadonlyMap<string, Team>,
): AssignmentTransition {
  const phase = transition.next.search?.phase;
  if (phase === undefined || !('to' in phase) || phase.why === 'named') return transition;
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
  const isOnDuty = isByRota(phase) ? member.layer !== undefined : member.isWorking;
  // The offer stays due until `passOnAfterShift` has looked for a colleague.
  if (!isOnDuty) {
    const shiftEndsAt = phase.isResting ? phase.shiftEndsAt : Math.min(phase.shiftEndsAt ?? NEVER, transition.at);
    return setSearch(transition, { phase: { ...phase, isResting: true, shiftEndsAt, checkAt: transition.at } });
  }
  const shiftEndsAt = ifBefore(phase.until, team.dutyEndsAt(phase.to, isByRota(phase)));
  const checkAt = ifBefore(phase.until, Math.min(leavesAt, shiftEndsAt ?? NEVER));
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
  const isOnCall = isByRota(offer);
  if (isOnCall && ownTeam.members.some(({ id, layer }) => id === offer.to && layer !== undefined)) return false;
  const backAt = isOnCall ? offer.until : ownTeam.after(offer.to, 0);
  return [...teams.values()].some((teamNow) => {
    const team = teamNow.later(at);
    return team.members.some(({ id, isActive, isAssignable, layer }) => {
      if (id === offer.to || asked.includes(id) || !isActive || !isAssignable) return false;
      return isOnCall && team.id === ownTeam.id ? layer !== undefined : team.after(id, 0) < backAt;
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
 * Withdraws Baton's choice of an off-duty person. They keep their turn in the round, but don't get back the time
 * already used, so an offer can't bounce between shifts forever.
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
 * Passes on an off-duty person's offer if `resolve` finds someone to ask, without counting a miss. Otherwise, the offer
 * stays.
 */
export function passOnAfterShift<R extends AssignmentTransition>(
  transition: AssignmentTransition,
  { teams }: WithTeams,
  resolve: (transition: AssignmentTransition) => R,
): R | AssignmentTransition {
  const offer = offerOf(transition.next);
  if (!offer?.isResting) return transition;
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
