import type { AuditEntry } from '../../base/runtime/audit';
import { type Observations, observe } from '../../base/runtime/observations';
import type { AccountId } from '../../base/shared/brand';
import { describeError, PermanentError, TransientError } from '../../base/shared/errors';
import { isUsable } from '../../messaging/workspaces/model';
import type { Services } from '../module';
import { mergeRun, type ProbeGap, type SiteCheckRun } from './core/merge-run';
import { loadObservations, type SiteFactsDeps } from './facts';
import { probeIndex } from './index-probe';
import {
  fetchRecentJiraChanges,
  findLastSlackClick,
  probeNames,
  probePageAccess,
  probePeople,
  probeStateField,
} from './probes';
import { createRecorder, type RecorderDeps } from './reads/recorder';
import { createSamples } from './reads/samples';
import { tryReads } from './reads/try-reads';
import { checkState, type StoredCheckId, type StoredSiteCheck } from './state';
import { probeTask, validationTask } from './tasks';

export type RunDeps = RecorderDeps &
  SiteFactsDeps &
  Pick<Services, 'jira' | 'realtime' | 'queue' | 'wait' | 'log' | 'ids' | 'correlation' | 'moduleId'>;

/**
 * Runs the probes and stores their results. Only an admin's run tries every read, and acts as a person. In the daily
 * run, those checks keep their last result. Reads Jira and Confluence, but never writes to them.
 */
export async function runSiteCheck(services: RunDeps, admin?: AccountId): Promise<void> {
  const recorder = createRecorder(services);
  const samples = createSamples(recorder, admin === undefined ? 'daily' : 'admin');
  const deps = { ...services, recorder, samples };
  const { clock, queue } = deps;
  const startedAt = clock.now();
  const { attempt, errors, gapOf } = createAttempts(deps);

  const [people, names, field, pageAccess, index, jiraChanges, confluenceAnswer, click, taskQueuedAt] =
    await Promise.all([
      attempt('people', () => probePeople(deps, admin)),
      admin && attempt('names', () => probeNames(deps)),
      attempt('state-field', () => probeStateField(deps, admin)),
      admin && attempt('page-access', () => probePageAccess(deps, admin)),
      attempt('index', () => probeIndex(deps)),
      attempt('jira-events', () => fetchRecentJiraChanges(deps)),
      attempt('confluence-events', async () => ({ pages: await samples.recentPages() })),
      attempt('slack', () => findLastSlackClick(deps)),
      attempt('tasks', async () => {
        await queue.push('commands', probeTask.of({ type: 'site-check', queuedAt: startedAt }));
        return startedAt;
      }),
      admin && attempt('reads', () => tryReads(deps, admin)),
    ]);
  const observed = await loadObservations(deps);
  const hasSlack = (await deps.connections.all()).connections.some(isUsable);

  const run: SiteCheckRun = {
    startedAt,
    isByAdmin: admin !== undefined,
    results: { people, names, 'state-field': field, 'page-access': pageAccess, index },
    calls: Object.fromEntries(recorder.outcomes),
    gapOf,
    errors,
    jiraChanges,
    confluenceAnswer,
    taskQueuedAt,
    observed,
    hasSlack,
  };
  const { validatingSince } = await checkState.update(deps, 'system', (state) => mergeRun(state, run));

  if (validatingSince !== undefined)
    await attempt('slack-messages', () =>
      queue.push('commands', validationTask.of({ type: 'validate-blocks', from: 0 })),
    );
  await endQuietPeriods(deps, observed);
  if (click !== undefined && isNewAndTimely(click, observed)) await observe(deps, 'slack-click', { at: click.at });
}

/** Catches each probe's error, so that it can't stop the others. */
function createAttempts({ log }: Pick<RunDeps, 'log'>) {
  const errors: StoredSiteCheck['errors'] = [];
  const gaps = new Map<string, ProbeGap>();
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

/** Every late answer is recorded, so any other click was answered in time. */
const isNewAndTimely = ({ at, correlation }: AuditEntry, observed: Observations): boolean =>
  at > (observed['slack-click']?.at ?? 0) && correlation !== observed['late-slack-answer']?.correlation;

/**
 * After it observes an event, Baton records no others until `quietUntil`. Ending that now gets the next event recorded,
 * so that the next run can tell whether later changes were reported.
 */
async function endQuietPeriods(deps: RunDeps, observed: Observations): Promise<void> {
  for (const name of ['jira-event', 'confluence-event'] as const) {
    const last = observed[name];
    const now = deps.clock.now();
    if (last !== undefined && now < (last.quietUntil ?? 0)) await observe(deps, name, { ...last, quietUntil: now });
  }
}
