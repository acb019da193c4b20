import type { AccountId, Instant } from '../../base/shared/brand';
import type { Ask, Assignment, Holder, HolderSearch, Withdrawal } from '../schema/assignment-schema';
import type { AssignmentEvent } from '../schema/event-schema';
import { hasPendingWrite, isAsking, isAwaited, leadsOf, pageFor } from './assignment';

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
const KEPT_TARGETS = 10;

export const begin = (next: Assignment, now: AssignmentCommandTime): AssignmentTransition => ({
  ...now,
  next,
  events: [],
});

export const set = (t: AssignmentTransition, patch: Partial<Assignment>): AssignmentTransition => ({
  ...t,
  next: { ...t.next, ...patch },
});

export const emit = (t: AssignmentTransition, event: AssignmentEvent): AssignmentTransition => ({
  ...t,
  sequence: t.sequence + 1,
  events: [...t.events, event],
});

export const setSearch = (t: AssignmentTransition, patch: Partial<HolderSearch>): AssignmentTransition =>
  set(t, { search: t.next.search && { ...t.next.search, ...patch } });

export const setAttention = (t: AssignmentTransition, patch: Assignment['attention']): AssignmentTransition =>
  set(t, { attention: { ...t.next.attention, ...patch } });

/** Adds a message, using the next event's sequence number as its round. */
export function ask(
  t: AssignmentTransition,
  kind: Ask['kind'],
  to: AccountId,
  more: Pick<Ask, 'bundle' | 'isPage' | 'isBackup'> = {},
): AssignmentTransition {
  const all = [...t.next.asks, { kind, round: t.sequence, to, ...more }];
  const kept = [...new Set(all.map(({ round }) => round))].slice(-KEPT_ROUNDS);
  // Repeats use up rounds quickly, but a person's latest two messages may still have buttons to remove.
  const isPaged = t.next.search?.paging !== undefined || all.some(({ isPage, isRepeated }) => isPage ?? isRepeated);
  const isRecent = (one: Ask): boolean =>
    all
      .filter((each) => each.to === one.to && each.kind === one.kind)
      .slice(-2)
      .includes(one);
  return set(t, { asks: all.filter((each) => kept.includes(each.round) || (isPaged && isRecent(each))) });
}

/** Marks the person's asks that were open in `before` and have ended since. */
export function markAnswered(t: AssignmentTransition, before: Assignment, person: AccountId): AssignmentTransition {
  const hasEnded = (each: Ask): boolean => each.to === person && isAwaited(before, each) && !isAwaited(t.next, each);
  if (!t.next.asks.some(hasEnded)) return t;
  return set(t, { asks: t.next.asks.map((each) => (hasEnded(each) ? { ...each, isAnswered: true } : each)) });
}

function markAccepted(t: AssignmentTransition, round: number | undefined): AssignmentTransition {
  const isAccepted = (each: Ask): boolean => each.kind === 'offer' && each.round === round;
  return set(t, { asks: t.next.asks.map((each) => (isAccepted(each) ? { ...each, isAccepted: true } : each)) });
}

export const markRepeated = (t: AssignmentTransition, round: number): AssignmentTransition =>
  set(t, { asks: t.next.asks.map((each) => (each.round === round ? { ...each, isRepeated: true } : each)) });

export const endSearch = (t: AssignmentTransition): AssignmentTransition =>
  set(t, { search: undefined, escalation: undefined, released: undefined, withdrawn: undefined });

/** A reason always comes with its author. The author is unknown only if the reason comes from an older record. */
type AuthoredReason =
  | { readonly reason?: undefined }
  | { readonly reason: string; readonly writtenBy: AccountId | undefined };

export const authoredReason = (reason: string | undefined, writtenBy: AccountId | undefined): AuthoredReason =>
  reason === undefined ? {} : { reason, writtenBy };

export function startSearch(
  t: AssignmentTransition,
  wish: Pick<HolderSearch, 'cause' | 'by' | 'pool' | 'to' | 'change'> & AuthoredReason,
  asked: readonly AccountId[] = [],
): AssignmentTransition {
  // A person who is chosen by name is asked, even if they declined or missed an earlier offer.
  const others = asked.filter((id) => id !== wish.to);
  const missed = t.next.search?.missed?.filter((id) => others.includes(id));
  const isHandOver = wish.cause === 'hand-over' || wish.cause === 'changed' || wish.cause === 'unattended';
  // If the search that replaces it fails, the work is unattended again.
  const dropsRelief = t.next.search?.cause === 'unattended' && wish.cause !== 'unattended';
  const started = set(endSearch(isHandOver ? keepRule(t) : t), {
    asked: others,
    attention: dropsRelief ? { ...t.next.attention, handled: undefined } : t.next.attention,
    search: { ...wish, missed, since: t.at, phase: { type: 'due' } },
  });
  return emit(started, { type: 'assignment.requested', key: t.next.item.key, ...wish });
}

function keepRule(t: AssignmentTransition): AssignmentTransition {
  const { holder, routing, explainedAt } = t.next;
  if (holder === undefined || routing === undefined) return t;
  return set(t, { holder: { ...holder, heldUnder: holder.heldUnder ?? { routing, explainedAt } } });
}

/** A hand-over that ends without a new holder leaves the work item under its former rule, pool and lead. */
export function restoreRule(t: AssignmentTransition): AssignmentTransition {
  const { holder, search } = t.next;
  if (holder?.heldUnder === undefined || search !== undefined) return t;
  const { routing, explainedAt } = holder.heldUnder;
  return set(t, { routing, explainedAt, holder: { ...holder, heldUnder: undefined } });
}

