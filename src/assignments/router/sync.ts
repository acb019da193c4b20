import { hasSubmissions } from '../../base/runtime/stored-clicks';
import { causedBy, pendingCorrelation } from '../../base/runtime/tracing';
import type { AccountId, Instant } from '../../base/shared/brand';
import { TransientError } from '../../base/shared/errors';
import { inParallelUpTo } from '../../base/shared/parallel';
import type { WorkItem } from '../../clients/atlassian/jira/work-items';
import { idOf } from '../../site/subjects/reading/field-value';
import { hasPendingWrite, holderAndNominee } from '../core/assignment';
import { type AssignmentTransition, begin, set, setSearch } from '../core/transition';
import { isHeldOutsideRules } from '../core/waiting/outside-rules';
import { type TestedWorkItem, toItem } from '../events/item';
import { PROPERTY_KEY } from '../notify/state-property';
import type { AssignedItem, Assignment } from '../schema/assignment-schema';
import type { StoredAssignment } from '../store/store';
import { isInArchivedSpace } from './archives';
import type { CheckedClicks } from './commands';
import { fetchExplanation, reconcileItem, repairProperty } from './compare';
import { openFacts } from './fresh-facts';
import { isReadDue } from './read-due';
import type { RouterRun } from './run';
import { findStillWaiting, waitForShare } from './share';
import { needsAccessCheck, needsAssigneeWrite, writeAssignee } from './write-assignee';

/**
 * The first step of a router pass: reads the work items that need it from Jira, brings their assignments in line, and
 * writes pending assignees. No assignment is saved here: changes collect in a transition, whose `next` is the updated
 * assignment. If a call to Jira fails, only the work items that depend on it are postponed.
 */

/** An assignment after the necessary reads from and writes to Jira. */
export type SyncedAssignment = {
  readonly stored: StoredAssignment;
  readonly transition: AssignmentTransition;
  /** Includes all fields that the space's rules need. */
  readonly workItem?: TestedWorkItem;
  /** The holder, or the person who is offered or suggested for the work, if they have lost access. */
  readonly hiddenFrom?: readonly AccountId[];
};

/**
 * `reread` lists the assignments that get a "comparison": they are read even though no change is known, and their Jira
 * property is checked too. An assignment is left out of the result if it has to wait for a later run.
 */
export type Sync = (
  batch: readonly StoredAssignment[],
  reread: ReadonlySet<string>,
  clickReads?: ClickReads,
) => Promise<readonly SyncedAssignment[]>;
type ClickReads = CheckedClicks['reads'];

/** Jira accepts 50 writes a second. Writes over this limit are scheduled for later, so no run loads them needlessly. */
const WRITES_PER_RUN = 40;
const WRITE_PAUSE_MS = 8_000;
const MAX_CONCURRENT = 8;
/** How long Jira may keep returning stale data after it sends an event. */
const READ_LAG_MS = 60_000;
/** The read made for a click's check is reused before the write, if it is no older than this. */
const FRESH_READ_MS = 2_000;

