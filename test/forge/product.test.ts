import { describe, expect, it, vi } from 'vitest';
import type { ProductRequest } from '../../src/base/ports';
import { OutOfTimeError, TooSlowError, TransientError } from '../../src/base/shared/errors';
import { fakeClock, START } from '../support/fake-ports';

const REQUEST: ProductRequest = { method: 'GET', path: ['rest', 'api', '3', 'issue', '10001'] };

type Call = { target: { provider?: string }; path: string; init: RequestInit };

/** The real @forge/api package on a fake platform that returns a fixed response. */
async function given(
  answer: () => Response | Promise<Response> = () => Response.json({ id: '10001' }),
  limitMs = 55_000,
) {
  const calls: Call[] = [];
  Object.assign(globalThis, {
    __forge_runtime__: {},
    async __forge_fetch__(target: Call['target'], path: string, init: RequestInit) {
      calls.push({ target, path, init });
      return await answer();
    },
  });
  // The package reads the globals when it is loaded.
  const { createForgeProduct } = await import('../../src/forge/product');
  const clock = { ...fakeClock(), timeLimit: { startedAt: START, endsAt: START + limitMs } };
  return { calls, clock, jira: createForgeProduct('jira', { clock, correlation: 'run-1' }) };
}

describe('a path', () => {
  it.each<[string, string, string]>([
    ['a slash', 'a/b', 'a%2Fb'],
    ['a question mark', 'a?b=c', 'a%3Fb%3Dc'],
    ['a fragment', 'a#b', 'a%23b'],
    ['an encoded slash', '%2F..%2F', '%252F..%252F'],
    ['dots and a slash', '../admin', '..%2Fadmin'],
    ['a backslash', 'a\\b', 'a%5Cb'],
    ['non-ASCII letters', 'Größe', 'Gr%C3%B6%C3%9Fe'],
  ])('keeps %s inside its segment', async (_what, segment, encoded) => {
    const { jira, calls } = await given();

    await jira.asApp({ ...REQUEST, path: ['rest', 'api', '3', 'issue', segment, 'comment'] });

    expect(calls.map(({ path }) => path)).toEqual([`/rest/api/3/issue/${encoded}/comment`]);
  });

  it.each(['..', '.', ''])('is rejected if it has the segment %j', async (segment) => {
    const { jira, calls } = await given();

    await expect(jira.asApp({ ...REQUEST, path: ['rest', 'api', '3', 'issue', segment] })).rejects.toThrow();
    expect(calls).toEqual([]);
  });

  it('encodes query values', async () => {
    const { jira, calls } = await given();

    await jira.asApp({
      ...REQUEST,
      query: [
        ['accountId', '712020:a&b=c'],
        ['accountId', 'd'],
      ],
    });

    expect(calls.map(({ path }) => path)).toEqual(['/rest/api/3/issue/10001?accountId=712020%3Aa%26b%3Dc&accountId=d']);
  });
});

it('sends requests as the app or as the current person', async () => {
  const { jira, calls } = await given();

  await jira.asApp(REQUEST);
  await jira.asUser(REQUEST);

  expect(calls.map(({ target }) => target.provider)).toEqual(['app', 'user']);
});

it('sends JSON bodies', async () => {
  const { jira, calls } = await given();

  await jira.asApp({ ...REQUEST, method: 'POST', body: { a: 1 } });

  expect(calls.map(({ init }) => init)).toMatchObject([{ method: 'POST', body: '{"a":1}' }]);
  expect(new Headers(calls[0]?.init.headers).get('content-type')).toBe('application/json');
});

describe('a response', () => {
  it.each<[string, Response, object]>([
    ['with a JSON body', Response.json({ id: '1' }, { status: 201 }), { status: 201, body: { id: '1' } }],
    ['without a body', new Response(null, { status: 204 }), { status: 204, body: undefined }],
    ['that is an HTML page', new Response('<html>', { status: 502 }), { status: 502, body: '<html>' }],
    [
      'with Retry-After in seconds',
      Response.json({}, { status: 429, headers: { 'retry-after': '7' } }),
      { status: 429, body: {}, retryAfterSeconds: 7 },
    ],
    [
      'with a date in Retry-After',
      Response.json({}, { status: 429, headers: { 'retry-after': 'Wed, 21 Oct 2026 07:28:00 GMT' } }),
      { status: 429, body: {} },
    ],
  ])('%s is returned to the caller', async (_what, response, expected) => {
    const { jira } = await given(() => response);

    expect(await jira.asApp(REQUEST)).toEqual(expected);
  });

  it('that requires consent is thrown, so that Forge can prompt the person', async () => {
    const headers = { 'forge-proxy-error': 'NEEDS_AUTHENTICATION_ERR' };
    const { jira } = await given(() => new Response(null, { status: 401, headers }));

    await expect(jira.asUser(REQUEST)).rejects.toMatchObject({ name: 'NEEDS_AUTHENTICATION_ERR' });
  });

  it('causes a transient error if it never arrives', async () => {
    const { jira } = await given(() => Promise.reject(new TypeError('fetch failed')));

    await expect(jira.asApp(REQUEST)).rejects.toThrow(TransientError);
  });
});

it('takes a call that hangs for an outage', async () => {
  const { jira } = await given(() => new Promise(() => undefined));
  vi.spyOn(AbortSignal, 'timeout').mockReturnValue(AbortSignal.abort());

  await expect(jira.asApp(REQUEST)).rejects.toMatchObject({ service: 'jira' });
});

describe('near the end of a function', () => {
  const EMAIL: ProductRequest = { ...REQUEST, method: 'POST', isOnceOnly: true };

  it.each([
    ['a task', 55, 5, 20],
    ['a task', 55, 30, 10],
    ['a page’s call', 25, 0, 20],
    ['a page’s call', 25, 15, 7],
  ])('gives a call of %s with %i seconds, of which %i are used, %i seconds', async (_, limit, used, seconds) => {
    const { jira, clock } = await given(undefined, limit * 1_000);
    const timeout = vi.spyOn(AbortSignal, 'timeout');
    clock.advance(used * 1_000);

    await jira.asApp(REQUEST);

    expect(timeout.mock.calls).toEqual([[seconds * 1_000]]);
  });

  it.each([
    ['a read', REQUEST, 37_000],
    ['an email that it might have to cut short', EMAIL, 33_000],
  ])('doesn’t send %s, and doesn’t blame a healthy Jira', async (_, request, usedMs) => {
    const { jira, clock, calls } = await given();
    await jira.asApp(REQUEST);
    clock.advance(usedMs);

    await expect(jira.asApp(request)).rejects.toThrow(OutOfTimeError);
    expect(calls).toHaveLength(1);
  });

  it('names Jira if its answers have used up the time', async () => {
    const { jira, clock } = await given(() => {
      clock.advance(19_000);
      return Response.json({});
    });
    await jira.asApp(REQUEST);
    await jira.asApp(REQUEST);

    await expect(jira.asApp(REQUEST)).rejects.toThrow(TooSlowError);
  });
});
