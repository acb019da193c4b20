import type { AccountId, Instant } from '../../base/shared/brand';
import { err, ok, type Result } from '../../base/shared/result';
import type { Assignment, HolderSearch } from '../schema/assignment-schema';
import { accept, mayStillSayYes, offerFor } from './accept';
import {
  isAwaited,
  isEmptied,
  isOfferedTo,
  isPaused,
  isStandingEscalation,
  isStarted,
  isStopped,
  leadsOf,
  mayStayUnassigned,
  misplacementOf,
  offerOf,
  waitsForOthers,
} from './assignment';
import { type AssignmentActor, type AssignmentCommand, type AssignmentRefusal, MAX_REASON_CHARS } from './command';
import { addReason } from './reasons';
import {
  type AssignmentCommandTime,
  type AssignmentTransition,
  ask,
  assignHolder,
  authoredReason,
  begin,
  emit,
  endSearch,
  markAnswered,
  markMayNeedYes,
  reject,
  set,
  setHolderWithPendingWrite,
  setSearch,
  startSearch,
} from './transition';
import { isUnanswered } from './urgent/state';
import { noteYes } from './urgent/yes';

/**
 * Who may do what with an assignment, and what each command changes. `execute.ts` calls this with a verified actor. A
 * command's `round` identifies the message that was clicked, so that an outdated message changes nothing.
 *
 * `reassign` and `hand-over` start a search, and a holder keeps the work item until someone accepts. `assign` (a lead
 * picks a person) and `take-over` (the actor picks themselves) change the holder at once. If the actor has the offer,
 * `reassign` declines it, and `take-over` accepts it.
 *
 * `route-again` searches anew for unstarted work, and `request` does so only if there is no holder and no search. A
 * search skips the people in the third argument of `startSearch`, so that Ben isn't offered the work that he passes on.
 * A person chosen by name is asked anyway. An actor has `mayAssign` if Jira lets them change the assignee.
 */

type Decision = Result<AssignmentTransition, AssignmentRefusal>;
type CommandOf<Type extends AssignmentCommand['type']> = Extract<AssignmentCommand, { type: Type }>;

/** With these commands, people can take the work themselves. */
const TAKING: readonly AssignmentCommand['type'][] = ['accept', 'take-over', 'assign'];

/** Decides a command that a person gave at `givenAt`. The router finds the next person and writes to Jira later. */
export function decide(
  assignment: Assignment,
  command: AssignmentCommand,
  now: AssignmentCommandTime,
  givenAt: Instant = now.at,
): Decision {
  if (assignment.closed !== undefined) return err('closed');
  if (isStopped(assignment) || isOutdated(assignment, command)) return err('too-late');
  const reason = ('reason' in command && command.reason?.trim()) || undefined;
  if (reason !== undefined && reason.length > MAX_REASON_CHARS) return err('reason-too-long');

  const decided = apply(begin(assignment, now), command, reason);
  if (!decided.ok) return decided;
  const answered = markAnswered(decided.value, assignment, command.by);
  if (command.type === 'reassign' || command.type === 'decline') return ok(addReason(answered, command.by, reason));
  return ok(TAKING.includes(command.type) ? noteYes(answered, command.by, givenAt) : answered);
}

function isOutdated(assignment: Assignment, command: AssignmentCommand): boolean {
  const { type, round, by } = command;
  if (round === undefined || (type === 'accept' && mayStillSayYes(assignment, by))) return false;
  return !isCurrentMessage(assignment, round, by) && !isAskedAgain(assignment, command);
}

function apply(transition: AssignmentTransition, command: AssignmentCommand, reason: string | undefined): Decision {
  switch (command.type) {
    case 'accept':
      return accept(transition, command);
    case 'reassign':
      return reassign(transition, { ...command, reason });
    case 'assign':
      return assign(transition, { ...command, reason });
    case 'take-over':
      return takeOver(transition, { ...command, reason });
    case 'hand-over':
      return handOver(transition, command);
    case 'route-again':
      return routeAgain(transition, command);
    case 'request':
      return (transition.next.holder ?? transition.next.search) === undefined
        ? routeAgain(transition, command)
        : ok(transition);
    case 'decline':
      return declineOffer(transition, { ...command, reason });
    case 'leave-unassigned':
      return mayStayUnassigned(transition.next)
        ? release(transition, { ...command, type: 'release' })
        : err('too-late');
    case 'release':
      return release(transition, { ...command, reason });
  }
}

const isCurrentMessage = (assignment: Assignment, round: number, by: AccountId): boolean =>
  round === assignment.holder?.round ||
  round === misplacementOf(assignment)?.round ||
  isAwaited(assignment, { round }) ||
  isStandingEscalation(assignment, round, by);

/**
 * A click on a message that Baton has repeated still counts, as long as the repeat is open. If Ben gets the same offer
 * twice, the first has `isRepeated`, and he can accept from either.
 */
