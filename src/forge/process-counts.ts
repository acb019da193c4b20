import { createHash } from 'node:crypto';
import { getAppContext } from '@forge/api';
import { MINUTE_MS } from '../base/shared/durations';

const MAX_KEYS = 1_000;

/** The counts are global, so that a process has one set, however many bundles contain this file. */
const COUNTS = Symbol.for('baton.counts');

type MinuteCounts = { readonly minute: number; readonly byKey: Map<string, number> };

/**
 * Counts an event, and returns how often this process has seen it for this installation in the current minute. Forge
 * forbids customer data in memory between invocations, so only hashes and numbers are kept.
 * https://developer.atlassian.com/platform/forge/function-reference/nodejs-runtime/
 */
export function countInMinute(event: string): number {
  const { byKey } = currentCounts();
  const key = createHash('sha256').update(`${getAppContext().installationAri} ${event}`).digest('base64');
  const count = (byKey.get(key) ?? 0) + 1;
  // Moving the key to the end keeps a frequent event from being dropped.
  byKey.delete(key);
  byKey.set(key, count);
  const [leastRecent = key] = byKey.keys();
  if (byKey.size > MAX_KEYS) byKey.delete(leastRecent);
  return count;
}

function currentCounts(): MinuteCounts {
  const minute = Math.floor(Date.now() / MINUTE_MS);
  const known: MinuteCounts | undefined = Reflect.get(globalThis, COUNTS);
  if (known?.minute === minute) return known;
  const fresh: MinuteCounts = { minute, byKey: new Map() };
  Reflect.set(globalThis, COUNTS, fresh);
  return fresh;
}
