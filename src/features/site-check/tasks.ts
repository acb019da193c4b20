import * as z from 'zod/mini';
import { defineTask } from '../../base/ledger/task';

/** Only reports back, to show that background tasks run. */
export const probeTask = defineTask(z.object({ type: z.literal('site-check'), queuedAt: z.number() }));
