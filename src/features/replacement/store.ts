import * as z from 'zod/mini';
import type { Store } from '../../base/ports';
import { defineDocument } from '../../base/runtime/define-document';
import { keyPart } from '../../base/runtime/document';
import { queryPages } from '../../base/runtime/paging';
import { type AccountId, toAccountId } from '../../base/shared/brand';
import type { DeepReadonly } from '../../base/shared/parse';
import { PLACE_KINDS, RESULTS } from './kinds';

const account = z.pipe(z.string(), z.transform(toAccountId));

/** One run of Replace everywhere: the admin `by` replaces `from` with `to` in `places`, such as approvals and pools. */
const run = z.object({
  id: z.string(),
  from: account,
  to: account,
  /** Erasure relies on the field names `by` and `reason` to find the text. */
  by: account,
  reason: z.string(),
  startedAt: z.number(),
  /** `to` overrides the new person for that place. `skills` limits the skills that pass on in a pool. */
  places: z.array(
    z.object({
      kind: z.enum(PLACE_KINDS),
      id: z.string(),
      to: z.optional(account),
      skills: z.optional(z.array(z.string())),
    }),
  ),
  /** One for each place that has been handled, in the same order. */
  results: z.array(z.enum(RESULTS)),
  /** The number of failed attempts for the next place. */
  attempts: z.number(),
  /** When the queued step should run. */
  nextAt: z.number(),
  /** The time spent waiting for the site's share of REST points, including all of the current wait. */
  waitedMs: z.optional(z.number()),
  /** The admin who has asked to stop. */
  stoppedBy: z.optional(account),
  endedAt: z.optional(z.number()),
});
const schema = z.object({ v: z.literal(1), run: z.optional(run) });

export type ReplacementRun = DeepReadonly<z.output<typeof run>>;
type RunDocument = { readonly v: 1; readonly run?: ReplacementRun };

const PREFIX = 'replacement:';

/** The latest replacement of a person. */
export const runDocument = (person: AccountId) =>
  defineDocument<RunDocument>({ entity: 'lease', key: `${PREFIX}${keyPart(person)}`, schema, initial: { v: 1 } });

/** The index lags, so a listed replacement may be out of date. */
export async function* listRuns(store: Pick<Store, 'query'>): AsyncGenerator<ReplacementRun> {
  for await (const rows of queryPages(store, { entity: 'lease', index: 'by-key', prefix: PREFIX })) {
    yield* rows.flatMap(({ value }) => schema.safeParse(Object(value).data).data?.run ?? []);
  }
}
