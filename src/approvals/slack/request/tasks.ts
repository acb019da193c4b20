import type { KnownBlock } from '@slack/types';
import * as z from 'zod/mini';
import { answerTo } from '../../../base/runtime/submission';
import { defineTask } from '../../../base/runtime/task';
import type { SlackOrigin } from '../../../messaging/bridge/requests/parse';

const { team, user, userTeam } = answerTo.shape;
const sender = z.pipe(
  z.object({ team, user, userTeam, enterprise: z.optional(z.string()) }),
  z.transform((found): SlackOrigin => ({ ...found, userTeam: found.userTeam, enterprise: found.enterprise })),
);
const view = z.object({ id: z.string(), hash: z.optional(z.string()) });
const subject = z.object({ kind: z.enum(['work-item', 'page']), id: z.string(), host: z.optional(z.string()) });

/** What the person has entered, by block ID. */
const draft = z.record(
  z.string(),
  z.object({ text: z.optional(z.string()), chosen: z.array(z.string()), date: z.optional(z.string()) }),
);
export type SlackRequestDraft = z.output<typeof draft>;

/** Stored in the modal. It grants no access, because the subject and the definition are checked on every use. */
const formState = z.object({ subject, definitionId: z.string(), kept: draft });
export type FormState = z.output<typeof formState>;

/** How often the task has been queued again to wait for a limit. */
const waits = z.optional(z.number());

/** `blocks` are Baton's own, as Slack returned them. They let Baton show the form again while Jira is down. */
export const submittedForm = z.object({
  sender,
  view,
  state: formState,
  blocks: z.array(z.custom<KnownBlock>((block) => typeof Object(block).type === 'string')),
  draft,
  waits,
});
export type SubmittedForm = z.output<typeof submittedForm>;

/** `before` is set if the person has switched to another definition. */
const formToFill = z.object({ sender, view, reference: subject, before: z.optional(submittedForm), waits });
export type FormToFill = z.output<typeof formToFill>;

/** Fills the `/baton request` modal. */
export const fillRequestTask = defineTask(z.extend(formToFill, { type: z.literal('fill-request') }));

/** Starts a request whose checks took too long for Slack. */
export const submitRequestTask = defineTask(z.extend(submittedForm, { type: z.literal('submit-request') }));
