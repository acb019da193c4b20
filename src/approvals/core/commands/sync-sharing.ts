import { err, ok, type Result } from '../../../base/shared/result';
import type { SubjectState } from '../../../site/subjects/core/model';
import type { Scope } from '../../schema/scope-schema';
import type { Approval } from '../model';
import type { ApprovalRefusal } from '../refusal';
import { inScope } from '../scope';
import type { ApprovalTransition } from '../transition';

type Placement = Pick<SubjectState, 'subject' | 'facts'>;

/**
 * Baton shares a work item with outsiders: approvers who can't open it in Jira. Sharing stops while the work item has a
 * security level, or is outside the definition's scope.
 */
export const sharingOf = (scope: Scope, { subject, facts }: Placement): NonNullable<Approval['sharing']> => ({
  scope,
  isStopped: facts['field:security'] !== undefined || !inScope(scope, subject) || undefined,
});

export function syncSharing(approval: Approval, placement: Placement): Result<ApprovalTransition, ApprovalRefusal> {
  const sharing = approval.sharing && sharingOf(approval.sharing.scope, placement);
  if (sharing?.isStopped === approval.sharing?.isStopped) return err('unchanged');
  return ok({
    next: { ...approval, sharing },
    events: [{ type: sharing?.isStopped ? 'sharing.stopped' : 'sharing.resumed' }],
  });
}
