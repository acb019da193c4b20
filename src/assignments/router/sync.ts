import { retryAt } from '../../base/ledger/judge';
import { hasSubmissions } from '../../base/ledger/stored-clicks';
import { causedBy, pendingCorrelation } from '../../base/ledger/tracing';
import type { AccountId, Instant } from '../../base/shared/brand';
import { DAY_MS } from '../../base/shared/durations';
import { TransientError } from '../../base/shared/errors';
import { inParallel } from '../../base/shared/parallel';
import { NEVER } from '../../base/time/instant';
import type { WorkItem } from '../../clients/atlassian/jira/work-items';
import { explanationOf } from '../../messaging/core/explanation';
import { JIRA_FORBIDS } from '../../messaging/core/next-action';
import { idOf } from '../../site/subjects/reading/field-value';
import {
  hasPendingWrite,
  holderAndNominee,
  isOfferedOffDuty,
  isStarted,
  isWriteRefused,
  spaceKeyOf,
} from '../core/assignment';
import { isPassedOn } from '../core/choose/resolve';
import { dependsOnFacts } from '../core/jira/change';
import { confirmWrite, markWriteForbidden } from '../core/jira/observe';
import { refuseHolder } from '../core/review';
import { poolPosition } from '../core/switches';
import { type AssignmentTransition, begin, set, setSearch } from '../core/transition';
import { dueTimesOf, followUpAt, isWatched, postponedUntil, startClockAt } from '../core/waiting/due';
import { isHeldOutsideRules } from '../core/waiting/stranded';
import { type TestedWorkItem, toItem } from '../events/item';
import { PROPERTY_KEY } from '../notify/state-property';
import type { AssignedItem, Assignment, HolderSearch } from '../schema/assignment-schema';
import type { StoredAssignment } from '../store/store';
import type { CheckedClicks } from './commands';
import { fetchExplanation, reconcileItem, repairProperty } from './compare';
import { openFacts } from './fresh-facts';
import type { RouterRun } from './run';
import { FIRST_LOOK_SECONDS } from './second-looks';
import { findStillWaiting, waitForShare } from './share';

/** An assignment after the necessary reads from and writes to Jira. */
export type SyncedAssignment = {
  readonly stored: StoredAssignment;
  readonly transition: AssignmentTransition;
  /** Includes all fields that the space's rules need. */
  readonly workItem?: TestedWorkItem;
  /** The holder or nominee, if they have lost access. */
  readonly hiddenFrom?: readonly AccountId[];
};

