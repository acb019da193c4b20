import type { Instant } from '../../../base/shared/brand';
import { isRenewal } from '../approval';
import type { FieldSource } from '../fields/fields';
import type { Approval, PendingApproval, Step } from '../model';
import { type ApprovalTransition, closeApproval, SYSTEM } from '../transition';
import { holdsIn } from '../verdict/verdict';
import { meetsRule } from './evidence';
import { ruleObstacleFor } from './obstacles';

export type RuleEvidence = Pick<FieldSource, 'facts'> & {
  /** All approvals of the subject. Without them, the rule is off, because one of them may have been rejected. */
  readonly onSubject?: readonly Approval[];
};

/** Closes the approval as approved by its rule. Undefined if the rule doesn't apply, and people have to decide. */
export function approveByRule(
  approval: PendingApproval,
  { facts, onSubject }: RuleEvidence,
  at: Instant,
): ApprovalTransition | undefined {
  if (onSubject === undefined || !meetsRule(approval.terms, facts)) return undefined;
  if (ruleObstacleFor(approval, onSubject) !== undefined) return undefined;

  const { next, events } = closeApproval(withoutReview(approval), { outcome: 'approved', by: SYSTEM }, at);
  const keepsStatus = renewsOneThatHolds(approval, onSubject, at) || undefined;
  return { next: next.status === 'approved' ? { ...next, keepsStatus } : next, events };
}

/** No one has read the content, so its edits don't matter. People who were never asked keep no seat. */
function withoutReview(approval: PendingApproval): PendingApproval {
  const { terms, steps, fields } = approval;
  return {
    ...approval,
    byRule: true,
    terms: { ...terms, undoMinutes: 0, changes: { ...terms.changes, onChange: 'ignore' } },
    steps: steps.map((step) => (wasAsked(step) ? step : { ...step, approvers: [] })),
    fields: fields && { ...fields, leftOut: [] },
    changed: undefined,
    outdatedAt: undefined,
    unchecked: undefined,
    baselines: undefined,
  };
}

const wasAsked = (step: Step): boolean =>
  'openedAt' in step || step.approvers.some(({ round, left }) => round > 0 || left !== undefined);

/** `closeApproval` tells this from the approval's listing, which a new approval doesn't have yet. */
const renewsOneThatHolds = (approval: Approval, onSubject: readonly Approval[], at: Instant): boolean =>
  isRenewal(approval) && onSubject.some((other) => other.id === approval.follows && holdsIn(onSubject, other, at));
