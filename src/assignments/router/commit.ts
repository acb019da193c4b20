import { isDeepStrictEqual } from 'node:util';
import { WRITES_PER_COMMIT } from '../../base/ports';
import { correlationAfter } from '../../base/runtime/record';
import type { AccountId } from '../../base/shared/brand';
import { inParallel } from '../../base/shared/parallel';
import { IDLE } from '../core/choose/team';
import { type StoredWorker, toWorkerWrite } from '../store/workers';
import type { StoredStep } from './plan';
import type { RouterRun } from './run';

/**
 * Stores the steps that the router has planned. An assignment is always written in the same transaction as the workers
 * whose load it changes, so that no one is given too much in a burst.
 */

/** A worker's row has version 1 once it is created, and each write adds one. */
const NO_ROW_VERSION = 0;
const NEW_ROW_VERSION = 1;

/**
 * Yields each step once it is stored, and at the end the steps that changed nothing. Stops at the first conflict,
 * because later steps depend on the loads that result from earlier ones.
 */
export async function* commitSteps(
  { store, assignments, correlation }: RouterRun,
  steps: readonly StoredStep[],
  storedWorkers: ReadonlyMap<AccountId, StoredWorker>,
): AsyncGenerator<StoredStep> {
  const versions = new Map([...storedWorkers].map(([id, { version }]) => [id, version]));
  const versionOf = (id: AccountId): number => versions.get(id) ?? NEW_ROW_VERSION;
  const changed = new Set(steps.filter(changesRecord));

  // Create missing worker rows first, because a transaction cannot create a row conditionally.
  const missing = [...workersIn(steps).keys()].filter((id) => !versions.has(id));
  await inParallel(missing, (id) => {
    const { entity, key, value } = toWorkerWrite(id, IDLE, NO_ROW_VERSION);
    return store.createEntity(entity, key, value);
  });

  for (const batch of splitIntoTransactions([...changed])) {
    const workers = [...workersIn(batch)];
    const outcome = await store.commit([
      ...batch.map(({ stored, transition }) =>
        assignments.records.stage(stored, transition, correlationAfter(stored, correlation)),
      ),
      ...workers.map(([id, worker]) => toWorkerWrite(id, worker, versionOf(id))),
    ]);
    if (outcome === 'conflict') return;
    for (const [id] of workers) versions.set(id, versionOf(id) + 1);
    yield* batch;
  }
  yield* steps.filter((step) => !changed.has(step));
}

function changesRecord({ stored, transition }: StoredStep): boolean {
  if (transition.events.length > 0) return true;
  // The round trip through JSON drops undefined members, as the store does.
  return !isDeepStrictEqual(JSON.parse(JSON.stringify(transition.next)), stored.state);
}

/** The state of each worker after the last of these steps. */
const workersIn = (steps: readonly StoredStep[]): StoredStep['workers'] =>
  new Map(steps.flatMap(({ workers }) => [...workers]));

const countWrites = (steps: readonly StoredStep[]): number => steps.length + workersIn(steps).size;

function splitIntoTransactions(steps: readonly StoredStep[]): readonly (readonly StoredStep[])[] {
  const batches: StoredStep[][] = [];
  for (const step of steps) {
    const lastBatch = batches.at(-1);
    if (lastBatch !== undefined && countWrites([...lastBatch, step]) <= WRITES_PER_COMMIT) lastBatch.push(step);
    else batches.push([step]);
  }
  return batches;
}
