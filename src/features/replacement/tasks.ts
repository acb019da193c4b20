import * as z from 'zod/mini';
import { defineTask } from '../../base/runtime/task';

/** `version` must match the stored replacement, so a duplicate or late task does nothing. */
export const replacementTask = defineTask(
  z.object({ type: z.literal('replacement'), person: z.string(), version: z.number() }),
);
