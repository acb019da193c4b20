import { expect, it } from 'vitest';
import { createInboundCheck } from '../../../src/messaging/workspaces/inbound-check';
import { fakeClock, fakeLog, START } from '../../support/fake-ports';
import { createMemoryStore } from '../../support/memory-store';

const MINUTE_MS = 60_000;

/** Counts the store's writes. Each call to `inboundCheck` returns a new instance. */
function given() {
  const clock = fakeClock();
  const store = createMemoryStore({ clock });
  let writes = 0;
  const counting = {
    ...store,
    setMany(...given: Parameters<typeof store.setMany>) {
      writes += 1;
      return store.setMany(...given);
    },
  };
  return {
    clock,
    inboundCheck: () => createInboundCheck({ store: counting, clock, log: fakeLog() }),
    writes: () => writes,
  };
}

it('stores at most one refused request a minute', async () => {
  const { clock, inboundCheck, writes } = given();

  for (let n = 0; n < 180; n += 1) {
    await inboundCheck().noteRefused('signature-wrong');
    clock.advance(1_000);
  }

  expect(writes()).toBe(3);
  expect(await inboundCheck().loadLastRefusal()).toEqual({ reason: 'signature-wrong', at: START + 2 * MINUTE_MS });
});

it('ignores unsigned requests', async () => {
  const { inboundCheck, writes } = given();

  await inboundCheck().noteRefused('header-missing');

  expect([writes(), await inboundCheck().loadLastRefusal()]).toEqual([0, undefined]);
});

it('forgets a refused request after a week', async () => {
  const { clock, inboundCheck } = given();
  await inboundCheck().noteRefused('timestamp-stale');
  clock.advance(7 * 24 * 60 * MINUTE_MS);

  expect(await inboundCheck().loadLastRefusal()).toBeUndefined();
});

it('reports whether a check is pending, was refused or has arrived', async () => {
  const { inboundCheck } = given();
  await inboundCheck().noteRefused('signature-wrong');
  await inboundCheck().begin();

  const waiting = await inboundCheck().poll('check-1');
  await inboundCheck().noteRefused('signature-wrong');
  const refused = await inboundCheck().poll('check-1');
  await inboundCheck().noteArrival('check-1', START);

  expect([waiting.type, refused.type]).toEqual(['waiting', 'refused']);
  expect(await inboundCheck().poll('check-1')).toEqual({ type: 'arrived' });
  expect(await inboundCheck().poll('check-2')).toEqual({ type: 'waiting' });
  expect(await inboundCheck().loadLastRefusal()).toBeUndefined();
});
