import type { Instant } from '../../../base/shared/brand';
import type { ListedPage } from '../../../clients/atlassian/confluence/lists';
import { currentContent, isDeleted } from '../../core/approval';
import { decidersOf, hasEarlierDecisions, isClosingText } from '../../core/content/approved-text';
import { approvedVersionOf, changesUrl, closingContent } from '../../core/content/page-versions';
import type { Approval, PendingApproval } from '../../core/model';
import { waitStateOf } from '../../core/turns/wait-state';
import { decidingStateOf } from '../../core/verdict/closed-state';
import { rankedStageOf } from '../../core/verdict/listing';
import { openRowStateOf, toStuckView, toWaitView } from '../../views/wait-view';
import type { RowState, SpaceRow } from './contract';

/** `page` must have been read as the viewer. `earlier` is the newest approved approval that this one has replaced. */
type Facts = { readonly page: ListedPage; readonly earlier?: Approval; readonly at: Instant };

/**
 * A row of a space's Approvals page. Undefined if the approval has none, for example because a newer one replaced it.
 */
export function toSpaceRow(approval: Approval, facts: Facts): SpaceRow | undefined {
  if (rankedStageOf(approval) === undefined) return undefined;
  const { page, earlier } = facts;
  const { id, definition, status } = approval;
  // An open renewal has the row, but the approval that it renews gives the state.
  const deciding = status === 'pending' && earlier && approval.listing?.renews?.id === earlier.id ? earlier : approval;
  const { version: coveredVersion = page.version } =
    deciding.status === 'pending' ? deciding.basis : closingContent(deciding);
  const isEdited = page.version > coveredVersion && !hasApprovedText(deciding, page.version);
  const shown = rowStateOf(deciding, isEdited, facts.at);
  return {
    approvalId: id,
    page: { id: page.id, title: page.title, url: page.url },
    definition: { id: definition.id, name: definition.name },
    ...shown,
    edit: isEdited ? { by: page.editedBy, at: page.editedAt } : undefined,
    ...(status === 'pending' && openProgressOf(approval)),
    ended: endOf(approval),
    ...approvedSummaryOf(status === 'approved' ? approval : earlier, page),
    validUntil: validUntilOf(deciding, shown.state),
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

function rowStateOf(approval: Approval, isEdited: boolean, at: Instant): RowState {
  if (approval.status === 'pending') return { state: openRowStateOf(approval) };
  // A row also reads as changed if some of its approvers decided on an earlier text.
  return decidingStateOf(approval, at, isEdited || hasEarlierDecisions(approval));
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
  const signed = {
    by: approval.byRule ? 'rule' : decidersOf(approval, ['approve', 'vote']),
    at: approval.closedAt,
  } as const;
  const approved = approvedVersionOf(approval);
  if (approved === undefined) return { approvedUnnumbered: signed };
  return {
    approved: { ...approved, changesUrl: changesUrl(approval.subject, approved.version, page.version), ...signed },
  };
}

const validUntilOf = (deciding: Approval, state: SpaceRow['state']): SpaceRow['validUntil'] =>
  deciding.status === 'approved' && state !== 'outdated' ? (deciding.validUntil ?? 'never') : undefined;
