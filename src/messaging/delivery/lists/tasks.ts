import * as z from 'zod/mini';
import { defineTask } from '../../../base/runtime/task';
import { toAccountId } from '../../../base/shared/brand';
import { LIST_KINDS, LIST_TOPICS } from '../../core/model';

/** Sends the rows of one kind that wait for a reader. */
export const listTask = defineTask(
  z.object({
    type: z.literal('message-list'),
    reader: z.pipe(z.string(), z.transform(toAccountId)),
    kind: z.enum(LIST_KINDS),
    topic: z.optional(z.enum(LIST_TOPICS)),
  }),
);
