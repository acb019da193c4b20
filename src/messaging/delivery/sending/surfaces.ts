import { type AccountId, isExternal, type PersonId, type SlackTeamId } from '../../../base/shared/brand';
import { PermanentError, TransientError } from '../../../base/shared/errors';
import type { Quota } from '../../../clients/atlassian/quota';
import type { Message, SlackClient, SlackMessageRef } from '../../../clients/slack/client';
import { writeProperties } from '../../../site/subjects/properties';
import type { Subjects } from '../../../site/subjects/subjects';
import { delayText, withProgress } from '../../blocks/click-progress';
import { peopleInWorkspace } from '../../blocks/elements';
import { renderNote } from '../../blocks/render';
import type { SlackBehavior } from '../../core/delivery';
import type { Notification, SlackMessage } from '../../core/model';
import { clicksOn, type RenderContext, type Snapshot } from '../../core/notifier';
import { accessIn } from '../../core/stored-access';
import { type Connection, type Connections, createClientLoader } from '../../workspaces/connections';
import {
  createEmailSender,
  createSlackSender,
  type EmailSenderDeps,
  type MessageClient,
  type SlackSenderDeps,
} from './senders';

/**
 * A surface is where a notification ends up: Slack, email, or the work item or page itself. The functions here only
 * render and send. Access checks, retries, and storing the outcome are up to `deliver-row.ts` and `send-once.ts`.
 */

/** A row to deliver, with the snapshot of its record. */
export type DeliveryContext = RenderContext & { readonly snapshot: Snapshot };

/** One function for each kind of delivery. All throw errors that `ledger/judge` understands. */
export type Surfaces = {
  /** Returns the location of the posted message. */
  post(context: DeliveryContext): Promise<SlackMessage>;
  /** Renders the message for the history without sending it. */
  draft(context: DeliveryContext): Promise<void>;
  update(context: DeliveryContext): Promise<void>;
  /** Replaces a message that went to the wrong reader with a note that has no buttons. */
  retract(context: DeliveryContext): Promise<void>;
  email(context: DeliveryContext): Promise<void>;
  comment(context: DeliveryContext): Promise<void>;
  /** Writes the entity properties that make the subject searchable. */
  property(context: DeliveryContext): Promise<void>;
  /** Runs an action on the subject, such as a transition or a label. */
  effect(context: DeliveryContext): Promise<void>;
};

/** A reply can't be posted until the request's own post is confirmed, so it is retried after this delay. */
const THREAD_WAIT_MS = 15_000;

/** Does not name the subject, which this reader may not be allowed to see. */
const RETRACTION = renderNote('Please ignore this message.', { title: 'Sent by mistake' });

export type SlackSurface = Pick<Surfaces, 'post' | 'draft' | 'update' | 'retract'> & {
  render(context: DeliveryContext, team: SlackTeamId | undefined): Promise<Message>;
};

/** Posts and updates direct messages and channel messages in Slack. */
export function createSlackSurface({
  behavior,
  quota,
  ...deps
}: SlackSenderDeps & { behavior: () => Promise<SlackBehavior>; quota: Pick<Quota, 'pausedUntil'> }): SlackSurface {
  const { loadClient, sendDirect } = createSlackSender(deps);
  const renderFor = async ({ snapshot, ...rendering }: DeliveryContext, team: SlackTeamId | undefined) =>
    snapshot.texts.slack({ ...rendering, people: peopleInWorkspace(team, rendering.people) }, await behavior());

  async function withClickProgress(message: Message, { row, snapshot }: DeliveryContext): Promise<Message> {
    const clicks = clicksOn(snapshot, row);
    if (clicks.length === 0) return message;
    const isDelayed = clicks.some((click) => click.isDelayed);
    const delay = isDelayed ? delayText(snapshot.subject, await quota.pausedUntil()) : undefined;
    return withProgress(message, clicks, { isShared: row.kind === 'channel-request', delay });
  }

  return {
    render: renderFor,

    async post(context) {
      const { slack } = context.row;
      if (slack === undefined) throw missingAddressError(context);

      const render = () => renderFor(context, slack.team);
      const kind = trafficKindOf(context.row);
      if (slack.channel === undefined) return { ...slack, posted: await sendDirect(slack, render, kind) };
      const client = await loadClient({ team: slack.team, surface: 'channel', kind });
      return { ...slack, posted: await postInChannel(client, slack, await render()) };
    },

    async draft(context) {
      const { slack } = context.row;
      if (slack !== undefined) await renderFor(context, slack.team);
    },

    async update(context) {
      const { team, posted } = requirePostedMessage(context.row);
      const client = await loadClient({ team, surface: 'update', kind: trafficKindOf(context.row) });
      await client.update(posted, await withClickProgress(await renderFor(context, team), context));
    },

    async retract({ row }) {
      const { team, posted } = requirePostedMessage(row);
      await (await loadClient({ team, surface: 'update' })).update(posted, RETRACTION);
    },
  };
}

