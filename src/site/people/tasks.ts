import * as z from 'zod/mini';
import { defineTask } from '../../base/runtime/task';
import { toAccountId } from '../../base/shared/brand';

/** Names people whose Slack user may have changed. */
export const relinkedTask = defineTask(
  z.object({ type: z.literal('relinked'), relinked: z.array(z.pipe(z.string(), z.transform(toAccountId))) }),
);
