import { isDeepStrictEqual } from 'node:util';
import { observeRefusal } from '../../base/ledger/observations';
import type { Ports } from '../../base/ports';
import { type AccountId, toAccountId } from '../../base/shared/brand';
import { PermanentError } from '../../base/shared/errors';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { WorkItem } from '../../clients/atlassian/jira/work-items';
import { logFieldsOf } from '../core/assignment';
import { type Changelog, datedByUpdates } from '../core/jira/changelog';
import {
  type ImplicitAccept,
  implicitAcceptsIn,
  isWorkStarted,
  mayHaveImplicitAccept,
} from '../core/jira/implicit-accept';
import { isUnexplained, noteRepair, reconcile } from '../core/jira/repair';
import { type AssignmentTransition, set } from '../core/transition';
import { progressIn } from '../events/item';
import { hasProperty, propertyOf } from '../notify/state-property';
import type { AssignedItem } from '../schema/assignment-schema';
import type { RoutedSpace } from '../schema/table-schema';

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
  t: AssignmentTransition,
  item: AssignedItem,
  space: RoutedSpace | undefined,
): Promise<Explanation> {
  if (!mayHaveImplicitAccept(t, item))
    return {
      changelog: isUnexplained(t, item) ? await fetchChangelog(run, t.next.item, item) : undefined,
      implicitAccepts: [],
    };
  const changelog = await fetchChangelog(run, t.next.item, item);
  const transitions = implicitAcceptsIn(changelog, t.next, item);
  // The changelog doesn't give the category of a status that the work item has left again.
  const statuses = transitions.some(({ status }) => status !== item.status)
    ? await run.jira.fetchStatuses(item.space)
    : [];
  const progressOf = (status: string) =>
    status === item.status
      ? item.progress
      : progressIn(space, status, statuses.find(({ id }) => id === status)?.category);
  return { changelog, implicitAccepts: transitions.filter(({ status }) => isWorkStarted(progressOf(status))) };
}

/** Brings the assignment in line with the work item. An implicit accept is checked and applied like a click. */
export async function reconcileItem(
  t: AssignmentTransition,
  item: AssignedItem,
  { changelog, implicitAccepts }: Explanation,
  applyImplicitAccept: (t: AssignmentTransition, found: ImplicitAccept) => Promise<AssignmentTransition>,
): Promise<AssignmentTransition> {
  if (implicitAccepts.length === 0) return reconcile(t, item, changelog);
  let taken = t;
  for (const found of implicitAccepts) taken = await applyImplicitAccept(taken, found);
  const by = changelog?.find(({ status }) => status !== undefined)?.by;
  const { unread = { isFound: true } } = t.next;
  return reconcile(set(taken, { unread: { ...unread, by } }), item, changelog);
}

/** The edits up to the read of `item`. `known` is the work item as Baton had seen it before. */
async function fetchChangelog(run: ChangelogDeps, known: AssignedItem, item: AssignedItem): Promise<Changelog> {
  const found = await run.jira.fetchWorkItemWithHistory(item.id);
  if (found === undefined) return [];
  // Creation has no entry, so one that follows it closely is another edit.
  const earlier = [known.updatedAt, item.updatedAt].filter((at) => at !== item.createdAt);
  const latest = Date.parse(String(found.fields.updated));
  const changes = datedByUpdates(found.history.changes, { earlier, latest }).filter(({ at }) => at <= item.updatedAt);
  const own =
    changes.some(({ items }) => items.some(({ field }) => field === 'assignee')) && (await run.fetchOwnAccount());
  return changes.map(({ at, by, items }) => {
    const changeOf = (...names: readonly string[]) => items.find(({ field }) => names.includes(field));
    const assignee = changeOf('assignee');
    return {
      at,
      by,
      isOwn: by === own,
      replaced: assignee && { assignee: assignee.from ? toAccountId(assignee.from) : undefined },
      status: changeOf('status')?.to,
      isMove: changeOf('Key', 'project') !== undefined,
    };
  });
}

/**
 * Anyone who can edit a work item can write its properties, and Jira sends no event for that. Rewriting the property is
 * recorded as a repair only once Jira has accepted the write. The relay then writes the property again, in case the
 * rewrite replaced a newer value.
 */
export async function repairProperty(
  run: RepairDeps,
  t: AssignmentTransition,
  { id, properties }: WorkItem,
): Promise<AssignmentTransition> {
  const { key, value } = propertyOf(t.next);
  const isChanging = t.events.length > 0 || t.next.search?.phase.type === 'due';
  if (isChanging || !hasProperty(t.next) || run.isLate()) return t;
  if (isDeepStrictEqual(properties?.[key], JSON.parse(JSON.stringify(value)))) return t;
  try {
    await run.jira.setProperty(id, key, value);
    return noteRepair(t, 'property-changed');
  } catch (error) {
    if (!(error instanceof PermanentError)) throw error;
    run.log.warn('property-not-repaired', { ...logFieldsOf(t.next), code: error.code });
    await observeRefusal(run, 'routing-property', error);
    return t;
  }
}
