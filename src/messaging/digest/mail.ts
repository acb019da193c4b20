import { dayAndTime } from '../../base/time/instant';
import type { Mail } from '../../clients/mail/mail-api';
import { oneLine } from '../../clients/mail/text';
import type { OpenTask } from '../core/inbox';
import type { EmailSender } from '../delivery/sending/senders';
import { renderMail } from '../templates/mail';
import { linkList, paragraph } from '../templates/mail-frame';
import { plainFormat } from '../templates/phrase';
import { renderOpening } from './catalog';
import type { DigestContent } from './content';
import { DUE_HEADING, moreText, taskText } from './words';

/**
 * Sends the digest by email. Without an email service, Jira sends it as a notification about one of the listed work
 * items.
 */
export const createDigestMail =
  ({ sendEmail }: Pick<EmailSender, 'sendEmail'>) =>
  (content: DigestContent, key: string): Promise<void> => {
    // Jira would accept an email to a person without a license, and silently drop it.
    const workItems = content.tasks.filter(({ subject }) => subject.kind === 'work-item' && !content.isWithoutJira);
    // Prefers a work item that the person can see. A hidden one has no key.
    const first = workItems.find(({ subject }) => subject.key !== '') ?? workItems[0];
    return sendEmail(content.account, renderDigestMail(content), { key, workItem: first?.subject.id });
  };

export function renderDigestMail(content: DigestContent): Mail {
  const { account, groups, people, pageUrl, timeZone } = content;
  const format = plainFormat(people, (at) => dayAndTime(at, timeZone), oneLine);
  const itemOf = (task: OpenTask) => ({
    text: nameOf(task),
    url: task.subject.url,
    note: taskText(task, account, format, timeZone),
  });
  const parts = [
    ...groups.map(({ tasks, due }) => linkList(tasks.map(itemOf), DUE_HEADING[due])),
    ...moreText(content).map(paragraph),
  ];
  return renderOpening(content, (opening, reading) =>
    renderMail(
      opening,
      { ...reading, timeZone, pagePath: new URL(pageUrl).pathname },
      { text: 'Open My work', url: pageUrl, isPrimary: true },
      { parts, why: 'Baton sent this email because you turned on the digest.' },
    ),
  );
}

const nameOf = ({ subject: { key, title } }: OpenTask): string => oneLine(key === '' ? title : `${key} ${title}`);
