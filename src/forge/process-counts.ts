import { createHash } from 'node:crypto';
import { getAppContext } from '@forge/api';
import { MINUTE_MS } from '../base/shared/durations';

const MAX_KEYS = 1_000;

/** The counts are global, so that a process has one set, however many bundles contain this file. */
const COUNTS = Symbol.for('baton.counts');

type MinuteCount = { readonly endsAt: number; readonly count: number };

/**
 * Counts an event, and returns how often this process has seen it for this installation in the current minute. That
 * minute begins with the first such event, so that a burst can't get two allowances when the clock's minute changes.
 *
 * Forge forbids customer data in memory between invocations, so only hashes and numbers are kept.
 * https://developer.atlassian.com/platform/forge/function-reference/nodejs-runtime/
 */
export function countInMinute(event: string): number {
  const byKey = countsOfProcess();
  const key = createHash('sha256').update(`${getAppContext().installationAri} ${event}`).digest('base64');
  const now = Date.now();
  const known = byKey.get(key);
  const current = known !== undefined && now < known.endsAt ? known : { endsAt: now + MINUTE_MS, count: 0 };
  const count = current.count + 1;
  // Moving the key to the end keeps a frequent event from being dropped.
  byKey.delete(key);
  byKey.set(key, { ...current, count });
  const [leastRecent = key] = byKey.keys();
  if (byKey.size > MAX_KEYS) byKey.delete(leastRecent);
  return count;
}

function countsOfProcess(): Map<string, MinuteCount> {
  const counts: Map<string, MinuteCount> = Reflect.get(globalThis, COUNTS) ?? new Map();
  Reflect.set(globalThis, COUNTS, counts);
  return counts;
}