/**
 * Names the kind of message for `failures/slack-refusals.ts`. The prefix of the record's ID tells an approval request
 * from an offer.
 */
const trafficKindOf = ({ record, kind, topic = '' }: Notification): string =>
  `${record.split('-')[0]} ${kind} ${topic}`.trim();

export function createLinkTo(deps: {
  connections: Pick<Connections, 'findByTeam'>;
  clientOf: (connection: Connection) => Pick<SlackClient, 'fetchPermalink'>;
}): (row: Notification) => Promise<string> {
  const loadClient = createClientLoader(deps);
  return async (row) => {
    const { team, posted } = requirePostedMessage(row);
    return (await loadClient(team)).fetchPermalink(posted);
  };
}

function requirePostedMessage({ slack }: Notification) {
  if (slack?.posted === undefined) throw new PermanentError('message-not-known');
  return { team: slack.team, posted: slack.posted };
}

/**
 * Posts in a channel, joining it first if necessary. Baton can join only public channels: Slack doesn't even reveal
 * that a private one exists.
 */
async function postInChannel(
  client: MessageClient,
  { channel, thread }: Extract<SlackMessage, { channel: object }>,
  message: Message,
): Promise<SlackMessageRef> {
  const post = () => client.post(channel.id, message, thread === undefined ? {} : { threadTs: thread });
  try {
    return await post();
  } catch (error) {
    if (!(error instanceof PermanentError) || error.code !== 'not_in_channel') throw error;
    await join(client, channel.id, error);
    return post();
  }
}

/** If Slack refuses the join, throws the original `not_in_channel` error, unless an invitation wouldn't help. */
async function join(client: MessageClient, channel: string, notInChannel: PermanentError): Promise<void> {
  try {
    await client.joinChannel(channel);
  } catch (error) {
    throw error instanceof PermanentError && error.code !== 'is_archived' ? notInChannel : error;
  }
}

/** The row doesn't know its thread or its reader's Slack user yet, so the post is retried. */
const missingAddressError = ({ row, people }: DeliveryContext): TransientError => {
  if (row.kind === 'channel-outcome') {
    return new TransientError('channel-not-asked-yet', { retryAfterMs: THREAD_WAIT_MS });
  }
  const { recipient } = row;
  const slackLookup = recipient === undefined || isExternal(recipient) ? undefined : people.get(recipient)?.slack;
  const wait = slackLookup?.type === 'unresolved' ? { retryAfterMs: slackLookup.retryAfterMs } : {};
  return new TransientError('person-not-resolved', wait);
};

/**
 * Sends an email, or mentions the reader in a comment where email isn't possible. The route depends on the reader and
 * the subject.
 */
