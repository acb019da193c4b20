import * as z from 'zod/mini';
import { observeRefusal } from '../base/runtime/observations';
import { defineTask } from '../base/runtime/task';
import type { Instant } from '../base/shared/brand';
import { DAY_MS, HOUR_MS, MAX_DELAY_SECONDS } from '../base/shared/durations';
import { describeError, PermanentError } from '../base/shared/errors';
import { inParallelUpTo } from '../base/shared/parallel';
import type { ScheduledJob, Services } from '../features/module';

export const jobTask = defineTask(z.object({ type: z.literal('job'), name: z.string(), queuedAt: z.number() }));

type Interval = ScheduledJob['when'];

const INTERVAL_MS: Record<Interval, number> = { hourly: HOUR_MS, daily: DAY_MS, uninstall: 0 };

/** The name under which the site check reports that the site refused the job. */
const optionalCallOf = ({ when }: ScheduledJob) => (when === 'daily' ? 'daily-job' : 'hourly-job');

type Deps = Pick<Services, 'modules' | 'store' | 'clock' | 'queue' | 'log'>;

/** Runs the modules' jobs. Forge never retries a scheduled trigger, so the trigger only queues a task for each job. */
export function createJobs({ modules, store, clock, queue, log }: Deps, run: (job: ScheduledJob) => Promise<void>) {
  const allJobs = modules.flatMap(({ jobs = [] }) => jobs);

  const turns = inOrderOfTurns(allJobs);
  const secondsPerTurn = Math.floor(MAX_DELAY_SECONDS / turns.length);

  /** Each job has its own delay, so that their reads don't add up in one minute, even if both triggers fire in it. */
  const push = (when: Interval, jobs: readonly ScheduledJob[]): Promise<void> =>
    queue.pushAll(
      when === 'daily' ? 'daily' : 'commands',
      jobs.map((job) => ({
        task: jobTask.of({ type: 'job', name: job.name, queuedAt: clock.now() }),
        delaySeconds: turns.indexOf(job) * secondsPerTurn,
      })),
    );

  /** If queuing fails, the jobs run in the trigger. If a job then fails, Baton tries once more to queue it. */
  async function pushOrRun(when: Interval, jobs: readonly ScheduledJob[]): Promise<void> {
    try {
      await push(when, jobs);
    } catch (error) {
      log.warn('jobs-not-queued', describeError(error));
      await inParallelUpTo(jobs.length, jobs, (job) => run(job).catch(() => push(when, [job])));
    }
  }

  async function runQueued(job: ScheduledJob, queuedAt: Instant): Promise<void> {
    try {
      await run(job);
    } catch (error) {
      if (error instanceof PermanentError) {
        log.error('job-failed', { job: job.name, ...describeError(error) });
        return observeRefusal({ store, clock, log }, optionalCallOf(job), error, job.name);
      }
      // Throwing makes Forge retry. That stops once the next run is due, so that an outage doesn't pile up copies.
      const isBeforeNextRun = clock.now() - queuedAt < INTERVAL_MS[job.when];
      if (isBeforeNextRun) throw error;
      log.info('job-superseded', { job: job.name, ...describeError(error) });
    }
  }

  const handleJob = jobTask.handledBy(async ({ name, queuedAt }) => {
    const job = allJobs.find((each) => each.name === name);
    if (job === undefined) log.error('task-unknown');
    else await runQueued(job, queuedAt);
  });

  return {
    async start(when: Interval): Promise<void> {
      const due = allJobs.filter((job) => job.when === when);
      // Forge drops the tasks of an app that is uninstalled, so those jobs can't be queued.
      if (when === 'uninstall') await inParallelUpTo(due.length, due, run);
      else await pushOrRun(when, due);
    },

    handler: handleJob,
  };
}

/** Jobs that people wait for come first, then the other hourly ones, and then the daily ones. */
function inOrderOfTurns(jobs: readonly ScheduledJob[]): readonly ScheduledJob[] {
  const queued = [...jobs.filter(({ when }) => when === 'hourly'), ...jobs.filter(({ when }) => when === 'daily')];
  return [...queued.filter(({ isAwaited }) => isAwaited), ...queued.filter(({ isAwaited }) => !isAwaited)];
}
