import type { Instant, PersonId } from '../../../shared/brand';
import { err, ok, type Result } from '../../../shared/result';
import type { Command, Refusal } from '../command';
import type { ApprovalEvent } from '../event';
import type { Actor, Approval, Approver, Decision, RevokedBecause, Step } from '../model';
import { stepRefusal } from '../seat';
import { deciderOf, exclusionReason } from '../steps';
import { advance, andThen, reevaluateStep, reevaluateSteps, SYSTEM, type Transition, withStep } from '../transition';
import { awaitsModerator, lastAnswerIn } from '../vote';
import { actorOf } from './cast';
import { exclude, withFormerDelegates } from './merge-approvers';
import { reopen, reopenEvents } from './reopen';

type FoundDecision = {
  readonly index: number;
  readonly step: Step;
  readonly approver: Approver;
  readonly decision: Decision;
};

/**
 * Possible while the step is open. If the decision closed the step, possible during the undo time, unless another
 * decision followed or the outcome is final.
 */
export function withdraw(
  approval: Approval,
  { by, step: only, succeeded = false }: Extract<Command, { type: 'withdraw' }>,
  at: Instant,
): Result<Transition, Refusal> {
  const found = latestDecision(approval, by, only);
  if (found === undefined) return err('nothing-to-withdraw');

  const { step, approver, decision } = found;
  if (approval.status === 'pending' && step.status === 'open') {
    const refusal = stepRefusal(step, at);
    if (refusal !== undefined) return err(refusal);
  } else if (!isInUndoTime(approval, found, at) && !isPendingReturn(approval, step, decision)) {
    return err('too-late-to-withdraw');
  }
  // Two approvals by one definition must not run at the same time.
  if (approval.status !== 'pending' && succeeded) return err('started-anew');

  const excluded = exclusionReason(approval, step, approver.id);
  const undecided = withoutDecision(approver);
  const after = excluded === undefined ? undecided : exclude(undecided, excluded, at);
  return ok(removeDecision(approval, found, { after, by: actorOf(by) }, at));
}

/** Removes a decision whose maker turned out to have lost the right to decide, whatever followed from it. */
export function revoke(
  approval: Approval,
  command: Extract<Command, { type: 'revoke' }>,
  at: Instant,
): Result<Transition, Refusal> {
  const found = checkedDecision(approval, command);
  if (!found.ok) return found;

  const { who, because } = command;
  const undecided = withoutDecision(found.value.approver);
  // Access can be given back, so the person stays an approver or delegate.
  if (because === 'no-access') {
    const lostAccess = [...new Set([...(approval.lostAccess ?? []), who])];
    return ok(removeDecision({ ...approval, lostAccess }, found.value, { after: undecided, by: SYSTEM, because }, at));
  }
  const others = undecided.delegates.filter(({ id }) => id !== who);
  const delegates = withFormerDelegates(undecided, others, at);
  const after: Approver =
    undecided.id === who ? { ...undecided, left: { reason: because, at } } : { ...undecided, delegates };
  return ok(removeDecision(approval, found.value, { after, by: SYSTEM, because }, at));
}

/** Keeps a decision but undoes what followed from it, as if Baton had known then that it cannot see the subject. */
export function hold(
  approval: Approval,
  command: Extract<Command, { type: 'hold' }>,
  at: Instant,
): Result<Transition, Refusal> {
  const found = checkedDecision(approval, command);
  if (!found.ok) return found;
  const { step, approver, decision } = found.value;
  const since = Math.min(approval.unreadable?.since ?? decision.at, decision.at);
  // Holding an earlier decision in a step beside this one has left its rejection in place.
  const hasRejected = step.status === 'rejected' && step.closedAt === decision.at;
  if (approval.unreadable?.since === since && !hasRejected) return err('unchanged');

  const isRunning = approval.status === 'pending' && !('closedAt' in step);
  const running = isRunning ? approval : reopen(approval, found.value, at);
  const events = [...reopenEvents(approval, running)];
  if (approval.status !== 'pending') {
    events.unshift({ type: 'approval.reopened', by: decision.by ?? approver.id, because: 'unreadable' });
  }
  if (approval.unreadable === undefined) events.push({ type: 'subject.unreadable' });
  const next = { ...running, unreadable: { since, checkedAt: at } };
  return ok(andThen({ next, events }, (current) => advance(current, at, SYSTEM)));
}

