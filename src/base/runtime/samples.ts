import * as z from 'zod/mini';
import type { Ports, Store } from '../ports';
import type { Instant } from '../shared/brand';
import { HOUR_MS, hourOf } from '../shared/durations';
import { describeError } from '../shared/errors';

/**
 * Short-lived measurements for the Health page, such as REST points or the time that a write to Jira took. Each is a
 * row whose key begins with its hour and kind, so that an hour's samples can be listed by prefix.
 */

export type SampleDeps = Pick<Ports, 'clock' | 'ids' | 'store' | 'log'>;

/** `weight` is the number of writes that this sample represents. `setback` is set if the write has to be retried. */
const jiraWrite = z.object({
  ms: z.number(),
  weight: z.number(),
  setback: z.optional(z.enum(['rate-limit', 'failure'])),
});
const healthSample = z.object({
  jiraWrites: z.optional(z.array(jiraWrite)),
  apiRepeats: z.optional(z.number()),
  /** When Forge's store refused a call for its rate. */
  storeLimitAt: z.optional(z.number()),
});

export type JiraWrite = z.output<typeof jiraWrite>;
/** Counts for Health that can't be derived from stored notifications. */
export type HealthSample = z.output<typeof healthSample>;

/** How many hours of complete samples are available, including the current hour. */
export const SAMPLED_HOURS = 3;
const HEALTH = 'health';

const prefixOf = (hour: Instant): string => `usage:${hour}:`;

/**
 * Stores a sample under its own key, so that writers never compete. Never throws, because the real work must not depend
 * on it.
 */
export async function saveSample(
  { clock, ids, store, log }: SampleDeps,
  value: object,
  kind = 'sample',
): Promise<void> {
  const key = `${prefixOf(hourOf(clock.now()))}${ids.next(kind)}`;
  try {
    await store.setMany([{ key, value }], (SAMPLED_HOURS * HOUR_MS) / 1_000);
  } catch (error) {
    log.info('usage-not-stored', describeError(error));
  }
}

export const saveHealthSample = (deps: SampleDeps, value: HealthSample): Promise<void> =>
  saveSample(deps, value, HEALTH);

/** Returns the hour's samples that match the schema. Without a `kind`, it reads all kinds. */
export async function loadSamples<T>(store: Store, hour: Instant, schema: z.ZodMiniType<T>, kind = ''): Promise<T[]> {
  const samples: T[] = [];
  let cursor: string | undefined;
  do {
    const page = await store.listPlain(`${prefixOf(hour)}${kind}`, cursor);
    samples.push(...page.rows.flatMap(({ value }) => schema.safeParse(value).data ?? []));
    cursor = page.cursor;
  } while (cursor !== undefined);
  return samples;
}

export const loadHealthSamples = (store: Store, hour: Instant): Promise<readonly HealthSample[]> =>
  loadSamples(store, hour, healthSample, HEALTH);
