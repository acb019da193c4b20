import { describe, expect, it, vi } from 'vitest';
import { HOUR_MS } from '../../../src/base/shared/durations';
import { TransientError } from '../../../src/base/shared/errors';
import { createQuota, quotaDocument } from '../../../src/clients/atlassian/quota';
import { chargeTo, createCounter } from '../../../src/clients/atlassian/usage';
import { fakeClock } from '../../support/fake-ports';
import { givenApp } from '../../support/given-app';

const SEARCH = { method: 'POST', path: ['rest', 'api', '3', 'search', 'jql'] } as const;

/** Each use of `invoke` and `hear` is an invocation of its own. */
async function givenSite({ sitePoints, isLicensed = true }: { sitePoints?: number; isLicensed?: boolean } = {}) {
  const clock = fakeClock();
  const services = { ...givenApp().app.services, clock, hasLicensing: async () => isLicensed };
  const invoke = () => createQuota(services, () => services.store.getMany([quotaDocument.ref]), { sitePoints });
  async function hear(policy?: string, header = 'ratelimit-policy'): Promise<void> {
    const answer = async () => ({ status: 200, body: {}, limits: policy === undefined ? {} : { [header]: policy } });
    await invoke().guard({ asApp: answer, asUser: answer }).asApp(SEARCH);
  }
  /** New work stops at 80% of the share, and routing a work item takes 8 points. */
  const share = async () => (await invoke().quota.loadRoom('routing')).shared * 10;
  return { services, clock, invoke, hear, share };
}

it.each([
  [true, undefined, 300],
  [false, undefined, 4_000],
  [true, 500, 50],
])('with licensing %s and the variable %s, has room to route %i more work items', async (isOn, sitePoints, shared) => {
  const { quota } = (await givenSite({ sitePoints, isLicensed: isOn })).invoke();

  expect(await quota.loadRoom('routing')).toEqual({ free: 50, shared });
});

describe('a quota per site', () => {
  const own = (points: number | string) => `"tenant-app-quota";q=${points};w=3600`;

  it.each([
    [own(200_000), 120_000],
    [`"jira-burst-based";q=100;w=1, ${own(200_000)}`, 120_000],
    [own('9'.repeat(400)), 300_000],
    [own(1), 3_000],
    [own(-200_000), 3_000],
    [own('many'), 3_000],
    ['"tenant-app-quota";q=200000;w=86400', 3_000],
    ['"global-app-quota";q=65000;w=3600', 3_000],
    [';,=', 3_000],
  ])('turns the policy %s into a share of %i points', async (policy, points) => {
    const { hear, share } = await givenSite();

    await hear(policy);

    expect(await share()).toBe(points);
  });

  it('is ignored if BATON_SITE_POINTS is set', async () => {
    const { hear, share } = await givenSite({ sitePoints: 500 });

    await hear(own(200_000));

    expect(await share()).toBe(500);
  });

  it('outlasts responses that don’t mention it, and ends when the site shares a quota again', async () => {
    const { hear, share } = await givenSite();
    await hear(own(200_000), 'beta-ratelimit-policy');

    await hear();
    expect(await share()).toBe(120_000);
    await hear('"global-app-quota";q=65000;w=3600');
    expect(await share()).toBe(3_000);
  });

  it('stays at the lower of two reported quotas until the next hour', async () => {
    const { clock, hear, share } = await givenSite();

    for (const points of [200_000, 100_000, 200_000]) await hear(own(points));
    expect(await share()).toBe(60_000);

    clock.advance(HOUR_MS);
    await hear(own(200_000));
    expect(await share()).toBe(120_000);
  });
});

it('counts concurrent starts, and charges only for those after the first 50', async () => {
  const { quota } = (await givenSite({ sitePoints: 100 })).invoke();

  await Promise.all(Array.from({ length: 52 }, () => quota.spend({ starts: 1 })));

  expect(await quota.loadRoom('starts')).toEqual({ free: 0, shared: 3 });
});

it('holds bulk work for 15 minutes after a pause, unless a person is watching it', async () => {
  const { services, clock, invoke } = await givenSite();
  const until = clock.now();
  const data = { v: 1, emptySince: until - 1, emptyUntil: until, lowUntil: until } as const;
  await quotaDocument.save(services.store, { version: 0, data });
  const { quota } = invoke();

  expect((await quota.admitBulk())?.until).toBe(until + HOUR_MS / 4);
  expect(await quota.admitBulk({ isWatched: true })).toBeUndefined();
});

describe('a job that asks to be admitted before each step', () => {
  /** Each step costs 80 points, as much as routing ten work items. */
  async function givenJob(sitePoints: number) {
    const { services } = await givenSite();
    const { quota } = createQuota(services, async () => new Map(), { sitePoints });
    const search = vi.fn().mockResolvedValue({ status: 200, body: { issues: Array(79).fill({}) } });
    const jira = createCounter(services, { countsApiUse: false })({ asApp: search, asUser: search });
    const run = (steps: number, atEnd = () => {}) =>
      chargeTo('background', async () => {
        for (let step = 0; step < steps && (await quota.admitBulk()) === undefined; step += 1) {
          await jira.asApp(SEARCH);
        }
        atEnd();
      });
    return { store: services.store, search, run, room: async () => (await quota.loadRoom('routing')).shared };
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

    await run(5);

    expect(search).toHaveBeenCalledTimes(2);
  });
});
