import type { Instant } from '../../../base/shared/brand';
import { DAY_MS } from '../../../base/shared/durations';
import { kindOf } from '../../../base/shared/steps/source-kinds';
import { awaitsUnarchiving, isDeleted, isSubjectGone, lastComparedVersion } from '../approval';
import { nextArchiveCheckAt } from '../commands/renewal';
import { checksSeen } from '../content/seen';
import { APPROVER_LOOKUP_INTERVAL_MS, type Approval, type Step } from '../model';
import { LOOKUP_DUE } from '../steps/steps';
import { isSettingObstacle } from '../turns/start-obstacles';
import { nextAccessRetryAt, nextApproverLookupAt, readAgainAt } from './clock';
import { expiryOf } from './overdue';

/**
 * Says what Baton has to fetch for an approval at a given time: a step's approvers (a lookup), or the subject (a read).
 */

const WEEK_MS = 7 * DAY_MS;

export const isLookupDue = (step: Step, at: Instant): boolean =>
  step.status === 'resolving' || (step.status === 'open' && at >= nextApproverLookupAt(step));

/** Whether an open step has passed a deadline that closes it. */
export const isExpired = (step: Step, at: Instant): boolean => at >= (expiryOf(step) ?? Number.POSITIVE_INFINITY);

/** Whether the lookup needs the subject, which may also have moved to another project or space. */
export const needsSubject = ({ asks, exclude }: Step): boolean =>
  kindOf(asks).needsSubject ||
  exclude.some((role) => role === 'assignee' || role === 'reporter' || role === 'last-editor');

/** Whether an edit matters: the approval watches content or shows fields (`checksSeen`), or a step tests a field. */
export const isAffectedByEdits = (approval: Approval): boolean =>
  checksSeen(approval) ||
  approval.terms.approveWhen !== undefined ||
  approval.steps.some(({ when, row }) => when !== undefined || row !== undefined);

/** Whether the subject is due to be read even though no one has acted. */
export function isReadDue(approval: Approval, at: Instant): boolean {
  const { status, unreadable, steps, subject } = approval;
  // After the outcome, the only scheduled reads are for an approved subject that was hidden or archived.
  if (status !== 'pending')
    return [nextAccessRetryAt(approval), nextArchiveCheckAt(approval)].some((time) => time !== undefined && at >= time);
  if (unreadable !== undefined) return at >= readAgainAt(unreadable);
  // An approval that ignores edits is still read weekly, to notice that its subject is gone.
  const isDaily = subject.kind === 'page' ? isAffectedByEdits(approval) : approval.subjectArchive === 'work-item';
  return steps.some((step) => mayHaveMissedEvent(step, isDaily, at));
}

/**
 * Whether the step's routine lookup should also read the subject, in case an event was missed. That is daily for pages
 * whose edits matter, because restricted pages send no events, and for an archived work item, whose return sends none.
 * Otherwise it is weekly, because each read counts toward a rate limit shared by all customers.
 */
function mayHaveMissedEvent(step: Step, isDaily: boolean, at: Instant): boolean {
  if (step.status !== 'open') return false;
  // Routine lookups are daily. `LOOKUP_DUE` is no real time: it marks an extra lookup that a change has asked for.
  const isRoutineLookupDue = step.staffedAt !== LOOKUP_DUE && at >= step.staffedAt + APPROVER_LOOKUP_INTERVAL_MS;
  if (!isRoutineLookupDue) return false;
  const weeksOpenAt = (instant: Instant) => Math.floor((instant - step.openedAt) / WEEK_MS);
  return isDaily || weeksOpenAt(at) > weeksOpenAt(step.staffedAt);
}

/**
 * Whether an approved page has a newer version to compare, which Baton may have missed: restricted pages send no
 * events. An outdated approval has already stopped counting, so it needs no such check.
 */
export function hasNewerPageVersion(approval: Approval, version: number): boolean {
  const { status, outdatedAt, terms } = approval;
  const isWatched = status === 'approved' && outdatedAt === undefined && terms.changes.onChange !== 'ignore';
  return isWatched && version > lastComparedVersion(approval);
}

/**
 * Whether a person's visit makes Baton read the subject: it may be readable again, be back from the trash, be back from
 * the archive while its renewal waits for that, or have been edited. Or an obstacle may have passed. Without a version,
 * as for a work item, none counts as newer.
 */
export const needsReadAtVisit = (approval: Approval, pageVersion = 0): boolean =>
  approval.unreadable !== undefined ||
  isSubjectGone(approval) ||
  awaitsUnarchiving(approval) ||
  isPausedUntilRead(approval) ||
  (hasStartObstacle(approval) && !isSettingObstacle(approval.startObstacle)) ||
  hasNewerPageVersion(approval, pageVersion);

/** No event says that a single work item has left the archive. */
const isPausedUntilRead = (approval: Approval): boolean =>
  approval.status === 'pending' && approval.subjectArchive === 'work-item';

/** No event says that an obstacle such as a missing license has passed. Only a read of the subject clears it. */
export const hasStartObstacle = (approval: Approval): boolean =>
  approval.startObstacle !== undefined && !isDeleted(approval);
