import type { Instant } from '../../../base/shared/brand';
import type { Subject } from '../../../site/subjects/core/model';
import { isInSpace, type Space } from '../../../site/subjects/core/spaces';
import { isDeleted, isTrial } from '../approval';
import { overdueSince } from '../deadlines/overdue';
import type { Approval, ClosedApproval, PendingApproval } from '../model';
import { lacksRequester } from '../turns/requester-turns';

/**
 * Computes the attributes by which lists find and sort an approval: its space, its stage, its position (by time), and
 * its rank (by stage, and then by the end of its validity). These values are stored in indexes. If you change one, add
 * a pass in `events/backfill/passes.ts`.
 *
 * Stages are fine-grained, because a list can merge partitions but can't split one without scanning. Position and rank
 * end with the approval's ID, so a list can continue after any row, even across merged partitions.
 */

export type OpenStage = 'waiting' | 'overdue' | 'stuck' | 'pending-outdated';

/** Each approval is in exactly one stage. `outdated`, `lapsed` and `replaced` are approved ones that no longer count. */
export type ListStage =
  OpenStage | ClosedApproval['status'] | 'outdated' | 'lapsed' | 'replaced' | 'archived' | 'unlisted';

/**
 * Stuck and outdated approvals are indexed separately if they are also overdue, so that listing all overdue approvals
 * needs no scan.
 */
export type IndexedStage = ListStage | 'stuck-overdue' | 'pending-outdated-overdue';

export const OPEN_STAGES: readonly IndexedStage[] = [
  'waiting',
  'overdue',
  'stuck',
  'stuck-overdue',
  'pending-outdated',
  'pending-outdated-overdue',
];

export type { Space };

/** Names the product, because a Jira space and a Confluence space can have the same key. */
export const spaceRef = ({ kind, container }: Space): string =>
  `${kind === 'page' ? 'confluence' : 'jira'}:${container}`;

/**
 * The indexes use the space's ID. If the ID is unknown, the approval stays under the space's key, which can't contain a
 * `#`.
 */
export const partitionOf = (space: Space): string =>
  spaceRef(space.containerId === undefined ? space : { ...space, container: `#${space.containerId}` });

/** Only pending and approved approvals read their subject again. */
export const tracksSubject = ({ status }: Approval): boolean => status === 'pending' || status === 'approved';

/** The subject, with the space that it is listed under. */
export function listedSubject(approval: Approval): Subject {
  const { subject, listing } = approval;
  if (tracksSubject(approval) || listing?.movedTo === undefined) return subject;
  return { ...subject, container: listing.movedTo, containerId: listing.movedToId };
}

/** Whether the subject's space, or that space's key, differs from what is stored. */
export const hasOtherSpace = (stored: Space, present: Space): boolean =>
  stored.container !== present.container || !isInSpace(stored, present);

/** Whether an approval that doesn't follow its subject needs a `moveNote`. An event may not name the space. */
export const isListedElsewhere = (approval: Approval, { container, containerId }: Partial<Space>): boolean =>
  container !== undefined &&
  !tracksSubject(approval) &&
  hasOtherSpace(listedSubject(approval), { kind: approval.subject.kind, container, containerId });

/** For an approval that doesn't follow its subject, returns the note that lists it in the subject's current space. */
export function moveNote(approval: Approval, space: Space): { movedTo?: string; movedToId?: string } {
  const { container, containerId } = approval.subject;
  // Unlike `hasOtherSpace`, this also counts an ID that only one side has, because the indexes go by ID.
  const isNeeded = !tracksSubject(approval) && (container !== space.container || containerId !== space.containerId);
  return { movedTo: isNeeded ? space.container : undefined, movedToId: isNeeded ? space.containerId : undefined };
}

/** `lacksRequester` means that the approval is waiting for a requester who is deactivated. */
export const isStuck = (approval: PendingApproval): boolean =>
  approval.unreadable !== undefined ||
  lacksRequester(approval) ||
  approval.steps.some((step) => step.status === 'open' && step.deadlock !== undefined);

/** Whether a newer approval has taken the place of this approved one. Its own renewal doesn't, until that is final. */
export const isReplaced = ({ status, listing }: Approval): boolean =>
  status === 'approved' && listing?.replacedBy !== undefined && listing.renewal === undefined;

/** A trial is a test request from Get started. `shelved` means archived or deleted. */
export function stageOf(approval: Approval): ListStage {
  if (isTrial(approval) || isDeleted(approval)) return 'unlisted';
  if (approval.status === 'pending') return openStageOf(approval);
  if (approval.shelved !== undefined) return 'archived';
  if (approval.status !== 'approved') return approval.status;
  if (isReplaced(approval)) return 'replaced';
  if (approval.validity === 'lapsed') return 'lapsed';
  return approval.outdatedAt === undefined ? 'approved' : 'outdated';
}

