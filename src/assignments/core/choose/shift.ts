import type { AccountId, Instant } from '../../../base/shared/brand';
import { MINUTE_MS } from '../../../base/shared/durations';
import { NEVER } from '../../../base/time/instant';
import { type Offer, offerOf } from '../assignment';
import { type AssignmentTransition, emit, set, setSearch } from '../transition';
import type { Team } from './team';

/** An open offer doesn't stay with an off-duty person if a colleague can take it. */

/** Older offers don't store `isByRota`. */
const isByRota = (offer: Offer): boolean => offer.isByRota ?? offer.why === 'on-call';

const ifBefore = (until: Instant, at: Instant): Instant | undefined => (at < until ? at : undefined);

/** Records whether the chosen person is on duty, and when their shift ends or their absence begins. */
export function watchShift(
  t: AssignmentTransition,
  team: Team | undefined,
  teams: ReadonlyMap<string, Team>,
): AssignmentTransition {
  const phase = t.next.search?.phase;
  if (phase === undefined || !('to' in phase) || phase.why === 'named') return t;
  const member = team?.members.find(({ id }) => id === phase.to);
  // The router loads no team for a pool that is gone, so nothing can be watched.
  if (team === undefined || member === undefined) return setSearch(t, { phase: { ...phase, checkAt: undefined } });
  if (phase.type === 'suggested')
    return setSearch(t, { phase: { ...phase, checkAt: ifBefore(phase.until, member.leavesAt ?? NEVER) } });
  return watchOffer(t, phase, member, team, teams);
}

function watchOffer(
  t: AssignmentTransition,
  phase: Offer,
  member: Team['members'][number],
  team: Team,
  teams: ReadonlyMap<string, Team>,
): AssignmentTransition {
  const { leavesAt = NEVER } = member;
  const isOnDuty = isByRota(phase) ? member.layer !== undefined : member.isWorking;
  // The offer stays due until `passOnAfterShift` has looked for a colleague.
  if (!isOnDuty) {
    const shiftEndsAt = phase.isResting ? phase.shiftEndsAt : Math.min(phase.shiftEndsAt ?? NEVER, t.at);
    return setSearch(t, { phase: { ...phase, isResting: true, shiftEndsAt, checkAt: t.at } });
  }
  const shiftEndsAt = ifBefore(phase.until, team.dutyEndsAt(phase.to, isByRota(phase)));
  const checkAt = ifBefore(phase.until, Math.min(leavesAt, shiftEndsAt ?? NEVER));
  const mayMove =
    shiftEndsAt !== undefined && hasRelief(phase, t.next.asked, team.later(shiftEndsAt), teams, shiftEndsAt);
  return setSearch(t, {
    phase: { ...phase, isResting: undefined, checkAt, shiftEndsAt, mayMove: mayMove || undefined },
  });
}

/**
 * Whether a colleague who hasn't been asked is on duty while the person is off. `own` is the person's pool at `at`, the
 * end of their shift. Load and absences are left out, because they can change by then.
 */
function hasRelief(
  offer: Offer,
  asked: readonly AccountId[],
  own: Team,
  teams: ReadonlyMap<string, Team>,
  at: Instant,
): boolean {
  const isOnCall = isByRota(offer);
  if (isOnCall && own.members.some(({ id, layer }) => id === offer.to && layer !== undefined)) return false;
  const backAt = isOnCall ? offer.until : own.after(offer.to, 0);
  return [...teams.values()].some((each) => {
    const team = each.later(at);
    return team.members.some(({ id, isActive, isAssignable, layer }) => {
      if (id === offer.to || asked.includes(id) || !isActive || !isAssignable) return false;
      return isOnCall && team.id === own.id ? layer !== undefined : team.after(id, 0) < backAt;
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
  t: AssignmentTransition,
  { teams }: WithTeams,
  interruption: Interruption,
): AssignmentTransition {
  const { routing, search } = t.next;
  const ended = emit(setSearch(t, { phase: { type: 'due' } }), { type: 'assignment.rejected', ...interruption });
  const offer = offerOf(t.next);
  if (offer === undefined) return ended;
  const { who } = interruption;
  const team = routing?.isOnCall ? undefined : teams.get(routing?.pool ?? '');
  const minutes = team?.minutesUntil(who, offer.until) ?? (offer.until - t.at) / MINUTE_MS;
  const others = search?.interrupted?.filter((each) => each.who !== who) ?? [];
  return setSearch(ended, { interrupted: [...others, { who, minutesLeft: Math.max(1, Math.floor(minutes)) }] });
}

/**
 * Passes on an off-duty person's offer if `resolve` finds someone to ask, without counting a miss. Otherwise, the offer
 * stays.
 */
export function passOnAfterShift<R extends AssignmentTransition>(
  t: AssignmentTransition,
  { teams }: WithTeams,
  resolve: (t: AssignmentTransition) => R,
): R | AssignmentTransition {
  const offer = offerOf(t.next);
  if (!offer?.isResting) return t;
  const asks = t.next.asks.map((ask) => (ask.round === offer.round ? { ...ask, isShiftOver: true as const } : ask));
  const moved = resolve(
    interrupt(set(t, { asks }), { teams }, { who: offer.to, because: 'off-shift', shiftEndedAt: offer.shiftEndsAt }),
  );
  if (moved.events.some((event) => event.type === 'assignment.resolved' && isTaken(event.outcome))) return moved;

  const changes = [...teams.values()].flatMap(({ changesAt, members }) => [
    changesAt,
    members.find(({ id }) => id === offer.to)?.leavesAt ?? NEVER,
  ]);
  return setSearch(t, { phase: { ...offer, checkAt: ifBefore(offer.until, Math.min(...changes)) } });
}

const isTaken = (outcome: string): boolean => outcome === 'offered' || outcome === 'assigned';