export function createSync(run: RouterRun): Sync {
  const { jira, at } = run;
  /** Caches results by record and version, so that deciding again after a conflict repeats no call. */
  const results = new Map<string, SyncedAssignment>();
  const keyOf = ({ id, version }: StoredAssignment): string => `${id}@${version}`;
  const lacksResult = (stored: StoredAssignment): boolean => !results.has(keyOf(stored));
  let wantedWrites = 0;

  const unchanged = (stored: StoredAssignment): SyncedAssignment => ({
    stored,
    transition: begin(stored.state, { at, sequence: stored.sequence + 1 }),
  });

  const syncAll: Sync = async (batch, reread, clickReads) => {
    await extendWaitsForShare(batch);
    const toRead: StoredAssignment[] = [];
    for (const stored of batch.filter(lacksResult)) {
      const isComparison = reread.has(stored.id);
      if (!(await needsRead(stored, isComparison))) results.set(keyOf(stored), unchanged(stored));
      else if (needsAssigneeWrite(stored.state, { isComparison }) && !takeWriteSlot()) deferWrite(stored);
      else toRead.push(stored);
    }

    const mayReuseRead = toRead.filter(({ id }) => !reread.has(id));
    await inParallelUpTo(MAX_CONCURRENT, mayReuseRead, (stored) => writeAfterClick(stored, clickReads?.get(stored.id)));
    const toFetch = toRead.filter(lacksResult);
    if (toFetch.length > 0) await fetchAndSync(toFetch, reread);
    return batch.flatMap((stored) => results.get(keyOf(stored)) ?? []);
  };

  /** Work that still doesn't fit into the site's hourly share of REST points waits another hour, without a read. */
  async function extendWaitsForShare(batch: readonly StoredAssignment[]): Promise<void> {
    for (const stored of await findStillWaiting(run, batch))
      results.set(keyOf(stored), { stored, transition: waitForShare(unchanged(stored).transition) });
  }

  async function needsRead(stored: StoredAssignment, isComparison: boolean): Promise<boolean> {
    // A record with pending clicks is read separately, when the clicks are checked.
    if (hasSubmissions(stored)) return false;
    // Open work in an archived space is read once the space is back.
    if (stored.state.closed === undefined && (await isInArchivedSpace(run, stored.state))) return false;
    return isComparison || isReadDue(run, stored.state);
  }

  function takeWriteSlot(): boolean {
    wantedWrites += 1;
    return wantedWrites <= WRITES_PER_RUN;
  }

  /** Schedules a write that got no slot. An assignment with more to do than the write gets no result, and stays due. */
  function deferWrite(stored: StoredAssignment): void {
    const { write: pendingWrite, unread, search } = stored.state;
    if (pendingWrite === undefined || unread !== undefined || search !== undefined) return;
    const runsAhead = Math.floor((wantedWrites - 1) / WRITES_PER_RUN);
    const write = { ...pendingWrite, correlation: correlationOf(stored), retryAt: at + runsAhead * WRITE_PAUSE_MS };
    const transition = set(unchanged(stored).transition, { write, postponed: undefined });
    results.set(keyOf(stored), { stored, transition });
  }

  /** Writes the assignee of work that was just accepted, reusing the read that was made to check the click. */
  async function writeAfterClick(stored: StoredAssignment, read: ReturnType<ClickReads['get']>): Promise<void> {
    if (read === undefined || !hasPendingWrite(stored.state) || run.clock.now() - read.at > FRESH_READ_MS) return;
    const before = unchanged(stored);
    await syncOrPostpone(before, async () => {
      const synced = await syncOne(run, before, read.workItem, { isComparison: false });
      // That read lacks fields that the rules need, so it isn't passed on.
      return { ...synced, workItem: undefined };
    });
  }

  async function fetchAndSync(batch: readonly StoredAssignment[], reread: ReadonlySet<string>): Promise<void> {
    const tables = await inParallelUpTo(MAX_CONCURRENT, batch, ({ state }) => run.loadTable(state.item.space));
    const fields = [...new Set([...new Set(tables)].flatMap((table) => table.fields))];
    const ids = batch.map(({ state }) => state.item.id);
    // Awaited inside `syncOrPostpone`, so that a failure postpones these work items instead of ending the run.
    const workItemsById = jira
      .fetchWorkItems(ids, fields, [PROPERTY_KEY])
      .then((workItems) => new Map(workItems.map((workItem) => [workItem.id, workItem])));

    await inParallelUpTo(MAX_CONCURRENT, [...batch.entries()], async ([index, stored]) => {
      // Even a late run gets a little further, and leaves out no work that may have to page someone.
      if (index >= MAX_CONCURRENT && run.isLate() && !mayNeedPage(stored.state)) return;
      const isComparison = reread.has(stored.id);
      const before = isComparison ? withAccessRecheck(unchanged(stored)) : unchanged(stored);
      await syncOrPostpone(before, async () => {
        const [workItems] = await Promise.all([workItemsById, checkAccessAhead(run, stored.state)]);
        const workItem = workItems.get(stored.state.item.id);
        return syncOne(run, before, workItem && (await addTestedApprovals(workItem, stored.state)), { isComparison });
      });
    });
  }

  async function addTestedApprovals(workItem: WorkItem, { item }: Assignment): Promise<TestedWorkItem> {
    const { approvals } = await run.loadTable(item.space);
    if (approvals.length === 0) return workItem;
    return { ...workItem, approvals: await run.approvalFacts.on(item.id, approvals) };
  }

  async function syncOrPostpone(
    { stored, transition }: SyncedAssignment,
    sync: () => Promise<SyncedAssignment>,
  ): Promise<void> {
    const correlation = correlationOf(stored) ?? run.correlation;
    const synced = await causedBy(correlation, sync).catch((error: unknown) => ({
      stored,
      transition: run.postpone(transition, error, stored.state.postponed?.since),
    }));
    results.set(keyOf(stored), { ...synced, transition: keepCorrelation(synced.transition, correlation) });
  }

  return syncAll;
}

/** The rules haven't been applied to work whose search is due, so it may turn out to be urgent. */
const mayNeedPage = ({ routing, search }: Assignment): boolean =>
  search !== undefined && (routing?.isOnCall === true || search.phase.type === 'due');

