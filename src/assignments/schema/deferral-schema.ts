import * as z from 'zod/mini';
import { toAccountId } from '../../base/shared/brand';
import { APPROVAL_STATES } from '../../site/subjects/core/approval-fact';

/** The stored fields of a deferred assignment. */
const instant = z.number();

/** An approval has no name if its definition doesn't exist. */
const awaitedApproval = z.object({ name: z.optional(z.string()), state: z.enum(APPROVAL_STATES) });

/** The rule that defers the work item. `rule` is its index in version `table`. */
const deferral = {
  table: z.number(),
  rule: z.number(),
  ruleName: z.string(),
  /** Set if the rule only waits briefly before assigning. Omitted for a "not yet" rule. */
  until: z.optional(instant),
  approvals: z.optional(z.array(awaitedApproval)),
};

export const deferredPhase = z.object({
  type: z.literal('deferred'),
  ...deferral,
  at: instant,
  /** The facts, other than approvals, that can end the wait if they change. */
  facts: z.optional(z.array(z.string())),
  /** When to reread an approval that can change state without an event. */
  recheckAt: z.optional(instant),
  /** The pool that is likely to get the work item afterward. */
  pool: z.optional(z.string()),
  /** When to tell that pool's lead about the wait. */
  reportAt: z.optional(instant),
});

/** The search's last "not yet" deferral, which is shown in "Why Sam?". */
export const waited = z.object({ ruleName: z.string(), approvals: z.optional(z.array(z.string())), until: instant });

export const deferralEvents = [
  z.object({ type: z.literal('assignment.deferred'), ...deferral }),
  /** Notifies the lead that the work item is waiting for an approval that hasn't been started. */
  z.object({
    type: z.literal('assignment.unstarted-approval'),
    to: z.pipe(z.string(), z.transform(toAccountId)),
    approvals: z.array(awaitedApproval),
  }),
] as const;
