import { type AccountId, emailOf, isExternal, type PersonId } from '../../../base/shared/brand';
import { PermanentError } from '../../../base/shared/errors';
import { err, ok, type Result } from '../../../base/shared/result';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import type { Mail, MailApi } from '../../../clients/mail/mail-api';
import type { OneOffMessage, SlackClient, SlackMessageRef } from '../../../clients/slack/client';
import type { SlackPair } from '../../../site/people/core/model';
import { type Connection, type Connections, createClientLoader } from '../../workspaces/connections';
import type { Outages } from '../failures/outages';
import type { SlackTraffic } from '../failures/slack-refusals';

export type MessageClient = Pick<SlackClient, 'post' | 'update' | 'joinChannel'>;

export type SlackSenderDeps = {
  connections: Pick<Connections, 'findByTeam'>;
  clientOf: (connection: Connection) => MessageClient;
  outages: Pick<Outages, 'watch' | 'watchRefusals'>;
};

/** Sends notifications, digests and alerts to Slack. Every post and update records whether Slack is reachable. */
export function createSlackSender({ connections, clientOf, outages }: SlackSenderDeps) {
  const loadUntrackedClient = createClientLoader({ connections, clientOf });

  /**
   * Throws if the workspace is not connected. `watch` records whether Slack answers at all, and `watchRefusals` whether
   * it rejects this kind of message, as for a missing scope.
   */
  async function loadClient(sent: SlackTraffic): Promise<MessageClient> {
    const { post, update, joinChannel } = await loadUntrackedClient(sent.team);
    return {
      joinChannel,
      post: (...args) => outages.watch(() => outages.watchRefusals(sent, () => post(...args)), sent.team),
      update: (...args) => outages.watch(() => outages.watchRefusals(sent, () => update(...args))),
    };
  }

  /** Calls `render` only if the workspace is connected. */
  async function sendDirect(
    to: SlackPair,
    render: () => OneOffMessage | Promise<OneOffMessage>,
    kind?: string,
  ): Promise<SlackMessageRef> {
    const client = await loadClient({ team: to.team, surface: 'direct', kind });
    return client.post(to.user, await render());
  }

  return { loadClient, sendDirect };
}

export type SlackSender = ReturnType<typeof createSlackSender>;

/** `mail` records its own outages: see `watched-mail.ts`. */
export type EmailSenderDeps = { jira: Pick<Jira, 'notify' | 'fetchEmails'>; mail: MailApi };

/** Sends a message whose recipient is already known to be reachable. */
export type Send = () => Promise<void>;

/** The email service sends only one email per `key`. `workItem` is an ID. */
type EmailOptions = { readonly key: string; readonly workItem?: string };

/** Sends notifications, digests and alerts by email. */
export function createEmailSender({ jira, mail }: EmailSenderDeps) {
  const fetchAddress = async (to: PersonId) => (isExternal(to) ? emailOf(to) : (await jira.fetchEmails([to]))?.get(to));

  /** Undefined if the site has no email service, or the person's address is unknown. */
  async function prepareForService(to: PersonId, email: Mail, key: string): Promise<Send | undefined> {
    const address = (await mail.isConfigured()) ? await fetchAddress(to) : undefined;
    return address ? () => mail.send({ ...email, to: address, idempotencyKey: key }) : undefined;
  }

  /**
   * Jira only sends email about a work item, and only to an account that can see it. If its outgoing mail is off, the
   * email service takes over.
   */
  async function sendThroughJira(to: AccountId, email: Mail, { key, workItem }: Required<EmailOptions>): Promise<void> {
    try {
      await jira.notify(workItem, to, email);
    } catch (error) {
      if (!isOutgoingMailOff(error)) throw error;
      const send = await prepareForService(to, email, key);
      if (send === undefined)
        throw new PermanentError('jira-mail-off', { cause: error, explanation: error.explanation });
      await send();
    }
  }

  /** Chooses a route without sending: the email service if possible, otherwise Jira if there is a work item. */
  async function prepareEmail(
    to: PersonId,
    email: Mail,
    { key, workItem }: EmailOptions,
  ): Promise<Result<Send, 'no-email' | 'no-mail-api'>> {
    const send = await prepareForService(to, email, key);
    if (send !== undefined) return ok(send);
    if (workItem !== undefined && !isExternal(to)) return ok(() => sendThroughJira(to, email, { key, workItem }));
    return err((await mail.isConfigured()) ? 'no-email' : 'no-mail-api');
  }

  /** Throws if there is no route to the person. */
  async function sendEmail(to: PersonId, email: Mail, options: EmailOptions): Promise<void> {
    const prepared = await prepareEmail(to, email, options);
    if (!prepared.ok) throw new PermanentError(prepared.error);
    await prepared.value();
  }

  return { prepareEmail, sendEmail, sendThroughJira };
}

/** That is the only meaning that Jira documents for a 403 to an email. */
const isOutgoingMailOff = (error: unknown): error is PermanentError =>
  error instanceof PermanentError && error.code === 'jira-403';

export type EmailSender = ReturnType<typeof createEmailSender>;
