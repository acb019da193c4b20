import { beforeAll, expect, it } from 'vitest';
import type { Invocation } from '../../../sandbox/forge/meter';
import { approvalEndpoints } from '../../../src/approvals/web-api/endpoints';
import { assignmentEndpoints } from '../../../src/assignments/web-api/endpoints';
import { gather } from '../../../src/features/module';
import { givenApp } from '../../support/given-app';
import { TASKS, typesOf } from '../../support/tasks';
import { openWideSite } from './site';
import { aboutOf, isWaitedFor, MAX_SHARE, playTrial, shareOf } from './trial';
import { SMALL_WORK, TRIALS } from './trials';

const describeRun = (run: Invocation): string =>
  `${run.function} ${aboutOf(run)}: ${run.outcome} after ${run.ms / 1_000} of ${run.limitMs / 1_000} s, with ${run.restCalls.length} product calls`;

beforeAll(async () => (await openWideSite()).sandbox.close(), 300_000);

it.each(TRIALS.map((trial) => [trial.name, trial] as const))(
  'has time for %s',
  { timeout: 300_000 },
  async (_name, trial) => {
    const runs = await playTrial(trial);

    const tooLong = runs.filter((run) => run.outcome !== 'returned' || shareOf(run) > MAX_SHARE);
    expect(tooLong.map(describeRun)).toEqual([]);
    const { withinSeconds = Number.POSITIVE_INFINITY, covers } = trial;
    expect(runs.filter((run) => isWaitedFor(run) && run.ms > withinSeconds * 1_000).map(describeRun)).toEqual([]);
    expect(covers.filter((name) => !runs.some((run) => aboutOf(run) === name))).toEqual([]);
  },
);

it('has a trial for every call, job, task, and route whose work can grow', async () => {
  const { services } = givenApp().app;
  const tables = await gather(services.modules, (module) => module.calls?.(services));
  const all = [
    ...tables.flatMap((table) => Object.keys(table)),
    ...services.modules.flatMap(({ jobs = [] }) =>
      jobs.flatMap(({ name, when }) => (when === 'uninstall' ? [] : `job ${name}`)),
    ),
    ...TASKS.flatMap(({ schema }) => typesOf(schema).map((type) => type.split('/')[0])).filter(
      (type) => type !== 'job',
    ),
    ...Object.values({ ...approvalEndpoints, ...assignmentEndpoints }).map(
      ({ method, path }) => `${method} ${path.replace(/\{\w+\}/, '{id}')}`,
    ),
  ];

  const listed = [...TRIALS.flatMap(({ covers }) => covers), ...SMALL_WORK];

  expect([...new Set(all)].filter((name) => !listed.includes(name))).toEqual([]);
  expect(SMALL_WORK.filter((name) => !all.includes(name))).toEqual([]);
});
