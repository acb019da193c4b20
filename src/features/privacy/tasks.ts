import * as z from 'zod/mini';
import { defineTask } from '../../base/runtime/task';

/** Runs the next step of the weekly cycle, unless the cycle is already past `version`. */
export const personalDataTask = defineTask(z.object({ type: z.literal('personal-data'), version: z.number() }));