/**
 * A slow Jira leaves time for only two calls in a row. So after a failed attempt, the access checks that would follow
 * the read are made alongside it. The run caches their answers, and repeats a check that has failed.
 */
async function checkAccessAhead(run: RouterRun, assignment: Assignment): Promise<void> {
  const { postponed, item, holder } = assignment;
  if (postponed === undefined || postponed.isHidden || postponed.isForShare) return;
  const checkedForWrite = holder && hasPendingWrite(assignment) && needsAccessCheck(holder, item) ? [holder.id] : [];
  const people = item.security === undefined ? checkedForWrite : holderAndNominee(assignment);
  await Promise.allSettled(people.map((id) => run.fetchAccess(assignment, id)));
}

/** `workItem` is undefined if Jira didn't return it, because it is deleted or hidden from Baton. */
async function syncOne(
  run: RouterRun,
  { stored, transition: initial }: SyncedAssignment,
  workItem: WorkItem | undefined,
  { isComparison }: { isComparison: boolean },
): Promise<SyncedAssignment> {
  const { item: storedItem, postponed } = stored.state;
  if (workItem === undefined) return { stored, transition: run.markHidden(initial, postponed?.since) };
  const { space } = await run.loadTable(idOf(workItem.fields.project) ?? storedItem.space);
  const freshItem = toItem(workItem, space, storedItem);
  if (isJiraLagging(freshItem, stored.state, run.at)) throw new TransientError('jira lags');

  const explanation = await fetchExplanation(run, initial, freshItem, space);
  let transition = await reconcileItem(initial, freshItem, explanation, (current, implicitAccept) =>
    openFacts(run, [stored]).applyImplicitAccept(current, implicitAccept),
  );
  // The relay writes the property, so it can only be expected to be current once the outbox is empty.
  if (isComparison && stored.outbox.length === 0) transition = await repairProperty(run, transition, workItem);
  if (needsAssigneeWrite(transition.next, { isComparison }))
    transition = await writeAssignee(run, transition, postponed?.since);

  return {
    stored,
    transition,
    // Discard the fields after a move, because the new space's rules may need different ones.
    workItem: freshItem.space === storedItem.space ? workItem : undefined,
    hiddenFrom: await findPeopleWithoutAccess(run, transition.next),
  };
}

/** Whether Jira has returned a work item that is older than an edit that it reported a moment ago. */
function isJiraLagging(freshItem: AssignedItem, { item, unmatched, unread }: Assignment, now: Instant): boolean {
  // With `what`, the change was no edit in Jira but, for example, an approval.
  const unmatchedEditAt = unmatched?.what === undefined ? unmatched?.at : undefined;
  const lastEditAt = Math.max(item.updatedAt, unmatchedEditAt ?? 0, unread?.transitionAt ?? 0);
  return freshItem.updatedAt < lastEditAt && now - lastEditAt < READ_LAG_MS;
}

/** Access is checked on each read, because the members of a security level change without an event. */
async function findPeopleWithoutAccess(run: RouterRun, assignment: Assignment): Promise<readonly AccountId[]> {
  if (assignment.item.security === undefined) return [];
  const { space } = await run.loadTable(assignment.item.space);
  const isInBatonsCare =
    assignment.routing !== undefined || (space?.isOn && isHeldOutsideRules(assignment, space.since));
  if (!isInBatonsCare) return [];
  const denied = await inParallelUpTo(2, holderAndNominee(assignment), async (id) =>
    (await run.fetchAccess(assignment, id)) === 'no' ? [id] : [],
  );
  return denied.flat();
}

/** Jira sends no event when a person is given access, so access is checked again for waiting work. */
function withAccessRecheck({ stored, transition }: SyncedAssignment): SyncedAssignment {
  const isWaiting = stored.state.search?.phase.type === 'waiting';
  return { stored, transition: isWaiting ? setSearch(transition, { hiddenFrom: undefined }) : transition };
}

/** The ID that links the logs of this work to the click or event that caused it. */
export const correlationOf = (stored: StoredAssignment): string | undefined =>
  (hasPendingWrite(stored.state) ? stored.state.write?.correlation : undefined) ?? pendingCorrelation(stored);

/** Stores the correlation ID with a pending write, which may be retried after its event has left the outbox. */
function keepCorrelation(transition: AssignmentTransition, correlation: string): AssignmentTransition {
  const { write } = transition.next;
  if (write === undefined || write.correlation !== undefined || !hasPendingWrite(transition.next)) return transition;
  return set(transition, { write: { ...write, correlation } });
}
