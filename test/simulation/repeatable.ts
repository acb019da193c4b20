import crypto from 'node:crypto';
import { syncBuiltinESMExports } from 'node:module';
import { ENDED_INVOCATIONS } from '../../sandbox/forge/functions';
import type { Invocation } from '../../sandbox/forge/meter';
import { createRandom } from '../../sandbox/forge/random';
import '../support/load-app';

/** The invocations that Forge has ended at their time limit. A day deletes those that it has caused itself. */
type TimeOuts = Set<Invocation>;

/** Plays a day of any kind. Each promises that no function reaches its time limit, from its set-up to its ending. */
export async function repeatably<T extends { readonly broken: readonly string[] }>(
  seed: number,
  play: (timeOuts: TimeOuts) => Promise<T>,
): Promise<T> {
  const timeOuts: TimeOuts = new Set();
  function note(record: unknown): void {
    const invocation = record as Invocation;
    if (invocation.outcome === 'timed-out') timeOuts.add(invocation);
  }
  ENDED_INVOCATIONS.subscribe(note);
  try {
    const day = await withSeed(seed, () => play(timeOuts));
    return { ...day, broken: [...[...timeOuts].map(timeOutText), ...day.broken] };
  } finally {
    ENDED_INVOCATIONS.unsubscribe(note);
  }
}

const timeOutText = ({ function: name, startedAt, limitMs }: Invocation): string =>
  `invocations: Forge ended ${name} at its limit of ${limitMs / 1_000} s (begun at ${new Date(startedAt).toISOString()})`;

/** Seeds IDs and pauses, and silences the app's log. */
export async function withSeed<T>(seed: number, work: () => Promise<T>): Promise<T> {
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