/** `reread` lists assignments to compare with Jira even though no change is known. */
export type Sync = (
  all: readonly StoredAssignment[],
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
/** Long enough to include the first recheck of waiting work. */
const SLA_LAG_MS = 9 * 60_000;

/** The read made for a click's check is reused before the write, if it is no older than this. */
const FRESH_READ_MS = 2_000;

/** Jira's refusal quotes the person's name. The name isn't stored, because erasure wouldn't be able to find it. */
const QUOTED_NAME = /(?<=^|\s)['"“„«].*['"“”»](?=$|[\s.,])/;

const needsWrite = (state: Assignment, isComparison: boolean): boolean =>
  hasPendingWrite(state) && (isComparison || !isWriteRefused(state));

/** While events are waiting to be relayed, the property hasn't been written yet. */
const checksProperty = ({ outbox }: StoredAssignment, isComparison: boolean): boolean =>
  isComparison && outbox.length === 0;

/** Reads work items and writes their assignees. If time runs out, the remaining ones are left out of the result. */
export function createSync(run: RouterRun): Sync {
  const { jira, at } = run;
  /** Caches results by record and version, so that deciding again after a conflict repeats no call. */
  const done = new Map<string, SyncedAssignment>();
  const keyOf = ({ id, version }: StoredAssignment): string => `${id}@${version}`;
  let writes = 0;

  const unchanged = (stored: StoredAssignment): SyncedAssignment => ({
    stored,
    transition: begin(stored.state, { at, sequence: stored.sequence + 1 }),
  });

  /** A record with pending clicks is read separately, when the clicks are checked. */
  const needsRead = async (stored: StoredAssignment, reread: ReadonlySet<string>): Promise<boolean> =>
    !hasSubmissions(stored) && (reread.has(stored.id) || isReadDue(stored.state));

  async function isReadDue(state: Assignment): Promise<boolean> {
    const { unread, write } = state;
    const until = postponedUntil(state);
    if (until !== undefined) return until <= at;
    if (unread !== undefined) return (unread.notBefore ?? at) <= at;
    if (needsWrite(state, false) && (write?.retryAt ?? at) <= at) return true;
    return (await hasNewTable(state)) || needsNextStep(state);
  }

  /** Held work from an earlier version is read once, if it can have a due time. */
  async function lacksUrgency(state: Assignment): Promise<boolean> {
    if (state.attention !== undefined || !isWatched(state)) return false;
    return dueTimesOf(state).length > 0 || Boolean((await run.loadTable(state.item.space)).space?.slaFields?.length);
  }

  async function needsNextStep(state: Assignment): Promise<boolean> {
    if ((followUpAt(state) ?? NEVER) <= at || (await lacksUrgency(state))) return true;
    return state.search === undefined ? isReminderDue(state) : needsFields(state, state.search);
  }

  /** The event for the start of the work may have been lost, so Jira is read before anyone is reminded. */
  function isReminderDue(state: Assignment): boolean {
    const clock = state.holder?.startClock;
    const lookAt = startClockAt(state) ?? NEVER;
    if (clock?.type === 'stopped') return lookAt <= at && lookAt === clock.notYet?.recheckAt;
    return clock?.type === 'running' && lookAt <= at && lookAt === clock.dueAt;
  }

  /** Jira sends no event when it has calculated SLAs, so new work that is waiting without one is read again. */
  async function mayHaveNewSla({ item, search }: Assignment, lookAt: Instant): Promise<boolean> {
    if (lookAt > at || search?.demand?.brief?.sla !== undefined || at - item.createdAt > SLA_LAG_MS) return false;
    return Boolean((await run.loadTable(item.space)).space?.slaFields?.length);
  }

  async function needsFields(state: Assignment, { phase, since }: HolderSearch): Promise<boolean> {
    if (phase.type === 'waiting')
      return (await mayHaveNewSla(state, since + FIRST_LOOK_SECONDS * 1_000)) || hasLostRule(state);
    // The router loads deferred work only when it is due, or when the rules or a switch have changed.
    if (phase.type === 'deferred') return true;
    // Jira is read before an offer moves on, because the person may have started the work.
    if (phase.type === 'due' || Math.min(phase.until, phase.checkAt ?? NEVER) <= at) return true;
    return isOfferedOffDuty(state) && hasLostRule(state);
  }

  /** Work in progress can't move by itself, so it waits for the daily comparison, which costs no further points. */
  async function hasNewTable(state: Assignment): Promise<boolean> {
    const { matched, routing, search, item } = state;
    if (routing === undefined || !dependsOnFacts(state) || isStarted(state) || (search && isPassedOn(search)))
      return false;
    const { space } = await run.loadTable(item.space);
    return space?.isOn === true && space.tableVersion !== (matched ?? routing).table;
  }

  async function hasLostRule({ routing, item }: Assignment): Promise<boolean> {
    const { space } = await run.loadTable(item.space);
    return routing?.table !== space?.tableVersion || poolPosition(await run.listPools(), routing?.pool) === 'off';
  }

  async function fetchAndSyncAll(all: readonly StoredAssignment[], reread: ReadonlySet<string>): Promise<void> {
    const tables = await inParallel(MAX_CONCURRENT, all, ({ state }) => run.loadTable(state.item.space));
    const fields = [...new Set([...new Set(tables)].flatMap((table) => table.fields))];
    const fetched = jira
      .fetchWorkItems(
        all.map(({ state }) => state.item.id),
        fields,
        [PROPERTY_KEY],
      )
      .then((items) => new Map(items.map((each) => [each.id, each])));

    await inParallel(MAX_CONCURRENT, all, async (stored) => {
      const before = reread.has(stored.id) ? withAccessRecheck(unchanged(stored)) : unchanged(stored);
      await finish(before, async () => {
        const workItem = (await fetched).get(stored.state.item.id);
        return syncOne(before, workItem && (await addTestedApprovals(workItem, stored.state)), reread.has(stored.id));
      });
    });
  }

  async function addTestedApprovals(workItem: WorkItem, { item }: Assignment): Promise<TestedWorkItem> {
    const { approvals } = await run.loadTable(item.space);
    return approvals.length === 0
      ? workItem
      : { ...workItem, approvals: await run.approvalFacts.on(item.id, approvals) };
  }

  async function finish(
    { stored, transition }: SyncedAssignment,
    sync: () => Promise<SyncedAssignment>,
  ): Promise<void> {
    const correlation = correlationOf(stored) ?? run.correlation;
    const synced = await causedBy(correlation, sync).catch((error: unknown) => ({
      stored,
      transition: run.postpone(transition, error, stored.state.postponed?.since),
    }));
    done.set(keyOf(stored), { ...synced, transition: keepCorrelation(synced.transition, correlation) });
  }

  /** Writes the assignee of accepted work. The read lacks the fields that rules need, so it isn't passed on. */
  async function writeAfterClick(stored: StoredAssignment, read: ReturnType<ClickReads['get']>): Promise<void> {
    if (read === undefined || !hasPendingWrite(stored.state) || run.clock.now() - read.at > FRESH_READ_MS) return;
    const before = unchanged(stored);
    await finish(before, async () => ({ ...(await syncOne(before, read.workItem, false)), workItem: undefined }));
  }

  function lagsBehind(read: AssignedItem, { item, unmatched, unread }: Assignment): boolean {
    const editedAt = unmatched?.what === undefined ? unmatched?.at : undefined;
    const updatedAt = Math.max(item.updatedAt, editedAt ?? 0, unread?.transitionAt ?? 0);
    return read.updatedAt < updatedAt && at - updatedAt < READ_LAG_MS;
  }

  async function syncOne(
    { stored, transition }: SyncedAssignment,
    workItem: WorkItem | undefined,
    isComparison: boolean,
  ): Promise<SyncedAssignment> {
    const { item: known, postponed } = stored.state;
    if (workItem === undefined) return { stored, transition: run.markHidden(transition, postponed?.since) };
    const { space } = await run.loadTable(idOf(workItem.fields.project) ?? known.space);
    const item = toItem(workItem, space, known);
    if (lagsBehind(item, stored.state)) throw new TransientError('jira lags');

    const explanation = await fetchExplanation(run, transition, item, space);
    const read = await reconcileItem(transition, item, explanation, (t, found) =>
      openFacts(run, [stored]).applyImplicitAccept(t, found),
    );
    const seen = checksProperty(stored, isComparison) ? await repairProperty(run, read, workItem) : read;
    const written = needsWrite(seen.next, isComparison) && !run.isLate() ? await write(seen, postponed?.since) : seen;
    return {
      stored,
      transition: written,
      // Discard the fields after a move, because the new space's rules may need different ones.
      workItem: item.space === known.space ? workItem : undefined,
      hiddenFrom: await findPeopleWithoutAccess(written.next),
    };
  }

  /** Access is checked on each read, because the members of a security level change without an event. */
  async function findPeopleWithoutAccess(state: Assignment): Promise<readonly AccountId[]> {
    if (state.item.security === undefined) return [];
    const { space } = await run.loadTable(state.item.space);
    if (state.routing === undefined && !(space?.isOn && isHeldOutsideRules(state, space.since))) return [];
    return (
      await inParallel(2, holderAndNominee(state), async (id) =>
        (await run.fetchAccess(state, id)) === 'no' ? [id] : [],
      )
    ).flat();
  }

  /**
   * Checks access before assigning, because Jira only checks who may be assigned in the space, not who may see this
   * work item.
   */
  async function write(t: AssignmentTransition, failingSince: number | undefined): Promise<AssignmentTransition> {
    const { holder, item } = t.next;
    const isUnchecked = item.security !== undefined || holder?.how === 'chosen' || holder?.how === 'taken-over';
    const access =
      holder !== undefined && holder.how !== 'jira' && isUnchecked ? await run.fetchAccess(t.next, holder.id) : 'yes';
    if (access === 'no') return refuseHolder(t, 'cannot-see');
    return assign(access === 'yes' ? t : set(t, { isAccessUnknown: true }), failingSince);
  }

  async function assign(t: AssignmentTransition, failingSince: number | undefined): Promise<AssignmentTransition> {
    const { holder, item, write: pendingWrite } = t.next;
    const { outcome, refusal } = await jira.assign(item.id, holder?.id);
    const explanation = explanationOf(refusal);
    switch (outcome) {
      case 'assigned':
        return confirmWrite(t);
      case 'not-assignable':
        // The refusal may apply only to this work item, so recheck whether the holder can be assigned in the space.
        if (holder !== undefined) await run.assignable.filterAssignable(spaceKeyOf(item), [holder.id], 0);
        return refuseHolder(t, 'not-assignable', { explanation: explanation?.replace(QUOTED_NAME, '[name]') });
      case 'forbidden': {
        const next = retryAt(pendingWrite?.since ?? at, at, { longestMs: DAY_MS });
        return markWriteForbidden(t, refusal?.code === JIRA_FORBIDS ? undefined : next, { explanation });
      }
      case 'not-found':
        return run.markHidden(t, failingSince);
    }
  }

  function takeWriteSlot(): boolean {
    writes += 1;
    return writes <= WRITES_PER_RUN;
  }

  function deferWrite(stored: StoredAssignment): void {
    const { write: pendingWrite, unread, search } = stored.state;
    if (pendingWrite === undefined || unread !== undefined || search !== undefined) return;
    const later = {
      ...pendingWrite,
      correlation: correlationOf(stored),
      retryAt: at + Math.floor((writes - 1) / WRITES_PER_RUN) * WRITE_PAUSE_MS,
    };
    done.set(keyOf(stored), {
      stored,
      transition: set(unchanged(stored).transition, { write: later, postponed: undefined }),
    });
  }

  async function keepWaiting(all: readonly StoredAssignment[]): Promise<void> {
    for (const stored of await findStillWaiting(run, all))
      done.set(keyOf(stored), { stored, transition: waitForShare(unchanged(stored).transition) });
  }

  return async (all, reread, clickReads) => {
    await keepWaiting(all);
    const toRead: StoredAssignment[] = [];
    for (const stored of all.filter((each) => !done.has(keyOf(each)))) {
      if (!(await needsRead(stored, reread))) done.set(keyOf(stored), unchanged(stored));
      else if (!needsWrite(stored.state, reread.has(stored.id)) || takeWriteSlot()) toRead.push(stored);
      else deferWrite(stored);
    }
    const due = toRead.filter(({ id }) => !reread.has(id));
    await inParallel(MAX_CONCURRENT, due, (stored) => writeAfterClick(stored, clickReads?.get(stored.id)));
    const left = toRead.filter((stored) => !done.has(keyOf(stored)));
    if (left.length > 0) await fetchAndSyncAll(left, reread);
    return all.flatMap((stored) => done.get(keyOf(stored)) ?? []);
  };
}

/** Jira sends no event when a person is given access, so access is checked again for waiting work. */
function withAccessRecheck({ stored, transition }: SyncedAssignment): SyncedAssignment {
  const isWaiting = stored.state.search?.phase.type === 'waiting';
  return { stored, transition: isWaiting ? setSearch(transition, { hiddenFrom: undefined }) : transition };
}

export const correlationOf = (stored: StoredAssignment): string | undefined =>
  (hasPendingWrite(stored.state) ? stored.state.write?.correlation : undefined) ?? pendingCorrelation(stored);

/** A write can be retried after its event has left the record. */
function keepCorrelation(transition: AssignmentTransition, correlation: string): AssignmentTransition {
  const { write } = transition.next;
  if (write === undefined || write.correlation !== undefined || !hasPendingWrite(transition.next)) return transition;
  return set(transition, { write: { ...write, correlation } });
}
