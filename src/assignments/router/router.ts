import { createAlarm, LOOK_AHEAD_MS } from '../../base/ledger/alarm';
import { createLease, LEASE_MS, ROUTER_LEASE } from '../../base/ledger/lease';
import { observe } from '../../base/ledger/observations';
import { type ClickedRow, clickedRowKey } from '../../base/ledger/submission';
import { causedBy } from '../../base/ledger/tracing';
import type { AccountId, Instant } from '../../base/shared/brand';
import { ConflictError, describeError, UnreadableError } from '../../base/shared/errors';
import { NEVER } from '../../base/time/instant';
import { recordOfToken } from '../../messaging/delivery/due';
import { asksSince, peopleCountedFor } from '../core/assignment';
import type { HolderChecks } from '../core/review';
import { peopleToUncount } from '../core/step';
import type { MemberClicks } from '../slack/bundles/member-clicks';
import { nextLookAt, type StoredAssignment } from '../store/store';
import { routingTask } from '../store/tasks';
import { loadWorkers, type StoredWorker } from '../store/workers';
import type { AssignmentCommands, CheckedClicks } from './commands';
import { bundleAsks, commitSteps } from './commit';
import { checkHolders } from './holders';
import { prepareJobs, type StoredJob } from './jobs';
import { planSteps, type StoredStep } from './plan';
import { queueRelays } from './relays';
import { openRun, type RouterDeps, type RouterRun } from './run';
import { queueSecondLooks } from './second-looks';
import { correlationOf, createSync, type Sync } from './sync';
import { findUnchanged } from './unchanged';
import { findWorkToWake } from './waking';
import { admitWithinShare } from './within-share';

/** Assignments to process in addition to those that are due. With `reads`, they are compared with Jira. */
export type RunRequest = {
  readonly ids?: readonly string[];
  readonly reads?: boolean;
  /** Limits the reads to work items that may have changed since this time. */
  readonly since?: Instant;
  /** Set for a page of the comparison of all open work, which also checks the holders. */
  readonly page?: { readonly startedAt: Instant };
  /** The row of a clicked message, which is redrawn after the run. */
  readonly clicked?: ClickedRow;
};

export type Router = {
  /** Returns the requested ids that the run didn't have time to process. */
  run(request: RunRequest): Promise<readonly string[]>;
};

/** The assignments to compare with Jira, and what Jira has said about the holders. */
type Comparison = { readonly reread: Set<string>; readonly holderChecks?: HolderChecks };

const MAX_PER_RUN = 500;
/** After a large run, the router pauses to leave store capacity for other work. New work and clicks still wake it. */
const PAUSE_PER_RECORD_MS = 25;
/** A work item can need several passes: one to move it, one to choose a person, and one to write to Jira. */
const PASSES = 5;
/** The maximum number of waiting work items to wake in each pool when capacity frees up. */
const MAX_WOKEN = 200;

/**
 * Does all work that is due: checks clicks, reads Jira, chooses people and writes assignees. Only one router runs at a
 * time, so that a burst is decided in order and no two parts of Baton write the same assignee.
 */
export function createRouter(
  deps: RouterDeps & {
    commands: Pick<AssignmentCommands, 'processClicks'>;
    memberClicks: Pick<MemberClicks, 'forwardClicksToMembers'>;
  },
): Router {
  const hold = createLease(deps);
  const alarm = createAlarm(deps, routingTask, 'route');

  /** Only overruns are recorded here. For a run that finishes in time, the lease itself stores the duration. */
  async function holdTimed(run: () => Promise<Instant>): Promise<Instant> {
    const startedAt = deps.clock.now();
    try {
      return await hold(ROUTER_LEASE, run);
    } finally {
      const at = deps.clock.now();
      if (at - startedAt > LEASE_MS) await observe(deps, 'late-router', { at, ms: at - startedAt });
    }
  }

  async function prepare({ ids = [], reads, since, page }: RunRequest): Promise<Comparison> {
    if (!reads || (since ?? page) === undefined) return { reread: new Set(reads ? ids : []) };
    const run = openRun(deps);
    const states = (await loadReadable(run, ids)).map(({ state }) => state);
    const holderChecks = page ? await checkHolders(run, states, page.startedAt) : run.holderChecks;
    const unchanged = since === undefined ? [] : await findUnchanged({ ...run, holderChecks }, states, since);
    return { reread: new Set(ids.filter((id) => !unchanged.includes(id))), holderChecks };
  }

  /** An ask must not time out while a click on it waits in its bundle. */
  async function loadWithClicks(run: RouterRun, ids: readonly string[]): Promise<readonly StoredAssignment[]> {
    const loaded = await loadReadable(run, ids);
    const over = loaded.filter(
      ({ state: { search } }) => search && 'to' in search.phase && search.phase.until <= run.at,
    );
    return over.length > 0 && (await deps.memberClicks.forwardClicksToMembers(over)) ? loadReadable(run, ids) : loaded;
  }

  async function work(
    ids: readonly string[],
    { reread, holderChecks }: Comparison,
    done: Map<string, StoredStep>,
  ): Promise<Instant> {
    const run = openRun(deps, holderChecks);
    const sync = createSync(run);
    const due = await run.queries.listDue(run.at, run.at + LOOK_AHEAD_MS, MAX_PER_RUN);
    let left: ReadonlySet<string> = new Set([...ids, ...(await addMostUrgent(run, due.ids))]);

    for (let passes = 0; passes < PASSES && left.size > 0; passes += 1) {
      const checked = await deps.commands.processClicks(await loadWithClicks(run, [...left]), run.isLate);
      // A call for several work items at once carries the first correlation ID among them.
      const correlation = checked.all.map(correlationOf).find(Boolean);
      left = await causedBy(correlation, () => pass(run, sync, checked, { ids: left, reread, done }));
      if (run.isLate()) break;
    }
    const next = [...done.values()].map(dueAfter);
    const nextAt = left.size > 0 ? run.at : Math.min(due.nextAt ?? NEVER, ...next);
    return Math.max(nextAt, run.at + (done.size + left.size) * PAUSE_PER_RECORD_MS);
  }

  return {
    async run(request) {
      const { ids = [] } = request;
      const comparison = await prepare(request);
      const done = new Map<string, StoredStep>();
      try {
        await alarm.at(await holdTimed(() => work(ids, comparison, done)));
      } catch (error) {
        if (!(error instanceof ConflictError)) throw error;
        await alarm.soon([]);
      } finally {
        await queueRelaysOfSteps(deps, [...done.values()], request.clicked);
        await queueSecondLooks(deps, [...done.values()]);
      }
      return ids.filter((id) => !done.has(id));
    },
  };
}

