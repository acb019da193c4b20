import * as z from 'zod/mini';
import { anyNumber, anyText, optionalLazy, optionalNumber } from '../../base/runtime/schema-parts';

/**
 * The members of a record that `upgrade.ts` reads, as every earlier format has them. All others pass through as
 * `unknown`. Nothing here may be stricter than `approvalRecord`, which parses the converted row and names any damage.
 */

const decision = () =>
  z.looseObject({
    at: anyNumber,
    sequence: anyNumber,
    basis: anyText,
    options: z.optional(z.array(anyNumber)),
  });

const step = () =>
  z.looseObject({
    closedAt: optionalNumber,
    vote: optionalLazy(() => z.looseObject({ options: z.array(z.looseObject({})) })),
    approvers: z.array(z.looseObject({ decision: optionalLazy(decision) })),
  });

const approval = () =>
  z.looseObject({
    definition: z.looseObject({}),
    subject: z.looseObject({}),
    basis: z.looseObject({ digest: anyText }),
    changed: optionalLazy(() => z.looseObject({ at: anyNumber, digest: anyText })),
    unreadable: optionalLazy(() => z.looseObject({ since: anyNumber })),
    edited: optionalLazy(() => z.looseObject({ notRenewed: z.optional(z.looseObject({})) })),
    questions: optionalLazy(() => z.array(z.looseObject({ answer: z.optional(z.looseObject({})) }))),
    steps: z.array(step()),
  });

const outboxEntry = () =>
  z.looseObject({ sequence: anyNumber, event: z.looseObject({ changes: z.optional(z.array(z.unknown())) }) });

/** Lazy, so that a row in the present format doesn't pay for it in a cold start. */
export const earlierRecord = z.lazy(() => z.looseObject({ approval: approval(), owed: z.array(z.lazy(outboxEntry)) }));

export type EarlierRecord = z.output<typeof earlierRecord>;
export type EarlierApproval = EarlierRecord['approval'];
export type EarlierStep = EarlierApproval['steps'][number];
export type EarlierApprover = EarlierStep['approvers'][number];
