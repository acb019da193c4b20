import type { AccountId, Instant } from '../../../base/shared/brand';
import { DAY_MS, MINUTE_MS } from '../../../base/shared/durations';
import type { Page, Paging } from '../../schema/assignment-schema';
import { leadsOf, type Offer, offerOf } from '../assignment';
import { chooseCandidate } from '../choose/route';
import { candidatesOf, IDLE, type Team, type Workers } from '../choose/team';
import { type AssignmentTransition, ask, emit, escalate, markRepeated, setSearch } from '../transition';

/**
 * An on-call question repeats and widens until someone answers. The search asks the layers and the fallback pool, as
 * for any work. Paging keeps each missed offer open, and adds the rest of the rotation before the lead.
 */

const MIN_GAP_MS = 5 * MINUTE_MS;
/** After this time, only the lead is asked again. */
const EVERYONE_MS = 120 * MINUTE_MS;
const LEAD_GAP_MS = 60 * MINUTE_MS;
/** Older records don't store the time to accept. */
const DEFAULT_MINUTES = 30;

type Teams = ReadonlyMap<string, Team>;

/** `beats` collects the people who were asked again, with the time of their next repeat. */
type PagingRun = { readonly teams: Teams; readonly workers: Workers; readonly beats: Map<AccountId, Instant> };

const setPaging = (t: AssignmentTransition, patch: Partial<Paging>): AssignmentTransition =>
  setSearch(t, { paging: t.next.search?.paging && { ...t.next.search.paging, ...patch } });

const acceptMs = ({ routing }: Pick<Paging, 'routing'>): number =>
  (routing.acceptMinutes ?? DEFAULT_MINUTES) * MINUTE_MS;

const gapMs = (paging: Paging): number => Math.max(MIN_GAP_MS, acceptMs(paging));

const until = (end: Instant, at: Instant): Instant | undefined => (at < end ? at : undefined);

/** Keeps an on-call offer open after its time to accept. */
export function keepAsking(t: AssignmentTransition, { to, round, why, at }: Offer): AssignmentTransition {
  const { routing, search } = t.next;
  if (routing === undefined || search === undefined) return t;
  const paging = search.paging ?? { since: t.at, routing, pages: [], widenAt: t.at };
  const repeatAt = until(paging.since + EVERYONE_MS, Math.max(t.at, at + MIN_GAP_MS));
  return setSearch(t, {
    paging: { ...paging, pages: [...paging.pages, { to, round, askedAt: at, why, pool: routing.pool, repeatAt }] },
  });
}

/** Asks everyone whose time has come. Returns the workers who were asked again too. */
export function advancePaging(
  before: AssignmentTransition,
  teams: Teams,
  workers: Workers,
): { transition: AssignmentTransition; workers: Workers } {
  const run: PagingRun = { teams, workers, beats: new Map() };
  const transition = [endPages, widen, repeatToLead, repeatPages].reduce((t, step) => {
    const { search, postponed } = t.next;
    return search?.paging === undefined || postponed !== undefined ? t : step(t, search.paging, run);
  }, beginWithLead(before));
  const repeated = [...run.beats].map(
    ([id, nextAt]) => [id, { ...(workers.get(id) ?? IDLE), beat: { at: before.at, nextAt } }] as const,
  );
  return { transition, workers: new Map(repeated) };
}

/** The lead is asked first if the people on call have declined, or can't be asked. */
function beginWithLead(t: AssignmentTransition): AssignmentTransition {
  const { routing, search } = t.next;
  const isAsked = t.events.some(({ type }) => type === 'assignment.escalated');
  if (!isAsked || !routing?.isOnCall || !search || search.paging || search.cause === 'hand-over') return t;
  // An old question isn't urgent again just because it goes to a stand-in.
  if (t.at - Math.max(search.since, search.change?.at ?? 0, search.waited?.until ?? 0) > DAY_MS) return t;
  return setSearch(t, { paging: { since: t.at, routing, pages: [], widenAt: t.at + acceptMs({ routing }) } });
}

/** Ends the pages of people who can no longer take the work, or who have a new offer for it. */
function endPages(t: AssignmentTransition, { pages }: Paging, { teams }: PagingRun): AssignmentTransition {
  const left = pages.filter(({ to, pool }) => {
    const member = teams.get(pool)?.members.find(({ id }) => id === to);
    return member?.isActive && member.isAssignable && !member.isAway && offerOf(t.next)?.to !== to;
  });
  return pages
    .filter((each) => !left.includes(each))
    .reduce((ended, { to }) => emit(ended, { type: 'assignment.page-ended', to }), setPaging(t, { pages: left }));
}

