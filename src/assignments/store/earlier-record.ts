import * as z from 'zod/mini';

/**
 * The members of a record that `upgrade.ts` reads, as every earlier format has them. All others pass through as
 * `unknown`. Nothing here may be stricter than `assignmentRecord`, which parses the converted row and names any damage.
 */

const anyObject = () => z.looseObject({});

const search = () =>
  z.looseObject({
    phase: anyObject(),
    paging: z.optional(z.looseObject({ pages: z.array(anyObject()) })),
    release: z.optional(anyObject()),
  });

const assignment = () =>
  z.looseObject({
    item: z.looseObject({ updatedAt: z.number() }),
    routing: z.optional(anyObject()),
    search: z.optional(search()),
    released: z.optional(anyObject()),
    holder: z.optional(z.looseObject({ belongsTo: z.optional(anyObject()) })),
    asks: z.array(anyObject()),
  });

/** Lazy, so that a row in the present format doesn't pay for it in a cold start. */
export const earlierRecord = z.lazy(() =>
  z.looseObject({ assignment: assignment(), submitted: z.optional(z.array(z.looseObject({ command: anyObject() }))) }),
);

export type EarlierAssignmentRecord = z.output<typeof earlierRecord>;
export type EarlierAssignment = EarlierAssignmentRecord['assignment'];
