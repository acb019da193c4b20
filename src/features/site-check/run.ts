import { INDEX_LAG_SECONDS } from '../../base/ledger/alarm';
import type { AuditEntry } from '../../base/ledger/audit';
import { retryOnConflict, writeNext } from '../../base/ledger/document';
import { type Observation, type Observations, observe } from '../../base/ledger/observations';
import type { Ports } from '../../base/ports';
import type { AccountId, Instant } from '../../base/shared/brand';
import { DAY_MS } from '../../base/shared/durations';
import { describeError, PermanentError, TransientError } from '../../base/shared/errors';
import { asRecord } from '../../base/shared/parse';
import { isUsable } from '../../messaging/workspaces/model';
import type { Services } from '../module';
import { failed, hasRun, isUnreported, notChecked, works } from './core/results';
import { loadObservations, type SiteFactsDeps } from './facts';
import {
  fetchRecentJiraChanges,
  findLastSlackClick,
  type ProbeDeps,
  probeNames,
  probePageAccess,
  probePeople,
} from './probes';
import { type CheckedProduct, type CheckResult, checkState, type StoredCheckId, type StoredSiteCheck } from './state';
import { probeTask, validationTask } from './tasks';

export type RunDeps = ProbeDeps & SiteFactsDeps & Pick<Services, 'queue' | 'wait' | 'log' | 'ids' | 'correlation'>;

const RECENT_PAGES = 10;

type IndexDeps = Pick<Ports, 'store' | 'clock' | 'wait'>;
const PROBE_ROW = { entity: 'metric', key: 'site-check' } as const;
const LAG_MS = INDEX_LAG_SECONDS * 1_000;
const POLL_MS = 400;
/** A wait lasts at least half of `POLL_MS`, so the last query starts after the allowed lag. */
const MAX_POLLS = 2 + (2 * LAG_MS) / POLL_MS;

/**
 * Runs the probes and stores their results. Without an admin, the checks that act as a person keep their last result.
 * Reads Jira and Confluence, but never writes to them.
 */
export async function runSiteCheck(deps: RunDeps, admin?: AccountId): Promise<void> {
  const { clock, queue, confluence } = deps;
  const startedAt = clock.now();
  const { attempt, errors, gapOf } = createAttempts(deps);

  const listing = confluence.fetchRecentPages(RECENT_PAGES);
  const [people, names, pageAccess, index, jiraChanges, listed, click, taskQueuedAt] = await Promise.all([
    attempt('people', () => probePeople(deps, admin)),
    admin && attempt('names', () => probeNames(deps)),
    admin && attempt('page-access', async () => probePageAccess(deps, admin, (await listing) ?? [])),
    attempt('index', () => probeIndex(deps)),
    attempt('jira-events', () => fetchRecentJiraChanges(deps)),
    attempt('confluence-events', async () => ({ pages: await listing })),
    attempt('slack', () => findLastSlackClick(deps)),
    attempt('tasks', async () => {
      await queue.push('commands', probeTask.of({ type: 'site-check', queuedAt: startedAt }));
      return startedAt;
    }),
  ]);
  // A live doc is saved all the time, but reported only when an editing session ends.
  const pageChanges = listed?.pages?.flatMap(({ isLiveDoc, editedAt }) => (isLiveDoc ? [] : [editedAt]));
  const observed = await loadObservations(deps);
  const hasSlack = (await deps.connections.all()).connections.some(isUsable);
  const validationStart = (state: StoredSiteCheck): Instant | undefined =>
    hasSlack && (admin !== undefined || !isValidated(state, startedAt)) ? startedAt : undefined;

  const { validatingSince } = await checkState.update(deps, 'system', (state) => {
    const since = state.since ?? startedAt;
    const connectedAt = state.hasConfluence === false ? startedAt : state.connectedAt;
    const merged = (id: StoredCheckId, found: CheckResult | undefined) =>
      found ?? fallBack(state.results[id], gapOf(id));
    const unreported = (product: CheckedProduct, after: Instant, changes: readonly Instant[] = []) =>
      firstUnreported([state.unreportedAt[product] ?? 0, ...changes], after, observed[`${product}-event`]);
    const isWaiting = state.taskQueuedAt !== undefined && !hasRun(state.taskQueuedAt, observed.task);
    const keepsPeople = admin === undefined && people?.status === 'works' && lacksAddress(state);
    return {
      v: 1,
      since,
      checkedAt: startedAt,
      results: defined({
        ...state.results,
        people: merged('people', keepsPeople ? undefined : people),
        names: merged('names', names),
        'page-access': merged('page-access', pageAccess),
        index: merged('index', index),
      }),
      unreportedAt: defined({
        jira: unreported('jira', since, jiraChanges),
        confluence: unreported('confluence', connectedAt ?? since, pageChanges),
      }),
      hasConfluence: listed === undefined ? state.hasConfluence : listed.pages !== undefined,
      connectedAt,
      taskQueuedAt: isWaiting ? state.taskQueuedAt : taskQueuedAt,
      validatingSince: validationStart(state),
      errors,
    };
  });
  if (validatingSince !== undefined)
    await attempt('slack-messages', () =>
      queue.push('commands', validationTask.of({ type: 'validate-blocks', from: 0 })),
    );
  await expectEvents(deps, observed);
  if (click !== undefined && isNewAndTimely(click, observed)) await observe(deps, 'slack-click', { at: click.at });
}

