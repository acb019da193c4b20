import { isDeepStrictEqual } from 'node:util';
import type { Ports } from '../../base/ports';
import { observeRefusal } from '../../base/runtime/observations';
import { type AccountId, toAccountId } from '../../base/shared/brand';
import { PermanentError } from '../../base/shared/errors';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { WorkItem } from '../../clients/atlassian/jira/work-items';
import { nextDueAt } from '../../messaging/core/next-action';
import { createNotificationStore, notificationKey } from '../../messaging/delivery/store';
import { assignmentId, logFieldsOf } from '../core/assignment';
import { type Changelog, datedByUpdates } from '../core/jira/changelog';
import { type ImplicitAccept, implicitAcceptsIn, mayHaveImplicitAccept } from '../core/jira/implicit-accept';
import { isWorkStarted } from '../core/jira/progress';
import { isUnexplained, noteRepair, reconcile } from '../core/jira/repair';
import { type AssignmentTransition, set } from '../core/transition';
import { progressIn } from '../events/item';
import { FAILED_PROPERTY_WRITE } from '../notify/keys';
import { hasProperty, propertyOf } from '../notify/state-property';
import type { AssignedItem } from '../schema/assignment-schema';
import type { RoutedSpace } from '../schema/table-schema';

/**
 * Brings an assignment in line with a work item that was just read from Jira. If events were late or lost, the
 * changelog shows who changed what. It also shows an "implicit accept": a person who was asked to take the work has
 * started it in Jira instead of answering.
 */

type ChangelogDeps = {
  fetchOwnAccount: () => Promise<AccountId>;
  jira: Pick<Jira, 'fetchWorkItemWithHistory' | 'fetchStatuses'>;
};
type RepairDeps = Pick<Ports, 'store' | 'clock' | 'log'> & { jira: Pick<Jira, 'setProperty'>; isLate: () => boolean };

/** What the changelog adds to a read of the work item. */
type Explanation = { readonly changelog?: Changelog; readonly implicitAccepts: readonly ImplicitAccept[] };

/** The changelog costs REST points, so it is read only for a change that no event explains. */
export async function fetchExplanation(
  run: ChangelogDeps,
  transition: AssignmentTransition,
  item: AssignedItem,
  space: RoutedSpace | undefined,
): Promise<Explanation> {
  const storedItem = transition.next.item;
  if (!mayHaveImplicitAccept(transition, item)) {
    const changelog = isUnexplained(transition, item) ? await fetchChangelog(run, storedItem, item) : undefined;
    return { changelog, implicitAccepts: [] };
  }

  const changelog = await fetchChangelog(run, storedItem, item);
  const statusChanges = implicitAcceptsIn(changelog, transition.next, item);
  // The read gives only the category of the current status, and the changelog gives none.
  const hasFormerStatus = statusChanges.some(({ status }) => status !== item.status);
  const statuses = hasFormerStatus ? await run.jira.fetchStatuses(item.space) : [];

  function startsWork({ status }: ImplicitAccept): boolean {
    if (status === item.status) return isWorkStarted(item.progress);
    const category = statuses.find(({ id }) => id === status)?.category;
    return isWorkStarted(progressIn(space, status, category));
  }
  return { changelog, implicitAccepts: statusChanges.filter(startsWork) };
}

/** Brings the assignment in line with the work item. An implicit accept is checked and applied like a click. */
export async function reconcileItem(
  transition: AssignmentTransition,
  item: AssignedItem,
  { changelog, implicitAccepts }: Explanation,
  applyImplicitAccept: (transition: AssignmentTransition, accept: ImplicitAccept) => Promise<AssignmentTransition>,
): Promise<AssignmentTransition> {
  if (implicitAccepts.length === 0) return reconcile(transition, item, changelog);
  let accepted = transition;
  for (const accept of implicitAccepts) accepted = await applyImplicitAccept(accepted, accept);

  // `unread` tells `reconcile` who made the change, and with `isFound` that no event reported it.
  const statusChangedBy = changelog?.find(({ status }) => status !== undefined)?.by;
  const { unread = { isFound: true } } = transition.next;
  return reconcile(set(accepted, { unread: { ...unread, by: statusChangedBy } }), item, changelog);
}

/** Returns the edits up to the read of `item`. */
async function fetchChangelog(run: ChangelogDeps, storedItem: AssignedItem, item: AssignedItem): Promise<Changelog> {
  const workItem = await run.jira.fetchWorkItemWithHistory(item.id);
  if (workItem === undefined) return [];

  // Jira can log an edit a moment after it sets `updated`, so entries are dated back to the values that Baton has seen.
  // The time of creation is left out, because creation has no entry: one that follows it closely is another edit.
  const earlier = [storedItem.updatedAt, item.updatedAt].filter((at) => at !== item.createdAt);
  const latest = Date.parse(String(workItem.fields.updated));
  const changes = datedByUpdates(workItem.history.changes, { earlier, latest }).filter(
    ({ at }) => at <= item.updatedAt,
  );

  const hasAssigneeChange = changes.some(({ items }) => items.some(({ field }) => field === 'assignee'));
  const batonAccount = hasAssigneeChange ? await run.fetchOwnAccount() : undefined;
  return changes.map(({ at, by, items }) => {
    const changeOf = (...names: readonly string[]) => items.find(({ field }) => names.includes(field));
    const assignee = changeOf('assignee');
    return {
      at,
      by,
      isOwn: hasAssigneeChange && by === batonAccount,
      replaced: assignee && { assignee: assignee.from ? toAccountId(assignee.from) : undefined },
      status: changeOf('status')?.to,
      isMove: changeOf('Key', 'project') !== undefined,
    };
  });
}

/**
 * Restores Baton's property if it differs from the assignment. Anyone who can edit a work item can write its
 * properties, and Jira sends no event for that. The repair is recorded only once Jira has accepted the write. The relay
 * then writes the property again, in case the repair replaced a newer value.
 */
export async function repairProperty(
  run: RepairDeps,
  transition: AssignmentTransition,
  { id, properties }: WorkItem,
): Promise<AssignmentTransition> {
  const { key, value } = propertyOf(transition.next);
  const isAboutToChange = transition.events.length > 0 || transition.next.search?.phase.type === 'due';
  if (isAboutToChange || !hasProperty(transition.next) || run.isLate()) return transition;
  const isIntact = isDeepStrictEqual(properties?.[key], JSON.parse(JSON.stringify(value)));
  if (isIntact || (await isRetriedByDelivery(run, id))) return transition;
  try {
    await run.jira.setProperty(id, key, value);
    return noteRepair(transition, 'property-changed');
  } catch (error) {
    if (!(error instanceof PermanentError)) throw error;
    run.log.warn('property-not-repaired', { ...logFieldsOf(transition.next), code: error.code });
    await observeRefusal(run, 'routing-property', error);
    return transition;
  }
}

/** A refused property already gets a try each day, and a second one would only be refused again. */
async function isRetriedByDelivery({ store }: RepairDeps, workItemId: string): Promise<boolean> {
  const key = notificationKey(assignmentId(workItemId), FAILED_PROPERTY_WRITE);
  const row = await createNotificationStore(store).load(key);
  return row !== undefined && nextDueAt(row) !== undefined;
}
