import type { AccountId } from '../../base/shared/brand';
import { err, ok, type Result } from '../../base/shared/result';
import type { Assignment, Page } from '../schema/assignment-schema';
import {
  isAwaited,
  isOfferedTo,
  isPaused,
  isStarted,
  leadsOf,
  misplacementOf,
  type Offer,
  offerOf,
  pageFor,
} from './assignment';
import { isPassedOn } from './choose/resolve';
import { type AssignmentActor, type AssignmentCommand, type AssignmentRefusal, MAX_REASON_CHARS } from './command';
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
  reject,
  set,
  setHolderWithPendingWrite,
  setSearch,
  startSearch,
} from './transition';

type Decision = Result<AssignmentTransition, AssignmentRefusal>;
type CommandOf<Type extends AssignmentCommand['type']> = Extract<AssignmentCommand, { type: Type }>;

/** Decides a person's command. The router finds the next person and writes to Jira later. */
export function decide(assignment: Assignment, command: AssignmentCommand, now: AssignmentCommandTime): Decision {
  const { round } = command;
  if (assignment.closed !== undefined) return err('closed');
  if (assignment.withdrawn === 'turned-off') return err('too-late');
  if (round !== undefined && !isCurrent(assignment, round) && !isRepeated(assignment, command)) return err('too-late');
  const reason = ('reason' in command && command.reason?.trim()) || undefined;
  if (reason !== undefined && reason.length > MAX_REASON_CHARS) return err('reason-too-long');

  const decided = apply(begin(assignment, now), command, reason);
  return decided.ok ? ok(markAnswered(decided.value, assignment, command.by)) : decided;
}

function apply(t: AssignmentTransition, command: AssignmentCommand, reason: string | undefined): Decision {
  switch (command.type) {
    case 'accept':
      return accept(t, command);
    case 'reassign':
      return reassign(t, { ...command, reason });
    case 'assign':
      return assign(t, { ...command, reason });
    case 'take-over':
      return takeOver(t, { ...command, reason });
    case 'hand-over':
      return handOver(t, command);
    case 'route-again':
      return routeAgain(t, command);
    case 'request':
      return (t.next.holder ?? t.next.search) === undefined ? routeAgain(t, command) : ok(t);
    case 'decline':
      return declineOffer(t, { ...command, reason });
    case 'release':
      return release(t, { ...command, reason });
  }
}

const isCurrent = (assignment: Assignment, round: number): boolean =>
  round === assignment.holder?.round || round === misplacementOf(assignment)?.round || isAwaited(assignment, { round });

