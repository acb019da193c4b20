import { type ApprovalId, type PersonId, toPersonId } from '../../../base/shared/brand';
import { isDeleted, isPassedByVote, isTrial } from '../approval';
import { decidersOf, hasEarlierDecisions } from '../content/approved-text';
import { type Baseline, MAX_BASELINES } from '../content/baselines';
import { lateFilesOf } from '../content/late-files';
import { approvedFields, approvedRevision } from '../content/outcome-changes';
import { ownLabels } from '../content/own-writes';
import { closingContent } from '../content/page-versions';
import { isDirect } from '../direct';
import { fieldChanges } from '../fields/field-changes';
import type { Approval, ClosedApproval } from '../model';
import { seriesOf } from './verdict';

/** Finds the content that was last approved, so that a request can show its approvers the changes since. */

/** `digest` identifies the content that was approved or rejected. */
export type EarlierRequest = Pick<Baseline, 'approved' | 'rejected'> & {
  readonly approval: Approval;
  readonly digest: string;
};

/** How many of the people who approved or rejected earlier a request names. The others are only counted. */
export const MAX_NAMED = 3;

/**
 * The approvals that a new one is compared with: the last one, and for a direct request also the last one that each of
 * its approvers approved. `readers` are the approvers who get that comparison.
 */
export function earlierApprovals(started: Approval, onSubject: readonly Approval[]): readonly EarlierRequest[] {
  const isDirectRequest = isDirect(started.definition);
  const candidates = comparableWith(started, onSubject)
    .filter(isBaseline)
    .sort(lastClosedFirst)
    .map((approval) => ({ approval, by: decidersOf(approval, ['approve']).map(toPersonId) }));
  const asked = isDirectRequest ? started.steps.flatMap(({ approvers }) => approvers.map(({ id }) => id)) : [];
  const lastApprovedBy = (person: PersonId) => candidates.find(({ by }) => by.includes(person))?.approval;
  return candidates
    .map(({ approval, by }) => ({
      approval,
      digest: closingContent(approval).digest,
      approved: {
        id: approval.id,
        at: approval.closedAt,
        by: by.slice(0, MAX_NAMED),
        others: by.slice(MAX_NAMED).length,
        readers: asked.filter((id) => lastApprovedBy(id) === approval),
        policy: approval.terms.changes,
        labels: ownLabels(approval.terms),
        fields: approvedFields(approval),
        isVote: isPassedByVote(approval) || undefined,
        lateFiles: approval.attachments && lateFilesOf(approval),
      },
    }))
    .filter(({ approved }, index) => index === 0 || approved.readers.length > 0)
    .slice(0, MAX_BASELINES);
}

export const lastClosedFirst = (one: ClosedApproval, other: ClosedApproval): number =>
  other.closedAt - one.closedAt || other.startedAt - one.startedAt;

/** Each direct request begins a series of its own, so it looks back on all approvals of its subject. */
export const comparableWith = (approval: Approval, onSubject: readonly Approval[]): readonly Approval[] =>
  isDirect(approval.definition) ? onSubject : seriesOf(onSubject, approval);

/** Whether the approval stands for one content that everyone in it approved. A later rejection doesn't change that. */
function isBaseline(approval: Approval): approval is ClosedApproval {
  const { status, terms, steps } = approval;
  // An approval that ignores edits doesn't know which content was approved.
  if (status !== 'approved' || terms.changes.onChange === 'ignore') return false;
  // No surface shows a deleted approval's details, and a trial from Get started is no real approval.
  if (isDeleted(approval) || isTrial(approval)) return false;
  const { digest } = closingContent(approval);
  // A step has a `basis` only if its deadline decided it. `hasEarlierDecisions` is the same test for people.
  const hasAutoApprovedEarlierText = steps.some(
    (step) => step.status === 'approved' && (step.basis ?? digest) !== digest,
  );
  return !hasEarlierDecisions(approval) && !hasAutoApprovedEarlierText && !hasDecisionsOnEarlierValues(approval);
}

/**
 * Whether a shown field changed between two decisions. If the field isn't watched, the first decision stands, although
 * it was made on another value. The revision is the sequence number of that change.
 */
function hasDecisionsOnEarlierValues(approval: Approval): boolean {
  const { steps, fields } = approval;
  const revision = approvedRevision(approval);
  const decisionSequences = steps.flatMap(({ approvers }) =>
    approvers.flatMap(({ decision }) => decision?.sequence ?? []),
  );
  const isBetween = Math.min(...decisionSequences) < revision && revision < Math.max(...decisionSequences);
  // It doesn't count if the values are back at those that the round began with.
  return isBetween && fieldChanges(fields?.round?.values ?? fields?.atStart ?? [], approvedFields(approval)).length > 0;
}

/** An open approval's earlier approvals that were undone or deleted after its start. */
export function voidBaselinesOf(approval: Approval, onSubject: readonly Approval[]): ApprovalId[] | undefined {
  if (approval.status !== 'pending') return undefined;
  const ids = (approval.baselines ?? []).flatMap(({ approved }) => {
    const earlier = onSubject.find(({ id }) => id === approved?.id);
    if (earlier === undefined) return [];
    // With another `closedAt`, it was undone and approved again, possibly with other content.
    const stillStands = isBaseline(earlier) && earlier.closedAt === approved?.at;
    return stillStands ? [] : [earlier.id];
  });
  return ids.length === 0 ? undefined : ids;
}

/** Changes whenever requests have to say something else about earlier approvals. */
export const earlierApprovalsKey = ({ voidBaselines, rejected }: NonNullable<Approval['listing']> = {}): string =>
  [voidBaselines, rejected?.id, rejected?.decisions.map(({ sequence }) => sequence)].join();
