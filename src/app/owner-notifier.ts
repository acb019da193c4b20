import type { Jira } from '../atlassian/jira';
import type { Alert, AlertWay } from '../health/services';
import type { MailApi } from '../mail/mail-api';
import type { Directory } from '../people/directory';
import type { Clock } from '../ports';
import type { AccountId } from '../shared/brand';
import { html } from '../shared/html';
import type { Connection, Connections } from '../slack/connections/connections';
import { isUsable } from '../slack/connections/model';
import { section } from '../slack/ui/elements';
import { escapeMrkdwn } from '../slack/ui/limits';
import type { SlackClient } from '../slack/web-api/client';

export type Parts = {
  clock: Clock;
  connections: Connections;
  clientOf: (connection: Connection) => Pick<SlackClient, 'post'>;
  find: Directory['find'];
  jira: Pick<Jira, 'emails'>;
  mail: MailApi;
};

type ContactMethod = () => Promise<void>;

/**
 * Tells the owner of a lost Slack connection about it: by email if a mail service is set up, otherwise in another
 * workspace. Jira cannot help, because it only sends email about work items.
 */
export function createOwnerNotifier(parts: Parts) {
  const { byEmail, inSlack } = createAlertWays(parts);
  return async function ownerNotifier(owner: AccountId, lost: Connection): Promise<ContactMethod | undefined> {
    const alert = {
      key: `connection-${lost.team}`,
      subject: `Baton is no longer connected to ${lost.name}`,
      text: textOf(lost.name),
    };
    return (await byEmail(owner, alert)) ?? (await inSlack(owner, alert));
  };
}

export function createAlertWays({
  clock,
  connections,
  clientOf,
  find,
  jira,
  mail,
}: Parts): Record<'byEmail' | 'inSlack', AlertWay> {
  return { byEmail: emailContact, inSlack: slackContact };

  async function emailContact(owner: AccountId, { key, subject, text }: Alert): Promise<ContactMethod | undefined> {
    const to = (await mail.isConfigured()) ? (await jira.emails([owner]))?.get(owner) : undefined;
    if (to === undefined || to === '') return undefined;
    return () =>
      mail.send({
        to,
        subject,
        text,
        html: html`<p>${text}</p>`.markup,
        idempotencyKey: `${key}-${owner}-${clock.now()}`,
      });
  }

  async function slackContact(owner: AccountId, { text }: Alert): Promise<ContactMethod | undefined> {
    const reach = (await find([owner])).get(owner)?.slack;
    if (reach?.type !== 'user') return undefined;
    const { connections: all } = await connections.all();
    const other = all.find((each) => each.team === reach.team && isUsable(each));
    if (other === undefined) return undefined;
    return async () => {
      await clientOf(other).post(reach.user, { text: escapeMrkdwn(text), blocks: [section(text)] });
    };
  }
}

const textOf = (workspace: string) =>
  `Baton can no longer reach the Slack workspace ${workspace}. People get email instead. Open Baton’s settings in Jira, and connect it again under Slack and email.`;
