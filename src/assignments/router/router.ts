import { createAlarm, LOOK_AHEAD_MS } from '../../base/runtime/alarm';
import { createLease, ROUTER_LEASE, ROUTER_LEASE_MS } from '../../base/runtime/lease';
import { observe } from '../../base/runtime/observations';
import type { ClickedRow } from '../../base/runtime/submission';
import { causedBy } from '../../base/runtime/tracing';
import type { AccountId, Instant } from '../../base/shared/brand';
import { ConflictError, describeError, UnreadableError } from '../../base/shared/errors';
import { alongside } from '../../base/shared/parallel';
import { NEVER } from '../../base/time/instant';
import { peopleCountedFor } from '../core/assignment';
import type { HolderChecks } from '../core/review';
import { peopleToUncount } from '../core/step';
import type { MemberClicks } from '../slack/bundles/member-clicks';
import { nextLookAt, type StoredAssignment } from '../store/store';
import { routingTask } from '../store/tasks';
import { loadWorkers, type StoredWorker } from '../store/workers';
import { bundleAsks } from './bundle-asks';
import type { AssignmentCommands, CheckedClicks } from './commands';
import { commitSteps } from './commit';
import { type GroupChecks, openGroupChecks } from './group-checks';
import { checkHolders } from './holders';
import { prepareJobs, type StoredJob } from './jobs';
import { type PlanningRun, planSteps, type StoredStep } from './plan';
import { queueRelaysOfSteps } from './relays';
import { queueSecondLooks } from './reviews/second-looks';
import { openRun, type RouterDeps, type RouterRun } from './run';
import { correlationOf, createSync, type Sync } from './sync';
import { findUnchanged } from './unchanged';
import { findWorkToWake } from './waking';
import { admitWithinShare } from './within-share';

/**
 * The router does all routing work that is due: it checks clicks, reads Jira, chooses people, and writes assignees. A
 * lease lets only one run at a time, so that a burst is decided in order and no two parts of Baton write the same
 * assignee. What a run doesn't finish stays due, and each run sets the alarm for the next.
 */

/** Assignments to process in addition to those that are due. With `reads`, they are compared with Jira. */
export type RunRequest = {
  readonly ids?: readonly string[];
  readonly reads?: boolean;
  /** Limits the reads to work items that may have changed since this time. */
  readonly since?: Instant;
  /** Set for a page of the comparison of all open work, which also checks that holders can work in their space. */
  readonly page?: { readonly startedAt: Instant };
  /** The row of a clicked message, which is redrawn after the run. */
  readonly clicked?: ClickedRow;
};

export type Router = {
  /** Returns the requested ids that weren't processed, for example for lack of time or after a conflict. */
  run(request: RunRequest): Promise<readonly string[]>;
};

/** `reread` has the IDs to read from Jira even if no change is known. An ID leaves it once its step is committed. */
type Comparison = { readonly reread: Set<string>; readonly holderChecks?: HolderChecks };

/**
 * The latest finished step of each assignment, by ID, including steps that changed nothing and needed no write. It is
 * filled during a run, so that even a failed run is relayed.
 */
type CommittedSteps = Map<string, StoredStep>;

const MAX_PER_RUN = 500;
/** Clicks wait for the lease, so a run begins no new work after this time. The rest is for finishing what it began. */
const NEW_WORK_MS = 12_000;
/** Calls to Jira end after 40 seconds, so a longer run shows that Forge itself is slow. */
const OVERRUN_MS = 45_000;
/** After a large run, the router pauses to leave store capacity for other work. New work and clicks still wake it. */
const PAUSE_PER_RECORD_MS = 25;
/** A work item can need several passes: to note its move to another space, to choose a person, and to write to Jira. */
const PASSES = 5;
/** The maximum number of waiting work items to wake in each pool when capacity frees up. */
const MAX_WOKEN = 200;

