import * as z from 'zod/mini';
import { outboxEntryShape } from '../../base/runtime/outbox';
import { assignment } from './assignment-schema';
import { instant } from './common-schema';
import { assignmentEvent, click, eventContext } from './event-schema';

/** The stored row: an assignment, with its outbox. */
export const assignmentRecord = z.object({
  version: z.number(),
  data: z.object({
    v: z.literal([1, 2, 3, 4, 5, 6]),
    sequence: z.number(),
    assignment,
    owed: z.array(z.object({ ...outboxEntryShape, event: assignmentEvent, context: z.optional(eventContext) })),
    submitted: z.optional(z.array(click)),
    pausedUntil: z.optional(instant),
    commands: z.array(z.string()),
  }),
});
