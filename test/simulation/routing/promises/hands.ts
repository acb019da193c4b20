import { ADMIN, handleOf, isAdmin } from '../../cast';
import type { SentClick } from '../../clicking';
import type { Day } from '../../day-log';
import { statusPromise } from '../../promises/clicks';
import { answersTo } from '../../slack-message';
import {
  brokenOf,
  inEachCase,
  LAG_MS,
  openOfferAfter,
  requestIn,
  sightsOf,
  type WorkCase,
  type WorkEvent,
  type WorkEvidence,
} from '../evidence';
import type { Edit } from '../log';
import { delegatesOf, mayHaveStandIn } from '../people';
import { ruleNamed } from '../rules';

/**
 * Checks that work is reassigned only at an authorized person's request, and that the person gets an accurate reply.
 */
export const handPromises = (work: WorkEvidence): string[] => [
  ...inEachCase(work, 'hands', (each) => [
    ...each.events.flatMap((event, index) => {
      const before = each.events.slice(0, index);
      return [
        ...answerPromises(event, before, work.day),
        ...commandPromises(event, before, work.day),
        ...brokenOf({
          'has no click, call or start of the work behind it':
            isCommand(event) && !hasAsked(work.day, each, event) && implicitAcceptBehind(each, event) === undefined,
          'has no choice in Jira behind it': event.type === 'overridden' && !wasChosen(each, event),
        }),
      ].map((text) => `entry ${event.sequence} (${event.type}) ${text}`);
    }),
    ...manualPromise(each, work.day),
    ...each.edits.flatMap((edit) => implicitAcceptPromise(each, edit, work.day)),
  ]),
  ...replyPromises(work),
];

function answerPromises({ type, because, by, who, at }: WorkEvent, before: readonly WorkEvent[], day: Day): string[] {
  if (type !== 'accepted' && because !== 'declined' && because !== 'timed-out') return [];
  if (because !== 'timed-out' && isStillAsked(by, before, day)) return [];
  if (type === 'accepted' && (wasPassedOver(by, before, day) || holdsUrgentWork(by, before, day))) return [];
  const offer = openOfferAfter(before);
  const extended = before.findLast((each) => each.type === 'extended' && each.sequence > (offer?.sequence ?? 0));
  return brokenOf({
    'is of a person who is not asked': offer?.outcome !== 'offered' || offer.to !== (by ?? who),
    'ends an offer early': because === 'timed-out' && at < ((extended ?? offer)?.until ?? 0),
  });
}

/** Everyone who was asked under an on-call rule can answer until the search ends, unless they have declined. */
function isStillAsked(person: string | undefined, before: readonly WorkEvent[], day: Day): boolean {
  const ends = ['requested', 'accepted', 'reassigned', 'overridden', 'released', 'closed', 'deferred'];
  const search = before.slice(before.findLastIndex(({ type }) => ends.includes(type)) + 1);
  const last = search.findLast(({ type, to, who }) => (to ?? who) === person && type !== 'escalated');
  const isOnCall = search.some(({ ruleName }) => ruleNamed(day, ruleName)?.strategy === 'on-call');
  return isOnCall && (last?.type === 'paged' || last?.because === 'timed-out');
}

/** The assignee of urgent work can accept it without being asked, such as by starting it, unless someone has already. */
function holdsUrgentWork(person: string | undefined, before: readonly WorkEvent[], day: Day): boolean {
  const taken = before.findLastIndex(
    ({ type, outcome }) =>
      ['accepted', 'reassigned', 'overridden', 'released'].includes(type) || outcome === 'assigned',
  );
  const { ruleName } = before.slice(taken + 1).findLast((each) => each.ruleName !== undefined) ?? {};
  return taken !== -1 && before[taken]?.to === person && ruleNamed(day, ruleName)?.strategy === 'on-call';
}

/** Until urgent work has a yes, one still counts from a person whose offer someone else has passed on, or overruled in Jira. */
function wasPassedOver(person: string | undefined, before: readonly WorkEvent[], day: Day): boolean {
  const ends = ['accepted', 'released', 'closed', 'deferred'];
  const unanswered = before.slice(before.findLastIndex(({ type }) => ends.includes(type)) + 1);
  return unanswered.some(({ type, by }, index) => {
    const earlier = unanswered.slice(0, index);
    const offer = openOfferAfter(earlier);
    const hadOffer = offer?.to === person && ruleNamed(day, offer?.ruleName)?.strategy === 'on-call';
    return (
      (type === 'requested' || type === 'overridden') &&
      by !== person &&
      (hadOffer || isStillAsked(person, earlier, day))
    );
  });
}

