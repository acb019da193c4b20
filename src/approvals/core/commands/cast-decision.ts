import { isExternal } from '../../../base/shared/brand';
import { ok, type Result } from '../../../base/shared/result';
import { currentContent } from '../approval';
import type { ApprovalCommand, ApprovalRefusal } from '../command';
import { isForCustomer } from '../customer';
import type { ApprovalEvent } from '../event';
import type { ApprovalActor, Decision, DecisionKind, OpenStep, PendingApproval } from '../model';
import { moderatorTurnsIn } from '../steps/vote';
import { type ApprovalCommandTime, type ApprovalTransition, reevaluateStep, SYSTEM, withStep } from '../transition';
import { checkDecision, isBlank } from './checks';

type DecideCommand = Extract<ApprovalCommand, { type: 'decide' }>;

export function castDecision(
  approval: PendingApproval,
  command: DecideCommand,
  { at, sequence, receivedAt }: ApprovalCommandTime,
): Result<ApprovalTransition, ApprovalRefusal> {
  const { by, kind, via } = command;
  const found = checkDecision(approval, command, { at, receivedAt });
  if (!found.ok) return found;
  const { index, step, approver } = found.value;

  const comment = isBlank(command.comment) ? undefined : command.comment;
  const options = kind === 'vote' ? command.options : undefined;

  const isDelegate = approver.id !== by;
  const { digest: basis, version } = command.served ?? currentContent(approval);
  const decision: Decision = {
    kind,
    at,
    via,
    sequence,
    commented: comment !== undefined,
    isPublic: (command.isPublic && comment !== undefined && isForCustomer(approval, kind)) || undefined,
    // An ignored edit must not make this look like a decision on other content.
    basis: currentContent(approval).digest,
    version,
    by: isDelegate ? by : undefined,
    options,
  };
  // If there are delegates, the request's other readers may not have seen a change.
  const askedAbout = approver.delegates.length > 0 ? approver.askedAbout : undefined;
  const approvers = step.approvers.map((each) => (each === approver ? { ...approver, decision, askedAbout } : each));
  const [turn] = moderatorTurnsIn([step]);
  const event: ApprovalEvent = {
    type: 'decision.made',
    step: index,
    by,
    kind,
    via,
    basis,
    version,
    inPlaceOf: isDelegate ? approver.id : undefined,
    comment,
    options,
    turn,
  };
  const after = applyDecision(approval, index, { ...step, approvers }, { kind, at, by: actorOf(by) });
  return ok({ next: after.next, events: [event, ...after.events] });
}

/** External approvers have no account, so Baton is recorded as the actor of their decisions. */
export const actorOf = (by: DecideCommand['by']): ApprovalActor =>
  isExternal(by) ? SYSTEM : { type: 'account', accountId: by };

function applyDecision(
  approval: PendingApproval,
  index: number,
  step: OpenStep,
  { kind, at, by }: { kind: DecisionKind; at: number; by: ApprovalActor },
): ApprovalTransition {
  if (kind !== 'request-changes') return reevaluateStep(withStep(approval, index, step), index, { at, by });
  return {
    next: withStep(approval, index, { ...step, status: 'returned', returnedAt: at }),
    events: [{ type: 'step.returned', step: index }],
  };
}
