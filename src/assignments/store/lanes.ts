import * as z from 'zod/mini';
import { defineDocument } from '../../base/runtime/define-document';
import type { LaneName } from '../core/codes';
import { listToRead } from './list-reader';

/**
 * A lane is a stored queue of lists of assignments that the router has to look at again, one page in each task (see
 * `router/reviews/long-reviews.ts`). There is one lane for each kind of review in `LANES`.
 */

const lane = z.object({
  v: z.literal(1),
  lists: z.array(listToRead),
  /** The part of the last page that the router didn't get to. */
  retry: z.optional(z.object({ ids: z.array(z.string()), reads: z.optional(z.boolean()), tries: z.number() })),
  advancedAt: z.number(),
  /** The progress of the daily comparison with Jira. Only the lane `check` has it. */
  check: z.optional(
    z.object({
      startedAt: z.number(),
      /** When the last complete check began. */
      since: z.optional(z.number()),
      checked: z.number(),
      unreadable: z.number(),
      /** Some assignments were skipped after too many tries. */
      hasGaps: z.optional(z.boolean()),
    }),
  ),
});

/** The lists of assignments that wait for a review of one kind. */
export type ReviewLane = z.output<typeof lane>;

export const laneDocument = (name: LaneName) =>
  defineDocument<ReviewLane>({
    entity: 'lease',
    key: `review:${name}`,
    schema: lane,
    initial: { v: 1, lists: [], advancedAt: 0 },
  });

export const hasWork = ({ lists, retry }: ReviewLane): boolean => lists.length > 0 || retry !== undefined;