function isAskedAgain(assignment: Assignment, command: AssignmentCommand): boolean {
  const actorAsks = assignment.asks.filter(({ to }) => to === command.by);
  const clicked = actorAsks.find(({ round, isRepeated }) => round === command.round && isRepeated);
  if (clicked === undefined) return false;
  const repeat = actorAsks.find(
    ({ kind, round, isRepeated }) => kind === clicked.kind && round > clicked.round && !isRepeated,
  );
  return repeat !== undefined && isAwaited(assignment, repeat);
}

/** Returns why a command would be refused, so that buttons and forms follow the same rules. */
export function refusalOf(assignment: Assignment, command: AssignmentCommand): AssignmentRefusal | undefined {
  const decided = decide(assignment, command, { at: 0, sequence: 0 });
  return decided.ok ? undefined : decided.error;
}

/** Whether the actor is the pool's lead, a stand-in, or an admin. */
export const isInCharge = ({ routing }: Assignment, { by, isAdmin = false, isLead }: AssignmentActor): boolean =>
  isAdmin || (isLead ?? (routing?.lead === by || leadsOf(routing).includes(by)));

/** A person who has left the pool can no longer choose where its work goes. */
const hasLostRights = (assignment: Assignment, actor: AssignmentActor): boolean =>
  actor.hasLeftPool === true && !isInCharge(assignment, actor);

function reassign(transition: AssignmentTransition, command: CommandOf<'reassign'>): Decision {
  const { by, to, pool, reason } = command;
  const { holder, routing } = transition.next;
  const offer = offerOf(transition.next);
  if (hasLostRights(transition.next, command)) return err('left-pool');
  if (to !== undefined && (to === holder?.id || to === offer?.to)) return err('same-person');
  if (isOfferedTo(transition.next, by)) return declineAndPassOn(transition, command);

  if (holder?.id !== by && !isInCharge(transition.next, command)) return err(refusalForOthers(transition.next));
  if (holder !== undefined && reason === undefined) return err('reason-required');
  const request = { by, to, pool, ...authoredReason(reason, by) };
  const started =
    holder === undefined
      ? startSearch(transition, { ...request, cause: 'asked' }, askedSoFar(transition))
      : startSearch(transition, { ...request, cause: 'hand-over', pool: pool ?? routing?.pool }, [holder.id]);
  return ok(setSearch(started, { isPoolChosen: pool !== undefined || undefined }));
}

/** Offers held work to the pool whose rule matches it now. */
function handOver(transition: AssignmentTransition, command: CommandOf<'hand-over'>): Decision {
  const misplaced = misplacementOf(transition.next);
  const { holder } = transition.next;
  if (misplaced === undefined || holder === undefined) return err('too-late');
  const { by } = command;
  if (hasLostRights(transition.next, command)) return err('left-pool');
  if (holder.id !== by && !isInCharge(transition.next, command)) return err(refusalForOthers(transition.next));
  return ok(
    startSearch(transition, { cause: 'hand-over', by, pool: misplaced.pool, change: misplaced.change }, [holder.id]),
  );
}

function refusalForOthers(assignment: Assignment): AssignmentRefusal {
  if (isStarted(assignment)) return 'in-progress';
  return offerOf(assignment) === undefined ? 'not-allowed' : 'not-asked';
}

function askedSoFar({ next }: AssignmentTransition): readonly AccountId[] {
  const offer = offerOf(next);
  return offer === undefined ? [] : [...next.asked, offer.to];
}

function declineOffer(transition: AssignmentTransition, { by, round, reason }: CommandOf<'decline'>): Decision {
  const offer = offerFor(transition.next, by, round);
  return offer.ok ? declineAndPassOn(transition, { type: 'reassign', by, reason }) : offer;
}

/** Ends the actor's offer. If they name a person or a pool, the search continues there, and keeps its start time. */
function declineAndPassOn(transition: AssignmentTransition, { by, to, pool, reason }: CommandOf<'reassign'>): Decision {
  const { search } = transition.next;
  const offerAsk = transition.next.asks.findLast((message) => message.kind === 'offer' && message.to === by);
  const asks = transition.next.asks.map((message) =>
    message === offerAsk ? { ...message, declinedAt: transition.at } : message,
  );
  const declined = reject(set(transition, { asks }), { who: by, because: 'declined', by, reason });
  const isHolder = by === transition.next.holder?.id;
  if (to === undefined && pool === undefined && !isHolder) return ok(declined);
  const latestReason =
    reason === undefined ? authoredReason(search?.reason, search?.writtenBy) : authoredReason(reason, by);
  const request = { by, to, pool: pool ?? search?.pool, ...latestReason };
  const passedOn = startSearch(
    declined,
    { cause: causeOfPassingOn(transition.next, by), ...request },
    declined.next.asked,
  );
  const isFallback = pool === undefined ? search?.isFallback : undefined;
  const isPoolChosen = pool !== undefined || search?.isPoolChosen;
  return ok(setSearch(passedOn, { since: search?.since ?? transition.at, isFallback, isPoolChosen }));
}

