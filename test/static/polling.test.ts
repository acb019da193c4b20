import { expect, it } from 'vitest';
import { HOUR_MS, MINUTE_MS } from '../../src/base/shared/durations';
import { afterSignalMs, pollAfterMs, watchEveryMs, watchReturnAfterMs } from '../../static/app/src/polling/schedule';

it('polls every five minutes while it hears signals, and every 30 seconds if not', () => {
  expect([watchEveryMs(true), watchEveryMs(false)]).toEqual([5 * MINUTE_MS, 30_000]);
});

it('polls My work less often the more records it reads', () => {
  expect([0, 5, 500].map((size) => watchEveryMs(false, size))).toEqual([30_000, 50_000, 5 * MINUTE_MS]);
});

it('waits for the index of My work after a signal, and longer for a long list', () => {
  expect([undefined, 0, 100].map(afterSignalMs)).toEqual([200, 3_000, 50_000]);
});

it('slows and eventually stops polling even on a page that already polls rarely', () => {
  const idle = [0, 10 * MINUTE_MS, HOUR_MS];

  expect(idle.map((idleMs) => pollAfterMs(5 * MINUTE_MS, idleMs))).toEqual([5 * MINUTE_MS, 10 * MINUTE_MS, false]);
});

it('calls Jira at most six times an hour for a viewer without access, however often they switch windows', () => {
  expect(HOUR_MS / watchReturnAfterMs({ version: undefined })).toBe(6);
});
