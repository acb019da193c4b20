import crypto from 'node:crypto';
import { syncBuiltinESMExports } from 'node:module';
import { createRandom } from '../../sandbox/forge/random';
import '../support/load-app';

/** Runs a day with seeded IDs and pauses, and silences the app's log. */
export async function repeatably<T>(seed: number, work: () => Promise<T>): Promise<T> {
  const { random } = Math;
  const { randomUUID } = crypto;
  const { info, warn, error } = console;
  Math.random = createRandom(seed ^ 0x3c7);
  crypto.randomUUID = seededUuids(seed);
  Object.assign(console, { info: silent, warn: silent, error: silent });
  syncBuiltinESMExports();
  try {
    return await work();
  } finally {
    Math.random = random;
    crypto.randomUUID = randomUUID;
    Object.assign(console, { info, warn, error });
    syncBuiltinESMExports();
  }
}

const silent = () => {};

function seededUuids(seed: number): typeof crypto.randomUUID {
  const random = createRandom(seed ^ 0x1d5);
  const hex = (digits: number) => Array.from({ length: digits }, () => Math.floor(random() * 16).toString(16)).join('');
  return () => `${hex(8)}-${hex(4)}-4${hex(3)}-8${hex(3)}-${hex(12)}`;
}
