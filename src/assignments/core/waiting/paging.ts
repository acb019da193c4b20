import type { AccountId, Instant } from '../../../base/shared/brand';
import { DAY_MS, MINUTE_MS } from '../../../base/shared/durations';
import type { Page, Paging } from '../../schema/assignment-schema';
import { leadsOf, type Offer, offerOf } from '../assignment';
import { chooseCandidate } from '../choose/route';
import { candidatesOf, IDLE, type Team, type Workers } from '../choose/team';
import { type AssignmentTransition, ask, emit, escalate, markRepeated, setSearch } from '../transition';

/**
 * Paging repeats an on-call question, and asks more people, until someone answers. The ordinary search asks those on
 * call and the fallback pool. Paging keeps each missed offer open as a "page", and then "widens": it adds one more
 * person of the rotation after each time to accept, and finally the lead. All repeats end after a day.
 *
 * There are three timers, each unset when nothing more is due: `widenAt` adds the next person, a page's `repeatAt` asks
 * its person again, and `leadAt` repeats the `escalation`, which is the open question to the lead.
 */

const MIN_GAP_MS = 5 * MINUTE_MS;
/** After this time, only the lead is asked again. */
const PAGE_EVERYONE_MS = 120 * MINUTE_MS;
const LEAD_GAP_MS = 60 * MINUTE_MS;
/** Older records don't store the time to accept. */
const DEFAULT_ACCEPT_MINUTES = 30;

type Teams = ReadonlyMap<string, Team>;

/** `beats` collects the people who were asked again, with the time of their next repeat. */
type PagingRun = { readonly teams: Teams; readonly workers: Workers; readonly beats: Map<AccountId, Instant> };

/** Asks everyone whose time has come. Also returns the workers who got a repeat, with its time as their `beat`. */
export function advancePaging(
  before: AssignmentTransition,
  teams: Teams,
  workers: Workers,
): { transition: AssignmentTransition; workers: Workers } {
  const run: PagingRun = { teams, workers, beats: new Map() };
  const transition = [endPages, widen, repeatToLead, repeatPages].reduce((current, step) => {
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
  const paging = search.paging ?? { since: transition.at, routing, pages: [], widenAt: transition.at };
  const repeatAt = ifBefore(paging.since + PAGE_EVERYONE_MS, Math.max(transition.at, at + MIN_GAP_MS));
  return setSearch(transition, {
    paging: { ...paging, pages: [...paging.pages, { to, round, askedAt: at, why, pool: routing.pool, repeatAt }] },
  });
}

const setPaging = (transition: AssignmentTransition, patch: Partial<Paging>): AssignmentTransition =>
  setSearch(transition, { paging: transition.next.search?.paging && { ...transition.next.search.paging, ...patch } });

const acceptMs = ({ routing }: Pick<Paging, 'routing'>): number =>
  (routing.acceptMinutes ?? DEFAULT_ACCEPT_MINUTES) * MINUTE_MS;

const repeatGapMs = (paging: Paging): number => Math.max(MIN_GAP_MS, acceptMs(paging));

const ifBefore = (end: Instant, at: Instant): Instant | undefined => (at < end ? at : undefined);

/** Paging also begins without a missed offer, when the lead is asked because those on call declined or are out. */
function beginWithLead(transition: AssignmentTransition): AssignmentTransition {
  const { routing, search } = transition.next;
  const isLeadJustAsked = transition.events.some(({ type }) => type === 'assignment.escalated');
  if (!isLeadJustAsked || !routing?.isOnCall || !search || search.paging || search.cause === 'hand-over')
    return transition;
  // An old question isn't urgent again just because it goes to a stand-in.
  if (transition.at - Math.max(search.since, search.change?.at ?? 0, search.waited?.until ?? 0) > DAY_MS)
    return transition;
  return setSearch(transition, {
    paging: { since: transition.at, routing, pages: [], widenAt: transition.at + acceptMs({ routing }) },
  });
}

/** Ends the pages of people who can no longer take the work, or who have a new offer for it. */
function endPages(transition: AssignmentTransition, { pages }: Paging, { teams }: PagingRun): AssignmentTransition {
  const remaining = pages.filter(({ to, pool }) => {
    const member = teams.get(pool)?.members.find(({ id }) => id === to);
    return member?.isActive && member.isAssignable && !member.isAway && offerOf(transition.next)?.to !== to;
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
  });
}

/** The next person who could take the work if they were on call. Outside the rotation's hours, no one is woken. */
function nextInRotation(
  { next, at }: AssignmentTransition,
  { routing, pages }: Paging,
  { teams, workers }: PagingRun,
): AccountId | undefined {
  const team = teams.get(routing.pool);
  if (!team?.members.some(({ layer }) => layer !== undefined)) return undefined;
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
  const isOver = Math.min(leadAt ?? transition.at, transition.at) >= since + DAY_MS;
  if (escalation === undefined || isOver) return setPaging(transition, { leadAt: undefined });
  const everyMs = transition.at + repeatGapMs(paging) < since + PAGE_EVERYONE_MS ? repeatGapMs(paging) : LEAD_GAP_MS;
  const rescheduled = setPaging(transition, { leadAt: ifBefore(since + DAY_MS, transition.at + everyMs) });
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
 * Whether to repeat a page. A lead who is being asked as the lead gets no repeat. A person who wasn't chosen as on
 * call, such as in a fallback pool without a rotation, gets one only while on duty.
 */
function mayDisturb({ next, at }: AssignmentTransition, { to, pool, why }: Page, { teams }: PagingRun): boolean {
  if (next.escalation !== undefined && leadsOf(next.routing).includes(to)) return false;
  const { isWorking = false, isOnCall = false } = teams.get(pool)?.dutyAt(to, at) ?? {};
  return why === 'on-call' || isWorking || isOnCall;
}
