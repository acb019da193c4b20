import { isDeepStrictEqual } from 'node:util';
import { correlationAfter } from '../../base/ledger/record';
import { WRITES_PER_COMMIT } from '../../base/ports';
import type { AccountId } from '../../base/shared/brand';
import { inChunks, inParallel } from '../../base/shared/parallel';
import { asksSince } from '../core/assignment';
import { IDLE } from '../core/choose/team';
import { set } from '../core/transition';
import type { Ask } from '../schema/assignment-schema';
import { MAX_BUNDLE_MEMBERS, SINGLE_ASKS } from '../slack/bundles/bundles';
import { type StoredWorker, toWorkerWrite } from '../store/workers';
import type { StoredStep } from './plan';
import type { RouterRun } from './run';

const MAX_CONCURRENT = 4;
/** This many changed work items in one run suggest a bulk edit, so more are expected in the next runs. */
const BULK_CHANGES = 10;

type NewAsk = { readonly id: string; readonly ask: Ask; readonly isOnCall?: true };

/** The messages that a step adds. */
const newAsksOf = ({ stored, transition }: StoredStep): readonly Ask[] =>
  asksSince(transition.next.asks, stored.sequence + 1);

/** Stores the bundles that these steps need, and returns the steps with their asks linked to those bundles. */
export async function bundleAsks(
  { bundles, ids }: RouterRun,
  steps: readonly StoredStep[],
): Promise<readonly StoredStep[]> {
  const groups = new Map<string, NewAsk[]>();
  for (const { step, ask } of steps.flatMap((step) => newAsksOf(step).map((ask) => ({ step, ask })))) {
    // A reason that a person wrote needs its own message, and urgent work must not get lost in a list.
    if (step.transition.next.search?.reason !== undefined) continue;
    const isOnCall = step.transition.next.routing?.isOnCall;
    const key = `${ask.kind} ${ask.to} ${isOnCall}`;
    groups
      .set(key, groups.get(key) ?? [])
      .get(key)
      ?.push({ id: step.stored.id, ask, isOnCall });
  }

  const changed = new Set(
    steps
      .filter((step) => newAsksOf(step).length > 0 && step.transition.next.search?.change)
      .map(({ stored }) => stored.id),
  );
  // A person gets one repeat for all of their on-call work, however few work items that is.
  const paged = new Set(
    steps.filter(({ transition }) => transition.next.search?.paging).map(({ stored }) => stored.id),
  );
  const mostSinglesIn = (list: readonly NewAsk[]): number => (list.some(({ id }) => paged.has(id)) ? 1 : SINGLE_ASKS);
  const isBulk = (id: string): boolean => changed.size >= BULK_CHANGES && changed.has(id);

  async function joinOrCreateBundle(list: readonly NewAsk[]): Promise<string | undefined> {
    const [first] = list;
    if (first === undefined) return undefined;
    const isChange = changed.has(first.id);
    const isFew = list.length <= mostSinglesIn(list) && !isBulk(first.id);
    if (isFew && (first.isOnCall || !isChange)) return undefined;
    const members = list.map((each) => ({ id: each.id, round: each.ask.round }));
    const draft = { id: ids.next('bdl'), kind: first.ask.kind, to: first.ask.to, members, isChange };
    // Between the large runs of a bulk edit, there are runs with a single work item.
    if (isFew) return bundles.joinLatest(draft);
    if (!first.isOnCall) return bundles.joinOrCreate(draft);
    // Slack doesn't notify people when a message is updated, so on-call work always gets a new bundle.
    await bundles.create(draft);
    return draft.id;
  }

  const bundleOf = new Map<Ask, string>();
  const lists = [...groups.values()].flatMap((group) => inChunks(MAX_BUNDLE_MEMBERS, group));
  await inParallel(MAX_CONCURRENT, lists, async (list) => {
    const id = await joinOrCreateBundle(list);
    if (id !== undefined) for (const { ask } of list) bundleOf.set(ask, id);
  });
  return steps.map((step) => {
    const asks = step.transition.next.asks.map((ask) =>
      bundleOf.has(ask) ? { ...ask, bundle: bundleOf.get(ask) } : ask,
    );
    return { ...step, transition: set(step.transition, { asks }) };
  });
}

/**
 * Stores each work item together with the workers whose load it changes, and yields the committed steps. Stops at the
 * first conflict, because later steps depend on the loads that result from earlier ones.
 */
export async function* commitSteps(
  { store, assignments, correlation }: RouterRun,
  steps: readonly StoredStep[],
  loaded: ReadonlyMap<AccountId, StoredWorker>,
): AsyncGenerator<StoredStep> {
  const versions = new Map([...loaded].map(([id, { version }]) => [id, version]));
  const changed = new Set(steps.filter(isChange));

  // Create missing worker rows first, because a transaction cannot create a row conditionally.
  const missing = [...workersIn(steps).keys()].filter((id) => !versions.has(id));
  await inParallel(MAX_CONCURRENT, missing, (id) => {
    const { entity, key, value } = toWorkerWrite(id, IDLE, 0);
    return store.createEntity(entity, key, value);
  });

  for (const batch of inTransactions([...changed])) {
    const workers = [...workersIn(batch)];
    const outcome = await store.commit([
      ...batch.map(({ stored, transition }) =>
        assignments.records.stage(stored, transition, correlationAfter(stored, correlation)),
      ),
      ...workers.map(([id, worker]) => toWorkerWrite(id, worker, versions.get(id) ?? 1)),
    ]);
    if (outcome === 'conflict') return;
    for (const [id] of workers) versions.set(id, (versions.get(id) ?? 1) + 1);
    yield* batch;
  }
  yield* steps.filter((step) => !changed.has(step));
}

const isChange = ({ stored, transition }: StoredStep): boolean =>
  transition.events.length > 0 || !isDeepStrictEqual(JSON.parse(JSON.stringify(transition.next)), stored.state);

/** The state of each worker after the last of these steps. */
const workersIn = (steps: readonly StoredStep[]): StoredStep['workers'] =>
  new Map(steps.flatMap(({ workers }) => [...workers]));

function inTransactions(steps: readonly StoredStep[]): readonly (readonly StoredStep[])[] {
  const batches: StoredStep[][] = [];
  for (const step of steps) {
    const last = batches.at(-1);
    if (last !== undefined && last.length + 1 + workersIn([...last, step]).size <= WRITES_PER_COMMIT) last.push(step);
    else batches.push([step]);
  }
  return batches;
}