export function createEmailSurface({
  jira,
  mail,
  subjects,
}: EmailSenderDeps & { subjects: Pick<Subjects, 'mention'> }): Surfaces['email'] {
  const { sendEmail, sendThroughJira } = createEmailSender({ jira, mail });

  return async function email(context) {
    const { snapshot, row } = context;
    const { recipient } = row;
    if (recipient === undefined) throw new TypeError(`notification ${row.key} has no reader to email`);
    if (isExternal(recipient) || row.outside) return sendToExternal(context, recipient);
    if (snapshot.subject === undefined) return sendWithoutSubject(context, recipient);
    if (snapshot.subject.kind === 'page') return sendAboutPage(context, recipient);
    // Jira would accept this email and silently drop it.
    if (accessIn(row) === 'no') throw new PermanentError('reader-without-access');
    await sendThroughJira(recipient, await snapshot.texts.email(context), snapshot.subject.id);
  };

  /** External approvers and outsiders can't open the subject, so only the email service reaches them. */
  async function sendToExternal(context: DeliveryContext, recipient: PersonId): Promise<void> {
    if (context.row.hidden) throw new PermanentError('reader-without-access');
    if (!(await mail.isConfigured())) throw new PermanentError('no-mail-api');
    await sendThroughService(context, recipient);
  }

  /** For a record without a single subject, such as a bundle. Jira can send the email if its text names a work item. */
  async function sendWithoutSubject(context: DeliveryContext, recipient: AccountId): Promise<void> {
    const { workItem, ...email } = await context.snapshot.texts.email(context);
    if (workItem !== undefined) return sendThroughJira(recipient, email, workItem);
    if (!(await mail.isConfigured())) throw new PermanentError('needs-mail-api');
    await sendEmail(recipient, email, { key: context.row.key });
  }

  /** Apps can't send email through Confluence, but Confluence does notify people mentioned in a comment. */
  async function sendAboutPage(context: DeliveryContext, recipient: AccountId): Promise<void> {
    const { snapshot, row } = context;
    if (!(await mail.isConfigured())) {
      return subjects.mention(required(snapshot.subject), recipient, required(snapshot.texts.mention)(context), {
        ...markerOf(row),
        record: row.record,
      });
    }
    await sendThroughService(context, recipient);
  }

  async function sendThroughService(context: DeliveryContext, to: PersonId): Promise<void> {
    const { snapshot, row } = context;
    await sendEmail(to, await snapshot.texts.email(context), { key: row.key });
  }
}

function required<T>(part: T | undefined): T {
  if (part === undefined) throw new TypeError('the snapshot lacks the subject or text of a planned notification');
  return part;
}

export const writeProperty = async (
  subjects: Pick<Subjects, 'putProperty'>,
  { subject, texts }: Snapshot,
): Promise<void> => writeProperties(subjects, required(subject), required(texts.properties));

/** Fails the row if its record may not act on the subject now, for example after it left the definition's space. */
export async function throwIfRestricted({ snapshot, row }: Pick<DeliveryContext, 'snapshot' | 'row'>): Promise<void> {
  const restriction = await snapshot.findRestriction?.(row);
  if (restriction !== undefined) throw new PermanentError(restriction);
}

const VISIBLE_TO_CUSTOMERS = true;

/** Writes comments, properties and effects on the work item or page itself. */
export const createSubjectSurface = (
  subjects: Pick<Subjects, 'comment' | 'putProperty' | 'apply'>,
): Pick<Surfaces, 'comment' | 'property' | 'effect'> => ({
  async comment({ snapshot: { subject, texts }, ...rendering }) {
    const publicComment = await texts.publicComment?.(rendering);
    const options = { ...markerOf(rendering.row), record: rendering.row.record };
    if (publicComment) await subjects.comment(required(subject), publicComment, options, VISIBLE_TO_CUSTOMERS);
    else await subjects.comment(required(subject), required(texts.comment)(rendering), options);
  },
  property: ({ snapshot }) => writeProperty(subjects, snapshot),
  async effect({ snapshot, ...rendering }) {
    const effect = snapshot.texts.effect?.(rendering);
    if (effect === undefined) throw new PermanentError('outcome-taken-back');
    await throwIfRestricted({ snapshot, row: rendering.row });
    await subjects.apply(required(snapshot.subject), effect, { ...markerOf(rendering.row), start: snapshot.start });
  },
});

/** Identifies a comment that an earlier, unconfirmed attempt may already have written. */
const markerOf = ({ key, attempts, replayed }: Notification) => ({
  marker: key,
  mayExist: attempts > 1 || replayed !== undefined,
});
