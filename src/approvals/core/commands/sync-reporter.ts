import type { AccountId, Instant } from '../../../base/shared/brand';
import { err, ok, type Result } from '../../../base/shared/result';
import { withoutCodes, withoutErased } from '../../../site/people/core/erasure';
import type { ApprovalCommand, ApprovalRefusal } from '../command';
import { isShownToCustomer } from '../customer';
import type { Approval, Approver, Step } from '../model';
import { asksManager, withImpliedExclusions } from '../steps/reporter';
import { currentApprovers, indexesOf } from '../steps/steps';
import type { ApprovalTransition } from '../transition';
import { startOver } from './sync-conditions';

type SyncReporterCommand = Extract<ApprovalCommand, { type: 'sync-reporter' }>;

/** Notes a change of reporter. `sync-conditions` then starts the managers' steps over, or outdates the approval. */
export function syncReporter(
  approval: Approval,
  read: SyncReporterCommand,
  at: Instant,
): Result<ApprovalTransition, ApprovalRefusal> {
  const next =
    approval.status === 'pending' ? withReporter(withExclusions(approval, read), read) : withComparison(approval, read);
  if (next === approval) return err('unchanged');
  // A step without approvers has no seat to mark, so it starts over here.
  const indexes = indexesOf(
    approval.steps,
    (step) => lacksManager(step) && isShownToCustomer(approval) && !isCurrent(reporterAskedFor(approval, step), read),
  );
  return ok(startOver(next, { indexes, hasNewReporter: true }, at));
}

const lacksManager = (step: Step): boolean =>
  step.asks.type === 'manager' && step.status === 'open' && currentApprovers(step).length === 0;

/** A record without a noted reporter has asked the requester's manager. */
const reporterAskedFor = ({ reporter, requester }: Approval, { named }: Step): AccountId | null =>
  reporter === undefined ? (named?.requester ?? requester) : reporter;

/** An approval that closed without a noted reporter stays as it is. */
function withComparison(approval: Approval, read: SyncReporterCommand): Approval {
  if (approval.status !== 'approved' || approval.reporter === undefined || !asksManager(approval)) return approval;
  const hasOtherReporter = !isCurrent(approval.reporter, read) || undefined;
  return hasOtherReporter === approval.hasOtherReporter ? approval : { ...approval, hasOtherReporter };
}

/** Older records lack them, and a field shows that it is for an address only once it has one. */
function withExclusions(approval: Approval, read: SyncReporterCommand): Approval {
  const steps = approval.steps.map((step) => withImpliedExclusions(approval, step, read));
  return steps.every((step, index) => step === approval.steps[index]) ? approval : { ...approval, steps };
}

/** Marks the seats that were given for another reporter. */
function withReporter(approval: Approval, read: SyncReporterCommand): Approval {
  const { reporter: noted } = approval;
  if (!isShownToCustomer(approval) || (noted !== undefined && isCurrent(noted, read))) return approval;

  const steps = approval.steps.map((step): Step => {
    if (step.asks.type !== 'manager') return step;
    const former = reporterAskedFor(approval, step);
    return { ...step, approvers: step.approvers.map((each) => withMark(each, former, read)) };
  });
  return { ...approval, reporter: read.involved.reporter ?? null, steps };
}

/** Whoever has handed their seat on is marked too, because a step that starts over would give it back to them. */
function withMark(approver: Approver, former: AccountId | null, read: SyncReporterCommand): Approver {
  const { left, formerReporter = former } = approver;
  if (left !== undefined && left.reason !== 'reassigned') return approver;
  return { ...approver, formerReporter: isCurrent(formerReporter, read) ? undefined : formerReporter };
}

/** Erasing the reporter doesn't change who it is. */
const isCurrent = (reporter: AccountId | null, { involved, content }: SyncReporterCommand): boolean =>
  withoutCodes(withoutErased(reporter ?? '', content.erased)) === withoutCodes(involved.reporter ?? '');
