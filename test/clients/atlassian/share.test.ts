import { describe, expect, it, vi } from 'vitest';
import { TransientError } from '../../../src/base/shared/errors';
import { createQuota } from '../../../src/clients/atlassian/quota';
import { createShare } from '../../../src/clients/atlassian/share';
import { chargeTo, createCounter } from '../../../src/clients/atlassian/usage';
import { givenApp } from '../../support/given-app';

it.each([
  [true, undefined, 300],
  [false, undefined, 4_000],
  [true, 500, 50],
])('with licensing %s and the variable %s, has room to route %i more work items', async (isOn, sitePoints, shared) => {
  const share = createShare({ ...(await givenApp().app.services()), hasLicensing: async () => isOn }, { sitePoints });

  expect(await share.roomFor('routing')).toEqual({ free: 50, shared });
});

it('counts concurrent starts, and charges only for those after the first 50', async () => {
  const share = createShare(await givenApp().app.services(), { sitePoints: 100 });

  await Promise.all(Array.from({ length: 52 }, () => share.spend({ starts: 1 })));

  expect(await share.roomFor('starts')).toEqual({ free: 0, shared: 3 });
});

describe.each(['yieldIfLow', 'admitBulk'] as const)('a job that calls %s before each step', (admit) => {
  /** Each step costs 80 points, as much as routing ten work items. */
  async function givenJob(sitePoints: number) {
    const services = await givenApp().app.services();
    const share = createShare(services, { sitePoints });
    const { quota } = createQuota(services, async () => new Map(), share);
    const search = vi.fn().mockResolvedValue({ status: 200, body: { issues: Array(79).fill({}) } });
    const jira = createCounter(services, { countsApiUse: false })({ asApp: search, asUser: search });
    const run = (steps: number, atEnd = () => {}) =>
      chargeTo('background', async () => {
        for (let step = 0; step < steps && (await quota[admit]()) === undefined; step += 1) {
          await jira.asApp({ method: 'POST', path: ['rest', 'api', '3', 'search', 'jql'] });
        }
        atEnd();
      });
    return { store: services.store, search, run, room: async () => (await share.roomFor('routing')).shared };
  }

  it('counts each step once', async () => {
    const { run, room } = await givenJob(1_000);

    await run(5);

    expect(await room()).toBe(50);
  });

  it('loses only its last step if the store refuses calls when it ends', async () => {
    const { store, run, room } = await givenJob(1_000);

    await run(5, () => {
      for (const read of ['getEntity', 'getMany'] as const)
        vi.spyOn(store, read).mockRejectedValue(new TransientError('store: RATE_LIMIT_EXCEEDED'));
    });
    vi.restoreAllMocks();

    expect(await room()).toBe(60);
  });

  it('stops once its own steps have used up the share', async () => {
    const { search, run } = await givenJob(100);

    await Promise.allSettled([run(5)]);

    expect(search).toHaveBeenCalledTimes(2);
  });
});
