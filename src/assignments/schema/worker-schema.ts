import * as z from 'zod/mini';
import type { DeepReadonly } from '../../base/shared/parse';

export const worker = z.object({
  /** Ids of the work items that are offered or assigned to them. */
  open: z.array(z.string()),
  /**
   * The work items that they declined, by id. Each still counts against them until this time, their next working day.
   */
  declined: z.optional(z.record(z.string(), z.number())),
  /** Their last turn in each pool, which is when the router last chose them there. */
  turns: z.record(
    z.string(),
    z.object({
      at: z.number(),
      /**
       * Set only if the members' shares differ: a full-time member gets a turn every lap, a half-time one every other.
       */
      lap: z.optional(z.number()),
      /** Load that is credited to a person who joined or returned at `from`, so that they don't get all new work. */
      headStart: z.optional(z.object({ from: z.number(), usage: z.number(), open: z.number() })),
    }),
  ),
  /** When they last got work on each topic, such as `component:<name>`, for rules that prefer familiar people. */
  topics: z.record(z.string(), z.number()),
  /** What shadow mode chose them for: until when each work item counts, and the topics. No live rule reads this. */
  shadow: z.optional(z.object({ work: z.record(z.string(), z.number()), topics: z.record(z.string(), z.number()) })),
  /** When an on-call question was last repeated to them, and when the next repeat is due. */
  beat: z.optional(z.object({ at: z.number(), nextAt: z.number() })),
});

/** A person's open work and turns, over all pools. */
export type Worker = DeepReadonly<z.output<typeof worker>>;
