import { isExternal } from '../../../base/shared/brand';
import { err, ok, type Result } from '../../../base/shared/result';
import { currentContent } from '../approval';
import type { ApprovalCommand, ApprovalRefusal } from '../command';
import { isForCustomer } from '../customer';
import { withoutAttemptOf } from '../deadlines/objections';
import { isAskedAsEditor } from '../editors/asked-editors';
import type { ApprovalEvent } from '../event';
import type { ApprovalActor, Decision, DecisionKind, OpenStep, PendingApproval } from '../model';
import type { Seat } from '../steps/seat';
import { isConsent, LOOKUP_DUE } from '../steps/steps';
import { moderatorTurnsIn } from '../steps/vote';
import { type ApprovalCommandTime, type ApprovalTransition, reevaluateStep, SYSTEM, withStep } from '../transition';
import { aboutToJoinReserve } from '../whom-to-ask/reserve';
import { checkDecision, isBlank } from './checks';

type DecideCommand = Extract<ApprovalCommand, { type: 'decide' }>;

/**
 * Records a decision in the approver's seat. A request for changes returns the step to the requester, and any other
 * decision may close it.
 */
export function castDecision(
  approval: PendingApproval,
  command: DecideCommand,
  { at, sequence, receivedAt }: ApprovalCommandTime,
): Result<ApprovalTransition, ApprovalRefusal> {
  const { by, kind, via } = command;
  const found = findSeat(approval, command, { at, receivedAt });
  if (!found.ok) return found;
  const { index, step, approver } = found.value;

  const comment = isBlank(command.comment) ? undefined : command.comment;
  const options = kind === 'vote' ? command.options : undefined;

  const isDelegate = approver.id !== by;
  // `served` is the content that the form showed. It is newer than the record after an edit that the policy ignores.
  const { digest: shownDigest, version } = command.served ?? currentContent(approval);
  const decision: Decision = {
    kind,
    at,
    via,
    sequence,
    commented: comment !== undefined,
    // A portal customer reads only the comment on a rejection or a request for changes, and only if the form said so.
    isPublic: (command.isPublic && comment !== undefined && isForCustomer(approval, kind)) || undefined,
    // Not `shownDigest`: an ignored edit must not make this look like a decision on other content.
    basis: currentContent(approval).digest,
    version,
    by: isDelegate ? by : undefined,
    asEditor: approver.isEditor || isAskedAsEditor(approval, step, approver.id) || undefined,
    holdsSilence: kind === 'request-changes' || undefined,
    options,
  };
  // A request shows the changes since the content in `askedAbout`. Deciding clears that, unless the approver shares
  // the request with delegates: one of them may not have seen the changes.
  const askedAbout = approver.delegates.length > 0 ? approver.askedAbout : undefined;
  const decider = isConsent(step, decision) ? withoutAttemptOf(decision, approver) : approver;
  const approvers = step.approvers.map((seat) => (seat === approver ? { ...decider, decision, askedAbout } : seat));
  // If a moderator was asked to close this vote, their notice is about the votes before this one, and has to end.
  const [endedModeratorTurn] = moderatorTurnsIn([step]);
  const event: ApprovalEvent = {
    type: 'decision.made',
    step: index,
    by,
    kind,
    via,
    basis: shownDigest,
    version,
    asEditor: decision.asEditor,
    inPlaceOf: isDelegate ? approver.id : undefined,
    comment,
    options,
    turn: endedModeratorTurn,
  };
  const applied = applyDecision(approval, index, { ...step, approvers }, { kind, at, by: actorOf(by) });
  return ok({ next: applied.next, events: [event, ...applied.events] });
}

/** One run can apply a person's approvals of two parallel steps, without the lookup that would put them in reserve. */
function findSeat(
  approval: PendingApproval,
  command: DecideCommand,
  time: Pick<ApprovalCommandTime, 'at' | 'receivedAt'>,
): Result<Seat, ApprovalRefusal> {
  const found = checkDecision(approval, command, time);
  if (!found.ok || command.kind !== 'approve') return found;
  const { index, step } = found.value;
  const isInReserve = step.staffedAt === LOOKUP_DUE && aboutToJoinReserve(approval, index).includes(command.by);
  return isInReserve ? err('decided-other-step') : found;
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
