import * as z from 'zod/mini';
import { defineTask } from '../../../base/runtime/task';

/** Checks whether the next members of the default channel can open a space. `check` is the key of the stored check. */
export const memberBatchTask = defineTask(z.object({ type: z.literal('check-channel-members'), check: z.string() }));
