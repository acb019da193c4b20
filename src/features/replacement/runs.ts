import { auditKey } from '../../base/ledger/audit';
import { sequenceOf } from '../../base/ledger/define-document';
import { retryOnConflict } from '../../base/ledger/document';
import { judge } from '../../base/ledger/judge';
import type { EntityWrite } from '../../base/ports';
import type { AccountId, Instant } from '../../base/shared/brand';
import { DAY_MS, MAX_DELAY_SECONDS, MINUTE_MS } from '../../base/shared/durations';
import { describeError } from '../../base/shared/errors';
import { lazilyFor } from '../../base/shared/lazily';
import { err, ok, type Result } from '../../base/shared/result';
import { MAX_SINGLE_MESSAGES } from '../../messaging/core/model';
import type { Services } from '../module';
import { toEndAuditWrite, toStartAuditWrite } from './audit';
import type { Replacer } from './engine';
import { PLACE_KINDS, type PlaceResult } from './kinds';
import { listRuns, type ReplacementRun, runDocument } from './store';
import { replacementTask } from './tasks';

type Deps = Pick<Services, 'store' | 'clock' | 'queue' | 'log' | 'correlation' | 'profiles' | 'quota'>;
type Request = Pick<ReplacementRun, 'id' | 'from' | 'to' | 'by' | 'reason' | 'places'>;
type LoadedRun = { readonly version: number; readonly run: ReplacementRun };
type StartResult = Result<ReplacementRun, 'running' | 'used'>;

/** A step ends at either limit. */
const STEP = { places: 10, ms: 10_000 };
/** Each replaced approval queues its messages, and all of Baton shares 500 tasks a minute. */
const PAUSE_SECONDS = 3;
/** The REST points that later tasks spend on the messages about one approval. */
const MESSAGE_POINTS = 6;
/** A step that is this late counts as lost. */
const LOST_MS = 2 * MINUTE_MS;
/** Only a page can check admin rights with Jira, so Baton trusts that check for this long, plus waits for the share. */
const LONGEST_RUN_MS = DAY_MS;
const KEPT_MS = 7 * DAY_MS;

const withResult = (run: ReplacementRun, result: PlaceResult): ReplacementRun => ({
  ...run,
  results: [...run.results, result],
  attempts: 0,
});

const withWait = (run: ReplacementRun, until: Instant, now: Instant): ReplacementRun => ({
  ...run,
  nextAt: until,
  waitedMs: (run.waitedMs ?? 0) + until - now,
});