export function createRouter(
  deps: RouterDeps & {
    commands: Pick<AssignmentCommands, 'processClicks'>;
    memberClicks: Pick<MemberClicks, 'forwardClicksToMembers'>;
  },
): Router {
  const hold = createLease(deps, ROUTER_LEASE_MS);
  const alarm = createAlarm(deps, routingTask, 'route');

  async function runRequest(request: RunRequest): Promise<readonly string[]> {
    const { ids = [] } = request;
    const comparison = await prepareComparison(request);
    const committed: CommittedSteps = new Map();
    const groupChecks = openGroupChecks(deps);
    try {
      const nextRunAt = await holdLease(() => work(ids, comparison, committed, groupChecks));
      await alarm.at(nextRunAt);
    } catch (error) {
      if (!(error instanceof ConflictError)) throw error;
      // After a conflict, such as another router holding the lease, queue a run for all due work in a few seconds.
      await alarm.soon([]);
    } finally {
      await queueRelaysOfSteps(deps, [...committed.values()], request.clicked);
      // Work that has just begun to wait is checked again after 5 and 15 minutes, in case a wake-up misses it.
      await queueSecondLooks(deps, [...committed.values()]);
      await groupChecks.finish();
    }
    return ids.filter((id) => !committed.has(id));
  }

  /** Only overruns are recorded here. For a run that finishes in time, the lease itself stores the duration. */
  async function holdLease(run: () => Promise<Instant>): Promise<Instant> {
    const startedAt = deps.clock.now();
    try {
      return await hold(ROUTER_LEASE, run);
    } finally {
      const at = deps.clock.now();
      if (at - startedAt > OVERRUN_MS) await observe(deps, 'late-router', { at, ms: at - startedAt });
    }
  }

  /** Finds out which of the requested work items must be read. This changes no assignment, so it needs no lease. */
  async function prepareComparison({ ids = [], reads, since, page }: RunRequest): Promise<Comparison> {
    if (!reads) return { reread: new Set() };
    if (since === undefined && page === undefined) return { reread: new Set(ids) };
    const run = openRun(deps);
    const states = (await loadReadable(run, ids)).map(({ state }) => state);
    const holderChecks = page ? await checkHolders(run, states, page.startedAt) : run.holderChecks;
    const unchanged = since === undefined ? [] : await findUnchanged({ ...run, holderChecks }, states, since);
    return { reread: new Set(ids.filter((id) => !unchanged.includes(id))), holderChecks };
  }

  /** Processes the requested and the due assignments, and returns when the router should run next. */
  async function work(
    ids: readonly string[],
    { reread, holderChecks }: Comparison,
    committed: CommittedSteps,
    groupChecks: GroupChecks,
  ): Promise<Instant> {
    const opened = openRun(deps, holderChecks);
    const run = {
      ...opened,
      groupChecks,
      isLate: () => opened.isLate() || deps.clock.now() >= opened.at + NEW_WORK_MS,
    };
    const sync = createSync(run);
    const due = await run.queries.listDue(run.at, run.at + LOOK_AHEAD_MS, MAX_PER_RUN);
    let remaining: ReadonlySet<string> = new Set([...ids, ...(await addMostUrgent(run, due.ids))]);

    for (let passes = 0; passes < PASSES && remaining.size > 0; passes += 1) {
      const checked = await deps.commands.processClicks(await loadWithClicks(run, [...remaining]), run.isLate);
      // A call for several work items at once carries the first correlation ID among them.
      const correlation = checked.all.map(correlationOf).find(Boolean);
      remaining = await causedBy(correlation, () => runPass(run, sync, checked, { ids: remaining, reread, committed }));
      if (run.isLate()) break;
    }

    const newDueTimes = [...committed.values()].map(dueAfter);
    const nextDueAt = remaining.size > 0 ? run.at : Math.min(due.nextAt ?? NEVER, ...newDueTimes);
    const pauseEndsAt = run.at + (committed.size + remaining.size) * PAUSE_PER_RECORD_MS;
    return Math.max(nextDueAt, pauseEndsAt);
  }

  /** A click on a bundle waits in the bundle's record. It is moved to the assignment before the ask can time out. */
  async function loadWithClicks(run: RouterRun, ids: readonly string[]): Promise<readonly StoredAssignment[]> {
    const loaded = await loadReadable(run, ids);
    const expired = loaded.filter((stored) => hasExpiredAsk(stored, run.at));
    if (expired.length === 0) return loaded;
    const hasNewClicks = await deps.memberClicks.forwardClicksToMembers(expired);
    return hasNewClicks ? loadReadable(run, ids) : loaded;
  }

  return { run: runRequest };
}

function hasExpiredAsk({ state }: StoredAssignment, now: Instant): boolean {
  const phase = state.search?.phase;
  return (phase?.type === 'offered' || phase?.type === 'suggested') && phase.until <= now;
}

