import * as z from 'zod/mini';
import { defineTask } from '../../base/runtime/task';

/** Sends the waiting events of all webhooks. `ids` lists extra webhooks to process, which may have been deleted. */
export const webhooksTask = defineTask(z.object({ type: z.literal('webhooks'), ids: z.optional(z.array(z.string())) }));
