import type { Clock } from '../../../base/ports';
import type { AccountId } from '../../../base/shared/brand';
import type { Mail } from '../../../clients/mail/mail-api';
import type { Message } from '../../../clients/slack/client';
import type { Directory } from '../../../site/people/directory';
import { renderNote } from '../../blocks/render';
import { frameMail, paragraph } from '../../templates/mail-frame';
import type { Connection } from '../../workspaces/connections';
import { isUsable } from '../../workspaces/model';
import {
  createEmailSender,
  createSlackSender,
  type EmailSenderDeps,
  type Send,
  type SlackSenderDeps,
} from '../sending/senders';

export type AlertDeps = SlackSenderDeps & EmailSenderDeps & { clock: Clock; directory: Pick<Directory, 'find'> };

/** Each sender returns undefined if it can't reach the person, so the caller can try the other one before sending. */
export type OneOffSenders = {
  byEmail(account: AccountId, email: Mail, key: string): Promise<Send | undefined>;
  inSlack(account: AccountId, message: Message): Promise<Send | undefined>;
};

/** Creates the senders for alerts and test messages, which are not retried and don't appear in the history. */
export function createOneOffSenders(deps: AlertDeps): OneOffSenders {
  const { clock, connections, directory } = deps;
  const { sendDirect } = createSlackSender(deps);
  const { prepareEmail } = createEmailSender(deps);
  return {
    async byEmail(account, email, key) {
      const prepared = await prepareEmail(account, email, { key: `${key}-${account}-${clock.now()}` });
      return prepared.ok ? prepared.value : undefined;
    },

    async inSlack(account, message) {
      const slack = (await directory.find([account])).get(account)?.slack;
      if (slack?.type !== 'user') return undefined;
      const connection = await connections.byTeam(slack.team);
      if (connection === undefined || !isUsable(connection)) return undefined;
      return async () => {
        await sendDirect(slack, () => message);
      };
    },
  };
}

/** `why` is the email footer for readers who aren't being alerted as contacts. */
export type Alert = { readonly key: string; readonly subject: string; readonly text: string; readonly why?: string };

/** An alert that names a time, and so is written for each reader. */
export type TimedAlert = (timeZone: string | undefined) => Alert;

/** Returns the function that sends the alert, or undefined if this sender can't reach the person. */
export type AlertSender = (to: AccountId, alert: Alert) => Promise<Send | undefined>;

const WHY_CONTACT = 'Baton sent this email because you’re one of its contacts on your site.';

export const alertMail = ({ subject, text, why = WHY_CONTACT }: Alert): Mail =>
  frameMail({
    subject,
    title: subject,
    parts: text.split('\n').filter(Boolean).map(paragraph),
    footer: { text: why },
  });

export function createAlertSenders(deps: AlertDeps): Record<keyof OneOffSenders, AlertSender> {
  const { byEmail, inSlack } = createOneOffSenders(deps);
  return {
    byEmail: (to, alert) => byEmail(to, alertMail(alert), alert.key),
    inSlack: (to, { text }) => inSlack(to, renderNote(text)),
  };
}

/**
 * Alerts a contact to a lost Slack connection: by email if an email service is set up, otherwise in another workspace.
 * Jira cannot help, because it only sends email about work items.
 */
export function createLostConnectionAlert(deps: AlertDeps) {
  const { byEmail, inSlack } = createAlertSenders(deps);
  return async function prepareAlert(contact: AccountId, lost: Connection): Promise<Send | undefined> {
    const alert = {
      key: `connection-${lost.team}`,
      subject: `Baton is no longer connected to ${lost.name}`,
      text: lostConnectionText(lost.name),
    };
    return (await byEmail(contact, alert)) ?? (await inSlack(contact, alert));
  };
}

const lostConnectionText = (workspace: string) =>
  `Baton can no longer reach the Slack workspace ${workspace}. People get email instead. Open Baton’s settings in Jira, and connect it again under Slack and email.`;