function widen(t: AssignmentTransition, paging: Paging, run: PagingRun): AssignmentTransition {
  const { search, escalation } = t.next;
  const { widenAt, since, pages, routing } = paging;
  if (search?.phase.type !== 'waiting' || widenAt === undefined || t.at < widenAt) return t;
  const end = since + EVERYONE_MS;
  const to = t.at < end ? nextInRotation(t, paging, run) : undefined;
  if (to === undefined) {
    const widest = setPaging(t, { widenAt: undefined });
    return escalation === undefined ? escalate(widest, { because: search.phase.obstacle }) : widest;
  }
  const added: Page = {
    to,
    round: t.sequence,
    askedAt: t.at,
    why: 'on-call',
    pool: routing.pool,
    repeatAt: until(end, t.at + gapMs(paging)),
  };
  const widened = setPaging(t, { pages: [...pages, added], widenAt: Math.min(end, t.at + acceptMs(paging)) });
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
  const { skills, excluded } = next.search?.demand ?? {};
  const candidates = candidatesOf(team, workers, next.item.id)
    .map((each) => ({ ...each, layer: team.rotation().indexOf(each.id) }))
    .filter(({ layer }) => layer !== -1);
  const request = {
    strategy: 'on-call',
    keepsCapacity: true,
    skills,
    excluded,
    asked,
    hiddenFrom: next.search?.hiddenFrom,
  } as const;
  return chooseCandidate(request, candidates, at).chosen?.id;
}

/** A repeat waits for the person's next one about other work, so that they get one message for all of it. */
function nextBeat({ at }: AssignmentTransition, person: AccountId, everyMs: number, { workers }: PagingRun): Instant {
  const beat = workers.get(person)?.beat;
  return beat === undefined || beat.at === at ? at : Math.min(beat.nextAt, beat.at + everyMs);
}

function repeatToLead(t: AssignmentTransition, paging: Paging, run: PagingRun): AssignmentTransition {
  const { escalation } = t.next;
  const { since, leadAt } = paging;
  if (escalation === undefined || t.at >= since + DAY_MS) return setPaging(t, { leadAt: undefined });
  const everyMs = t.at + gapMs(paging) < since + EVERYONE_MS ? gapMs(paging) : LEAD_GAP_MS;
  const again = setPaging(t, { leadAt: until(since + DAY_MS, t.at + everyMs) });
  if (t.events.some(({ type }) => type === 'assignment.escalated')) return again;
  if (leadAt === undefined || t.at < leadAt) return t;
  const beatAt = nextBeat(t, escalation.to, everyMs, run);
  if (t.at < beatAt) return setPaging(t, { leadAt: beatAt });
  run.beats.set(escalation.to, t.at + everyMs);
  return escalate(markRepeated(again, escalation.round), escalation);
}

const repeatPages = (t: AssignmentTransition, paging: Paging, run: PagingRun): AssignmentTransition =>
  paging.pages.reduce((asking, each) => repeatPage(asking, each, paging, run), t);

function repeatPage(t: AssignmentTransition, known: Page, paging: Paging, run: PagingRun): AssignmentTransition {
  const { to, round, repeatAt } = known;
  if (repeatAt === undefined || t.at < repeatAt) return t;
  const change = (patch: Partial<Page>): AssignmentTransition =>
    setPaging(t, {
      pages: t.next.search?.paging?.pages.map((each) => (each.to === to ? { ...each, ...patch } : each)),
    });
  const end = paging.since + EVERYONE_MS;
  if (t.at >= end || !mayDisturb(t, known, run)) return change({ repeatAt: undefined });
  const beatAt = nextBeat(t, to, gapMs(paging), run);
  if (t.at < beatAt) return change({ repeatAt: beatAt });

  run.beats.set(to, t.at + gapMs(paging));
  const { isBackup } = t.next.asks.find((each) => each.round === round) ?? {};
  const repeated = markRepeated(change({ round: t.sequence, repeatAt: until(end, t.at + gapMs(paging)) }), round);
  return emit(ask(repeated, 'offer', to, { isPage: true, isBackup }), { type: 'assignment.paged', to });
}

/** A lead is already asked as the lead, and a fallback pool without a rotation only during its working hours. */
function mayDisturb({ next, at }: AssignmentTransition, { to, pool, why }: Page, { teams }: PagingRun): boolean {
  if (next.escalation !== undefined && leadsOf(next.routing).includes(to)) return false;
  const { isWorking = false, isOnCall = false } = teams.get(pool)?.dutyAt(to, at) ?? {};
  return why === 'on-call' || isWorking || isOnCall;
}
