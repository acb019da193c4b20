import * as z from 'zod/mini';
import type { Plain } from '../../../base/shared/answer';
import { toAccountId } from '../../../base/shared/brand';
import type { DeepReadonly } from '../../../base/shared/parse';
import { poolDraft, poolId } from '../../schema/pool-schema';
import { poolRule } from '../../schema/table-schema';

export const MAX_SAMPLED = 50;

const account = z.pipe(z.string(), z.transform(toAccountId));

/** Everything on the page "Set up routing". */
export const setupDraft = z.strictObject({
  /** An existing pool to use. Then only `rules` apply. */
  pool: z.optional(poolId),
  ...z.pick(poolDraft, { people: true, groups: true, capacity: true, hours: true }).shape,
  /** By default, the admin leads the pool. */
  lead: z.optional(account),
  onCall: z.optional(
    z.strictObject({
      /** In turn order. By default, all members who can be assigned in the space. */
      people: z.optional(z.array(account)),
      unit: z.enum(['day', 'week']),
      every: z.number(),
      /** When weekly turns change, from 1 for Monday to 7 for Sunday. */
      day: z.int().check(z.minimum(1), z.maximum(7)),
      handOver: z.string(),
      timeZone: z.string(),
    }),
  ),
  rules: z.array(z.pick(poolRule, { name: true, when: true, strategy: true, acceptMinutes: true })),
});

const instant = z.int().check(z.minimum(0), z.maximum(Date.UTC(2100, 0)));

/** The latest work items as they were created. The page sends them back with each edit, so Jira is read only once. */
export const workSample = z.object({
  fields: z.array(z.string()),
  priorities: z.array(z.string()),
  items: z
    .array(
      z.object({
        key: z.string(),
        title: z.string(),
        createdAt: instant,
        closedAt: z.optional(instant),
        facts: z.record(z.string(), z.array(z.string())),
      }),
    )
    .check(z.maxLength(MAX_SAMPLED)),
});

export type RoutingSetup = DeepReadonly<z.output<typeof setupDraft>>;
export type RoutingSetupInput = Plain<RoutingSetup>;
export type WorkSample = DeepReadonly<z.output<typeof workSample>>;

export type SetupTestView = {
  sample: WorkSample;
  /** The name of the pool that publishing would create. */
  newPool?: string;
  /** The members who can be assigned in the space, with the number of work items that they would have got. */
  people: readonly { id: string; count: number }[];
  /** The work items that would have found no one. */
  waiting: readonly { key: string; title: string }[];
  /** The first turns of a new rotation, starting with the current one. */
  shifts: readonly { person: string; from: number }[];
  /** The time ran out, so the result may name people who can't be assigned in the space. */
  isIncomplete?: true;
};
