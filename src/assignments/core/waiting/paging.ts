import type { AccountId, Instant } from '../../../base/shared/brand';
import { DAY_MS, MINUTE_MS } from '../../../base/shared/durations';
import { NEVER } from '../../../base/time/instant';
import type { Page, Paging } from '../../schema/assignment-schema';
import { isFromPool, leadsOf, type Offer, offerOf } from '../assignment';
import { chooseCandidate } from '../choose/route';
import { ifBefore } from '../choose/shift';
import { candidatesOf, IDLE, isShiftRunning, type Team, type Workers } from '../choose/team';
import { type AssignmentTransition, ask, emit, escalate, markRepeated, set, setSearch } from '../transition';
import { isPaged, isUnanswered } from '../urgent/state';

/**
 * Paging repeats an on-call question, and asks more people, until someone answers. The ordinary search asks those on
 * call and the fallback pool. Paging keeps each missed offer open as a "page", and then "widens": it adds one more
 * person of the rotation after each time to accept, and finally the lead. All repeats end after a day.
 *
 * There are three timers, each unset when nothing more is due: `widenAt` adds the next person, a page's `repeatAt` asks
 * its person again, and `leadAt` repeats the `escalation`, which is the open question to the lead.
 */

const MIN_GAP_MS = 5 * MINUTE_MS;
/** After two hours, only the lead is asked again. The repeat that is due just then may be a little late. */
const PAGE_EVERYONE_MS = 120 * MINUTE_MS + MIN_GAP_MS;
const PAGE_LEAD_MS = DAY_MS + MIN_GAP_MS;
const LEAD_GAP_MS = 60 * MINUTE_MS;
/** Only in format 2 and earlier, on-call routing lacks its rule's time to accept. */
const DEFAULT_ACCEPT_MINUTES = 30;

type Teams = ReadonlyMap<string, Team>;
type People = {
  readonly teams: Teams;
  readonly away: ReadonlySet<AccountId>;
  readonly inactive: ReadonlySet<AccountId>;
};

/** `out` has those who are away or deactivated. `beats` collects the people who were asked again, with their next time. */
type PagingRun = {
  readonly teams: Teams;
  readonly out: ReadonlySet<AccountId>;
  readonly workers: Workers;
  readonly beats: Map<AccountId, Instant>;
};

/** Asks everyone whose time has come. Also returns the workers who got a repeat, with its time as their `beat`. */
export function advancePaging(
  before: AssignmentTransition,
  { teams, away, inactive }: People,
  workers: Workers,
): { transition: AssignmentTransition; workers: Workers } {
  const run: PagingRun = { teams, out: new Set([...away, ...inactive]), workers, beats: new Map() };
  const steps = isPaged(before.next) ? [endPages, widen, repeatToLead, repeatPages, noteWhoIsNext] : [endPages];
  const transition = steps.reduce((current, step) => {
    const { search, postponed } = current.next;
    return search?.paging === undefined || postponed !== undefined ? current : step(current, search.paging, run);
  }, beginWithLead(before));
  const updatedWorkers = [...run.beats].map(
    ([id, nextAt]) => [id, { ...(workers.get(id) ?? IDLE), beat: { at: before.at, nextAt } }] as const,
  );
  return { transition, workers: new Map(updatedWorkers) };
}

/** Keeps an on-call offer open after its time to accept. */
export function keepOfferOpenAsPage(
  transition: AssignmentTransition,
  { to, round, why, at }: Offer,
): AssignmentTransition {
  const { routing, search } = transition.next;
  if (routing === undefined || search === undefined) return transition;
  const begun = search.paging ? transition : beginPaging(transition, routing, { askedAt: at, widenAt: transition.at });
  const { since = at, pages = [] } = begun.next.search?.paging ?? {};
  const repeatAt = ifBefore(since + PAGE_EVERYONE_MS, Math.max(transition.at, at + MIN_GAP_MS));
  return setPaging(begun, { pages: [...pages, { to, round, askedAt: at, why, pool: routing.pool, repeatAt }] });
}

/** Paging's time counts from here, even if this question ends early, or a new search begins, as under new rules. */
export function noteFirstQuestion(transition: AssignmentTransition, at = transition.at): AssignmentTransition {
  const { urgent, search } = transition.next;
  const askedAt = urgent?.askedAt ?? search?.paging?.since ?? at;
  return isUnanswered(transition.next) ? set(transition, { urgent: { state: 'unanswered', askedAt } }) : transition;
}

function beginPaging(
  transition: AssignmentTransition,
  routing: Paging['routing'],
  { askedAt, widenAt }: { askedAt: Instant; widenAt: Instant },
): AssignmentTransition {
  const timed = noteFirstQuestion(transition, askedAt);
  return setSearch(timed, { paging: { since: timed.next.urgent?.askedAt ?? askedAt, routing, pages: [], widenAt } });
}

