import { emailOf, isExternal, type PersonId } from '../../base/shared/brand';
import { dayAndTime } from '../../base/time/instant';
import type { Mail } from '../../clients/mail/mail-api';
import { oneLine } from '../../clients/mail/text';
import { dueWords, type OpenTask } from '../core/inbox';
import type { EmailSender } from '../delivery/sending/senders';
import { renderMail } from '../templates/mail';
import { linkList, paragraph } from '../templates/mail-frame';
import { renderOpening } from './catalog';
import type { DigestContent } from './content';
import { DUE_HEADING, moreText } from './words';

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
  const { groups, pageUrl, timeZone } = content;
  const itemOf = (task: OpenTask) => ({ text: nameOf(task), url: task.subject.url, note: factsOf(task, content) });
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

function factsOf(task: OpenTask, { account, people, timeZone }: DigestContent): string {
  const { title, requester, since, dueAt, inPlaceOf, lines } = task;
  const person = (id: PersonId, unknown = 'a colleague') =>
    isExternal(id) ? emailOf(id) : (people.get(id)?.name ?? unknown);
  const facts = [
    title,
    ...(requester === undefined ? [] : [`requested by ${requester === account ? 'you' : person(requester)}`]),
    `waiting since ${dayAndTime(since, timeZone)}`,
    ...(dueAt === undefined ? [] : [`${dueWords(task)} ${task.dueDay ?? dayAndTime(dueAt, timeZone)}`]),
    ...(inPlaceOf === undefined ? [] : [`for ${person(inPlaceOf)}`]),
  ];
  const more = lines.map((line) =>
    line(
      (id) => person(id, 'A colleague'),
      (text) => text,
    ),
  );
  return oneLine([`${facts.join(', ')}.`, ...more].join(' '));
}
