import { describe, expect, it } from 'vitest';
import { approvalEndpoints } from '../../../src/approvals/web-api/endpoints';
import { assignmentEndpoints } from '../../../src/assignments/web-api/endpoints';
import { ok } from '../../../src/base/shared/result';
import { NEVER } from '../../../src/base/time/instant';
import type { ApiRoute, Endpoint } from '../../../src/features/web-api/endpoint';
import type { ApiRequest } from '../../../src/features/web-api/request';
import { createWebApi } from '../../../src/features/web-api/web-api';
import { countInMinute } from '../../../src/forge/process-counts';
import { API_SCOPES } from '../../support/api-client';
import { ADA } from '../../support/builders';
import { fakeClock, fakeIds, fakeLog, noWait } from '../../support/fake-ports';
import { givenProcess } from '../../support/forge-process';
import { createMemoryStore } from '../../support/memory-store';

type Call = Pick<ApiRequest, 'method' | 'path'> & Partial<Pick<ApiRequest, 'query' | 'body'>>;

const ENDPOINTS: readonly Endpoint[] = Object.values({ ...approvalEndpoints, ...assignmentEndpoints });
const LIST: Call = { method: 'GET', path: '/v1/approvals', query: { workItem: ['SHOP-1'] } };

const callsWith = (method: Endpoint['method']): [string, Call][] =>
  ENDPOINTS.filter((endpoint) => endpoint.method === method).map(({ path }) => [
    `${method} ${path}`,
    { method, path: path.replace(/\{\w+\}/, '1') },
  ]);

const READS = callsWith('GET');
const WRITES = callsWith('POST');

/** The web API with all its routes, which take any input and only count their runs. A token's secret is its ID. */
function givenApi() {
  const clock = fakeClock();
  const inProcess = givenProcess(() => clock.now());
  const work = { runs: 0 };
  async function run() {
    work.runs += 1;
    return ok({});
  }
  const api = createWebApi(
    {
      clock,
      store: createMemoryStore({ clock }),
      ids: fakeIds(),
      wait: noWait,
      log: fakeLog(),
      correlation: 'c-1',
      tenant: async () => ({ cloudId: 'cloud', environment: 'production', environmentId: 'env-1' }),
      countInMinute: async (event) => inProcess(() => countInMinute(event)),
    },
    {
      tokens: {
        identify: async ([id = '']) => ({
          id,
          name: id,
          scopes: API_SCOPES,
          createdAt: 0,
          createdBy: ADA,
          expiresAt: NEVER,
        }),
      },
      routes: ENDPOINTS.map((endpoint): ApiRoute => ({ ...endpoint, prepare: (input) => ok({ input, run }) })),
    },
  );

  let sent = 0;
  function send(call: Call, token = 'CI'): ReturnType<typeof api> {
    sent += 1;
    return api({ query: {}, body: '', ...call, headers: { authorization: [token], 'idempotency-key': [`k-${sent}`] } });
  }

  /** Returns the status of each response. */
  async function loop(calls: readonly Call[], pauseMs: number): Promise<readonly number[]> {
    const statuses: number[] = [];
    for (const call of calls) {
      statuses.push((await send(call)).status);
      clock.advance(pauseMs);
    }
    return statuses;
  }
  return { clock, work, send, loop };
}

const times = <T>(count: number, value: T): T[] => Array.from({ length: count }, () => value);

describe('a script in a loop', () => {
  it.each(READS)('is refused after 60 repeats of %s, until it has waited as told', async (_, read) => {
    const { clock, work, send, loop } = givenApi();
    expect(await loop(times(61, read), 250)).toEqual(times(61, 200));

    const { status, headers, body } = await send(read);

    expect([status, JSON.parse(body).error.code, work.runs]).toEqual([503, 'polling-too-fast', 61]);
    clock.advance(Number(headers['retry-after']) * 1_000);
    expect((await send(read)).status).toBe(200);
  });

  it.each(WRITES)('is never refused for %s', async (_, write) => {
    expect(await givenApi().loop(times(70, write), 250)).toEqual(times(70, 200));
  });

  it.each([0, 20, 45])('gets 61 answers in a minute that begins %i seconds into the clock’s', async (seconds) => {
    const { clock, work, loop } = givenApi();
    clock.advance(60_000 - (clock.now() % 60_000) + seconds * 1_000);

    await loop(times(240, LIST), 250);

    expect(work.runs).toBe(61);
  });

  it('does not affect other tokens, or other reads of its own token', async () => {
    const { send, loop } = givenApi();
    await loop(times(100, LIST), 250);

    expect((await send(LIST, 'Other')).status).toBe(200);
    expect((await send({ ...LIST, query: { workItem: ['SHOP-2'] } })).status).toBe(200);
    expect((await send(LIST)).status).toBe(503);
  });
});

it('never refuses a script that polls once a second, even if a late request makes it 61 in a minute', async () => {
  const { clock, send, loop } = givenApi();
  await send(LIST);
  clock.advance(100);

  expect(await loop(times(200, LIST), 1_000)).toEqual(times(200, 200));
});

it('never refuses a script that pages through a long list', async () => {
  const pages = Array.from({ length: 200 }, (_, page) => ({ ...LIST, query: { cursor: [`page-${page}`] } }));

  expect(await givenApi().loop(pages, 0)).toEqual(times(200, 200));
});
