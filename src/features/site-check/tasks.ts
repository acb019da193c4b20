import * as z from 'zod/mini';
import { defineTask } from '../../base/runtime/task';

/** Only reports back, to show that background tasks run. */
export const probeTask = defineTask(z.object({ type: z.literal('site-check'), queuedAt: z.number() }));

/** Has Slack validate the examples, starting with the batch at `from`. */
export const validationTask = defineTask(z.object({ type: z.literal('validate-blocks'), from: z.number() }));
