import type { AccountId, Instant } from '../../../base/shared/brand';
import { err, ok, type Result } from '../../../base/shared/result';
import { followsRequester } from '../../../base/shared/steps/source-kinds';
import { withoutCodes, withoutErased } from '../../../site/people/core/erasure';
import type { ApprovalCommand, ApprovalRefusal } from '../command';
import { isShownToCustomer } from '../customer';
import type { Approval, Approver, Step } from '../model';
import { asksManager, withImpliedExclusions } from '../steps/reporter';
import { currentApprovers, indexesOf } from '../steps/steps';
import type { ApprovalTransition } from '../transition';
import { withReporterAsAuthor } from '../whom-to-ask/authors';
import { startOver } from './conditions/sync-conditions';

/**
 * In a portal request, a "manager" step asks the manager of the work item's reporter. If the reporter changes, that
 * manager's decision no longer counts. `approval.reporter` is the reporter at the last read: null if there was none,
 * and undefined if Baton hasn't noted one.
 */

type SyncReporterCommand = Extract<ApprovalCommand, { type: 'sync-reporter' }>;

/** Notes a change of reporter. `sync-conditions` then starts the managers' steps over, or outdates the approval. */
export function syncReporter(
  approval: Approval,
  command: SyncReporterCommand,
  at: Instant,
): Result<ApprovalTransition, ApprovalRefusal> {
  const next =
    approval.status === 'pending'
      ? withReporterAsAuthor(withReporter(withExclusions(approval, command), command), command.involved.reporter)
      : flagOtherReporter(approval, command);
  if (next === approval) return err('unchanged');
  // A step without approvers has no seat to mark, so it starts over here.
  const indexes = indexesOf(
    approval.steps,
    (step) =>
      lacksManager(step) &&
      isShownToCustomer(approval) &&
      !isCurrentReporter(reporterAskedFor(approval, step), command),
  );
  return ok(startOver(next, { indexes, hasNewReporter: true }, at));
}

const lacksManager = (step: Step): boolean =>
  followsRequester(step.asks) && step.status === 'open' && currentApprovers(step).length === 0;

/** The person whose manager the step has asked. Without a noted reporter, that was the requester. */
const reporterAskedFor = ({ reporter, requester }: Approval, { named }: Step): AccountId | null =>
  reporter === undefined ? (named?.requester ?? requester) : reporter;

/** Flags an approved approval while the work item has a different reporter than the one it was approved for. */
function flagOtherReporter(approval: Approval, command: SyncReporterCommand): Approval {
  if (approval.status !== 'approved' || approval.reporter === undefined || !asksManager(approval)) return approval;
  const hasOtherReporter = !isCurrentReporter(approval.reporter, command) || undefined;
  return hasOtherReporter === approval.hasOtherReporter ? approval : { ...approval, hasOtherReporter };
}

/**
 * Adds missing exclusions of the requester and the reporter. They can arise after the start, because an approver field
 * is recognized as holding a typed email address only once it has a value.
 */
function withExclusions(approval: Approval, command: SyncReporterCommand): Approval {
  const steps = approval.steps.map((step) => withImpliedExclusions(approval, step, command));
  return steps.every((step, index) => step === approval.steps[index]) ? approval : { ...approval, steps };
}

/**
 * Notes the new reporter, and marks the seats that were given for another one. That matters only in a portal request
 * (`isShownToCustomer`): elsewhere, a step asks the requester's manager.
 */
function withReporter(approval: Approval, command: SyncReporterCommand): Approval {
  const { reporter: noted } = approval;
  if (!isShownToCustomer(approval) || (noted !== undefined && isCurrentReporter(noted, command))) return approval;

  const steps = approval.steps.map((step): Step => {
    if (!followsRequester(step.asks)) return step;
    const former = reporterAskedFor(approval, step);
    return { ...step, approvers: step.approvers.map((seat) => markFormerReporter(seat, former, command)) };
  });
  return { ...approval, reporter: command.involved.reporter ?? null, steps };
}

/**
 * Marks the seat with the reporter it was given for, or clears the mark if they are the reporter again. An approver who
 * reassigned their seat is marked too, because a step that starts over would give it back to them.
 */
function markFormerReporter(approver: Approver, former: AccountId | null, command: SyncReporterCommand): Approver {
  const { left, formerReporter = former } = approver;
  if (left !== undefined && left.reason !== 'reassigned') return approver;
  return { ...approver, formerReporter: isCurrentReporter(formerReporter, command) ? undefined : formerReporter };
}

/** Compares without the effects of erasing personal data, which replaces the ID but doesn't change who it is. */
const isCurrentReporter = (reporter: AccountId | null, { involved, content }: SyncReporterCommand): boolean =>
  withoutCodes(withoutErased(reporter ?? '', content.erased)) === withoutCodes(involved.reporter ?? '');
