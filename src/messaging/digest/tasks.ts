import * as z from 'zod/mini';
import { defineTask } from '../../base/runtime/task';
import { toAccountId } from '../../base/shared/brand';

/** A task that lists the people whose digests are due. */
export const digestsTask = defineTask(
  z.object({ type: z.literal('digests'), digests: z.array(z.pipe(z.string(), z.transform(toAccountId))) }),
);
