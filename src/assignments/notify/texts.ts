import { createHash } from 'node:crypto';
import { addressesIn } from '../../base/shared/text/addresses';
import { actions } from '../../messaging/blocks/elements';
import type { ButtonType } from '../../messaging/bridge/engine';
import type { Notification } from '../../messaging/core/model';
import type { RenderContext, Texts } from '../../messaging/core/notifier';
import { renderMail } from '../../messaging/templates/mail';
import { withNamedPeople } from '../../messaging/templates/named-people';
import { renderSlackMessage } from '../../messaging/templates/slack';
import type { Directory } from '../../site/people/directory';
import type { WorkContent } from './messages/content';
import { buttonsOf } from './slack/buttons';

const WHY_EMAILED = 'Baton sent this email because it routes work for you or your team.';

/** Renders the same content with buttons for Slack, and with a link for email. */
export const textsOf = <ButtonId extends string>(
  directory: Pick<Directory, 'find'>,
  buttonTable: Record<ButtonId, ButtonType>,
  contentOf: (row: Notification, medium: 'slack' | 'email') => Promise<WorkContent<NoInfer<ButtonId>>>,
): Texts => ({
  async slack(context, behavior) {
    const content = reportNamedPeople(await contentOf(context.row, 'slack'), context);
    const buttons = buttonsOf(buttonTable, content, { token: context.row.key, behavior });
    // Only colleagues can give a reason.
    const addresses = content.values.reason?.flatMap((part) => (typeof part === 'string' ? addressesIn(part) : []));
    return renderSlackMessage(
      { ...content, addresses },
      await withNamedPeople(directory, content, context),
      buttons.length === 0 ? [] : [actions(buttons)],
    );
  },
  async email(context) {
    const content = reportNamedPeople(await contentOf(context.row, 'email'), context);
    const { buttons = [], link, list } = content;
    const isOffer = buttons.some((id) => id === 'accept' || id === 'accept-all');
    const text = isOffer ? 'Accept or reassign in Jira' : (link?.label ?? 'Open in Jira');
    const button = link && { text, url: link.url, isPrimary: context.row.asks };
    const mail = renderMail(content, await withNamedPeople(directory, content, context), button, { why: WHY_EMAILED });
    // Without an email service, Jira sends the email, and needs a work item for that. A list supplies its first.
    return { ...mail, workItem: list?.[0]?.subject.id };
  },
});

/** Tells delivery who is named in plain text, so that they can be erased from the stored copy of the message. */
function reportNamedPeople<C extends Pick<WorkContent, 'named'>>(content: C, { onNamed }: RenderContext): C {
  onNamed?.(new Map(content.named?.map((person) => [person.accountId, person])));
  return content;
}

/** Lets delivery skip an update that wouldn't change the message. */
export const contentHash = ({ template, ...content }: WorkContent): string =>
  createHash('sha256')
    .update(JSON.stringify([template.id, content]))
    .digest('base64url')
    .slice(0, 10);