export function openStageOf(approval: PendingApproval): OpenStage {
  if (isStuck(approval)) return 'stuck';
  if (approval.outdatedAt !== undefined) return 'pending-outdated';
  return overdueSince(approval) === undefined ? 'waiting' : 'overdue';
}

export function indexedStageOf(approval: Approval): IndexedStage {
  const stage = stageOf(approval);
  const isHeldUp = stage === 'stuck' || stage === 'pending-outdated';
  return isHeldUp && overdueSince(approval) !== undefined ? `${stage}-overdue` : stage;
}

/** A row with an open renewal is counted both as open and under its state, so it has a rank of its own. */
type RenewingStage = 'approved-renewing' | 'lapsed-renewing';

/**
 * The order on a space's page: problems first. Stages that the page counts together, such as the two outdated ones, are
 * neighbors, so that one range of the index has them all. Gaps leave room for more.
 */
const RANKS = {
  outdated: '10',
  'pending-outdated': '15',
  'lapsed-renewing': '18',
  lapsed: '20',
  rejected: '30',
  expired: '35',
  stuck: '40',
  overdue: '45',
  waiting: '50',
  'approved-renewing': '55',
  approved: '60',
} as const satisfies Partial<Record<ListStage | RenewingStage, string>>;
const UNRANKED = '99';

export type RankGroup = keyof typeof RANKS;
export type RankedStage = Exclude<RankGroup, RenewingStage>;

const isRanked = (stage: ListStage): stage is RankedStage => Object.hasOwn(RANKS, stage);

/**
 * The approval's stage on its space's page, where a series has one row. An open renewal has that row, but in the stage
 * of the approval that it renews. If it ends unanswered, it gives the row back. A closed approval that has no part in
 * the page's state has none: a direct request beside a definition would count a rejected page as approved.
 */
export function rankedStageOf(approval: Approval): RankedStage | undefined {
  const stage = stageOf(approval);
  const { replacedBy, renews, isBesideDefinition } = approval.listing ?? {};
  if (!isRanked(stage) || replacedBy !== undefined || isBesideDefinition) return undefined;
  if (renews === undefined || approval.status === 'approved') return stage;
  return approval.status === 'pending' && renews.state !== 'replaced' ? renews.state : undefined;
}

/** Times in milliseconds are padded to this length, so that they sort as text. Negative ones wouldn't. */
const DIGITS = 14;
const NO_END = '9'.repeat(DIGITS);

const sortable = (at: Instant | undefined): string =>
  at === undefined ? NO_END : String(Math.floor(at)).padStart(DIGITS, '0');

/** A pending renewal is listed with the date of the approval that it renews. */
export const listedValidUntil = (approval: Approval): Instant | undefined =>
  approval.status === 'pending' ? approval.listing?.earlier?.validUntil : approval.validUntil;

/** The common prefix of all ranks in a stage, or of the ranks with this date. `never` means no end date. */
export function rankPrefix(stage: RankGroup, validUntil?: Instant | 'never'): string {
  if (validUntil === undefined) return RANKS[stage];
  return `${RANKS[stage]}:${validUntil === 'never' ? NO_END : sortable(validUntil)}`;
}

function rankGroupOf(approval: Approval): RankGroup | undefined {
  const stage = rankedStageOf(approval);
  const isRenewing = approval.status === 'pending' && (stage === 'approved' || stage === 'lapsed');
  return isRenewing ? `${stage}-renewing` : stage;
}

export function rankOf(approval: Approval): string {
  const stage = rankGroupOf(approval);
  const prefix = stage === undefined ? UNRANKED : rankPrefix(stage, listedValidUntil(approval) ?? 'never');
  return `${prefix}:${positionOf(approval)}`;
}

/** The time used to sort an approval in lists. */
export const listedAt = (approval: Approval): Instant =>
  approval.status === 'pending' ? approval.startedAt : approval.closedAt;

/** Ends with the ID, so that a list can continue exactly after any approval. */
export const positionOf = (approval: Approval): string => `${sortable(listedAt(approval))}:${approval.id}`;

/** Both ends are inclusive. `~` sorts after every character of a position. */
export const positionsBetween = (from: Instant = 0, to?: Instant): { from: string; to: string } => ({
  from: sortable(Math.max(from, 0)),
  to: `${sortable(to && Math.max(to, 0))}~`,
});

export const listAttributesOf = (approval: Approval) => ({
  space: partitionOf(listedSubject(approval)),
  stage: indexedStageOf(approval),
  position: positionOf(approval),
  rank: rankOf(approval),
});
