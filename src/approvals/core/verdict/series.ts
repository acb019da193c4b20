import { currentContent, isDeleted, isRenewal, isSameContent } from '../approval';
import { rejectsFilesOf } from '../content/attachments';
import { closingContent } from '../content/page-versions';
import { isDirect } from '../direct';
import type { Approval, ClosedApproval } from '../model';
import { failedRequestAfter, isFollowedUp, isRetired } from './after-edit';
import { earlierApprovalsKey, earlierRejectionOf, voidBaselinesOf } from './earlier-approvals';
import { newestFirst } from './order';
import { AS_RECORDED, endedByRejecting, holdsIn, overrulerOf, seriesOf, successorsOf, verdictOf } from './verdict';

export type Listing = NonNullable<Approval['listing']>;

/**
 * Determines where each approval is listed, based on its series' verdict. The returned function accepts any approval in
 * `onSubject`.
 */
export function listingsInSeries(
  onSubject: readonly Approval[],
): (approval: Approval) => Omit<Listing, 'movedTo' | 'movedToId' | 'comparedVersion' | 'sameTextIn'> {
  const present = onSubject.toSorted(newestFirst);
  const successors = new Map(present.map((each) => [each.id, listedInsteadOf(each, present)]));

  const wasApproved = (each: Approval) => each.status === 'approved' && !isDeleted(each) && !isRetracted(each, present);

  return (approval) => {
    const { id } = approval;
    const replacedBy = successors.get(id)?.at(-1)?.id;
    const isBefore = (other: Approval) => successors.get(other.id)?.some((each) => each.id === id);
    const earlier = replacedBy ? undefined : present.find((each) => wasApproved(each) && isBefore(each));
    return {
      replacedBy,
      setAside: setAsideReasonOf(approval, present),
      ends: rejectionImpactOf(approval, present),
      voidBaselines: voidBaselinesOf(approval, present),
      rejected: earlierRejectionOf(approval, present),
      earlier: earlier?.status === 'approved' ? earlierNote(approval, earlier, present) : undefined,
      isRetired: isRetired(approval, present) || undefined,
      failed: failedRequestAfter(approval, present),
      isFollowedUp: isFollowedUp(approval, present) || undefined,
      isRenewed: isRenewed(approval, present) || undefined,
      isRequestedAgain: successors.get(id)?.some((each) => startedAfterEnd(approval, each)) || undefined,
    };
  };
}

function earlierNote(approval: Approval, earlier: ClosedApproval, onSubject: readonly Approval[]): Listing['earlier'] {
  const { id, validUntil } = earlier;
  if (approval.status !== 'pending' || validUntil === undefined) return { id, validUntil };
  const { holds } = verdictOf(seriesOf(onSubject, approval), AS_RECORDED);
  return { id, validUntil, hasEnded: !holds || undefined, version: closingContent(earlier).version };
}

const isRenewed = (approval: Approval, onSubject: readonly Approval[]): boolean =>
  approval.status === 'approved' &&
  approval.validUntil !== undefined &&
  successorsOf(approval, onSubject).some((each) => each.status === 'approved' && each.settled && !isDeleted(each));

/** A renewal doesn't count. It may start only at the lapse, of which the requester still has to hear. */
function startedAfterEnd(approval: Approval, newer: Approval): boolean {
  const { startedAt } = newer;
  if (isRenewal(newer)) return false;
  if (approval.status === 'expired') return startedAt >= approval.closedAt;
  return approval.status === 'approved' && approval.validUntil !== undefined && startedAt >= approval.validUntil;
}

function setAsideReasonOf(approval: Approval, onSubject: readonly Approval[]): Listing['setAside'] {
  if (approval.status !== 'pending' && approval.status !== 'approved') return undefined;
  if (overrulerOf(approval, onSubject) !== undefined) return 'overruled';
  if (approval.status === 'pending' || successorsOf(approval, onSubject).length === 0) return undefined;
  return verdictOf(seriesOf(onSubject, approval), AS_RECORDED).by === approval.id ? undefined : 'replaced';
}

function rejectionImpactOf(approval: Approval, onSubject: readonly Approval[]): Listing['ends'] {
  const ended = approval.status === 'pending' ? endedByRejecting(approval, onSubject) : [];
  const [newest] = ended;
  return newest && { count: ended.length, id: newest.id, startedAt: newest.startedAt };
}

/** The approvals that take over this one's row, newest first like `present`. */
function listedInsteadOf(approval: Approval, present: readonly Approval[]): readonly Approval[] {
  const successors = successorsOf(approval, present);
  return present.filter((each) => successors.includes(each) || isOvertaken(approval, each, present));
}

/**
 * Direct requests never replace each other, but a request for earlier text would be listed as a problem forever. So a
 * newer request takes over its row, as in the macro.
 */
function isOvertaken(approval: Approval, other: Approval, present: readonly Approval[]): boolean {
  if (!isDirect(approval.definition) || !isDirect(other.definition) || isDeleted(other)) return false;
  if (other.id === approval.id || other.status === 'cancelled' || newestFirst(other, approval) > 0) return false;
  if (approval.status === 'approved')
    return approval.outdatedAt !== undefined || (approval.settled && !holdsIn(present, approval, AS_RECORDED));
  const [rejected, latest] = [closingContent(approval), currentContent(other)];
  const isLaterText = !isSameContent(latest, rejected) && (latest.version ?? 0) > (rejected.version ?? 0);
  return approval.status === 'rejected' && isLaterText;
}

/** Whether the approved text was also rejected. If so, the approval isn't even shown as history. */
export function isRetracted(approval: Approval, onSubject: readonly Approval[]): boolean {
  const rejection = overrulerOf(approval, onSubject);
  if (rejection === undefined || approval.status === 'pending') return false;
  return isSameContent(closingContent(rejection), closingContent(approval)) && rejectsFilesOf(rejection, approval);
}

/** Whether the stored listings of a subject's approvals are out of date. */
export function hasStaleListings(onSubject: readonly Approval[]): boolean {
  const listingFor = listingsInSeries(onSubject);
  return onSubject.some((each) => listingKey(listingFor(each)) !== listingKey(each.listing));
}

function listingKey(listing: Listing = {}): string {
  const { replacedBy, earlier, isRenewed, setAside, ends } = listing;
  const afterEdits = [listing.isRetired, listing.failed?.closedAt, listing.isFollowedUp];
  return [
    replacedBy,
    earlier?.id,
    earlier?.hasEnded,
    isRenewed,
    setAside,
    ends?.id,
    ends?.count,
    earlierApprovalsKey(listing),
    afterEdits,
  ].join();
}
