import * as z from 'zod/mini';
import { clickedRow } from '../../base/runtime/submission';
import { toPersonId } from '../../base/shared/brand';
import { notificationKindSchema, reportedFailure } from './row-schema';

const planned = z.object({
  kind: notificationKindSchema,
  step: z.number(),
  recipient: z.optional(z.pipe(z.string(), z.transform(toPersonId))),
  round: z.number(),
  topic: z.optional(z.string()),
  isKept: z.optional(z.literal(true)),
  failure: reportedFailure,
});

export const deliveryTask = z.object({
  record: z.string(),
  planned: z._default(z.array(planned), []),
  rows: z._default(z.array(z.string()), []),
  clicked: z.optional(clickedRow),
  isBulk: z.optional(z.literal(true)),
});
