import * as z from 'zod/mini';
import { answerTo, clickedCopy, waitingModal } from '../../../base/runtime/submission';
import { defineTask } from '../../../base/runtime/task';
import { toAccountId, toSlackTeamId, toSlackUserId } from '../../../base/shared/brand';
import { type ConnectionEvent, connectionEvent } from '../../workspaces/events';

/** Background tasks, which Slack doesn't wait for. */

const team = z.pipe(z.string(), z.transform(toSlackTeamId));
const user = z.pipe(z.string(), z.transform(toSlackUserId));
const account = z.pipe(z.string(), z.transform(toAccountId));
const sender = z.object({ team, user, userTeam: z.optional(team), enterprise: z.optional(z.string()) });
const message = z.object({ channel: z.string(), ts: z.string() });
/** A `reply` goes to a response URL. */
const answerSurface = z.enum(['reply', 'ephemeral']);
export type AnswerSurface = z.output<typeof answerSurface>;

const task = z.discriminatedUnion('type', [
  // Runs a click's command that couldn't be run or answered while Slack waited.
  z.object({
    type: z.literal('command'),
    record: z.string(),
    command: z.object({ id: z.string(), correlation: z.string() }),
    /** Parsed by the engine that owns the record. */
    what: z.looseObject({}),
    to: answerTo,
    receivedAt: z.number(),
  }),
  // Sends an answer as a direct message.
  z.object({ type: z.literal('answer'), team, user, userTeam: z.optional(team), text: z.string() }),
  // Tells Health that Slack refused an answer.
  z.object({
    type: z.literal('answer-refused'),
    team,
    surface: answerSurface,
    code: z.string(),
    explanation: z.optional(z.string()),
  }),
  // Sends a refusal, or any other answer that must arrive, once per `id`. `written` is what the person typed.
  z.object({
    type: z.literal('refusal'),
    id: z.string(),
    to: answerTo,
    text: z.string(),
    written: z.optional(z.string()),
    isStale: z.optional(z.boolean()),
  }),
  // Updates a clicked message through its response URL if delivery can't. `looks` counts the earlier attempts.
  z.extend(clickedCopy, { type: z.literal('stranded-progress'), looks: z.optional(z.number()) }),
  // Fills an open modal with its form, or with the answer `said`. See `LoadingForm`.
  z.object({
    type: z.literal('fill'),
    sender,
    form: z.string(),
    token: z.string(),
    view: waitingModal,
    message: z.optional(message),
    responseUrl: z.optional(z.string()),
    block: z.optional(z.string()),
    said: z.optional(z.string()),
    isFinal: z.optional(z.boolean()),
  }),
  // Publishes App Home, with the answer `said` at the top.
  z.object({
    type: z.literal('home'),
    team,
    user,
    said: z.optional(z.string()),
    token: z.optional(z.string()),
    showsDelay: z.optional(z.literal(true)),
    onlyIfStale: z.optional(z.literal(true)),
  }),
  // Answers `/baton list`.
  z.object({ type: z.literal('list'), id: z.string(), team, user, responseUrl: z.optional(z.string()) }),
  // Has the engines recheck who decides for this person.
  z.object({ type: z.literal('delegations'), whose: account }),
  z.object({ type: z.literal('connection'), event: connectionEvent }),
]);

export const slackTask = defineTask(z.object({ type: z.literal('slack'), slack: task }));

export const connectionTask = (event: ConnectionEvent) =>
  slackTask.of({ type: 'slack', slack: { type: 'connection', event } });

export type SlackTask = z.output<typeof task>;
