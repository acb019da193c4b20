import { expect, it } from 'vitest';
import type { Wait } from '../../../src/base/ports';
import { createIdempotentRunner, type IdempotentRunner } from '../../../src/features/web-api/idempotency';
import type { ApiReply } from '../../../src/features/web-api/outcome';
import { fakeClock, fakeIds, fakeLog } from '../../support/fake-ports';
import { createMemoryStore, type StoreInterceptor } from '../../support/memory-store';

const WRITE: Parameters<IdempotentRunner>[0] = { tokenId: 'tok-1', key: 'k', content: 'start' };
const wait: Wait = () => new Promise((resolve) => setImmediate(resolve));

function given(interceptor: StoreInterceptor = async (_call, effect) => effect()) {
  const clock = fakeClock();
  const store = createMemoryStore({ clock }).through(interceptor);
  const once = createIdempotentRunner({ store, clock, ids: fakeIds(), wait, log: fakeLog() });
  const runs: string[] = [];
  const send = (write = WRITE, during = () => wait(0)): Promise<ApiReply> =>
    once(write, async (commandId) => {
      const run = runs.push(commandId);
      await during();
      return { status: 202, body: { run } };
    });
  return { clock, once, runs, send };
}

it('runs identical concurrent requests once, and returns the same answer to all of them', async () => {
  const { send } = given();

  const replies = await Promise.all([send(), send(), send()]);

  expect(replies.map(({ body }) => body)).toEqual([{ run: 1 }, { run: 1, repeated: true }, { run: 1, repeated: true }]);
});

it('treats the same key from different tokens as separate', async () => {
  const { send } = given();
  await send();

  expect((await send({ ...WRITE, tokenId: 'tok-2' })).body).toEqual({ run: 2 });
});

it.each([
  ['repeats', { owner: 'ada' }, { run: 1, repeated: true }],
  ['runs', { owner: 'ben' }, { run: 2 }],
  ['runs', { owner: 'ada', content: 'other' }, { run: 2 }],
  ['runs', { owner: 'ada', key: 'other' }, { run: 2 }],
])('%s Ada’s creation that comes again from another token, with %j', async (_verb, change, body) => {
  const { send } = given();
  await send({ ...WRITE, owner: 'ada' });

  expect((await send({ ...WRITE, tokenId: 'tok-2', ...change })).body).toEqual(body);
});

it('frees a key after seven days, even if it is still in the store', async () => {
  const { send, clock, runs } = given();
  await send();

  clock.advance(7 * 86_400_000 - 1);
  expect((await send()).body.repeated).toBe(true);
  clock.advance(1);
  expect((await send()).body).toEqual({ run: 2 });
  expect(runs[1]).not.toBe(runs[0]);
});

it('waits for a crashed request’s lease to expire, then retries once under the same command ID', async () => {
  const { send, clock, runs } = given();
  void send(WRITE, () => new Promise(() => {}));

  expect(await send()).toMatchObject({ status: 409, body: { error: { code: 'still-running' } } });
  clock.advance(60_000);
  await Promise.all([send(), send()]);
  expect(runs).toEqual([runs[0], runs[0]]);
});

it('runs again immediately after an error, under the same command ID', async () => {
  const { send, runs } = given();
  await expect(send(WRITE, () => Promise.reject(new Error('Jira is down')))).rejects.toThrow('Jira is down');

  expect((await send()).status).toBe(202);
  expect(runs).toEqual([runs[0], runs[0]]);
});

it('answers even if the answer cannot be stored', async () => {
  const { send } = given(async ({ operation }, effect) =>
    operation === 'commit' ? Promise.reject(new Error()) : effect(),
  );

  expect((await send()).status).toBe(202);
});

it.each([
  [404, 'start'],
  [409, 'start'],
  [422, 'corrected'],
])('frees the key after a %i, for the request "%s"', async (status, content) => {
  const { once, send } = given();
  await once(WRITE, async () => ({ status, body: {} }));

  expect(await send({ ...WRITE, content })).toEqual({ status: 202, body: { run: 1 } });
});

it('keeps the command ID of a failed run through a later refusal', async () => {
  const { once, runs, send } = given();
  await expect(send(WRITE, () => Promise.reject(new Error('died')))).rejects.toThrow();
  await once(WRITE, async () => ({ status: 404, body: {} }));
  await send();

  expect(runs).toEqual([runs[0], runs[0]]);
});