/** A click can cross a repeat of the same question. */
function isRepeated(assignment: Assignment, { by, round }: AssignmentCommand): boolean {
  const own = assignment.asks.filter(({ to }) => to === by);
  const clicked = own.find((each) => each.round === round && each.isRepeated);
  const latest =
    clicked && own.find((each) => each.kind === clicked.kind && each.round > clicked.round && !each.isRepeated);
  return latest !== undefined && isAwaited(assignment, latest);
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

/** The open offer, if this person may answer it. */
function offerFor(
  assignment: Assignment,
  by: AccountId,
  round: number | undefined,
): Result<Offer | Page, AssignmentRefusal> {
  const page = pageFor(assignment, by);
  if (page !== undefined) return ok(page);
  const offer = offerOf(assignment);
  if (offer === undefined || (round ?? offer.round) !== offer.round) return err('too-late');
  return offer.to === by ? ok(offer) : err('not-asked');
}

function accept(t: AssignmentTransition, { by, round, hasLeftPool }: CommandOf<'accept'>): Decision {
  const found = offerFor(t.next, by, round);
  if (!found.ok) return found;
  if (hasLeftPool) return err('left-pool');

  const offer = found.value;
  const { search } = t.next;
  // The search may have gone on to the fallback pool since the person was first asked.
  const routing =
    'pool' in offer && offer.pool === search?.paging?.routing.pool ? search.paging.routing : t.next.routing;
  const how = search?.cause === 'take-back' ? 'taken-back' : 'accepted';
  const pool = offer.why === 'named' ? undefined : routing?.pool;
  const accepted = emit(set(t, { routing }), { type: 'assignment.accepted', by });
  return ok(
    assignHolder(
      accepted,
      {
        id: by,
        how,
        why: offer.why,
        pool,
        round: offer.round,
        isPassedOn: (search && isPassedOn(search)) || undefined,
      },
      authoredReason(search?.reason, search?.writtenBy),
    ),
  );
}

function reassign(t: AssignmentTransition, command: CommandOf<'reassign'>): Decision {
  const { by, to, pool, reason } = command;
  const { holder, routing } = t.next;
  const offer = offerOf(t.next);
  if (hasLostRights(t.next, command)) return err('left-pool');
  if (to !== undefined && (to === holder?.id || to === offer?.to)) return err('same-person');
  if (isOfferedTo(t.next, by)) return decline(t, command);

  if (holder?.id !== by && !isInCharge(t.next, command)) return err(refusalForOthers(t.next));
  if (holder === undefined)
    return ok(startSearch(t, { cause: 'asked', by, to, pool, ...authoredReason(reason, by) }, askedSoFar(t)));
  if (reason === undefined) return err('reason-required');
  return ok(
    startSearch(t, { cause: 'hand-over', by, to, pool: pool ?? routing?.pool, ...authoredReason(reason, by) }, [
      holder.id,
    ]),
  );
}

function handOver(t: AssignmentTransition, command: CommandOf<'hand-over'>): Decision {
  const misplaced = misplacementOf(t.next);
  const { holder } = t.next;
  if (misplaced === undefined || holder === undefined) return err('too-late');
  const { by } = command;
  if (hasLostRights(t.next, command)) return err('left-pool');
  if (holder.id !== by && !isInCharge(t.next, command)) return err(refusalForOthers(t.next));
  return ok(startSearch(t, { cause: 'hand-over', by, pool: misplaced.pool, change: misplaced.change }, [holder.id]));
}

function refusalForOthers(assignment: Assignment): AssignmentRefusal {
  if (isStarted(assignment)) return 'in-progress';
  return offerOf(assignment) === undefined ? 'not-allowed' : 'not-asked';
}

function askedSoFar({ next }: AssignmentTransition): readonly AccountId[] {
  const offer = offerOf(next);
  return offer === undefined ? [] : [...next.asked, offer.to];
}

function declineOffer(t: AssignmentTransition, { by, round, reason }: CommandOf<'decline'>): Decision {
  const offer = offerFor(t.next, by, round);
  return offer.ok ? decline(t, { type: 'reassign', by, reason }) : offer;
}

function decline(t: AssignmentTransition, { by, to, pool, reason }: CommandOf<'reassign'>): Decision {
  const { search } = t.next;
  const own = t.next.asks.findLast((each) => each.kind === 'offer' && each.to === by);
  const asks = t.next.asks.map((each) => (each === own ? { ...each, declinedAt: t.at } : each));
  const declined = reject(set(t, { asks }), { who: by, because: 'declined', by, reason });
  if (to === undefined && pool === undefined) return ok(declined);
  const latest = reason === undefined ? authoredReason(search?.reason, search?.writtenBy) : authoredReason(reason, by);
  const wish = { by, to, pool: pool ?? search?.pool, ...latest };
  const passedOn = startSearch(
    declined,
    { cause: search?.cause === 'hand-over' || search?.cause === 'unattended' ? search.cause : 'asked', ...wish },
    declined.next.asked,
  );
  const isFallback = pool === undefined ? search?.isFallback : undefined;
  return ok(setSearch(passedOn, { since: search?.since ?? t.at, isFallback }));
}

function assign(t: AssignmentTransition, command: CommandOf<'assign'>): Decision {
  const { holder, search, routing, escalation } = t.next;
  if (!isInCharge(t.next, command)) return err('not-allowed');
  const suggestion = search?.phase.type === 'suggested' ? search.phase : undefined;
  const { by, reason, to = suggestion?.to } = command;
  if (to === undefined) return err('too-late');
  // Choosing the holder again is how a lead ends a search or answers an escalation.
  if (to === holder?.id && search === undefined && escalation === undefined) return err('same-person');
  if (isStarted(t.next) && reason === undefined) return err('reason-required');

  const origin = to === suggestion?.to ? { why: suggestion.why, pool: routing?.pool } : ({ why: 'named' } as const);
  if (to === by) return ok(assignHolder(t, { id: to, how: 'chosen', by, ...origin }, authoredReason(reason, by)));
  return ok(
    assignHolder(
      ask(t, 'assigned', to, { bundle: command.bundle }),
      { id: to, how: 'chosen', by, round: t.sequence, ...origin },
      authoredReason(reason, by),
    ),
  );
}

function takeOver(t: AssignmentTransition, command: CommandOf<'take-over'>): Decision {
  const { by, reason, mayAssign } = command;
  if (t.next.holder?.id === by) return err('same-person');
  if (isOfferedTo(t.next, by) && !command.hasLeftPool) return accept(t, { type: 'accept', by });
  if (!isInCharge(t.next, command)) {
    if (isStarted(t.next)) return err('in-progress');
    if (!mayAssign) return err('not-allowed');
  }
  if (isStarted(t.next) && reason === undefined) return err('reason-required');
  return ok(assignHolder(t, { id: by, how: 'taken-over', by }, authoredReason(reason, by)));
}

function routeAgain(t: AssignmentTransition, command: AssignmentActor): Decision {
  const { by, mayAssign } = command;
  const { holder } = t.next;
  if (isStarted(t.next)) return err('in-progress');
  if (!mayAssign && hasLostRights(t.next, command)) return err('left-pool');
  if (!mayAssign && holder?.id !== by && !isInCharge(t.next, command)) return err('not-allowed');
  return ok(startSearch(t, { cause: 'asked', by }, holder === undefined ? [] : [holder.id]));
}

function release(t: AssignmentTransition, command: CommandOf<'release'>): Decision {
  const { by, reason } = command;
  const { holder, search } = t.next;
  if (hasLostRights(t.next, command)) return err('left-pool');
  if (holder?.id !== by && !isInCharge(t.next, command)) return err(refusalForOthers(t.next));
  if (holder === undefined && search === undefined && !isPaused(t.next)) return ok(t);
  if (isStarted(t.next) && reason === undefined) return err('reason-required');
  const wasUnassigned = (holder ?? t.next.item.assignee) === undefined || undefined;
  const released = set(setHolderWithPendingWrite(endSearch(t), undefined), {
    released: { at: t.at, by, wasUnassigned },
  });
  return ok(emit(released, { type: 'assignment.released', from: holder?.id, by, reason }));
}
