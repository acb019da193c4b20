import type { KvsCall, KvsOperation } from './operation';
import { Refusal } from './refusal';

/** Limits per installation. `Infinity` turns a limit off. */
export type RateLimits = { requestsPerSecond: number; readUnitsPerMinute: number; writeUnitsPerMinute: number };

/** https://developer.atlassian.com/platform/forge/limits-kvs-ce/ */
export const FORGE_RATES: RateLimits = { requestsPerSecond: 1000, readUnitsPerMinute: 4000, writeUnitsPerMinute: 4000 };

const UNIT_BYTES = 10 * 1024;

type Window = { start: number; used: number };

export const unitsOf = (bytes: number) => Math.max(1, Math.ceil(bytes / UNIT_BYTES));

/** Counts requests per time window. Counts aren't stored, so a restart resets them. */
export function createRates(limits: RateLimits) {
  const windows = new Map<string, Window>();

  function windowOf(name: string, now: number, lengthMs: number): Window {
    const start = now - (now % lengthMs);
    const known = windows.get(name);
    const window = known?.start === start ? known : { start, used: 0 };
    windows.set(name, window);
    return window;
  }

  const unitWindow = (call: KvsCall, kind: KvsOperation['kind']) =>
    windowOf(`${kind} ${call.installation}`, call.now, 60_000);

  return {
    /** Throws if the request exceeds a limit. A read counts as one unit here, as its size isn't known yet. */
    admit(call: KvsCall, kind: KvsOperation['kind'], units: number, code: string) {
      const requests = windowOf(call.installation, call.now, 1000);
      const max = kind === 'read' ? limits.readUnitsPerMinute : limits.writeUnitsPerMinute;
      requests.used += 1;
      if (requests.used > limits.requestsPerSecond || unitWindow(call, kind).used + units > max) {
        throw new Refusal(429, code, 'Rate limit exceeded');
      }
    },
    charge(call: KvsCall, kind: KvsOperation['kind'], units: number) {
      unitWindow(call, kind).used += units;
    },
    clear: () => windows.clear(),
  };
}
