import * as z from 'zod/mini';
import type { DeepReadonly } from '../../base/shared/parse';

export const worker = z.object({
  /** Ids of the work items that are offered or assigned to them. */
  open: z.array(z.string()),
  /** The work items that they declined, by id, with the time until which each counts as a turn. */
  declined: z.optional(z.record(z.string(), z.number())),
  /** Their last turn in each pool. */
  turns: z.record(
    z.string(),
    z.object({
      at: z.number(),
      /** Set only in a pool whose members have different shares. */
      lap: z.optional(z.number()),
      headStart: z.optional(z.object({ from: z.number(), usage: z.number(), open: z.number() })),
    }),
  ),
  topics: z.record(z.string(), z.number()),
  /** When an on-call question was last repeated to them, and when the next repeat is due. */
  beat: z.optional(z.object({ at: z.number(), nextAt: z.number() })),
});

/** A person's open work and turns, over all pools. */
export type Worker = DeepReadonly<z.output<typeof worker>>;
