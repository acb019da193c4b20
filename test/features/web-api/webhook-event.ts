import * as z from 'zod/mini';
import { APPROVAL_EVENTS } from '../../../src/approvals/notify/webhook-events';
import { ASSIGNMENT_EVENTS } from '../../../src/assignments/notify/webhook-events';
import { time, withDescription } from '../../../src/features/web-api/shapes';
import { SUBJECT_KINDS } from '../../../src/site/subjects/core/model';

const text = (description: string): z.ZodMiniType => withDescription(z.optional(z.string()), description);

/** The body of a webhook, for docs/openapi.yaml. */
export const webhookEvent = z.object({
  type: z.enum([...Object.keys({ ...APPROVAL_EVENTS.events, ...ASSIGNMENT_EVENTS.events }), 'webhook.tested']),
  timestamp: withDescription(time, 'When it happened.'),
  data: z.object({
    id: withDescription(z.string(), 'The ID of the approval or assignment, with which the API returns the rest.'),
    sequence: withDescription(z.optional(z.number()), 'Orders the events of one ID.'),
    hidden: withDescription(z.optional(z.literal(true)), 'The subject was deleted, so the rest is left out.'),
    subject: z.optional(
      z.object({ kind: z.enum(SUBJECT_KINDS), id: z.string(), key: z.optional(z.string()), space: z.string() }),
    ),
    state: text('As in the API.'),
    holds: withDescription(z.optional(z.boolean()), 'As in the API, when the event was queued.'),
    verdict: withDescription(
      z.optional(
        z.object({ state: z.string(), holds: z.boolean(), by: z.optional(z.string()), open: z.optional(z.string()) }),
      ),
      'As in the API, when the event was queued.',
    ),
    outdated: withDescription(z.optional(z.boolean()), 'As in the API.'),
    changed: withDescription(z.optional(z.boolean()), 'As in the API.'),
    byRule: withDescription(z.optional(z.literal(true)), 'Set if the definition’s rule gave the approval.'),
    correlation: text('Finds the event in the trace.'),
    by: text('Who acted.'),
    from: text('Who had the work item or its offer.'),
    to: text('Who is asked or assigned.'),
    outcome: text('For `approval.settled` and `assignment.resolved`.'),
    definition: z.optional(z.object({ id: z.string(), name: z.string(), version: z.number() })),
    step: withDescription(z.optional(z.number()), 'An index into the approval’s steps.'),
    decision: text('For `decision.made`.'),
    for: text('The approver for whom a delegate decided.'),
    pool: z.optional(z.object({ id: z.string(), name: z.string() })),
    assignee: text('Who has the work item.'),
    because: text('A code for the cause, such as `timed-out`.'),
  }),
});
