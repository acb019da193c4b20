import { expect, it } from 'vitest';
import type { ProductRequest, ProductResponse, Store } from '../../../src/base/ports';
import { loadHealthSamples } from '../../../src/base/runtime/samples';
import { HOUR_MS } from '../../../src/base/shared/durations';
import { getJira } from '../../../src/clients/atlassian/calls';
import { chargeTo, createCounter, readUsage, SAMPLE_POINTS } from '../../../src/clients/atlassian/usage';
import { toCallHour, toPeriod } from '../../../src/features/health/core/hours';
import { fakeClock, fakeIds, fakeLog } from '../../support/fake-ports';
import { createMemoryStore } from '../../support/memory-store';

/** 2 points. */
const ITEM = getJira(['issue', '10001']);
/** 101 points, so it is always stored. */
const MEMBERS = getJira(['group', 'member']);

function open(overrides: Partial<Store> = {}) {
  const clock = fakeClock();
  const ports = { clock, ids: fakeIds(), log: fakeLog(), store: createMemoryStore({ clock }) };
  const send = async (_request: ProductRequest): Promise<ProductResponse> => ({
    status: 200,
    body: { values: Array.from({ length: 50 }) },
  });
  const jira = createCounter({ ...ports, store: { ...ports.store, ...overrides } })({ asApp: send, asUser: send });
  return { ports, jira, usage: () => readUsage(ports) };
}

it('estimates many cheap calls without bias, and stores only a few of them', async () => {
  const { jira, usage } = open();

  for (let n = 0; n < 10_000; n += 1) await chargeTo('panels', () => jira.asUser(ITEM));

  const { points } = await usage();
  expect(Math.abs(points - 20_000)).toBeLessThan(2_000);
  expect(points % SAMPLE_POINTS).toBe(0);
});

it('counts an expensive call exactly, and attributes it to its own cause', async () => {
  const { jira, usage } = open();

  await Promise.all([
    chargeTo('routing', () => jira.asApp(MEMBERS)),
    chargeTo('approvals', async () => [await jira.asApp(MEMBERS), await jira.asApp(MEMBERS)]),
  ]);

  expect(await usage()).toMatchObject({ points: 303, causes: { routing: 101, approvals: 202, panels: 0 } });
});

it('starts from zero at the top of the hour', async () => {
  const { ports, jira, usage } = open();
  await chargeTo('routing', () => jira.asApp(MEMBERS));
  const next = (await usage()).since + HOUR_MS;

  const at = (now: number) => readUsage({ ...ports, clock: { now: () => now } });
  expect(await at(next - 1)).toMatchObject({ points: 101 });
  expect(await at(next)).toMatchObject({ since: next, points: 0 });
});

it('stores nothing for a call without a cause', async () => {
  const { jira, usage } = open();

  await jira.asApp(MEMBERS);

  expect((await usage()).points).toBe(0);
});

it('finishes the work if the store refuses the sample', async () => {
  const { jira } = open({ setMany: () => Promise.reject(new Error('down')) });

  expect(await chargeTo('panels', () => jira.asUser(MEMBERS))).toMatchObject({ status: 200 });
});

it('continues the work while the sample is being stored, and awaits the write at the end', async () => {
  const order: string[] = [];
  const { jira } = open({
    async setMany() {
      await new Promise((resolve) => setImmediate(resolve));
      order.push('stored');
    },
  });

  await chargeTo('panels', async () => {
    await jira.asUser(MEMBERS);
    order.push('worked');
  });

  expect(order).toEqual(['worked', 'stored']);
});

function openWrites() {
  const { ports, usage } = open();
  async function write(count: number, status: number, ms: number): Promise<void> {
    const send = async (): Promise<ProductResponse> => {
      ports.clock.advance(ms);
      return { status, body: {} };
    };
    const jira = createCounter(ports)({ asApp: send, asUser: send });
    const request: ProductRequest = { method: 'PUT', path: ['rest', 'api', '3', 'issue', '10001', 'assignee'] };
    await chargeTo('routing', async () => {
      for (let n = 0; n < count; n += 1) await jira.asApp(request);
    });
  }
  return { write, usage, samples: async () => loadHealthSamples(ports.store, (await usage()).since) };
}

it('records Jira write durations in the point samples, weighted against failed writes', async () => {
  const { write, usage, samples } = openWrites();
  await write(400, 204, 200);
  expect((await samples()).length).toBe((await usage()).points / SAMPLE_POINTS);

  await write(100, 429, 3_000);

  const { calls } = toPeriod({ hours: [], calls: [toCallHour(0, await samples())] }, 0, { bars: 1, hoursEach: 1 });
  expect((calls.medianMs ?? 0) / 200).toBeCloseTo(1, 0);
  expect((calls.p90Ms ?? 0) / 3_000).toBeCloseTo(1, 0);
});

it('stores a burst of rate limits in one sample', async () => {
  const { write, samples } = openWrites();

  await write(40, 429, 0);

  expect((await samples()).map(({ jiraWrites }) => jiraWrites?.length)).toEqual([40]);
});

it('stores the rate limits of nested work without relying on the outer work, which may have ended', async () => {
  const { write, samples } = openWrites();

  const { later } = await chargeTo('panels', async () => ({
    later: new Promise((resolve) => setImmediate(resolve)).then(() => write(1, 429, 0)),
  }));
  await later;

  expect(await samples()).toHaveLength(1);
});
