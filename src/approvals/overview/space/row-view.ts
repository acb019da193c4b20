import type { Instant } from '../../../base/shared/brand';
import type { ListedPage } from '../../../clients/atlassian/confluence/lists';
import { currentContent, isDeleted, isPassedByVote } from '../../core/approval';
import { decidersOf, hasEarlierDecisions, isClosingText } from '../../core/content/approved-text';
import { approvedVersionOf, changesUrl, closingContent } from '../../core/content/page-versions';
import type { Approval, PendingApproval } from '../../core/model';
import { waitStateOf } from '../../core/turns/wait-state';
import { type RankedStage, rankedStageOf } from '../../core/verdict/listing';
import { verdictOf } from '../../core/verdict/verdict';
import { toStuckView, toWaitView } from '../../views/wait-view';
import type { SpaceRow } from './contract';

/** `page` must have been read as the viewer. `earlier` is the newest approved approval that this one has replaced. */
type Facts = { readonly page: ListedPage; readonly earlier?: Approval; readonly at: Instant };

/**
 * A row of a space's Approvals page. Undefined if the approval has none, for example because a newer one replaced it.
 */
export function toSpaceRow(approval: Approval, facts: Facts): SpaceRow | undefined {
  const stage = rankedStageOf(approval);
  if (stage === undefined) return undefined;
  const { page, earlier } = facts;
  const { id, definition, status } = approval;
  // An open renewal has the row, but the approval that it renews gives the state.
  const deciding = status === 'pending' && earlier && approval.listing?.renews?.id === earlier.id ? earlier : approval;
  const { version: coveredVersion = page.version } =
    deciding.status === 'pending' ? deciding.basis : closingContent(deciding);
  const isEdited = page.version > coveredVersion && !hasApprovedText(deciding, page.version);
  const state = stateOf(deciding, stage, isEdited, facts.at);
  return {
    approvalId: id,
    page: { id: page.id, title: page.title, url: page.url },
    definition: { id: definition.id, name: definition.name },
    state,
    isPassedByVote: isPassedByVote(deciding) || undefined,
    isByRule: deciding.byRule,
    edit: isEdited ? { by: page.editedBy, at: page.editedAt } : undefined,
    ...(status === 'pending' && openProgressOf(approval)),
    ended: endOf(approval),
    ...approvedSummaryOf(status === 'approved' ? approval : earlier, page),
    finalAt: approval.status === 'approved' && !approval.settled ? approval.finalAt : undefined,
    validUntil: validUntilOf(deciding, state),
  };
}

/** Whether Baton has compared this later version, and found the approved text in it. */
function hasApprovedText(approval: Approval, version: number): boolean {
  const { status, listing, unchangedIn } = approval;
  if (status !== 'approved') return false;
  const { digest } = currentContent(approval);
  const isConfirmedByList = listing?.sameTextIn === version;
  if (isConfirmedByList) return true;
  // An edit that left the watched content unchanged counts only if that content was still the approved one.
  return unchangedIn === version && isClosingText(approval, { digest, version });
}

function stateOf(approval: Approval, stage: RankedStage, isEdited: boolean, at: Instant): SpaceRow['state'] {
  if (approval.status === 'pending')
    return stage === 'waiting' && waitStateOf(approval).holdUp === 'returned' ? 'returned' : stage;
  if (stage !== 'approved') return stage;
  // No newer approval has replaced this one, so its verdict needs no other approval of the series.
  const { state } = verdictOf([approval], at);
  if (state === 'lapsed' || state === 'provisional') return state;
  // A row also reads as edited if some of its approvers decided on an earlier text.
  return isEdited || hasEarlierDecisions(approval) ? 'edited' : 'approved';
}

function openProgressOf(approval: PendingApproval): Pick<SpaceRow, 'open' | 'stuck'> {
  const wait = waitStateOf(approval);
  const open = { ...toWaitView(approval, wait), version: currentContent(approval).version };
  return { open, stuck: toStuckView(approval, wait) };
}

const endOf = (approval: Approval): SpaceRow['ended'] =>
  approval.status === 'rejected' || approval.status === 'expired'
    ? { by: decidersOf(approval, ['reject']), at: approval.closedAt }
    : undefined;

function approvedSummaryOf(
  approval: Approval | undefined,
  page: ListedPage,
): Pick<SpaceRow, 'approved' | 'approvedUnnumbered'> {
  if (approval?.status !== 'approved' || isDeleted(approval)) return {};
  const signed = { by: decidersOf(approval, ['approve', 'vote']), at: approval.closedAt, isByRule: approval.byRule };
  const approved = approvedVersionOf(approval);
  if (approved === undefined) return { approvedUnnumbered: signed };
  return {
    approved: { ...approved, changesUrl: changesUrl(approval.subject, approved.version, page.version), ...signed },
  };
}

const validUntilOf = (deciding: Approval, state: SpaceRow['state']): SpaceRow['validUntil'] =>
  deciding.status === 'approved' && state !== 'outdated' ? (deciding.validUntil ?? 'never') : undefined;
