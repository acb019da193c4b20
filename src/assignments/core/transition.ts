import type { AccountId, Instant } from '../../base/shared/brand';
import type { Ask, Assignment, Holder, HolderSearch, Withdrawal } from '../schema/assignment-schema';
import type { AssignmentEvent } from '../schema/event-schema';
import {
  hasPendingWrite,
  isAsking,
  isAwaited,
  isStopped,
  leadsOf,
  pageFor,
  standingEscalationsOf,
  waitsForOthers,
} from './assignment';
import { isUnanswered } from './urgent/state';

/**
 * The building blocks for changing an assignment. Each takes a transition and returns a new one, and stores nothing. A
 * message is added with `ask`, and is identified by its `round`: the number of the event that is emitted next.
 *
 * There are three ways to end a search without a new holder:
 * - `endSearch` only clears it, with any question to the lead. The caller emits the event.
 * - `endSearchKeepingHolder` also has the holder rechecked, and emits an event if someone was being asked.
 * - `withdraw` has them rechecked too, but always emits an event, and stores the reason in `withdrawn`.
 */

/** `sequence` is the number of the next event. */
export type AssignmentCommandTime = { readonly at: Instant; readonly sequence: number };

/** An assignment while it is being changed, with the events so far. */
export type AssignmentTransition = AssignmentCommandTime & {
  readonly next: Assignment;
  readonly events: readonly AssignmentEvent[];
};

type Rejection = Omit<Extract<AssignmentEvent, { type: 'assignment.rejected' }>, 'type'>;

/** How many rounds of asks are kept. Older ones ended long ago, and their messages are no longer updated. */
const KEPT_ROUNDS = 10;
/** How many of the assignees that Baton set out to write are kept, to recognize a write that takes effect late. */
const KEPT_TARGETS = 10;

export const begin = (next: Assignment, now: AssignmentCommandTime): AssignmentTransition => ({
  ...now,
  next,
  events: [],
});

export const set = (transition: AssignmentTransition, patch: Partial<Assignment>): AssignmentTransition => ({
  ...transition,
  next: { ...transition.next, ...patch },
});

export const emit = (transition: AssignmentTransition, event: AssignmentEvent): AssignmentTransition => ({
  ...transition,
  sequence: transition.sequence + 1,
  events: [...transition.events, event],
});

export function setSearch(transition: AssignmentTransition, patch: Partial<HolderSearch>): AssignmentTransition {
  const search = transition.next.search && { ...transition.next.search, ...patch };
  const hasLeftItsPool = (search?.isFallback || search?.isPoolChosen) && search.pool === undefined;
  return set(transition, {
    search: hasLeftItsPool ? { ...search, isFallback: undefined, isPoolChosen: undefined } : search,
  });
}

export const setAttention = (transition: AssignmentTransition, patch: Assignment['attention']): AssignmentTransition =>
  set(transition, { attention: { ...transition.next.attention, ...patch } });

/** The earliest round that a new message of this stored assignment can have. */
export const nextRoundOf = (stored: { readonly sequence: number }): number => stored.sequence + 1;

/** Adds a message, using the next event's sequence number as its round. */
export function ask(
  transition: AssignmentTransition,
  kind: Ask['kind'],
  to: AccountId,
  more: Pick<Ask, 'bundle' | 'isPage' | 'isBackup'> = {},
): AssignmentTransition {
  const isUrgent = kind === 'offer' && isUnanswered(transition.next);
  const asks = [
    ...transition.next.asks,
    { kind, round: transition.sequence, to, ...more, ...(isUrgent && { isUrgent }) },
  ];
  return set(transition, { asks: dropOldAsks(asks, transition.next) });
}

function dropOldAsks(asks: readonly Ask[], assignment: Assignment): readonly Ask[] {
  const { search } = assignment;
  const latestRounds = [...new Set(asks.map(({ round }) => round))].slice(-KEPT_ROUNDS);
  const keptRounds = [...latestRounds, ...standingEscalationsOf(assignment).map(({ round }) => round)];
  // Repeated questions use up rounds quickly, but a person's latest two messages may still have buttons to remove.
  const hasRepeats = search?.paging !== undefined || asks.some(({ isPage, isRepeated }) => isPage ?? isRepeated);
  const latestTwoLike = (message: Ask): readonly Ask[] =>
    asks.filter(({ to, kind }) => to === message.to && kind === message.kind).slice(-2);
  return asks.filter(
    (message) => keptRounds.includes(message.round) || (hasRepeats && latestTwoLike(message).includes(message)),
  );
}

