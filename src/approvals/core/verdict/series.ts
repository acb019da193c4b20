import type { DefinitionId } from '../../../base/shared/brand';
import { currentContent, isDeleted, isRenewal, isSameContent, renewalTimeOf } from '../approval';
import { rejectsFilesOf } from '../content/attachments';
import { closingContent } from '../content/page-versions';
import { isDirect } from '../direct';
import type { Approval, ClosedApproval } from '../model';
import { failedRequestAfter, isFollowedUp, isRetired } from './after-edit';
import { earlierApprovalsKey, voidBaselinesOf } from './earlier-approvals';
import { earlierRejectionOf } from './earlier-rejections';
import { newestFirst } from './order';
import { askedFromOutsideIn } from './outside-readers';
import {
  AS_RECORDED,
  decidingApprovalIn,
  endedByRejecting,
  holdsIn,
  overrulerOf,
  seriesOf,
  shownVerdictsOf,
  successorsOf,
  unansweredRenewalsIn,
  verdictOf,
} from './verdict';

/**
 * Each approval stores a `listing`: notes about the other approvals of its subject, such as which one has replaced it.
 * Lists and messages can then work from one record. This file computes the notes, and `listing-schema.ts` describes
 * each of them. No decision depends on them.
 *
 * An "overruler" is a rejection in the same series that keeps an approval from counting. `AS_RECORDED` judges a verdict
 * without the clock, so that only a stored lapse counts.
 */

export type Listing = NonNullable<Approval['listing']>;

/**
 * Determines where each approval is listed, based on its series' verdict. The returned function accepts any approval in
 * `onSubject`. Only `isBesideDefinition` depends on the `archived` definitions.
 */
export function listingsInSeries(
  onSubject: readonly Approval[],
  archived: readonly DefinitionId[] = [],
): (approval: Approval) => Omit<Listing, 'movedTo' | 'movedToId' | 'comparedVersion' | 'sameTextIn'> {
  const sorted = onSubject.toSorted(newestFirst);
  const successors = new Map(sorted.map((other) => [other.id, listedInsteadOf(other, sorted)]));

  const shown = shownVerdictsOf(sorted, AS_RECORDED, archived).map(({ approval }) => approval.definition);

  const wasApproved = (other: Approval) =>
    other.status === 'approved' && !isDeleted(other) && (!isRetracted(other, sorted) || hasServedTerm(other, sorted));

  return (approval) => {
    const { id } = approval;
    // Successors are newest first, so the last is the one that came right after this approval.
    const replacedBy = successors.get(id)?.at(-1)?.id;
    const isReplacedByThis = (other: Approval) => successors.get(other.id)?.some((successor) => successor.id === id);
    // Only an approval that still has a row in lists needs to say what was approved before it.
    const earlier = replacedBy ? undefined : sorted.find((other) => wasApproved(other) && isReplacedByThis(other));
    const ends = rejectionImpactOf(approval, sorted);
    const rejected = earlierRejectionOf(approval, sorted);
    return {
      replacedBy,
      setAside: setAsideReasonOf(approval, sorted),
      ...renewalNotesOf(approval, seriesOf(sorted, approval)),
      ends,
      voidBaselines: voidBaselinesOf(approval, sorted),
      rejected,
      askedFromOutside: askedFromOutsideIn(approval, { ends, rejected }, sorted),
      earlier: earlier?.status === 'approved' ? earlierNote(approval, earlier, sorted) : undefined,
      isRetired: isRetired(approval, sorted) || undefined,
      failed: failedRequestAfter(approval, sorted),
      isFollowedUp: isFollowedUp(approval, sorted) || undefined,
      isRenewed: isRenewed(approval, sorted) || undefined,
      isBesideDefinition: hasNoPartInState(approval, shown, archived) || undefined,
      isRequestedAgain: successors.get(id)?.some((other) => startedAfterEnd(approval, other)) || undefined,
    };
  };
}

/**
 * Describes the approved approval that this one replaces. For an open renewal, it also says whether that still holds.
 */
function earlierNote(approval: Approval, earlier: ClosedApproval, onSubject: readonly Approval[]): Listing['earlier'] {
  const { id, validUntil } = earlier;
  if (approval.status !== 'pending' || validUntil === undefined) return { id, validUntil };
  const { holds } = verdictOf(seriesOf(onSubject, approval), AS_RECORDED);
  return { id, validUntil, hasEnded: !holds || undefined, version: closingContent(earlier).version };
}

/** Links a renewal that hasn't changed the verdict with the approval that it renews. */
function renewalNotesOf(approval: Approval, series: readonly Approval[]): Pick<Listing, 'renewal' | 'renews'> {
  const deciding = decidingApprovalIn(series, AS_RECORDED);
  const renewal = deciding?.approval.id === approval.id ? deciding.renewal?.id : undefined;
  const renewed =
    deciding?.renewal?.id === approval.id ? deciding.approval : unansweredRenewalsIn(series).get(approval.id);
  if (renewed?.status !== 'approved') return { renewal, renews: undefined };

  const { id, validUntil } = renewed;
  const verdict = deciding?.approval.id === id ? deciding.state : undefined;
  const state = verdict === 'approved' || verdict === 'outdated' || verdict === 'lapsed' ? verdict : 'replaced';
  return { renewal, renews: { id, validUntil, state } };
}

