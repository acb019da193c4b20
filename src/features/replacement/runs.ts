import type { EntityWrite } from '../../base/ports';
import { auditKey } from '../../base/runtime/audit';
import { sequenceOf } from '../../base/runtime/define-document';
import { retryOnConflict } from '../../base/runtime/document';
import { judge } from '../../base/runtime/judge';
import type { AccountId, Instant } from '../../base/shared/brand';
import { DAY_MS, MAX_DELAY_SECONDS, MINUTE_MS, SKIP_CACHE } from '../../base/shared/durations';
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

/**
 * A run replaces one person in a list of "places": definitions, rotations, pools, and open approvals. Each queued step
 * handles a few places and appends one result for each, so `results.length` is the index of the next place. A step's
 * task names the version of the stored run, so steps can safely be repeated, lost, or run concurrently.
 */

type Deps = Pick<Services, 'store' | 'clock' | 'queue' | 'log' | 'correlation' | 'profiles' | 'quota'>;
type Request = Pick<ReplacementRun, 'id' | 'from' | 'to' | 'by' | 'reason' | 'places'>;
type LoadedRun = { readonly version: number; readonly run: ReplacementRun };
/** `running`: another run for this person hasn't ended. `used`: this request has already had its run. */
type StartResult = Result<ReplacementRun, 'running' | 'used'>;

/** A step ends at either limit. */
const STEP_LIMITS = { places: 10, ms: 10_000 };
/** Each replaced approval queues its messages, and all of Baton shares 500 tasks a minute. */
const PAUSE_SECONDS = 3;
/** The REST points that later tasks spend on the messages about one approval. */
const MESSAGE_POINTS = 6;
/** A step that is this late counts as lost. */
const LOST_MS = 2 * MINUTE_MS;
/**
 * A run ends after this long, not counting waits for the quota. A task can't ask Jira whether the person who started it
 * is still an admin, so this limits how long the page's check is trusted.
 */
const LONGEST_RUN_MS = DAY_MS;
const KEEP_ENDED_RUN_MS = 7 * DAY_MS;
const EARLY_TOLERANCE_MS = 1_000;
const START_ENTRY_SEQUENCE = 1;

const nextPlaceOf = (run: ReplacementRun): ReplacementRun['places'][number] | undefined =>
  run.places[run.results.length];

const withResult = (run: ReplacementRun, result: PlaceResult): ReplacementRun => ({
  ...run,
  results: [...run.results, result],
  attempts: 0,
});

const withQuotaWait = (run: ReplacementRun, until: Instant, now: Instant): ReplacementRun => ({
  ...run,
  nextAt: until,
  waitedMs: (run.waitedMs ?? 0) + until - now,
});

