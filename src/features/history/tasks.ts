import * as z from 'zod/mini';
import { defineTask } from '../../base/runtime/task';
import { COUNT_IDS, storedCount } from './counts/stored-counts';

/** Continues the hourly count of History's rows with the count `id`. If that has begun, `soFar` has its newer rows. */
export const countHistoryTask = defineTask(
  z.object({
    type: z.literal('count-history'),
    id: z.enum(COUNT_IDS),
    soFar: z.optional(z.object({ count: storedCount, pagesRead: z.number() })),
    queuedAt: z.optional(z.number()),
  }),
);
