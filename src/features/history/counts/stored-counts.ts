import * as z from 'zod/mini';
import { defineDocument } from '../../../base/runtime/define-document';
import type { DeepReadonly } from '../../../base/shared/parse';

const rowTimes = z.object({ times: z.readonly(z.array(z.number())), cutAt: z.optional(z.number()) });

/** A count of the rows that were created between `from` and `until`. It keeps their times, so it fits any time zone. */
export const storedCount = z.object({
  from: z.number(),
  until: z.number(),
  rows: rowTimes,
  /** The rows that were waiting or had failed when the count began. */
  unsettled: z.object({ pending: rowTimes, dead: rowTimes }),
});
export type StoredCount = DeepReadonly<z.output<typeof storedCount>>;

export const COUNT_IDS = ['delivered', 'fallenBack', 'dead'] as const;

const schema = z.object({
  v: z.literal(1),
  delivered: z.optional(storedCount),
  fallenBack: z.optional(storedCount),
  dead: z.optional(storedCount),
});

/** A count is stored only while it is too large for one page of rows, so one that is here can be old. */
export const storedCounts = defineDocument<DeepReadonly<z.output<typeof schema>>>({
  entity: 'lease',
  key: 'history-counts',
  schema,
  initial: { v: 1 },
});
