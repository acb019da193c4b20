import type { Archive } from '../../../site/subjects/core/archives';
import type { EditRenewalFault, RenewalFault } from '../model';

/**
 * A renewal is an approval that Baton starts by itself: before the last one stops being valid, or after its page was
 * edited. This file says what happens if it can't start, for example because the definition was archived: whether
 * people are asked to request approval themselves, and when Baton tries again.
 */

type ObstacleRule = {
  /** Whether people get a notice that names the obstacle, and asks them to request approval themselves. */
  readonly isReported: boolean;
  /** When Baton tries again, because the obstacle may have passed. */
  readonly retry: 'at-lapse' | 'at-next-edit' | 'never';
};

/**
 * Everything that can keep a renewal from starting, at the end of the validity or after an edit. A renewal after an edit
 * isn't repeated at the lapse: the renewal at the end of the validity covers that edit too.
 */
export const RENEWAL_OBSTACLES: Record<EditRenewalFault, ObstacleRule> = {
  'definition-archived': { isReported: true, retry: 'at-lapse' },
  'out-of-scope': { isReported: true, retry: 'at-lapse' },
  'no-step-applies': { isReported: true, retry: 'at-lapse' },
  'page-too-large': { isReported: true, retry: 'at-lapse' },
  'not-licensed': { isReported: true, retry: 'at-lapse' },
  'outside-space': { isReported: true, retry: 'at-lapse' },
  'owner-without-access': { isReported: true, retry: 'at-lapse' },
  'external-not-allowed': { isReported: true, retry: 'at-lapse' },
  'needs-people': { isReported: true, retry: 'at-lapse' },
  // Also tried when the subject is back. No one is told while `isOutOfReach` holds.
  'subject-gone': { isReported: true, retry: 'at-lapse' },
  // Also tried when the subject leaves the archive.
  'page-archived': { isReported: false, retry: 'at-lapse' },
  'work-item-archived': { isReported: false, retry: 'at-lapse' },
  'space-archived': { isReported: false, retry: 'at-lapse' },
  // The newer approval may be cancelled.
  'has-successor': { isReported: false, retry: 'at-lapse' },

  // The rest only stop a renewal after an edit. People have been asked to request approval, so Baton leaves it to them,
  // unless no editor could be asked.
  'no-member': { isReported: true, retry: 'at-next-edit' },
  'editors-unknown': { isReported: true, retry: 'never' },
  'too-many-editors': { isReported: true, retry: 'never' },
  'switched-off': { isReported: true, retry: 'never' },
  'request-open': { isReported: true, retry: 'never' },
  'no-approver-left': { isReported: true, retry: 'never' },
};

export const ARCHIVE_OBSTACLES: Record<Archive, RenewalFault> = {
  page: 'page-archived',
  'page-space': 'space-archived',
  'work-item': 'work-item-archived',
  'work-item-space': 'space-archived',
};

export const isArchiveObstacle = (because: RenewalFault | undefined): boolean =>
  Object.values(ARCHIVE_OBSTACLES).some((obstacle) => obstacle === because);

export const isReportedObstacle = (because: RenewalFault | undefined): boolean =>
  because !== undefined && RENEWAL_OBSTACLES[because].isReported;

/** Whether the renewal waits without anyone having to act. */
export const isDeferred = (because: RenewalFault | undefined): boolean =>
  because !== undefined && !RENEWAL_OBSTACLES[because].isReported;
