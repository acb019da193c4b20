import type { Jira } from '../../atlassian/jira';
import type { Mail, MailApi } from '../../mail/mail-api';
import { oneLine } from '../../mail/text';
import { emailOf, type Instant, isExternal, type PersonId } from '../../shared/brand';
import { PermanentError } from '../../shared/errors';
import { html } from '../../shared/html';
import { NOTHING_WAITS, type Task } from '../core/inbox';
import type { DigestContent } from './content';
import { DUE_HEADING, moreText, startedText, titleOf } from './words';

type Deps = { jira: Pick<Jira, 'notify' | 'emails'>; mail: MailApi };

/** Uses the mail service if there is one. Jira can only send email about a work item that the person may see. */
export const createDigestMail =
  ({ jira, mail }: Deps) =>
  async (content: DigestContent, key: string): Promise<void> => {
    const { account, tasks } = content;
    const isConfigured = await mail.isConfigured();
    const address = isConfigured ? (await jira.emails([account]))?.get(account) : undefined;
    const written = renderDigestMail(content);
    if (address !== undefined && address !== '') return mail.send({ ...written, to: address, idempotencyKey: key });

    const first = tasks.find(({ subject }) => subject.kind === 'work-item');
    if (first === undefined) throw new PermanentError(isConfigured ? 'no-email' : 'no-mail-api');
    await jira.notify(first.subject.id, account, written);
  };

const HOW_TO_CHANGE = 'You asked for this summary. Change it, or turn it off, on the page My approvals:';

export function renderDigestMail(content: DigestContent): Mail {
  const { tasks, groups, requests, pageUrl } = content;
  const rest = [
    ...moreText(content),
    ...(requests.length === 0 ? [] : [startedText(requests)]),
    ...(tasks.length === 0 ? [NOTHING_WAITS] : []),
  ];
  return {
    subject: titleOf(content),
    text: [
      ...groups.flatMap((group) => [
        DUE_HEADING[group.due],
        ...group.tasks.flatMap((task) => [`- ${nameOf(task)}: ${factsOf(task, content)}`, `  ${task.subject.url}`]),
        '',
      ]),
      ...rest,
      '',
      HOW_TO_CHANGE,
      pageUrl,
      '',
    ].join('\n'),
    html: html`${groups.map(
      (group) =>
        html`<p><b>${DUE_HEADING[group.due]}</b></p><ul>${group.tasks.map(
          (task) => html`<li><a href="${task.subject.url}">${nameOf(task)}</a>: ${factsOf(task, content)}</li>`,
        )}</ul>`,
    )}${rest.map((each) => html`<p>${each}</p>`)}<p>${HOW_TO_CHANGE} <a href="${pageUrl}">My approvals</a></p>`.markup,
  };
}

const nameOf = ({ subject: { key, title } }: Task): string => oneLine(key === '' ? title : `${key} ${title}`);

function factsOf(task: Task, { account, people, timeZone }: DigestContent): string {
  const { title, requester, since, dueAt, inPlaceOf, lines } = task;
  const person = (id: PersonId, unknown = 'a colleague') =>
    isExternal(id) ? emailOf(id) : (people.get(id)?.name ?? unknown);
  const facts = [
    title,
    ...(requester === undefined ? [] : [`asked by ${requester === account ? 'you' : person(requester)}`]),
    `since ${timeIn(timeZone, since)}`,
    ...(dueAt === undefined ? [] : [`due ${timeIn(timeZone, dueAt)}`]),
    ...(inPlaceOf === undefined ? [] : [`in place of ${person(inPlaceOf)}`]),
  ];
  const more = lines.map((line) =>
    line(
      (id) => person(id, 'A colleague'),
      (text) => text,
    ),
  );
  return oneLine([`${facts.join(', ')}.`, ...more].join(' '));
}

const timeIn = (timeZone: string, at: Instant): string =>
  new Intl.DateTimeFormat('en-GB', {
    timeZone,
    day: 'numeric',
    month: 'short',
    year: 'numeric',
    hour: '2-digit',
    minute: '2-digit',
    timeZoneName: 'short',
  }).format(at);