/** Adds the most urgent work if the due list was truncated, because that list is sorted by time, not urgency. */
const addMostUrgent = async ({ queries }: RouterRun, due: readonly string[]): Promise<readonly string[]> =>
  due.length < MAX_PER_RUN ? due : [...due, ...(await queries.listIds('waiting', {}, MAX_WOKEN))];

const dueAfter = ({ stored, transition }: StoredStep): Instant => nextLookAt({ ...stored, state: transition.next });

type Pass = { readonly ids: ReadonlySet<string>; readonly reread: Set<string>; readonly done: Map<string, StoredStep> };

/** Returns the assignments that need another pass. */
async function pass(
  run: RouterRun,
  sync: Sync,
  { all: loaded, reads }: CheckedClicks,
  { ids, reread, done }: Pass,
): Promise<ReadonlySet<string>> {
  const own = await prepareJobs(run, await sync(loaded, reread, reads));
  const relieved = new Set(own.flatMap(({ transition }) => peopleToUncount(transition.next)));
  const woken = await loadReadable(
    run,
    (await findWorkToWake(run, relieved, MAX_WOKEN)).filter((id) => !ids.has(id)),
  );
  const jobs = await admitWithinShare(run, [...own, ...(await prepareJobs(run, await sync(woken, reread)))]);

  const { planned, workers } = await planWithWorkers(run, jobs, new Set(jobs.flatMap(peopleIn)));
  const steps = await bundleAsks(run, planned);
  const left = new Set([...loaded, ...woken].map(({ id }) => id));
  for await (const step of commitSteps(run, steps, workers)) {
    const { id } = step.stored;
    done.set(id, step);
    reread.delete(id);
    if (dueAfter(step) > run.at) left.delete(id);
  }
  return left;
}

/** Plans again if a step changes a worker who wasn't loaded, because writing that row would conflict in every run. */
async function planWithWorkers(
  run: RouterRun,
  jobs: readonly StoredJob[],
  people: ReadonlySet<AccountId>,
): Promise<{ planned: readonly StoredStep[]; workers: ReadonlyMap<AccountId, StoredWorker> }> {
  const workers = await loadWorkers(run.store, [...people]);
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

function peopleIn({ transition: { next }, roster }: StoredJob): readonly AccountId[] {
  const members = [...roster.teams.values()].flatMap((team) => team.members.map(({ id }) => id));
  const pagedLead = next.search?.paging && next.escalation?.to;
  const others = [next.search?.to, next.item.assignee, pagedLead].filter((id) => id !== undefined);
  return [...members, ...others, ...next.counted, ...peopleCountedFor(next)];
}

/** Relays bundles and on-call work first. A bundle is urgent because it notifies a person of many work items. */
async function queueRelaysOfSteps(
  deps: RouterDeps,
  steps: readonly StoredStep[],
  clicked: ClickedRow | undefined,
): Promise<void> {
  const own = clicked && recordOfToken(clickedRowKey(clicked));
  if (own !== undefined) await deps.queue.push('relay', { id: own, clicked });
  const unrelayed = steps.filter(({ stored, transition }) => stored.outbox.length + transition.events.length > 0);
  // A write that is queued behind others is relayed once, when it is done.
  const ready = unrelayed.filter(
    ({ transition: { next } }) => next.write?.status !== 'owed' || next.write.retryAt === undefined,
  );
  const urgent = new Set(
    unrelayed.flatMap((step) => {
      const firstUnrelayed = step.stored.outbox[0]?.sequence ?? step.stored.sequence + 1;
      const { asks, routing } = step.transition.next;
      return asksSince(asks, firstUnrelayed).flatMap(
        ({ bundle }) => bundle ?? (routing?.isOnCall ? step.stored.id : []),
      );
    }),
  );
  return queueRelays(
    deps,
    [...urgent].filter((id) => id !== own),
    ready.map(({ stored }) => stored.id).filter((id) => !urgent.has(id) && id !== own),
  );
}