/** Whether the time is over in which people are asked who aren't on call. */
export const isOnlyLeadPaged = ({ next, at }: AssignmentTransition): boolean =>
  at >= (next.search?.paging?.since ?? NEVER) + PAGE_EVERYONE_MS;

/** An offer that is made while paging still widens ends with the two hours, so that it doesn't keep the lead waiting. */
export function latestDeadlineOf({ next, at }: AssignmentTransition): Instant {
  const paging = next.search?.paging;
  return paging?.widenAt === undefined ? NEVER : Math.max(paging.since + PAGE_EVERYONE_MS, at + MIN_GAP_MS);
}

const setPaging = (transition: AssignmentTransition, patch: Partial<Paging>): AssignmentTransition =>
  setSearch(transition, { paging: transition.next.search?.paging && { ...transition.next.search.paging, ...patch } });

const acceptMs = ({ routing }: Pick<Paging, 'routing'>): number =>
  (routing.acceptMinutes ?? DEFAULT_ACCEPT_MINUTES) * MINUTE_MS;

const repeatGapMs = (paging: Paging): number => Math.max(MIN_GAP_MS, acceptMs(paging));

/** Paging also begins without a missed offer, when the lead is asked because those on call declined or are out. */
function beginWithLead(transition: AssignmentTransition): AssignmentTransition {
  const { routing, search } = transition.next;
  const isLeadJustAsked = transition.events.some(({ type }) => type === 'assignment.escalated');
  if (!isLeadJustAsked || !isPaged(transition.next) || !routing || !search || search.paging) return transition;
  // An old question isn't urgent again just because it goes to a stand-in.
  if (transition.at - Math.max(search.since, search.change?.at ?? 0, search.waited?.until ?? 0) > DAY_MS)
    return transition;
  return beginPaging(transition, routing, { askedAt: transition.at, widenAt: transition.at + acceptMs({ routing }) });
}

/** Ends the pages of people who can no longer take the work, or who have a new offer for it. */
function endPages(
  transition: AssignmentTransition,
  { pages }: Paging,
  { teams, out }: PagingRun,
): AssignmentTransition {
  const remaining = pages.filter(({ to, pool, why }) => {
    const member = teams.get(pool)?.members.find(({ id }) => id === to);
    const canTakeIt = member
      ? member.isActive && member.isAssignable && !member.isAway
      : !isFromPool(why) && !out.has(to);
    return canTakeIt && offerOf(transition.next)?.to !== to;
  });
  return pages
    .filter((page) => !remaining.includes(page))
    .reduce(
      (ended, { to }) => emit(ended, { type: 'assignment.page-ended', to }),
      setPaging(transition, { pages: remaining }),
    );
}

function widen(transition: AssignmentTransition, paging: Paging, run: PagingRun): AssignmentTransition {
  const { search, escalation } = transition.next;
  const { widenAt, since, pages, routing } = paging;
  if (search?.phase.type !== 'waiting' || widenAt === undefined || transition.at < widenAt) return transition;
  const end = since + PAGE_EVERYONE_MS;
  const to = transition.at < end ? nextInRotation(transition, paging, run) : undefined;
  if (to === undefined) {
    const widest = setPaging(transition, { widenAt: undefined });
    return escalation === undefined ? escalate(widest, { because: search.phase.obstacle }) : widest;
  }
  const added: Page = {
    to,
    round: transition.sequence,
    askedAt: transition.at,
    why: 'on-call',
    pool: routing.pool,
    repeatAt: ifBefore(end, transition.at + repeatGapMs(paging)),
  };
  const widened = setPaging(transition, {
    pages: [...pages, added],
    widenAt: Math.min(end, transition.at + acceptMs(paging)),
  });
  return emit(ask(widened, 'offer', to, { isPage: true, isBackup: true }), {
    type: 'assignment.paged',
    to,
    isFirst: true,
    pool: routing.pool,
  });
}

function noteWhoIsNext(transition: AssignmentTransition, paging: Paging, run: PagingRun): AssignmentTransition {
  const { since, widenAt = NEVER } = paging;
  const willWiden = transition.next.search?.phase.type === 'waiting' && widenAt < since + PAGE_EVERYONE_MS;
  return setPaging(transition, { widensTo: willWiden ? nextInRotation(transition, paging, run) : undefined });
}

