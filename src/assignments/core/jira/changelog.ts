import type { AccountId, Instant } from '../../../base/shared/brand';
import type { AssignedItem, Assignment } from '../../schema/assignment-schema';
import { type Arrival, hasArrived } from './observe';

/** One edit in Jira's changelog. `isOwn` means that Baton made it. */
export type LoggedEdit = {
  readonly at: Instant;
  readonly by?: AccountId;
  readonly isOwn: boolean;
  /** Set if the edit replaced the assignee. */
  readonly replaced?: { readonly assignee?: AccountId };
  /** For a transition, the ID of the new status. */
  readonly status?: string;
  readonly isMove: boolean;
};

/** The edits made up to the time the work item was read, newest first. */
export type Changelog = readonly LoggedEdit[];

/** Jira usually logs an edit 2 to 30 ms after it sets `updated`. A slow transition can take longer. */
const MAX_LOG_LAG_MS = 1_000;

/**
 * Moves each entry's time back to the `updated` that its edit set. Otherwise, an edit that set `updated` to 9:00:00.000
 * and was logged at 9:00:00.020 would look newer than the work item that already includes it. `earlier` are the values
 * of `updated` that Baton has seen before, and `latest` is the one that came with the entries.
 */
export function datedByUpdates<Entry extends { readonly at: Instant }>(
  entries: readonly Entry[],
  { earlier, latest }: { readonly earlier: readonly Instant[]; readonly latest: Instant },
): readonly Entry[] {
  function editTimeOf(loggedAt: Instant): Instant {
    if (loggedAt >= latest) return latest;
    const updatedAt = Math.max(...earlier.filter((at) => at <= loggedAt));
    const isFirstSince = !entries.some(({ at }) => updatedAt <= at && at < loggedAt);
    return isFirstSince && loggedAt - updatedAt <= MAX_LOG_LAG_MS ? updatedAt : loggedAt;
  }
  return entries.map((entry) => ({ ...entry, at: editTimeOf(entry.at) }));
}

export type AssigneeChange = Pick<LoggedEdit, 'at' | 'by' | 'isOwn'> & { readonly to?: AccountId };

/** Newest first. An edit names only the assignee it replaced, so the one it set comes from the next newer edit. */
export function assigneeChanges(changelog: Changelog, { assignee }: AssignedItem): readonly AssigneeChange[] {
  const changes = changelog.filter(({ replaced }) => replaced !== undefined);
  return changes.map(({ at, by, isOwn }, index) => ({
    at,
    by,
    isOwn,
    to: index === 0 ? assignee : changes[index - 1]?.replaced?.assignee,
  }));
}

/**
 * Reopening or moving a work item can itself clear the assignee and set the status. Only the changelog shows whether it
 * did.
 */
export const isArrivalUnclear = (stored: Assignment, item: AssignedItem): boolean =>
  hasArrived(stored, item) &&
  (item.assignee === undefined || (item.progress !== 'to-do' && item.status !== stored.item.status));

/** Tells the edits that people made apart from the side effects of an "arrival": a reopening, or a move to a space. */
export function arrivalIn(changelog: Changelog, stored: Assignment): Arrival {
  const unseenEdits = changelog.filter(({ at }) => at > stored.item.updatedAt);
  const reopening = stored.closed && unseenEdits.findLast(({ status }) => status !== undefined);
  const arrivalIndex = unseenEdits.findIndex((edit) => edit.isMove || edit === reopening);
  const laterAssigneeEdit = unseenEdits
    .slice(0, Math.max(0, arrivalIndex))
    .find(({ replaced }) => replaced !== undefined);
  return {
    wasEmptied: laterAssigneeEdit?.isOwn === false,
    wasTransitioned: unseenEdits.some((edit) => edit.status !== undefined && !edit.isMove && edit !== reopening),
  };
}
