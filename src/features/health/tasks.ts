import * as z from 'zod/mini';
import { defineTask } from '../../base/runtime/task';

const count = z.number();
export const hourSchema = z.object({
  at: z.number(),
  sent: count,
  fallenBack: count,
  failed: count,
  retries: count,
  rateLimits: count,
  latencies: z.record(z.string(), count),
  isCut: z.optional(z.boolean()),
});

/** Continues the count of messages with those created up to `to`. `hours` has the later ones, up to `until`. */
export const figuresTask = defineTask(
  z.object({
    type: z.literal('count-messages'),
    until: z.number(),
    to: z.number(),
    hours: z.array(hourSchema),
    step: z.number(),
    queuedAt: z.optional(z.number()),
  }),
);

/**
 * Runs the daily check of the values that definitions and rules name, because an approval has met an unknown one. With
 * `from`, it continues a check that ran out of time, at the definition or routed space with that ID.
 */
export const checkValuesTask = defineTask(z.object({ type: z.literal('check-values'), from: z.optional(z.string()) }));
