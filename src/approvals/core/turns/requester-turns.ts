import type { Instant, PersonId } from '../../../base/shared/brand';
import { customerOf, withOwner } from '../customer';
import { resubmitsToNoOne } from '../editors/asking-editors';
import { isRespondingEditor, respondingEditorsOf } from '../editors/edit-state';
import type { Approval, PendingApproval, Step } from '../model';
import { actingRequester, standInsFor } from '../steps/stand-in';
import { changeRequestIn, deciderOf } from '../steps/steps';
import type { ApprovalTurn } from './turn';

/** The part of `turnsOf` without which an open approval can't go on: submitting again, and restarting. */
export function requesterTurnsOf(approval: Approval): readonly ApprovalTurn[] {
  const { status, outdatedAt, steps } = approval;
  if (status !== 'pending') return [];
  const resubmit = steps.flatMap((step, index) => resubmitTurns(approval, step, index));
  if (outdatedAt === undefined || isNeedless(approval)) return resubmit;
  const restart = { task: 'replace-outdated', step: 0, since: outdatedAt } as const;
  return [...turnsFor(approval, requesterAndPortalOwner(approval), restart), ...resubmit];
}

/** A newer request has replaced this one, or its subject is archived and so out of use. */
const isNeedless = (approval: Approval): boolean =>
  approval.listing?.replacedBy !== undefined || approval.subjectArchive !== undefined;

/** An outdated request that needs no restart stays open until it is cancelled. Its requester finds that on their list. */
export function cancelTurns(approval: PendingApproval): readonly ApprovalTurn[] {
  const { outdatedAt: since, ownerStandsIn } = approval;
  if (since === undefined || !isNeedless(approval)) return [];
  const turn = { task: 'cancel-needless', step: 0, since, isSilent: !ownerStandsIn } as const;
  return turnsFor(approval, [actingRequester(approval)], turn);
}

function resubmitTurns(approval: Approval, step: Step, index: number): readonly ApprovalTurn[] {
  if (step.status !== 'returned') return [];
  const changeRequest = changeRequestIn(step);
  const turn = { task: 'resubmit', step: index, since: step.returnedAt } as const;
  const turns = responseTurns(approval, turn, changeRequest?.decision.isPublic === true);
  const askedBy = changeRequest && deciderOf(changeRequest);
  const isRequesterActive = approval.requesterCheck?.goneSince === undefined;
  // An editor or the requester can be an approver too, and needs no notice of their own request for changes. If it was
  // the requester's, the definition's owner needs none either, unless the requester has been deactivated.
  const needsNoNotice = (who: PersonId): boolean =>
    isRespondingEditor(approval, who) ? who === askedBy : askedBy === approval.requester && isRequesterActive;
  return turns.map((response) => (needsNoNotice(response.who) ? { ...response, isSilent: true } : response));
}

/**
 * The turns to respond to an approver's question or request for changes. Say Cleo is the requester, and Ada owns the
 * definition. The turn is Cleo's, and for a portal request also Ada's. If Cleo can't open that request's work item
 * (`ownerStandsIn`), it is only Ada's.
 *
 * Ada's turn sends no notice (`isSilent`) if the customer hears of it anyway: through a public comment, or as a
 * requester who can open the work item. If Cleo has a turn too, Ada's silent one is also `isShared`: should Ada be
 * deactivated, no one has to stand in for her.
 *
 * If the request is about edits, their editors share the turn, except one whose submission would be refused.
 */
export function responseTurns(
  approval: Approval,
  turn: Omit<ApprovalTurn, 'who'>,
  isPublic: boolean,
): readonly ApprovalTurn[] {
  const { requester, ownerStandsIn } = approval;
  const reachesCustomer = isPublic || (customerOf(approval) === requester && !ownerStandsIn);
  const requesterTurns = turnsFor(approval, requesterAndPortalOwner(approval), turn).map((response) => {
    const isOwnersTurn = response.who !== requester || ownerStandsIn === true;
    const isSilent = reachesCustomer && isOwnersTurn;
    return { ...response, isSilent, isShared: isSilent && response.who !== actingRequester(approval) };
  });
  const editors = respondingEditorsOf(approval).filter(
    (editor) => turn.task !== 'resubmit' || !resubmitsToNoOne(approval, editor),
  );
  return [...requesterTurns, ...turnsFor(approval, editors, { ...turn, isShared: true })];
}

export const requesterAndPortalOwner = (approval: Approval): readonly PersonId[] =>
  withOwner(approval, actingRequester(approval));

/** One turn for each person. That of a new requester begins when they take over. */
export function turnsFor(
  approval: Approval,
  people: readonly PersonId[],
  turn: Omit<ApprovalTurn, 'who'>,
): readonly ApprovalTurn[] {
  const { requester, requesterSince = 0 } = approval;
  return [...new Set(people)].map((who) => ({
    ...turn,
    who,
    since: who === requester ? Math.max(turn.since, requesterSince) : turn.since,
  }));
}

/** When the newest of these turns began. */
export const latestStartOf = (turns: readonly ApprovalTurn[]): Instant | undefined =>
  turns.length === 0 ? undefined : Math.max(...turns.map(({ since }) => since));

/** Whether the approval is waiting for a deactivated requester. */
export const lacksRequester = (approval: Approval): boolean =>
  approval.requesterCheck?.goneSince !== undefined && requesterTurnsOf(approval).length > 0;

/** Whether a reminder would reach the requester while the approval is waiting for them. */
export function isRequesterPresent(approval: Approval): boolean {
  const requester = actingRequester(approval);
  // `standInsFor` lists who acts for a person. That includes the person, unless they are away or deactivated.
  return standInsFor(approval, requester, { gone: lacksRequester(approval) ? [requester] : [] }).includes(requester);
}
