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
 * Dates each entry by the `updated` that its edit set, so that the two can be compared. `earlier` are the values of
 * `updated` that Baton has seen before, and `latest` is the one that came with the entries.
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

export function assigneeChanges(changelog: Changelog, { assignee }: AssignedItem): readonly AssigneeChange[] {
  const changes = changelog.filter(({ replaced }) => replaced !== undefined);
  return changes.map(({ at, by, isOwn }, n) => ({
    at,
    by,
    isOwn,
    to: n === 0 ? assignee : changes[n - 1]?.replaced?.assignee,
  }));
}

/**
 * Reopening or moving a work item can itself clear the assignee and set the status. Only the changelog shows whether it
 * did.
 */
export const isArrivalUnclear = (known: Assignment, item: AssignedItem): boolean =>
  hasArrived(known, item) &&
  (item.assignee === undefined || (item.progress !== 'to-do' && item.status !== known.item.status));

export function arrivalIn(changelog: Changelog, known: Assignment): Arrival {
  const unseen = changelog.filter(({ at }) => at > known.item.updatedAt);
  const reopening = known.closed && unseen.findLast(({ status }) => status !== undefined);
  const arrivedAt = unseen.findIndex((edit) => edit.isMove || edit === reopening);
  const assignment = unseen.slice(0, Math.max(0, arrivedAt)).find(({ replaced }) => replaced !== undefined);
  return {
    wasEmptied: assignment?.isOwn === false,
    wasTransitioned: unseen.some((edit) => edit.status !== undefined && !edit.isMove && edit !== reopening),
  };
}