/** The transition with which the person accepted: one that they made after they were asked. */
export function implicitAcceptBehind({ edits, events }: WorkCase, event: WorkEvent): Edit | undefined {
  const { type, how, by, at, sequence } = event;
  if (type !== 'accepted' && how !== 'taken-over') return undefined;
  const before = events.slice(0, sequence - 1);
  const search = before.slice(before.findLastIndex((each) => each.type === 'requested') + 1);
  const asked = search.find(({ to, others }) => [to, ...(others ?? [])].includes(by));
  return asked && edits.find((edit) => edit.type === 'start' && edit.by === by && asked.at <= edit.at && edit.at <= at);
}

const SETTLES = ['accepted', 'reassigned', 'overridden', 'released', 'closed', 'withdrawn', 'deferred', 'requested'];

/**
 * A person who starts the work while they are asked has accepted it, even if the event is lost. Their offer doesn't run
 * out or move on, and no one is paged. An answer that was on its way, or another choice in Jira, can still come first.
 */
function implicitAcceptPromise({ edits, events }: WorkCase, edit: Edit, day: Day): string[] {
  const { type, by, at } = edit;
  const before = events.filter((event) => event.at < at);
  const offer = openOfferAfter(before);
  const isOffered = offer?.outcome === 'offered' && offer.to === by && at < (offer.until ?? 0);
  if (type !== 'start' || !(isOffered || isStillAsked(by, before, day))) return [];
  if (edits.some((other) => other !== edit && other.type !== 'create' && (other.choice || other.type === 'move')))
    return [];
  const next = events
    .slice(before.length)
    .find((event) => SETTLES.includes(event.type) || event.type === 'paged' || (event.who ?? event.to) === by);
  const isOverlooked = next?.type === 'paged' || ['timed-out', 'off-shift', 'away'].includes(next?.because ?? '');
  return next !== undefined && isOverlooked && next.at > at + LAG_MS
    ? [`${by} started it while they were asked, and entry ${next.sequence} (${next.type}) overlooks that`]
    : [];
}

const isCommand = ({ type, because, cause, by }: WorkEvent): boolean =>
  by !== undefined &&
  (type === 'accepted' ||
    type === 'reassigned' ||
    type === 'released' ||
    because === 'declined' ||
    cause === 'asked' ||
    cause === 'hand-over');

const wasChosen = ({ edits }: WorkCase, { to }: WorkEvent): boolean =>
  edits.some(({ choice }) => choice !== undefined && choice.to === to);

function hasAsked({ routing }: Day, { id, isAskedFor }: WorkCase, { by, at, token, cause }: WorkEvent): boolean {
  if (isAskedFor && cause === 'asked' && by === handleOf(ADMIN)) return true;
  if (token !== undefined) {
    return routing.calls.some(
      ({ write, sentAt }) => write.ticket === id && handleOf(String(write.body.person ?? ADMIN)) === by && sentAt <= at,
    );
  }
  return (
    routing.asked.some(({ handle, where, sentAt }) => handle === by && where?.id === id && sentAt <= at) ||
    routing.clicks.some(({ click, sentAt }) => click.handle === by && sentAt <= at)
  );
}

const namesPool = ({ type, outcome }: WorkEvent): boolean =>
  type === 'adopted' || (type === 'resolved' && outcome !== 'shadow');

function commandPromises(event: WorkEvent, before: readonly WorkEvent[], day: Day): string[] {
  const { type, how, from, by = '', cause, at } = event;
  const poolName = before.findLast(namesPool)?.poolName;
  const lead = day.routing.pools.find(({ name }) => name === poolName)?.lead;
  const isStandIn =
    lead !== undefined && delegatesOf(day, lead).includes(by) && mayHaveStandIn(day, lead, at - LAG_MS, at);
  const isInCharge = isAdmin(by) || lead === by || isStandIn;
  const progress = before.findLast((each) => ['started', 'stopped', 'closed', 'blocked'].includes(each.type));
  const isTaken = type === 'reassigned' && from !== undefined && progress?.type === 'started';
  const isSeized = isTaken && !isYesToUrgentWork(event, before, day);
  return brokenOf({
    'is by neither the lead nor an admin': (how === 'chosen' || (isSeized && how === 'taken-over')) && !isInCharge,
    'has no reason': (isSeized || (cause === 'hand-over' && by !== '')) && !hasReason(event, before),
  });
}

/** Whether Baton had looked for someone to say yes in place of the assignee, and this person has accepted. */
function isYesToUrgentWork({ to }: WorkEvent, before: readonly WorkEvent[], day: Day): boolean {
  const last = before.at(-1);
  return last?.type === 'accepted' && last.by === to && seeksYes(before, day);
}