/** Marks the person's asks that were open in `before` and have ended since. */
export function markAnswered(
  transition: AssignmentTransition,
  before: Assignment,
  person: AccountId,
): AssignmentTransition {
  const { next } = transition;
  const hasEnded = (message: Ask): boolean =>
    message.to === person && isAwaited(before, message) && !isAwaited(next, message);
  return next.asks.some(hasEnded) ? patchAsks(transition, hasEnded, { isAnswered: true }) : transition;
}

export const markAccepted = (transition: AssignmentTransition, round: number | undefined): AssignmentTransition =>
  patchAsks(transition, (message) => message.kind === 'offer' && message.round === round, { isAccepted: true });

export const markRepeated = (transition: AssignmentTransition, round: number): AssignmentTransition =>
  patchAsks(transition, (message) => message.round === round, { isRepeated: true });

export const markTimedOut = (transition: AssignmentTransition, round: number): AssignmentTransition =>
  patchAsks(transition, (message) => message.round === round, { isTimedOut: true });

function patchAsks(
  transition: AssignmentTransition,
  applies: (message: Ask) => boolean,
  patch: Partial<Ask>,
): AssignmentTransition {
  const asks = transition.next.asks.map((message) => (applies(message) ? { ...message, ...patch } : message));
  return set(transition, { asks });
}

/** The reasons for passing the work on outlast their search, until the work item changes hands or is routed again. */
export function endSearch(transition: AssignmentTransition): AssignmentTransition {
  const reasons = transition.next.search && transition.next.reasons;
  return set(transition, {
    search: undefined,
    escalation: undefined,
    released: undefined,
    withdrawn: undefined,
    reasons,
  });
}

/** A reason always comes with its author. Only in format 1 and earlier, the author is unknown. */
type AuthoredReason =
  { readonly reason?: undefined } | { readonly reason: string; readonly writtenBy: AccountId | undefined };

export const authoredReason = (reason: string | undefined, writtenBy: AccountId | undefined): AuthoredReason =>
  reason === undefined ? {} : { reason, writtenBy };

/** Has the router check whether the work is urgent, and so needs a new yes. Waiting work is checked when it resumes. */
export const markMayNeedYes = (transition: AssignmentTransition): AssignmentTransition =>
  isStopped(transition.next) || waitsForOthers(transition.next) ? transition : set(transition, { mayNeedYes: true });

const ARRIVALS: readonly HolderSearch['cause'][] = ['created', 'reopened', 'moved'];
const KEEPING_HOLDER: readonly HolderSearch['cause'][] = ['hand-over', 'changed', 'unattended', 'urgent'];

/** A search that a person or the work item's arrival has caused. A holder who passes the work on takes back their yes. */
function noteRequest(
  transition: AssignmentTransition,
  { cause, by }: Pick<HolderSearch, 'cause' | 'by'>,
): AssignmentTransition {
  const { holder } = transition.next;
  if (ARRIVALS.includes(cause)) return markMayNeedYes(transition);
  if (by === undefined) return transition;
  return markMayNeedYes(by === holder?.id ? set(transition, { holder: { ...holder, yes: undefined } }) : transition);
}

/** Replaces any search with a new one, which skips the people in `asked`. */
export function startSearch(
  transition: AssignmentTransition,
  request: Pick<HolderSearch, 'cause' | 'by' | 'pool' | 'to' | 'change'> & AuthoredReason,
  asked: readonly AccountId[] = [],
): AssignmentTransition {
  // A person who is chosen by name is asked, even if they declined or missed an earlier offer.
  const skipped = asked.filter((id) => id !== request.to);
  const missed = transition.next.search?.missed?.filter((id) => skipped.includes(id));
  const noted = noteRequest(transition, request);
  // An `unattended` search relieves an off-duty holder. Clearing `handled` lets it start again if this one fails.
  const replacesRelief = transition.next.search?.cause === 'unattended' && request.cause !== 'unattended';
  const ended = endSearch(KEEPING_HOLDER.includes(request.cause) ? rememberRule(noted) : noted);
  // Urgent work that someone has assigned by hand goes on to ask for a yes, as part of the same question.
  const asksForYes = request.cause === 'urgent' && request.change === undefined;
  const started = set(ended, {
    asked: skipped,
    reasons: (asksForYes ? transition : ended).next.reasons,
    urgent: transition.next.urgent ?? urgencyUntilRead(transition.next, request),
    attention: replacesRelief ? { ...transition.next.attention, handled: undefined } : transition.next.attention,
    search: {
      ...request,
      missed,
      leadDueAt: leadDueAtOf(transition.next),
      since: transition.at,
      phase: { type: 'due' },
    },
  });
  return emit(started, { type: 'assignment.requested', key: transition.next.item.key, ...request });
}