/** Whether the subject's state passes over this closed approval. `shown` has the definitions that the state comes from. */
function hasNoPartInState(
  { definition, status }: Approval,
  shown: readonly Approval['definition'][],
  archived: readonly DefinitionId[],
): boolean {
  if (status === 'pending') return false;
  if (isDirect(definition)) return shown.some((other) => !isDirect(other));
  return archived.includes(definition.id) && !shown.some(({ id }) => id === definition.id);
}

const isRenewed = (approval: Approval, onSubject: readonly Approval[]): boolean =>
  approval.status === 'approved' &&
  approval.validUntil !== undefined &&
  successorsOf(approval, onSubject).some((newer) => newer.status === 'approved' && newer.settled && !isDeleted(newer));

/**
 * Whether `newer` started after the approval had expired or lapsed. An automatic renewal doesn't count, because it may
 * start right at the lapse, of which the requester still has to hear.
 */
function startedAfterEnd(approval: Approval, newer: Approval): boolean {
  const { startedAt } = newer;
  if (isRenewal(newer)) return false;
  if (approval.status === 'expired') return startedAt >= approval.closedAt;
  return approval.status === 'approved' && approval.validUntil !== undefined && startedAt >= approval.validUntil;
}

/** Why the verdict doesn't come from this open or approved approval. Undefined if nothing has set it aside. */
function setAsideReasonOf(approval: Approval, onSubject: readonly Approval[]): Listing['setAside'] {
  if (approval.status !== 'pending' && approval.status !== 'approved') return undefined;
  if (overrulerOf(approval, onSubject) !== undefined) return 'overruled';
  if (approval.status === 'pending' || successorsOf(approval, onSubject).length === 0) return undefined;
  // An open renewal is already a successor, but the verdict still comes from the approval that it renews.
  return verdictOf(seriesOf(onSubject, approval), AS_RECORDED).by === approval.id ? undefined : 'replaced';
}

function rejectionImpactOf(approval: Approval, onSubject: readonly Approval[]): Listing['ends'] {
  const ended = approval.status === 'pending' ? endedByRejecting(approval, onSubject) : [];
  const [newest] = ended;
  return newest && { count: ended.length, id: newest.id, startedAt: newest.startedAt };
}

/** The approvals that take over this one's row in lists, newest first. */
function listedInsteadOf(approval: Approval, sorted: readonly Approval[]): readonly Approval[] {
  const successors = successorsOf(approval, sorted);
  return sorted.filter((other) => successors.includes(other) || isOvertaken(approval, other, sorted));
}

/**
 * Whether a newer direct request takes over the row of one that no longer holds, or whose rejected text has been
 * edited. Each direct request is a series of its own, so the old one would otherwise be listed as a problem forever.
 */
function isOvertaken(approval: Approval, other: Approval, sorted: readonly Approval[]): boolean {
  if (!isDirect(approval.definition) || !isDirect(other.definition) || isDeleted(other)) return false;
  const isNewer = other.id !== approval.id && newestFirst(other, approval) < 0;
  if (!isNewer || other.status === 'cancelled') return false;
  // An approval that can still be undone doesn't hold yet, which is no reason to lose its row.
  if (approval.status === 'approved')
    return approval.outdatedAt !== undefined || (approval.settled && !holdsIn(sorted, approval, AS_RECORDED));
  if (approval.status !== 'rejected') return false;

  // A rejection of the same or a later page version keeps its row. So does that of a work item, which has no versions.
  const rejected = closingContent(approval);
  const latest = currentContent(other);
  return !isSameContent(latest, rejected) && (latest.version ?? 0) > (rejected.version ?? 0);
}

/** Whether the approved text was also rejected. If so, the approval isn't even shown as history. */
export function isRetracted(approval: Approval, onSubject: readonly Approval[]): boolean {
  const rejection = overrulerOf(approval, onSubject);
  if (rejection === undefined || approval.status === 'pending') return false;
  // `isSameContent` leaves out a work item's files, which `rejectsFilesOf` compares.
  return isSameContent(closingContent(rejection), closingContent(approval)) && rejectsFilesOf(rejection, approval);
}

/** Whether only the rejection of its renewal ended the approval, so that lists still name it as the last approved one. */
function hasServedTerm(approval: ClosedApproval, onSubject: readonly Approval[]): boolean {
  const { validUntil } = approval;
  const rejection = overrulerOf(approval, onSubject);
  if (validUntil === undefined || rejection === undefined) return false;
  return rejection.startedAt >= renewalTimeOf(approval, validUntil);
}

/** Whether the stored listings of a subject's approvals are out of date. */
export function hasStaleListings(onSubject: readonly Approval[], archived: readonly DefinitionId[]): boolean {
  const listingFor = listingsInSeries(onSubject, archived);
  return onSubject.some((approval) => listingKey(listingFor(approval)) !== listingKey(approval.listing));
}

/** Covers only enough notes to notice a change in the series. An update then rewrites all notes of all approvals. */
function listingKey(listing: Listing = {}): string {
  const { replacedBy, earlier, isRenewed, setAside, ends } = listing;
  const afterEdits = [listing.isRetired, listing.failed?.closedAt, listing.isFollowedUp];
  return [
    replacedBy,
    earlier?.id,
    earlier?.hasEnded,
    isRenewed,
    setAside,
    listing.renewal,
    listing.isBesideDefinition,
    listing.renews?.state,
    ends?.id,
    ends?.count,
    earlierApprovalsKey(listing),
    afterEdits,
    listing.askedFromOutside?.map(({ people }) => people.length),
  ].join();
}
