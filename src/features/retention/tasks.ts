import * as z from 'zod/mini';
import { defineTask } from '../../base/runtime/task';

/** Resumes deletion, starting with notifications created at or after `from`. */
export const retentionTask = defineTask(
  z.object({ type: z.literal('retention'), from: z.number(), queuedAt: z.optional(z.number()) }),
);