/**
 * On-call work has no state between its reopening and the router's next read, and held work has none until its first.
 * If it needs a person meanwhile, it counts as unanswered, or that read would leave it quiet.
 */
function urgencyUntilRead(
  { routing }: Assignment,
  { cause, to }: Pick<HolderSearch, 'cause' | 'to'>,
): Assignment['urgent'] {
  const needsPersonOnCall = routing?.isOnCall && cause !== 'hand-over' && cause !== 'unattended' && to === undefined;
  return needsPersonOnCall ? { state: 'unanswered' } : undefined;
}

/** When the lead is to hear that the work item waits, unless they have heard already. */
export function leadDueAtOf({ search, escalation }: Pick<Assignment, 'search' | 'escalation'>): Instant | undefined {
  if (escalation !== undefined) return undefined;
  return search?.phase.type === 'waiting' ? search.phase.escalateAt : search?.leadDueAt;
}

/** A hand-over can overwrite `routing`, so the holder's rule is saved in `heldUnder` for `restoreRule`. */
function rememberRule(transition: AssignmentTransition): AssignmentTransition {
  const { holder, routing, explainedAt } = transition.next;
  if (holder === undefined || routing === undefined) return transition;
  return set(transition, { holder: { ...holder, heldUnder: holder.heldUnder ?? { routing, explainedAt } } });
}

/** A hand-over that ends without a new holder leaves the work item under its former rule, pool and lead. */
export function restoreRule(transition: AssignmentTransition): AssignmentTransition {
  const { holder, search } = transition.next;
  if (holder?.heldUnder === undefined || search !== undefined) return transition;
  const { routing, explainedAt } = holder.heldUnder;
  return set(transition, { routing, explainedAt, holder: { ...holder, heldUnder: undefined } });
}

const UNANSWERED: readonly Rejection['because'][] = ['timed-out', 'away'];

/**
 * Adds the person to `asked`, the people whom the search skips, and continues the search. If they timed out or are
 * away, they also join `missed`, the people who may be asked again if no one accepts.
 */
export function reject(transition: AssignmentTransition, rejection: Rejection): AssignmentTransition {
  const paging = transition.next.search?.paging;
  const asked = [...new Set([...transition.next.asked, rejection.who])];
  const others = transition.next.search?.missed?.filter((id) => id !== rejection.who);
  const missed = UNANSWERED.includes(rejection.because) ? [...(others ?? []), rejection.who] : others;
  // A page is an on-call offer that stays open beside the current offer, so ending it leaves that offer alone.
  const change: Partial<HolderSearch> =
    paging && pageFor(transition.next, rejection.who)
      ? { paging: { ...paging, pages: paging.pages.filter(({ to }) => to !== rejection.who) } }
      : { phase: { type: 'due' } };
  return emit(setSearch(set(transition, { asked }), { ...change, missed }), {
    type: 'assignment.rejected',
    ...rejection,
  });
}

/** Makes Jira's assignee the holder, so that Baton has nothing to write. */
export function adoptJiraAssignee(transition: AssignmentTransition, by?: AccountId): AssignmentTransition {
  const { item, holder: former } = transition.next;
  const { assignee: id } = item;
  const kept = former?.yes !== undefined && former.id === id && { yes: former.yes };
  return set(transition, { write: undefined, holder: id && { id, since: transition.at, how: 'jira', by, ...kept } });
}

/** Makes the router read Jira and check that the holder of routed work can keep it. */
export function recheckHolder(transition: AssignmentTransition): AssignmentTransition {
  const { holder, routing, unread = {} } = transition.next;
  return holder === undefined || routing === undefined ? transition : set(transition, { unread });
}

