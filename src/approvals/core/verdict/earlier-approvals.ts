import { type ApprovalId, toPersonId } from '../../../base/shared/brand';
import { isDeleted, isTrial } from '../approval';
import { decidersOf, hasEarlierDecisions } from '../content/approved-text';
import { type Baseline, MAX_BASELINES } from '../content/baselines';
import { approvedFields, fieldChanges, fieldsRevision } from '../content/fields';
import { lateFilesOf } from '../content/late-files';
import { ownLabels } from '../content/own-writes';
import { closingContent } from '../content/page-versions';
import { isDirect } from '../direct';
import type { Approval, ClosedApproval } from '../model';
import { currentDecisionsOf } from '../steps/decisions';
import { rejectionsIn } from '../steps/remarks';
import { isObjection } from '../steps/steps';
import { overrulerOf, seriesOf } from './verdict';

type EarlierApproval = { readonly approval: Approval; readonly approved: NonNullable<Baseline['approved']> };

const MAX_NAMED = 3;

/** The approvals that a new one is compared with: the last, and for a direct request each reader's own last. */
export function earlierApprovals(started: Approval, onSubject: readonly Approval[]): readonly EarlierApproval[] {
  const isDirectRequest = isDirect(started.definition);
  const candidates = comparableWith(started, onSubject)
    .filter(isBaseline)
    .sort((one, other) => other.closedAt - one.closedAt || other.startedAt - one.startedAt)
    .map((approval) => ({ approval, by: decidersOf(approval, ['approve']).map(toPersonId) }));
  const asked = isDirectRequest ? started.steps.flatMap(({ approvers }) => approvers.map(({ id }) => id)) : [];
  return candidates
    .map(({ approval, by }) => ({
      approval,
      approved: {
        id: approval.id,
        at: approval.closedAt,
        by: by.slice(0, MAX_NAMED),
        others: by.slice(MAX_NAMED).length,
        readers: asked.filter((id) => candidates.find((each) => each.by.includes(id))?.approval === approval),
        policy: approval.terms.changes,
        labels: ownLabels(approval.terms),
        fields: approvedFields(approval),
        lateFiles: approval.attachments && lateFilesOf(approval),
      },
    }))
    .filter(({ approved }, index) => index === 0 || approved.readers.length > 0)
    .slice(0, MAX_BASELINES);
}

/** Each direct request begins a series of its own, so it looks back on all approvals of its subject. */
const comparableWith = (approval: Approval, onSubject: readonly Approval[]): readonly Approval[] =>
  isDirect(approval.definition) ? onSubject : seriesOf(onSubject, approval);

/** Whether the approval stands for one content that everyone in it approved. A later rejection doesn't change that. */
function isBaseline(approval: Approval): approval is ClosedApproval {
  const { status, terms, steps } = approval;
  if (status !== 'approved' || terms.changes.onChange === 'ignore') return false;
  if (isDeleted(approval) || isTrial(approval)) return false;
  const { digest } = closingContent(approval);
  const hasEarlierSilence = steps.some((step) => step.status === 'approved' && (step.basis ?? digest) !== digest);
  return !hasEarlierDecisions(approval) && !hasEarlierSilence && !hasEarlierValues(approval);
}

/** Decisions stand when a field changes that is shown but not watched. */
function hasEarlierValues(approval: Approval): boolean {
  const { steps, fields } = approval;
  const revision = fieldsRevision(approval);
  const decided = steps.flatMap(({ approvers }) => approvers.flatMap(({ decision }) => decision?.sequence ?? []));
  const isBetween = Math.min(...decided) < revision && revision < Math.max(...decided);
  return isBetween && fieldChanges(fields?.round?.values ?? fields?.atStart ?? [], approvedFields(approval)).length > 0;
}

/** An open approval's earlier approvals that were undone or deleted after its start. */
export function voidBaselinesOf(approval: Approval, onSubject: readonly Approval[]): ApprovalId[] | undefined {
  if (approval.status !== 'pending') return undefined;
  const ids = (approval.baselines ?? []).flatMap(({ approved }) => {
    const earlier = onSubject.find(({ id }) => id === approved?.id);
    return !earlier || (isBaseline(earlier) && earlier.closedAt === approved?.at) ? [] : [earlier.id];
  });
  return ids.length === 0 ? undefined : ids;
}

type EarlierRejection = NonNullable<Approval['listing']>['rejected'];

/**
 * The rejections that an open approval's requests name: those in the latest request that has failed since the last
 * approval. That includes a request that was restarted, or expired, after one of its approvers had rejected it.
 */
export function earlierRejectionOf(approval: Approval, onSubject: readonly Approval[]): EarlierRejection {
  if (approval.status !== 'pending') return undefined;
  const failed =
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

/** The last of these approvals that someone rejected, unless another was approved after it. */
function lastFailedAmong(some: readonly Approval[], onSubject: readonly Approval[]): Approval | undefined {
  const counts = (each: Approval) =>
    each.status === 'approved'
      ? !isDeleted(each) && overrulerOf(each, onSubject) === undefined
      : rejectionsOfFailed(each).length > 0;
  const [last] = some
    .filter((each): each is ClosedApproval => each.status !== 'pending' && !isTrial(each) && counts(each))
    .sort((one, other) => other.closedAt - one.closedAt || other.startedAt - one.startedAt);
  return last?.status === 'approved' ? undefined : last;
}

/** A vote counts as a rejection only if it rejected its step. */
const rejectionsOfFailed = (approval: Approval): NonNullable<EarlierRejection>['decisions'] => [
  ...rejectionsIn(approval).map((each) => ({ ...each, kind: 'reject' as const })),
  ...currentDecisionsOf(
    approval,
    (step, decision) => decision.kind === 'vote' && step.status === 'rejected' && isObjection(step, decision),
  ),
];

/** Changes whenever requests have to say something else about earlier approvals. */
export const earlierApprovalsKey = ({ voidBaselines, rejected }: NonNullable<Approval['listing']> = {}): string =>
  [voidBaselines, rejected?.id, rejected?.decisions.map(({ sequence }) => sequence)].join();