/** The next person who could take the work if they were on call. Outside the rotation's hours, no one is woken. */
function nextInRotation(
  { next, at }: AssignmentTransition,
  { routing, pages }: Paging,
  { teams, workers }: PagingRun,
): AccountId | undefined {
  const team = teams.get(routing.pool);
  if (team === undefined || !isShiftRunning(team)) return undefined;
  const asked = [...next.asked, ...pages.map(({ to }) => to), ...(next.escalation ? leadsOf(next.routing) : [])];
  const { skills, formerSkills, excluded } = next.search?.demand ?? {};
  const candidates = candidatesOf(team, workers, next.item.id)
    .map((each) => ({ ...each, layer: team.rotation().indexOf(each.id) }))
    .filter(({ layer }) => layer !== -1);
  const request = {
    strategy: 'on-call',
    keepsCapacity: true,
    skills,
    formerSkills,
    excluded,
    asked,
    hiddenFrom: next.search?.hiddenFrom,
  } as const;
  return chooseCandidate(request, candidates, at).chosen?.id;
}

/** A repeat waits for the person's next one about other work, so that they get one message for all of it. */
function sharedRepeatTime(
  { at }: AssignmentTransition,
  person: AccountId,
  everyMs: number,
  { workers }: PagingRun,
): Instant {
  const beat = workers.get(person)?.beat;
  return beat === undefined || beat.at === at ? at : Math.min(beat.nextAt, beat.at + everyMs);
}

function repeatToLead(transition: AssignmentTransition, paging: Paging, run: PagingRun): AssignmentTransition {
  const { escalation } = transition.next;
  const { since, leadAt } = paging;
  // A repeat that an outage held up still goes out after the day has ended.
  const isOver = Math.min(leadAt ?? transition.at, transition.at) >= since + PAGE_LEAD_MS;
  if (escalation === undefined || isOver) return setPaging(transition, { leadAt: undefined });
  const everyMs = transition.at + repeatGapMs(paging) < since + PAGE_EVERYONE_MS ? repeatGapMs(paging) : LEAD_GAP_MS;
  const rescheduled = setPaging(transition, { leadAt: ifBefore(since + PAGE_LEAD_MS, transition.at + everyMs) });
  if (transition.events.some(({ type }) => type === 'assignment.escalated')) return rescheduled;
  if (leadAt === undefined || transition.at < leadAt) return transition;
  const beatAt = sharedRepeatTime(transition, escalation.to, everyMs, run);
  if (transition.at < beatAt) return setPaging(transition, { leadAt: beatAt });
  run.beats.set(escalation.to, transition.at + everyMs);
  return escalate(markRepeated(rescheduled, escalation.round), escalation);
}

const repeatPages = (transition: AssignmentTransition, paging: Paging, run: PagingRun): AssignmentTransition =>
  paging.pages.reduce((asking, page) => repeatPage(asking, page, paging, run), transition);

function repeatPage(
  transition: AssignmentTransition,
  page: Page,
  paging: Paging,
  run: PagingRun,
): AssignmentTransition {
  const { to, round, repeatAt } = page;
  if (repeatAt === undefined || transition.at < repeatAt) return transition;
  const patchPage = (patch: Partial<Page>): AssignmentTransition =>
    setPaging(transition, {
      pages: transition.next.search?.paging?.pages.map((each) => (each.to === to ? { ...each, ...patch } : each)),
    });
  const end = paging.since + PAGE_EVERYONE_MS;
  if (transition.at >= end || !mayDisturb(transition, page, run)) return patchPage({ repeatAt: undefined });
  const beatAt = sharedRepeatTime(transition, to, repeatGapMs(paging), run);
  if (transition.at < beatAt) return patchPage({ repeatAt: beatAt });

  run.beats.set(to, transition.at + repeatGapMs(paging));
  const { isBackup } = transition.next.asks.find((each) => each.round === round) ?? {};
  const repeated = markRepeated(
    patchPage({ round: transition.sequence, repeatAt: ifBefore(end, transition.at + repeatGapMs(paging)) }),
    round,
  );
  return emit(ask(repeated, 'offer', to, { isPage: true, isBackup }), { type: 'assignment.paged', to });
}

/**
 * Whether to repeat a page. A lead who is being asked as the lead gets no repeat. An assignee, or a member of another
 * pool, gets one only while on duty, or if they are in the rotation.
 */
function mayDisturb({ next, at }: AssignmentTransition, { to, pool, why }: Page, { teams }: PagingRun): boolean {
  if (next.escalation !== undefined && leadsOf(next.routing).includes(to)) return false;
  if (why === 'on-call' || why === 'named') return true;
  if (
    teams
      .get(next.search?.paging?.routing.pool ?? pool)
      ?.rotation()
      .includes(to)
  )
    return true;
  // Only a person's own pool knows their hours.
  const own = [teams.get(pool), ...teams.values()].find((team) => team?.members.some(({ id }) => id === to));
  const { isWorking = false, isOnCall = false } = own?.dutyAt(to, at) ?? {};
  return isWorking || isOnCall;
}
