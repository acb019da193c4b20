import { isDeleted, isTrial } from '../approval';
import { ownLabels } from '../content/own-writes';
import { currentFields, fieldsRevision } from '../fields/fields';
import type { Approval, ClosedApproval } from '../model';
import { currentDecisionsOf } from '../steps/decisions';
import { rejectionsIn } from '../steps/remarks';
import { isObjection } from '../steps/steps';
import { comparableWith, type EarlierRequest, lastClosedFirst, MAX_NAMED } from './earlier-approvals';
import { overrulerOf, seriesOf } from './verdict';

/** Finds who rejected the last attempt, so that a request can tell its approvers. */

type EarlierRejection = NonNullable<Approval['listing']>['rejected'];

/**
 * The rejections that an open approval's requests name: those in the latest request that has failed since the last
 * approval. That includes a request that was restarted, or expired, after one of its approvers had rejected it.
 */
export function earlierRejectionOf(approval: Approval, onSubject: readonly Approval[]): EarlierRejection {
  if (approval.status !== 'pending') return undefined;
  const failed =
    // Its own series comes first. The second search is wider only for a direct request: all approvals of the subject.
    lastFailedAmong(seriesOf(onSubject, approval), onSubject) ??
    lastFailedAmong(comparableWith(approval, onSubject), onSubject);
  if (failed === undefined) return undefined;
  const all = rejectionsOfFailed(failed).map(({ by, kind, at, sequence, version }) => ({
    by,
    kind,
    at,
    sequence,
    version,
  }));
  // A deleted approval's rejection stands, but no surface shows its details.
  const decisions = isDeleted(failed) ? [] : all.slice(-MAX_NAMED);
  return { id: failed.id, decisions, others: all.length - decisions.length };
}

/** The content that was last rejected, so that a second attempt can show what was corrected. */
export function lastRejectedContent(started: Approval, onSubject: readonly Approval[]): EarlierRequest | undefined {
  const named = earlierRejectionOf(started, onSubject);
  const failed = onSubject.find(({ id }) => id === named?.id);
  // An approval that ignores edits doesn't know which content was rejected.
  if (failed === undefined || failed.terms.changes.onChange === 'ignore') return undefined;
  // A rejection that a new round has cleared no longer says which content it was about.
  const rejection = currentDecisionsOf(failed).find(({ sequence }) => sequence === named?.decisions.at(-1)?.sequence);
  if (rejection === undefined) return undefined;
  // The revision is the sequence of the shown fields' last change. A later change has overwritten the rejected values.
  const areFieldsAsRejected = fieldsRevision(failed) < rejection.sequence;
  return {
    approval: failed,
    digest: rejection.basis,
    rejected: {
      id: failed.id,
      at: rejection.at,
      policy: failed.terms.changes,
      labels: ownLabels(failed.terms),
      fields: areFieldsAsRejected ? currentFields(failed) : [],
    },
  };
}

/** The last of these approvals that someone rejected, unless another was approved after it. */
function lastFailedAmong(candidates: readonly Approval[], onSubject: readonly Approval[]): Approval | undefined {
  // A deleted approval, or one that a rejection overrules, doesn't count. Nor does a trial from Get started.
  const isApprovedOrRejected = (approval: Approval) =>
    approval.status === 'approved'
      ? !isDeleted(approval) && overrulerOf(approval, onSubject) === undefined
      : rejectionsOfFailed(approval).length > 0;
  const [last] = candidates
    .filter(
      (approval): approval is ClosedApproval =>
        approval.status !== 'pending' && !isTrial(approval) && isApprovedOrRejected(approval),
    )
    .sort(lastClosedFirst);
  return last?.status === 'approved' ? undefined : last;
}

/** The rejections of all rounds. A vote for a rejecting option (`isObjection`) counts only if its step was rejected. */
const rejectionsOfFailed = (approval: Approval): NonNullable<EarlierRejection>['decisions'] => [
  ...rejectionsIn(approval).map((rejection) => ({ ...rejection, kind: 'reject' as const })),
  ...currentDecisionsOf(
    approval,
    (step, decision) => decision.kind === 'vote' && step.status === 'rejected' && isObjection(step, decision),
  ),
];