const UNANSWERED: readonly Rejection['because'][] = ['timed-out', 'away'];

/** Excludes the person for the rest of this round, and continues the search. */
export function reject(t: AssignmentTransition, rejection: Rejection): AssignmentTransition {
  const paging = t.next.search?.paging;
  const asked = [...new Set([...t.next.asked, rejection.who])];
  const others = t.next.search?.missed?.filter((id) => id !== rejection.who);
  const missed = UNANSWERED.includes(rejection.because) ? [...(others ?? []), rejection.who] : others;
  // A person who is only paged doesn't end a colleague's offer.
  const change: Partial<HolderSearch> =
    paging && pageFor(t.next, rejection.who)
      ? { paging: { ...paging, pages: paging.pages.filter(({ to }) => to !== rejection.who) } }
      : { phase: { type: 'due' } };
  return emit(setSearch(set(t, { asked }), { ...change, missed }), {
    type: 'assignment.rejected',
    ...rejection,
  });
}

/** Makes Jira's assignee the holder, so that Baton has nothing to write. */
export function adoptJiraAssignee(t: AssignmentTransition, by?: AccountId): AssignmentTransition {
  const { assignee: id } = t.next.item;
  return set(t, { write: undefined, holder: id && { id, since: t.at, how: 'jira', by } });
}

/** Makes the router read Jira and check that the holder of routed work can keep it. */
export function recheckHolder(t: AssignmentTransition): AssignmentTransition {
  const { holder, routing, unread = {} } = t.next;
  return holder === undefined || routing === undefined ? t : set(t, { unread });
}

/** Ends the search without a new holder. An open question needs an event, or its message would keep its buttons. */
export const endSearchKeepingHolder = (t: AssignmentTransition): AssignmentTransition =>
  isAsking(t.next) ? emit(dropSearch(t), { type: 'assignment.withdrawn', because: 'kept' }) : dropSearch(t);

/** The current holder is rechecked, because checks pause during a search. */
function dropSearch(t: AssignmentTransition): AssignmentTransition {
  const ended = endSearch(t.next.holder === undefined && !hasPendingWrite(t.next) ? adoptJiraAssignee(t) : t);
  return t.next.search === undefined ? ended : recheckHolder(ended);
}

export const withdraw = (
  t: AssignmentTransition,
  because: Withdrawal,
  formerHolder?: AccountId,
): AssignmentTransition =>
  emit(set(dropSearch(t), { withdrawn: because }), { type: 'assignment.withdrawn', because, formerHolder });

/** Sets or removes the holder, and records a pending write to Jira. Every assignee write starts here. */
export function setHolderWithPendingWrite(t: AssignmentTransition, holder: Holder | undefined): AssignmentTransition {
  const { item, write, holder: former, targets = [] } = t.next;
  // An earlier write may have reached Jira even though Baton never saw the response.
  const unconfirmed = hasPendingWrite(t.next) ? [...(write?.replaces ?? []), former?.id ?? null] : [];
  const target = holder?.id ?? null;
  return set(t, {
    holder,
    write: { status: 'owed', since: t.at, replaces: [...new Set([item.assignee ?? null, ...unconfirmed])] },
    targets: [...targets.filter((id) => id !== target), target].slice(-KEPT_TARGETS),
  });
}

/** Ends the search with a new holder, who is yet to be written to Jira. */
export function assignHolder(
  t: AssignmentTransition,
  holder: Omit<Holder, 'since'>,
  reason: AuthoredReason = {},
): AssignmentTransition {
  const former = t.next.holder;
  const isUnasked = t.next.asks.some(({ kind, round }) => kind === 'assigned' && round === holder.round);
  const brief = isUnasked ? (t.next.search?.demand?.brief ?? former?.brief) : undefined;
  const ended = markAnswered(markAccepted(endSearch(t), holder.round), t.next, holder.id);
  const given = setHolderWithPendingWrite(ended, { ...holder, since: t.at, brief });
  const { id: to, how, by } = holder;
  const from = former?.id === to ? undefined : former?.id;
  if (from === undefined && by === undefined) return given;
  // Unlike a notice, an ask can join a list, and a whole shift's work can move at once.
  const isRelieved = from !== undefined && how === 'automatic' && t.next.search?.cause === 'unattended';
  return emit(isRelieved ? ask(given, 'relieved', from) : given, {
    type: 'assignment.reassigned',
    from,
    to,
    how,
    by,
    ...reason,
  });
}

/** Asks the lead, or all of their stand-ins, in one round. The first answer settles it for everyone. */
export const askLeads = (t: AssignmentTransition, kind: Ask['kind']): AssignmentTransition =>
  leadsOf(t.next.routing).reduce((asking, to) => ask(asking, kind, to), t);

export function escalate(
  t: AssignmentTransition,
  about: Omit<NonNullable<Assignment['escalation']>, 'round' | 'to'>,
): AssignmentTransition {
  const { routing } = t.next;
  const [to, ...others] = leadsOf(routing);
  if (to === undefined) return t;
  const escalation = { ...about, to, round: t.sequence };
  return emit(set(askLeads(t, 'escalation'), { escalation }), {
    type: 'assignment.escalated',
    ...escalation,
    standsInFor: routing?.standIns && routing.lead,
    others: others.length === 0 ? undefined : others,
  });
}