function seeksYes(events: readonly WorkEvent[], day: Day): boolean {
  const request = requestIn(events);
  const isForOnCall = events
    .slice(request?.sequence)
    .some(({ ruleName }) => ruleNamed(day, ruleName)?.strategy === 'on-call');
  return isForOnCall && (request?.cause === 'urgent' || request?.cause === 'reopened');
}

/** Work that now belongs to another pool is handed over with one click, and the edit is the reason. */
function hasReason(event: WorkEvent, before: readonly WorkEvent[]): boolean {
  const request = requestIn([...before, event]);
  const followsEdit = request?.cause === 'hand-over' && request.change !== undefined;
  // Baton gives the reason itself when it asks a colleague to take over from someone who is off duty.
  const isRelief = request?.cause === 'unattended' && event.how === 'accepted';
  // An assignee who is asked for a yes can decline it like any offer.
  const decline = before.find(({ sequence }) => sequence + 1 === request?.sequence);
  const isDeclined = event === request && decline?.because === 'declined' && decline.at === event.at;
  return (
    event.reason !== undefined ||
    isRelief ||
    isDeclined ||
    (followsEdit && (event === request || event.how === 'accepted'))
  );
}

/** The latest manual assignment in Jira is kept, unless a later event calls for routing. */
function manualPromise(each: WorkCase, day: Day): string[] {
  const { edits, events, shown } = each;
  const edit = edits.findLast(({ choice }) => choice !== undefined);
  const assignee = shown?.assignee && handleOf(shown.assignee);
  if (shown === undefined || edit === undefined || edit.choice?.to === assignee) return [];
  // A workflow that assigns the person who starts the work is no choice against the rules.
  if (events.some((event) => implicitAcceptBehind(each, event) === edit)) return [];
  const hasArrived = edits.some(({ type, at }) => at > edit.at && (type === 'move' || type === 'reopen'));
  if (hasArrived || events.some((event) => event.at >= edit.at && mayReplace(event, edit, each, day))) return [];
  return [`a person chose ${edit.choice?.to ?? 'no one'} in Jira, and the assignee is ${assignee ?? 'no one'}`];
}

function mayReplace(event: WorkEvent, { at, choice }: Edit, each: WorkCase, day: Day): boolean {
  const { type, cause, ruleName } = event;
  if (type === 'accepted' && requestIn(each.events.slice(0, event.sequence))?.cause === 'unattended') return true;
  if (type === 'accepted' && seeksYes(each.events.slice(0, event.sequence), day)) return true;
  // Work without an assignee is offered once it is for the person on call, but goes to no one who hasn't accepted.
  const since = each.events.slice(0, event.sequence).filter((earlier) => earlier.at >= at);
  const wasForOnCall = since.some((earlier) => ruleNamed(day, earlier.ruleName)?.strategy === 'on-call');
  if (type === 'accepted' && choice?.to === undefined && wasForOnCall) return true;
  if (cause === 'holder-gone') return sightsOf(day, each, choice?.to ?? '', at - LAG_MS, event.at).includes(false);
  const rule = day.routing.spaces.flatMap(({ rules }) => rules).find(({ name }) => name === ruleName);
  return rule?.takesBack === true || (isCommand(event) && ['requested', 'reassigned', 'released'].includes(type));
}

function replyPromises({ day, acceptances, schedules }: WorkEvidence): string[] {
  const hasAccepted = (who: string) => acceptances.some(({ by }) => by === who);
  return day.routing.clicks.flatMap((sent) => {
    const { click, operation } = sent;
    const own = acceptances.filter(
      ({ record }) => click.on.token?.startsWith('bdl-') || click.on.token?.startsWith(record),
    );
    const isTrue =
      click.action === 'accept-swap'
        ? [...schedules.values()].flat().some(({ swap, by }) => swap?.status === 'accepted' && by === click.handle)
        : own.some(({ by }) => by === click.handle);
    const lies = [
      ...operation.replies.filter((text) => text.startsWith('You accepted') && !isTrue),
      ...(hasAccepted(click.handle) ? [] : confirmationsOf(day, sent)),
    ];
    return [...statusPromise(sent), ...lies.map((text) => `told "${text}", which is not true`)].map(
      (text) => `hands: ${operation.name}: ${text}`,
    );
  });
}

/** Returns the confirmations of an acceptance, which a later invocation sends after checking it. */
export const confirmationsOf = ({ stage }: Day, { click, sentAt }: SentClick): readonly string[] =>
  answersTo(stage.sandbox, click.on.team, click.handle).flatMap(({ text, postedAt }) =>
    postedAt >= sentAt && /^You accepted ([A-Z]+-\d|\d|a work)/.test(text) ? [text] : [],
  );