/** Validation takes dozens of calls to Slack, so the daily run repeats a passed one only after a week. */
function isValidated({ results }: StoredSiteCheck, now: Instant): boolean {
  const last = results['slack-messages'];
  return last?.status === 'works' && now - last.at < 7 * DAY_MS;
}

/** Catches each probe's error, so that it can't stop the others. */
function createAttempts({ log }: Pick<RunDeps, 'log'>) {
  const errors: StoredSiteCheck['errors'] = [];
  const gaps = new Map<string, 'no-answer' | 'error'>();
  return {
    errors,
    gapOf: (probe: StoredCheckId) => gaps.get(probe),
    async attempt<T>(probe: string, work: () => Promise<T>): Promise<T | undefined> {
      try {
        return await work();
      } catch (error) {
        log.warn('site-check-unfinished', { probe, ...describeError(error) });
        errors.push({ probe, error: describeError(error).error, status: statusOf(error) });
        gaps.set(probe, error instanceof TransientError ? 'no-answer' : 'error');
        return undefined;
      }
    },
  };
}

/** Takes only the status from the error's code, because the rest can name a work item or page. */
function statusOf(error: unknown): number | undefined {
  if (!(error instanceof TransientError || error instanceof PermanentError)) return undefined;
  const status = /[ -]([45]\d\d)$/.exec(error.message)?.[1];
  return status === undefined ? undefined : Number(status);
}

/** An outage says nothing about an assumption. Any other error casts doubt on an earlier success. */
function fallBack(last: CheckResult | undefined, gap: 'no-answer' | 'error' | undefined): CheckResult | undefined {
  if (gap === undefined || last?.status === 'failed' || (gap === 'no-answer' && last !== undefined)) return last;
  return notChecked(gap);
}

const lacksAddress = ({ results: { people } }: StoredSiteCheck): boolean =>
  people?.status === 'failed' && people.fault === 'address-missing';

const firstUnreported = (changes: readonly Instant[], since: Instant, last: Observation | undefined) =>
  changes.filter((at) => at > since && isUnreported(at, last)).sort((a, b) => a - b)[0];

const defined = <T extends object>(members: T): T =>
  Object.fromEntries(Object.entries(members).filter(([, value]) => value !== undefined)) as T;

/** Every late answer is recorded, so any other click was answered in time. */
const isNewAndTimely = ({ at, correlation }: AuditEntry, observed: Observations): boolean =>
  at > (observed['slack-click']?.at ?? 0) && correlation !== observed['late-slack-answer']?.correlation;

/** Ensures that the next event is recorded, so that the next run can tell whether later changes were reported. */
async function expectEvents(deps: RunDeps, observed: Observations): Promise<void> {
  for (const name of ['jira-event', 'confluence-event'] as const) {
    const [last, now] = [observed[name], deps.clock.now()];
    if (last !== undefined && now < (last.quietUntil ?? 0)) await observe(deps, name, { ...last, quietUntil: now });
  }
}

const versionOf = (row: unknown): number => Number(asRecord(row).version ?? 0);

/** Writes a row and queries an index until it appears. Returns undefined if the timing proves nothing. */
async function probeIndex({ store, clock, wait }: IndexDeps): Promise<CheckResult | undefined> {
  const { entity, key } = PROBE_ROW;
  const before = await retryOnConflict(key, async () => {
    const version = versionOf(await store.getEntity(entity, key));
    const row = { list: key, at: clock.now(), data: { v: 1 } };
    return (await writeNext(store, { entity, key, version }, row)) ? version : undefined;
  });
  const writtenAt = clock.now();

  for (let polls = 0; polls < MAX_POLLS; polls += 1) {
    const lagMs = clock.now() - writtenAt;
    const { rows } = await store.query({ entity, index: 'by-list', partition: [key], limit: 1 });
    const isListed = rows.some(({ value }) => versionOf(value) > before);
    if (isListed) return lagMs <= LAG_MS + POLL_MS ? works(clock.now(), clock.now() - writtenAt) : undefined;
    if (lagMs >= LAG_MS) return failed('index-slow', clock.now(), lagMs);
    await wait(POLL_MS);
  }
  return undefined;
}