/** Ends the search without a new holder. An open question needs an event, or its message would keep its buttons. */
export const endSearchKeepingHolder = (transition: AssignmentTransition): AssignmentTransition =>
  isAsking(transition.next)
    ? emit(dropSearch(transition), { type: 'assignment.withdrawn', because: 'kept' })
    : dropSearch(transition);

/** The current holder is rechecked, because checks pause during a search. */
function dropSearch(transition: AssignmentTransition): AssignmentTransition {
  const ended = endSearch(
    transition.next.holder === undefined && !hasPendingWrite(transition.next)
      ? adoptJiraAssignee(transition)
      : transition,
  );
  return transition.next.search === undefined ? ended : recheckHolder(ended);
}

export const withdraw = (
  transition: AssignmentTransition,
  because: Withdrawal,
  formerHolder?: AccountId,
): AssignmentTransition =>
  emit(set(dropSearch(transition), { withdrawn: because }), { type: 'assignment.withdrawn', because, formerHolder });

/** Sets or removes the holder, and records a pending write to Jira. Every assignee write starts here. */
export function setHolderWithPendingWrite(
  transition: AssignmentTransition,
  holder: Holder | undefined,
): AssignmentTransition {
  const { item, write, holder: former, targets = [] } = transition.next;
  // An earlier write may have reached Jira even though Baton never saw the response.
  const unconfirmed = hasPendingWrite(transition.next) ? [...(write?.replaces ?? []), former?.id ?? null] : [];
  const target = holder?.id ?? null;
  return set(transition, {
    holder,
    write: { status: 'owed', since: transition.at, replaces: [...new Set([item.assignee ?? null, ...unconfirmed])] },
    targets: [...targets.filter((id) => id !== target), target].slice(-KEPT_TARGETS),
  });
}

/** Ends the search with a new holder, who is yet to be written to Jira. */
export function assignHolder(
  transition: AssignmentTransition,
  holder: Omit<Holder, 'since'>,
  reason: AuthoredReason = {},
): AssignmentTransition {
  const former = transition.next.holder;
  const gotNoOffer = transition.next.asks.some(({ kind, round }) => kind === 'assigned' && round === holder.round);
  const brief = gotNoOffer ? (transition.next.search?.demand?.brief ?? former?.brief) : undefined;
  // A holder who is chosen again has lost nothing.
  const yes = former?.id === holder.id ? former.yes : undefined;
  const ended = markAnswered(markAccepted(endSearch(transition), holder.round), transition.next, holder.id);
  const { id: to, how, by } = holder;
  const from = former?.id === to ? undefined : former?.id;
  const assigned = setHolderWithPendingWrite(ended, { ...holder, from, since: transition.at, brief, yes });
  if (from === undefined && by === undefined) return assigned;
  // An off-duty holder is told with an ask, not a notice: a whole shift's work can move, and asks can form a list.
  const isRelieved = from !== undefined && how === 'automatic' && transition.next.search?.cause === 'unattended';
  return emit(isRelieved ? ask(assigned, 'relieved', from) : assigned, {
    type: 'assignment.reassigned',
    from,
    to,
    how,
    by,
    ...reason,
  });
}

/** Asks the lead, or all of their stand-ins, in one round. The first answer settles it for everyone. */
export function askLeads(transition: AssignmentTransition, kind: Ask['kind']): AssignmentTransition {
  const leads = leadsOf(transition.next.routing);
  const standing = kind === 'escalation' ? standingEscalationsOf(transition.next) : [];
  const replaced = standing.filter(({ to }) => leads.includes(to));
  const marked = patchAsks(transition, (message) => replaced.includes(message), { isRepeated: true });
  return leads.reduce((asking, to) => ask(asking, kind, to), marked);
}

/** Asks the lead to choose an assignee. */
export function escalate(
  transition: AssignmentTransition,
  question: Omit<NonNullable<Assignment['escalation']>, 'round' | 'to'>,
): AssignmentTransition {
  const { routing } = transition.next;
  const [to, ...others] = leadsOf(routing);
  if (to === undefined) return transition;
  const escalation = { ...question, to, round: transition.sequence };
  return emit(set(askLeads(transition, 'escalation'), { escalation }), {
    type: 'assignment.escalated',
    ...escalation,
    standsInFor: routing?.standIns && routing.lead,
    others: others.length === 0 ? undefined : others,
  });
}