export function createRuns(deps: Deps, loadReplacers: () => Promise<readonly Replacer[]>) {
  const { store, clock, queue, log, correlation, profiles, quota } = deps;
  const auditContext = () => ({ at: clock.now(), correlation });

  async function load(person: AccountId): Promise<LoadedRun | undefined> {
    const { version, data } = await runDocument(person).load(store);
    return data.run && { version, run: data.run };
  }

  const save = ({ version, run }: LoadedRun, auditWrites?: readonly EntityWrite[]): Promise<boolean> =>
    runDocument(run.from).save(store, { version, data: { v: 1, run } }, auditWrites);

  /** A failure is only logged, because the page and the hourly job replace a lost task. */
  async function queueStep({ version, run }: LoadedRun): Promise<void> {
    const seconds = Math.min(MAX_DELAY_SECONDS, Math.max(0, Math.ceil((run.nextAt - clock.now()) / 1_000)));
    await queue
      .push('commands', replacementTask.of({ type: 'replacement', person: run.from, version }), seconds)
      .catch((error: unknown) => log.warn('replacement-delayed', { record: run.id, ...describeError(error) }));
  }

  /** Stores the progress and queues the next step, unless another invocation has done so first. */
  async function saveAndContinue({ version, run }: LoadedRun): Promise<boolean> {
    if (!(await save({ version, run }))) return false;
    await queueStep({ version: version + 1, run });
    return true;
  }

  const end = ({ version, run }: LoadedRun, actor: AccountId | 'system'): Promise<boolean> =>
    save({ version, run: { ...run, endedAt: clock.now() } }, [toEndAuditWrite(run, actor, auditContext())]);

  /**
   * Returns undefined after a write conflict. Repeating a request has no effect, even after its run has been forgotten,
   * because the audit entry of its start remains.
   */
  async function tryToStart(request: Request): Promise<StartResult | undefined> {
    const { version, data } = await runDocument(request.from).load(store);
    if (data.run?.id === request.id) return ok(data.run);
    if (data.run !== undefined && data.run.endedAt === undefined) return err('running');
    const startEntry = await store.getEntity('audit', auditKey(request.id, START_ENTRY_SEQUENCE));
    if (startEntry !== undefined) return err('used');

    const places = PLACE_KINDS.flatMap((kind) => request.places.filter((place) => place.kind === kind));
    const run = { ...request, places, results: [], attempts: 0, startedAt: clock.now(), nextAt: clock.now() };
    if (!(await save({ version, run }, [toStartAuditWrite(run, auditContext())]))) return undefined;
    const savedVersion = sequenceOf({ version, data }) + 1;
    await queueStep({ version: savedVersion, run });
    return ok(run);
  }

  /** Asks Jira once in each invocation. */
  const isActive = lazilyFor(
    async (id: AccountId) => (await profiles.fetchActiveStatus([id], SKIP_CACHE)).get(id) === true,
  );

  /** Attempts the next place once and returns the updated run. The run ends if its admin has been deactivated. */
  async function tryOnePlace(run: ReplacementRun): Promise<ReplacementRun> {
    const { id, from, by, reason, places } = run;
    if (!(await isActive(by))) return { ...run, endedAt: clock.now() };
    const place = nextPlaceOf(run);
    const replacer = (await loadReplacers()).find(({ kind }) => kind === place?.kind);
    if (place === undefined || replacer === undefined) return withResult(run, 'gone');
    const to = place.to ?? run.to;
    if (!(await isActive(to))) return withResult(run, 'inactive');
    // If many places of one kind change, people get one list instead of a message for each.
    const isBulk = places.filter(({ kind }) => kind === place.kind).length > MAX_SINGLE_MESSAGES;
    return withResult(run, await replacer.apply(place.id, { id, from, to, by, reason, isBulk, skills: place.skills }));
  }

  /** A place that keeps failing is skipped, so that it doesn't hold up the others. */
  function afterFailure(run: ReplacementRun, error: unknown): ReplacementRun {
    const verdict = judge(error, run.attempts + 1, clock.now());
    const logFields = { record: run.id, place: nextPlaceOf(run)?.id, ...describeError(error) };
    if (verdict.type === 'give-up') {
      log.error('replacement-failed', logFields);
      return withResult(run, 'failed');
    }
    log.warn('replacement-delayed', logFields);
    // Every change is safe to repeat, so an unknown outcome is simply tried again.
    const { dueAt, failed } = verdict.type === 'later' ? verdict : { dueAt: run.nextAt, failed: true };
    return { ...run, attempts: run.attempts + Number(failed), nextAt: dueAt };
  }

  /** Handles places until the step reaches a limit, or a place has to be retried later. */
  async function tryNextPlaces(before: ReplacementRun): Promise<ReplacementRun> {
    // Approvals wait if the site has used up its share of REST points. The other places don't, because they are few,
    // and decide who is on call.
    const needsQuota = nextPlaceOf(before)?.kind === 'approval';
    const wait = needsQuota ? await quota.admitBulk({ isWatched: true }) : undefined;
    if (wait !== undefined) return withQuotaWait(before, wait.until, clock.now());

    const deadline = clock.now() + STEP_LIMITS.ms;
    const endIndex = Math.min(before.places.length, before.results.length + STEP_LIMITS.places);
    let run: ReplacementRun = { ...before, nextAt: clock.now() + PAUSE_SECONDS * 1_000 };
    while (run.results.length < endIndex && clock.now() < deadline) {
      const previous = run;
      run = await tryOnePlace(previous).catch((error: unknown) => afterFailure(previous, error));
      if (run.results.length === previous.results.length) break;
    }
    const handledCount = run.results.length - before.results.length;
    if (needsQuota) await quota.spend({ points: handledCount * MESSAGE_POINTS });
    return run;
  }

  async function replaceAndSave({ version, run: before }: LoadedRun): Promise<void> {
    const run = await tryNextPlaces(before);
    const isOver = run.endedAt !== undefined || run.results.length === run.places.length;
    const isSaved = isOver ? await end({ version, run }, 'system') : await saveAndContinue({ version, run });
    if (!isSaved) await endIfStoppedMeanwhile(run);
  }

  /** An admin's request to stop makes the running step's write fail, but that step's results still have to count. */
  async function endIfStoppedMeanwhile(run: ReplacementRun): Promise<void> {
    const latest = await load(run.from);
    if (latest?.run.id !== run.id || latest.run.endedAt !== undefined) return;
    const { stoppedBy } = latest.run;
    if (stoppedBy !== undefined) await end({ ...latest, run: { ...run, stoppedBy } }, stoppedBy);
  }

  async function runStep(person: AccountId, version: number): Promise<void> {
    const loaded = await load(person);
    if (loaded?.version !== version || loaded.run.endedAt !== undefined) return;
    const { startedAt, nextAt, stoppedBy, waitedMs = 0 } = loaded.run;
    const isTooOld = clock.now() > startedAt + waitedMs + LONGEST_RUN_MS;
    if (stoppedBy !== undefined || isTooOld) {
      await end(loaded, stoppedBy ?? 'system');
      return;
    }
    // A task arrives early if the wait is longer than the queue's maximum delay.
    const isEarly = clock.now() < nextAt - EARLY_TOLERANCE_MS;
    if (isEarly) await queueStep(loaded);
    else await replaceAndSave(loaded);
  }

  /** Returns the person's latest replacement, and requeues its task if it was lost. */
  async function resume(person: AccountId): Promise<ReplacementRun | undefined> {
    const loaded = await load(person);
    if (loaded === undefined) return undefined;
    const isTaskLost = loaded.run.endedAt === undefined && clock.now() >= loaded.run.nextAt + LOST_MS;
    if (!isTaskLost) return loaded.run;
    const run = { ...loaded.run, nextAt: clock.now() };
    await saveAndContinue({ ...loaded, run });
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
        if (loaded?.run.id !== id) return true;
        if (loaded.run.endedAt !== undefined || loaded.run.stoppedBy !== undefined) return true;
        const run = { ...loaded.run, stoppedBy, nextAt: clock.now() + 2 * STEP_LIMITS.ms };
        return (await saveAndContinue({ ...loaded, run })) || undefined;
      });
    },

    /** Resumes replacements whose task was lost, and forgets those that ended long ago. */
    async tidy(): Promise<void> {
      for await (const { id, from, endedAt } of listRuns(store)) {
        if (endedAt === undefined) await resume(from);
        else if (clock.now() - endedAt > KEEP_ENDED_RUN_MS) await forget(from, id);
      }
    },
  };
}

export type Runs = ReturnType<typeof createRuns>;