/** Adds the most urgent work if the due list was truncated, because that list is sorted by time, not urgency. */
const addMostUrgent = async ({ queries }: RouterRun, due: readonly string[]): Promise<readonly string[]> =>
  due.length < MAX_PER_RUN ? due : [...due, ...(await queries.listIds('waiting', {}, MAX_WOKEN))];

const dueAfter = ({ stored, transition }: StoredStep): Instant => nextLookAt({ ...stored, state: transition.next });

type Pass = { readonly ids: ReadonlySet<string>; readonly reread: Set<string>; readonly committed: CommittedSteps };

/**
 * Syncs with Jira, decides, and stores. Each assignment goes through three forms:
 * - A transition collects its unsaved changes: the `next` state, and the events.
 * - A job adds the pools and people involved (`roster`), and the matching rule if a person must be found.
 * - A step is the decision, with the workers whose load it changes. Both are stored together.
 * Returns the IDs that need another pass: those that are still due, or weren't committed, as after a conflict.
 */
async function runPass(
  run: PlanningRun,
  sync: Sync,
  { all: loaded, reads: workItemsReadForClicks }: CheckedClicks,
  { ids, reread, committed }: Pass,
): Promise<ReadonlySet<string>> {
  const dueJobs = await prepareJobs(run, await sync(loaded, reread, workItemsReadForClicks));

  // People who lose a work item in this pass have capacity again, so the work that waits for them joins the pass.
  const freedPeople = new Set(dueJobs.flatMap(({ transition }) => peopleToUncount(transition.next)));
  const wokenIds = (await findWorkToWake(run, freedPeople, MAX_WOKEN)).filter((id) => !ids.has(id));
  const woken = await loadReadable(run, wokenIds);
  const wokenJobs = await prepareJobs(run, await sync(woken, reread));
  // No job is dropped: new work that doesn't fit into the site's share comes back set to wait for the next hour.
  const jobs = await admitWithinShare(run, [...dueJobs, ...wokenJobs]);

  const { planned, workers } = await planWithWorkers(run, jobs, new Set(jobs.flatMap(workersNeededBy)));
  const steps = await bundleAsks(run, planned);
  const remaining = new Set([...loaded, ...woken].map(({ id }) => id));
  for await (const step of commitSteps(run, steps, workers)) {
    const { id } = step.stored;
    committed.set(id, step);
    reread.delete(id);
    if (dueAfter(step) > run.at) remaining.delete(id);
  }
  return remaining;
}

/** Plans again if a step changes a worker who wasn't loaded, because writing that row would conflict in every run. */
async function planWithWorkers(
  run: PlanningRun,
  jobs: readonly StoredJob[],
  people: ReadonlySet<AccountId>,
): Promise<{ planned: readonly StoredStep[]; workers: ReadonlyMap<AccountId, StoredWorker> }> {
  const workers = await alongside(loadWorkers(run.store, [...people]), run.groupChecks.load(jobs));
  const planned = await planSteps(run, jobs, workers);
  const needed = new Set([...people, ...planned.flatMap((step) => [...step.workers.keys()])]);
  return needed.size === people.size ? { planned, workers } : planWithWorkers(run, jobs, needed);
}

/** Skips unreadable records, so that a single one cannot stop routing for the whole site. */
async function loadReadable(
  { store, log, assignments }: RouterRun,
  ids: readonly string[],
): Promise<readonly StoredAssignment[]> {
  const values = await store.getMany(ids.map((key) => ({ entity: 'assignment', key })));
  return [...values].flatMap(([record, value]) => {
    try {
      return [assignments.records.parse(value)];
    } catch (error) {
      if (!(error instanceof UnreadableError)) throw error;
      log.error('assignment-unreadable', { record, ...describeError(error) });
      return [];
    }
  });
}

/** The people whose load the job may read or change: its candidates, and those who have, had, or may get the work. */
function workersNeededBy({ transition: { next }, roster }: StoredJob): readonly AccountId[] {
  const members = [...roster.teams.values()].flatMap((team) => team.members.map(({ id }) => id));
  const pagedLead = next.search?.paging && next.escalation?.to;
  const others = [next.search?.to, next.item.assignee, next.shadowLoad?.person, pagedLead].filter(
    (id) => id !== undefined,
  );
  return [...members, ...others, ...next.counted, ...peopleCountedFor(next)];
}
