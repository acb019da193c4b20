import type { Instant } from '../../../base/shared/brand';
import type { Fingerprint, SubjectState } from '../../../site/subjects/core/model';
import { currentContent, isOutdatedByEdits } from '../../core/approval';
import { lacksPeople } from '../../core/check-request';
import { start } from '../../core/commands/start';
import { isExpired } from '../../core/deadlines/due';
import { isStuckUntilRestart } from '../../core/editors/vouching';
import type { SubjectReading } from '../../core/fresh';
import type { Approval, StartObstacle } from '../../core/model';
import { carriedOver } from '../../core/steps/chosen';
import { canVetoLeaveStuck } from '../../core/steps/quorum';
import { withPeopleOf } from '../../core/turns/next-request';
import { isSettingObstacle } from '../../core/turns/start-obstacles';
import { needsNewApproval } from '../../core/verdict/follow-up';
import type { Approvals } from '../../store/approvals';
import { checkRequest, findRestartDefinition, type RequestDeps } from '../request';

export type StartObstacleDeps = RequestDeps & { approvals: Pick<Approvals, 'findStartRefusal'> };

/** The obstacle that a read of the subject stores. It is looked for only if the approval may soon ask for a request. */
export async function findStartObstacle(
  deps: StartObstacleDeps,
  approval: Approval,
  { state, content }: SubjectReading,
): Promise<StartObstacle | undefined> {
  if (!mayNeedSuccessor(approval, content.digest, deps.clock.now())) return undefined;
  const obstacle = await tryNextStart(deps, approval, state, content);
  // Under an archived definition, an edit of approved content is no one's turn, and the approval is suspended instead.
  const isSuspended =
    obstacle === 'definition-archived' && approval.status === 'approved' && !isEnding(approval, deps.clock.now());
  return isSuspended ? undefined : obstacle;
}

/**
 * Tries the start that would follow this approval, so that Baton neither promises nor offers one that it would
 * refuse. Leaves out what depends on who asks.
 */
export async function tryNextStart(
  deps: StartObstacleDeps,
  approval: Approval,
  state: SubjectState,
  basis: Fingerprint = approval.basis,
): Promise<StartObstacle | undefined> {
  const { id, requester, listing, chosen } = approval;
  const found = await findRestartDefinition(deps, approval, requester);
  if (!found.ok) return found.error === 'direct-off' ? found.error : 'definition-archived';

  const definition = found.value;
  const failedRequest = chosen && listing?.failed && (await deps.approvals.load(listing.failed.id))?.state;
  const carried = carriedOver(withPeopleOf(failedRequest, approval), definition, deps.clock.now());
  const input = { definitionId: definition.id, chosen: carried.chosen };
  const checked = await checkRequest(deps, { state, requester, definition, input });
  if (!checked.ok) return 'out-of-scope';
  if (lacksPeople(definition, carried, state.subject)) return 'needs-people';

  const request = { ...state, ...carried, id, requester, basis, automatic: false };
  const started = start(definition, request, deps.clock.now());
  if (!started.ok) return started.error;
  const refusal = await deps.approvals.findStartRefusal(definition, state.subject);
  if (refusal !== undefined) return refusal;
  return checked.value.refusals.some(({ isOwnRequest }) => !isOwnRequest) ? 'unfit-approver' : undefined;
}

/** An open request about an edit counts, because it can fail before the page is read again. */
function mayNeedSuccessor(approval: Approval, digest: string, at: Instant): boolean {
  const { status, afterEdit, terms, edited, startObstacle } = approval;
  // An open approval keeps a setting's obstacle for the message about its outcome.
  if (status === 'pending' && isSettingObstacle(startObstacle)) return true;
  // This one's subject is read for an undo, which must stay cheap, or to see whether a known obstacle has passed.
  if (status === 'rejected' && afterEdit === undefined)
    return startObstacle !== undefined && needsNewApproval(approval);
  if (needsNewApproval(approval) || isEnding(approval, at) || mayGetStuckUntilRestart(approval)) return true;
  const isNewContent = digest !== currentContent(approval).digest;
  if (status === 'pending') return afterEdit !== undefined || (isNewContent && terms.changes.onChange === 'mark');
  return status === 'approved' && isOutdatedByEdits(approval) && (isNewContent || edited !== undefined);
}

/** The subject is read before a decision counts, so a step that this decision could leave stuck counts too. */
const mayGetStuckUntilRestart = (approval: Approval): boolean =>
  isStuckUntilRestart(approval) ||
  approval.steps.some(({ status, quorum }) => status === 'open' && canVetoLeaveStuck(quorum));

/** Whether the approval has lapsed or expired, or is about to. */
function isEnding(approval: Approval, at: Instant): boolean {
  if (approval.status === 'pending') return approval.steps.some((step) => isExpired(step, at));
  return approval.status === 'expired' || at >= (approval.validUntil ?? Number.POSITIVE_INFINITY);
}