/** The decision that Baton checked, unless its outcome can no longer change. */
function checkedDecision(
  approval: Approval,
  { step: index, sequence, succeeded = false }: Extract<Command, { type: 'revoke' | 'hold' }>,
): Result<FoundDecision, Refusal> {
  const step = approval.steps[index];
  const approver = step?.approvers.find(({ decision }) => decision?.sequence === sequence);
  const decision = approver?.decision;
  const isOver = approval.status === 'cancelled' || approval.status === 'expired';
  if (step === undefined || approver === undefined || decision === undefined || isOver) return err('unchanged');
  return approval.status !== 'pending' && succeeded ? err('started-anew') : ok({ index, step, approver, decision });
}

/** The step runs again if the decision had ended it, and later steps wait. */
function removeDecision(
  approval: Approval,
  { index, step, approver, decision }: FoundDecision,
  { after, by, because }: { after: Approver; by: Actor; because?: RevokedBecause },
  at: Instant,
): Transition {
  const decider = decision.by ?? approver.id;
  const inPlaceOf = approver.id === decider ? undefined : approver.id;
  const turn = awaitsModerator(approval, step) ? lastAnswerIn(step) : undefined;
  const withdrawn: ApprovalEvent = { type: 'decision.withdrawn', step: index, by: decider, inPlaceOf, because, turn };
  const approvers = step.approvers.map((each) => (each === approver ? after : each));
  if (approval.status === 'pending' && step.status === 'open') {
    const evaluated = reevaluateStep(withStep(approval, index, { ...step, approvers }), index, { at, by });
    return { next: evaluated.next, events: [withdrawn, ...evaluated.events] };
  }

  const reopened = reopen(approval, { index, step: { ...step, approvers } }, at);
  const events: ApprovalEvent[] = [withdrawn, ...reopenEvents(approval, reopened)];
  if (approval.status !== 'pending') events.unshift({ type: 'approval.reopened', by: decider, because });
  const advanced = andThen({ next: reopened, events }, (current) => advance(current, at, by));
  return reevaluateSteps(advanced, { at, by });
}

function latestDecision(approval: Approval, by: PersonId, only: number | undefined): FoundDecision | undefined {
  const all = approval.steps.flatMap((step, index) =>
    only !== undefined && only !== index
      ? []
      : step.approvers.flatMap((approver): FoundDecision[] => {
          const { decision } = approver;
          return decision !== undefined && deciderOf(approver) === by ? [{ index, step, approver, decision }] : [];
        }),
  );
  return all.sort((one, other) => other.decision.sequence - one.decision.sequence)[0];
}

/** A request for changes can be withdrawn until the requester has changed the content. */
const isPendingReturn = ({ changed }: Approval, step: Step, decision: Decision) =>
  step.status === 'returned' &&
  decision.kind === 'request-changes' &&
  (changed === undefined || changed.at < step.returnedAt);

function isInUndoTime(approval: Approval, { step, decision }: FoundDecision, at: Instant): boolean {
  const inTime = at < decision.at + approval.terms.undoMinutes * 60_000;
  const closedStep = 'closedAt' in step && step.closedAt === decision.at;
  const open = approval.status === 'pending' || (!approval.settled && approval.closedAt === decision.at);
  const last = approval.steps.every(({ approvers }) =>
    approvers.every((each) => each.decision === undefined || each.decision.sequence <= decision.sequence),
  );
  return inTime && closedStep && open && last && step.status !== 'skipped';
}

function withoutDecision({ decision: _, ...approver }: Approver): Approver {
  return approver;
}
