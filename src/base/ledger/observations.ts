import * as z from 'zod/mini';
import type { Log, Store, StoreRef } from '../ports';
import { DAY_MS } from '../shared/durations';
import { describeError } from '../shared/errors';

export const OBSERVED = [
  'jira-event',
  'confluence-event',
  'transition',
  'task',
  'slack-click',
  'slack-event',
  'late-slack-answer',
  'late-router',
] as const;
export type ObservationKind = (typeof OBSERVED)[number];

const observation = z.object({
  at: z.number(),
  ms: z.optional(z.number()),
  /** Events before this time aren't recorded, so that a burst causes one write. */
  quietUntil: z.optional(z.number()),
  /** The invocation that was observed. */
  correlation: z.optional(z.string()),
  /** The names of a payload's members, without their values. */
  members: z.optional(z.array(z.string())),
});

/** How the platform behaved during real work. The site check uses it as evidence. */
export type Observation = z.output<typeof observation>;
export type Observations = Partial<Record<ObservationKind, Observation>>;
export type ObservationDeps = { store: Pick<Store, 'getMany' | 'setMany'>; log: Log };

const TTL_SECONDS = (30 * DAY_MS) / 1_000;

export const observationRef = (name: ObservationKind): StoreRef => ({ key: `observed:${name}` });

/** Extracts the observations from rows that were read with `observationRef`. An unreadable one counts as missing. */
export const observationsIn = (rows: ReadonlyMap<string, unknown>): Observations =>
  Object.fromEntries(OBSERVED.map((name) => [name, observation.safeParse(rows.get(observationRef(name).key)).data]));

/** Never throws, because the real work must not depend on it. */
export async function observe(
  { store, log }: ObservationDeps,
  name: ObservationKind,
  seen: Observation,
): Promise<void> {
  try {
    await store.setMany([{ ...observationRef(name), value: { v: 1, ...seen } }], TTL_SECONDS);
  } catch (error) {
    log.info('observation-lost', { name, ...describeError(error) });
  }
}

/** Like `observe`, but keeps a stored observation unless `isNews` returns true for it. */
export async function observeIf(
  deps: ObservationDeps,
  name: ObservationKind,
  seen: Observation,
  isNews: (last: Observation) => boolean,
): Promise<void> {
  try {
    const last = observationsIn(await deps.store.getMany([observationRef(name)]))[name];
    if (last === undefined || isNews(last)) await observe(deps, name, seen);
  } catch (error) {
    deps.log.info('observation-lost', { name, ...describeError(error) });
  }
}
