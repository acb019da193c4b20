import { type ApprovalId, toPersonId } from '../../../base/shared/brand';
import { isDeleted, isTrial } from '../approval';
import { decidersOf, hasEarlierDecisions } from '../content/approved-text';
import { type Baseline, MAX_BASELINES } from '../content/baselines';
import { approvedFields, fieldChanges, fieldsRevision } from '../content/fields';
import { ownLabels } from '../content/own-writes';
import { closingContent } from '../content/page-versions';
import { isDirect } from '../direct';
import type { Approval, ClosedApproval } from '../model';
import { lineIn, overrulerOf } from './verdict';

type EarlierApproval = { readonly approval: Approval; readonly approved: NonNullable<Baseline['approved']> };

const MAX_NAMED = 3;

/** The approvals that a new one is compared with: the last, and for a direct request each reader's own last. */
export function earlierApprovals(started: Approval, onSubject: readonly Approval[]): readonly EarlierApproval[] {
  const isDirectRequest = isDirect(started.definition);
  const candidates = (isDirectRequest ? onSubject : lineIn(onSubject, started))
    .filter((each) => isBaseline(each, onSubject))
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
      },
    }))
    .filter(({ approved }, index) => index === 0 || approved.readers.length > 0)
    .slice(0, MAX_BASELINES);
}

/** Whether the approval stands for one content that everyone in it approved. */
function isBaseline(approval: Approval, onSubject: readonly Approval[]): approval is ClosedApproval {
  const { status, terms, steps } = approval;
  if (status !== 'approved' || terms.changes.onChange === 'ignore') return false;
  if (isDeleted(approval) || isTrial(approval) || overrulerOf(approval, onSubject) !== undefined) return false;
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

/** An open approval's earlier approvals that were undone, overruled, or deleted after its start. */
export function voidBaselinesOf(approval: Approval, onSubject: readonly Approval[]): ApprovalId[] | undefined {
  if (approval.status !== 'pending') return undefined;
  const ids = (approval.baselines ?? []).flatMap(({ approved }) => {
    const earlier = onSubject.find(({ id }) => id === approved?.id);
    return !earlier || (isBaseline(earlier, onSubject) && earlier.closedAt === approved?.at) ? [] : [earlier.id];
  });
  return ids.length === 0 ? undefined : ids;
}