/** An assignee who is asked for a yes, and passes the work on, hands it over. */
function causeOfPassingOn({ search, holder }: Assignment, by: AccountId): HolderSearch['cause'] {
  if (search?.cause === 'hand-over' || search?.cause === 'unattended') return search.cause;
  return by === holder?.id ? 'hand-over' : 'asked';
}

function assign(transition: AssignmentTransition, command: CommandOf<'assign'>): Decision {
  const { holder, search, escalation } = transition.next;
  if (!isInCharge(transition.next, command)) return err('not-allowed');
  const suggestion = search?.phase.type === 'suggested' ? search.phase : undefined;
  const { by, reason, to = suggestion?.to } = command;
  if (to === undefined) return err('too-late');
  // Choosing the holder again is how a lead ends a search or answers an escalation.
  if (to === holder?.id && search === undefined && escalation === undefined) return err('same-person');
  if (to === by && to === holder?.id && isUnanswered(transition.next))
    return accept(transition, { type: 'accept', by });
  if (isStarted(transition.next) && reason === undefined) return err('reason-required');
  return ok(assignChosen(transition, { ...command, to }));
}

function assignChosen(
  transition: AssignmentTransition,
  { by, to, reason, assigneeBundle }: CommandOf<'assign'> & { to: AccountId },
): AssignmentTransition {
  const { search, routing, urgent, unmatched } = transition.next;
  const suggestion = search?.phase.type === 'suggested' ? search.phase : undefined;
  const origin = to === suggestion?.to ? { why: suggestion.why, pool: routing?.pool } : ({ why: 'named' } as const);
  const chosen = { id: to, how: 'chosen', by, ...origin } as const;
  if (to === by) return assignHolder(transition, chosen, authoredReason(reason, by));
  // For urgent work, the router asks them for a yes, and that is the only message that they need.
  const isUrgent = isUnanswered(transition.next) || (urgent?.state === 'answered' && !waitsForOthers(transition.next));
  const marked = markMayNeedYes(transition);
  if (isUrgent && unmatched === undefined) return assignHolder(marked, chosen, authoredReason(reason, by));
  const notified = ask(marked, 'assigned', to, { bundle: assigneeBundle });
  return assignHolder(notified, { ...chosen, round: transition.sequence }, authoredReason(reason, by));
}

function takeOver(transition: AssignmentTransition, command: CommandOf<'take-over'>): Decision {
  const { by, reason, mayAssign } = command;
  if (transition.next.holder?.id === by) return takeOverOwnWork(transition, command);
  if (isOfferedTo(transition.next, by) && !command.hasLeftPool) return accept(transition, { type: 'accept', by });
  if (!isInCharge(transition.next, command)) {
    if (isStarted(transition.next)) return err('in-progress');
    if (!mayAssign) return err('not-allowed');
  }
  if (isStarted(transition.next) && reason === undefined) return err('reason-required');
  return ok(assignHolder(transition, { id: by, how: 'taken-over', by }, authoredReason(reason, by)));
}

/** A holder says yes to urgent work this way. A lead who is asked to choose an assignee chooses themselves. */
function takeOverOwnWork(transition: AssignmentTransition, command: CommandOf<'take-over'>): Decision {
  const { by } = command;
  if (isUnanswered(transition.next)) return accept(transition, { type: 'accept', by });
  const answersEscalation = transition.next.escalation !== undefined && isInCharge(transition.next, command);
  return answersEscalation ? assign(transition, { ...command, type: 'assign', to: by }) : err('same-person');
}

function routeAgain(transition: AssignmentTransition, command: AssignmentActor): Decision {
  const { by, mayAssign } = command;
  const { holder } = transition.next;
  if (isStarted(transition.next)) return err('in-progress');
  if (!mayAssign && hasLostRights(transition.next, command)) return err('left-pool');
  if (!mayAssign && holder?.id !== by && !isInCharge(transition.next, command)) return err('not-allowed');
  return ok(startSearch(transition, { cause: 'asked', by }, holder === undefined ? [] : [holder.id]));
}

function release(transition: AssignmentTransition, command: CommandOf<'release'>): Decision {
  const { by, reason } = command;
  const { holder, search, escalation } = transition.next;
  if (hasLostRights(transition.next, command)) return err('left-pool');
  if (holder?.id !== by && !isInCharge(transition.next, command)) return err(refusalForOthers(transition.next));
  const isIdle =
    (holder ?? search ?? escalation) === undefined && !isPaused(transition.next) && !isEmptied(transition.next);
  if (isIdle) return ok(transition);
  if (isStarted(transition.next) && reason === undefined) return err('reason-required');
  const wasUnassigned = (holder ?? transition.next.item.assignee) === undefined || undefined;
  const released = set(setHolderWithPendingWrite(endSearch(transition), undefined), {
    released: { at: transition.at, by, wasUnassigned },
  });
  return ok(emit(released, { type: 'assignment.released', from: holder?.id, by, reason }));
}