/** Runs replacements in steps that can safely be repeated, lost, or run concurrently. */
export function createRuns(deps: Deps, replacers: () => Promise<readonly Replacer[]>) {
  const { store, clock, queue, log, correlation, profiles, quota } = deps;
  const auditContext = () => ({ at: clock.now(), correlation });

  async function load(person: AccountId): Promise<LoadedRun | undefined> {
    const { version, data } = await runDocument(person).load(store);
    return data.run && { version, run: data.run };
  }

  const save = ({ version, run }: LoadedRun, along?: readonly EntityWrite[]): Promise<boolean> =>
    runDocument(run.from).save(store, { version, data: { v: 1, run } }, along);

  /** A failure is only logged, because the page and the hourly job replace a lost task. */
  async function queueStep({ version, run }: LoadedRun): Promise<void> {
    const seconds = Math.min(MAX_DELAY_SECONDS, Math.max(0, Math.ceil((run.nextAt - clock.now()) / 1_000)));
    await queue
      .push('commands', replacementTask.of({ type: 'replacement', person: run.from, version }), seconds)
      .catch((error: unknown) => log.warn('replacement-delayed', { record: run.id, ...describeError(error) }));
  }

  /** Stores the progress and queues the next step, unless another invocation has done so first. */
  async function advance({ version, run }: LoadedRun): Promise<boolean> {
    if (!(await save({ version, run }))) return false;
    await queueStep({ version: version + 1, run });
    return true;
  }

  const end = ({ version, run }: LoadedRun, actor: AccountId | 'system'): Promise<boolean> =>
    save({ version, run: { ...run, endedAt: clock.now() } }, [toEndAuditWrite(run, actor, auditContext())]);

  /** Repeating a request has no effect, even after its replacement has been forgotten. */
  async function tryToStart(request: Request): Promise<StartResult | undefined> {
    const { version, data } = await runDocument(request.from).load(store);
    if (data.run?.id === request.id) return ok(data.run);
    if (data.run !== undefined && data.run.endedAt === undefined) return err('running');
    if ((await store.getEntity('audit', auditKey(request.id, 1))) !== undefined) return err('used');

    const places = PLACE_KINDS.flatMap((kind) => request.places.filter((place) => place.kind === kind));
    const run = { ...request, places, results: [], attempts: 0, startedAt: clock.now(), nextAt: clock.now() };
    if (!(await save({ version, run }, [toStartAuditWrite(run, auditContext())]))) return undefined;
    await queueStep({ version: sequenceOf({ version, data }) + 1, run });
    return ok(run);
  }

  /** Asks Jira once in each invocation. */
  const isActive = lazilyFor(async (id: AccountId) => (await profiles.fetchActiveStatus([id], 0)).get(id) === true);

  /** Attempts the next place once and returns the updated run. The run ends if its admin has been deactivated. */
  async function tryNext(run: ReplacementRun): Promise<ReplacementRun> {
    const { id, from, by, reason, places, results } = run;
    if (!(await isActive(by))) return { ...run, endedAt: clock.now() };
    const place = places[results.length];
    const replacer = (await replacers()).find(({ kind }) => kind === place?.kind);
    if (place === undefined || replacer === undefined) return withResult(run, 'gone');
    const to = place.to ?? run.to;
    if (!(await isActive(to))) return withResult(run, 'inactive');
    const isBulk = places.filter(({ kind }) => kind === place.kind).length > MAX_SINGLE_MESSAGES;
    return withResult(run, await replacer.apply(place.id, { id, from, to, by, reason, isBulk, skills: place.skills }));
  }

  /** A place that keeps failing is skipped, so that it doesn't hold up the others. */
  function afterFailure(run: ReplacementRun, error: unknown): ReplacementRun {
    const verdict = judge(error, run.attempts + 1, clock.now());
    const about = { record: run.id, place: run.places[run.results.length]?.id, ...describeError(error) };
    if (verdict.type === 'give-up') {
      log.error('replacement-failed', about);
      return withResult(run, 'failed');
    }
    log.warn('replacement-delayed', about);
    // Every change is safe to repeat, so an unknown outcome is simply tried again.
    const { dueAt, failed } = verdict.type === 'later' ? verdict : { dueAt: run.nextAt, failed: true };
    return { ...run, attempts: run.attempts + Number(failed), nextAt: dueAt };
  }

  async function trySome(before: ReplacementRun): Promise<ReplacementRun> {
    // Only approvals wait for the site's share. The settings before them are few, and decide who is on call.
    const isBulk = before.places[before.results.length]?.kind === 'approval';
    const wait = isBulk ? await quota.admitBulk({ isWatched: true }) : undefined;
    if (wait !== undefined) return withWait(before, wait.until, clock.now());
    const until = clock.now() + STEP.ms;
    const last = Math.min(before.places.length, before.results.length + STEP.places);
    let run: ReplacementRun = { ...before, nextAt: clock.now() + PAUSE_SECONDS * 1_000 };
    while (run.results.length < last && clock.now() < until) {
      const current = run;
      run = await tryNext(current).catch((error: unknown) => afterFailure(current, error));
      if (run.results.length === current.results.length) break;
    }
    if (isBulk) await quota.spend({ points: (run.results.length - before.results.length) * MESSAGE_POINTS });
    return run;
  }

  async function step({ version, run: before }: LoadedRun): Promise<void> {
    const run = await trySome(before);
    const isOver = run.endedAt !== undefined || run.results.length === run.places.length;
    if (await (isOver ? end({ version, run }, 'system') : advance({ version, run }))) return;
    // If an admin asked to stop during this step, its results still have to count.
    const present = await load(run.from);
    const stoppedBy = present?.run.stoppedBy;
    if (present?.run.id === run.id && present.run.endedAt === undefined && stoppedBy !== undefined)
      await end({ ...present, run: { ...run, stoppedBy } }, stoppedBy);
  }

  async function runStep(person: AccountId, version: number): Promise<void> {
    const loaded = await load(person);
    if (loaded?.version !== version || loaded.run.endedAt !== undefined) return;
    const { startedAt, nextAt, stoppedBy, waitedMs = 0 } = loaded.run;
    const isTooOld = clock.now() > startedAt + waitedMs + LONGEST_RUN_MS;
    if (stoppedBy !== undefined || isTooOld) await end(loaded, stoppedBy ?? 'system');
    // A pause can outlast the maximum task delay.
    else if (clock.now() < nextAt - 1_000) await queueStep(loaded);
    else await step(loaded);
  }

  /** Returns the person's latest replacement, and requeues its task if it was lost. */
  async function resume(person: AccountId): Promise<ReplacementRun | undefined> {
    const loaded = await load(person);
    if (loaded === undefined || loaded.run.endedAt !== undefined || clock.now() < loaded.run.nextAt + LOST_MS)
      return loaded?.run;
    const run = { ...loaded.run, nextAt: clock.now() };
    await advance({ ...loaded, run });
    return run;
  }

  /** Does nothing unless this replacement is the latest one and has ended. */
  async function forget(person: AccountId, id: string): Promise<void> {
    const loaded = await load(person);
    if (loaded?.run.id !== id || loaded.run.endedAt === undefined) return;
    await runDocument(person).save(store, { version: loaded.version, data: { v: 1 } });
  }

  return {
    start: (request: Request): Promise<StartResult> => retryOnConflict('replacement', () => tryToStart(request)),
    runStep,
    resume,
    forget,

    /** The replacement ends once any step in progress has had time to store its results. */
    async stop(person: AccountId, id: string, stoppedBy: AccountId): Promise<void> {
      await retryOnConflict('replacement', async () => {
        const loaded = await load(person);
        if (loaded?.run.id !== id || (loaded.run.endedAt ?? loaded.run.stoppedBy) !== undefined) return true;
        const run = { ...loaded.run, stoppedBy, nextAt: clock.now() + 2 * STEP.ms };
        return (await advance({ ...loaded, run })) || undefined;
      });
    },

    /** Resumes replacements whose task was lost, and forgets those that ended long ago. */
    async tidy(): Promise<void> {
      for await (const { id, from, endedAt } of listRuns(store)) {
        if (endedAt === undefined) await resume(from);
        else if (clock.now() - endedAt > KEPT_MS) await forget(from, id);
      }
    },
  };
}

export type Runs = ReturnType<typeof createRuns>;
