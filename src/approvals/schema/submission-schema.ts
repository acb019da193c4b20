import * as z from 'zod/mini';
import { submissionShape } from '../../base/runtime/submission';
import { toAccountId, toPersonId, toSlackTeamId, toSlackUserId } from '../../base/shared/brand';
import type { DeepReadonly } from '../../base/shared/parse';

export const DECISION_KINDS = ['approve', 'reject', 'request-changes', 'abstain', 'vote'] as const;

const step = z.number();
const person = z.pipe(z.string(), z.transform(toPersonId));
const account = z.pipe(z.string(), z.transform(toAccountId));

/** A command from Slack, as stored while it waits in the record or the queue. */
export const slackCommand = z.lazy(() =>
  z.discriminatedUnion('type', [
    z.object({
      type: z.literal('decide'),
      by: person,
      kind: z.enum(DECISION_KINDS),
      via: z.literal('slack'),
      step,
      round: z.optional(z.number()),
      seen: z.string(),
      /** The digest of the whole text, if the person was shown it. */
      read: z.optional(z.string()),
      comment: z.optional(z.string()),
      /** Set if the form said that the request's customer can read the comment. */
      isPublic: z.optional(z.boolean()),
      options: z.optional(z.array(z.number())),
    }),
    z.object({ type: z.literal('ask'), by: person, step, comment: z.string(), isPublic: z.optional(z.boolean()) }),
    z.object({ type: z.literal('answer'), by: person, step, question: z.number(), comment: z.string() }),
    z.object({ type: z.literal('withdraw'), by: person, step }),
    z.object({ type: z.literal('remind'), by: z.object({ id: account }), step }),
    /** Carries a Slack user ID, because finding the matching account may take longer than Slack's timeout. */
    z.object({
      type: z.literal('reassign-in-slack'),
      by: account,
      step,
      team: z.pipe(z.string(), z.transform(toSlackTeamId)),
      user: z.pipe(z.string(), z.transform(toSlackUserId)),
      reason: z.string(),
      /** Set until the person has confirmed that the new approver may get a say in a second step. */
      asksFirst: z.optional(z.literal(true)),
    }),
  ]),
);
export type SlackCommand = DeepReadonly<z.output<typeof slackCommand>>;

export const submission = z.lazy(() => z.object({ ...submissionShape, command: slackCommand }));
