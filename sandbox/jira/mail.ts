import { adfToText } from '../atlassian/adf-text';
import { mentionedIn } from '../atlassian/mentions';
import type { Actor } from '../atlassian/people';
import type { Mail } from '../mail/mailbox';
import { isPublic } from './beans';
import type { CommentRecord, WorkItemRecord } from './records';
import type { JiraSite } from './site';

type MailContent = Pick<Mail, 'subject' | 'text' | 'html' | 'via'>;

/** Emails only recipients who can see the work item and have an address. Apps have no mailbox. */
export function sendMail(site: JiraSite, item: WorkItemRecord, ids: readonly string[], content: MailContent): void {
  const { people, access } = site;
  for (const id of new Set(ids)) {
    const account = people.find(id);
    if (account?.type === 'atlassian' && account.active && access.canSee(account, item)) deliver(site, id, content);
  }
}

function deliver({ people, mailbox, siteUrl, store }: JiraSite, accountId: string, content: MailContent): void {
  const { email = '', name } = people.find(accountId) ?? {};
  if (email === '' || store.siteStrictness().isMailOff) return;
  mailbox.send({ to: { accountId, address: email, name }, from: `jira@${new URL(siteUrl).host}`, ...content });
}

/** Emails people who are mentioned for the first time. A help desk also sends public comments to its customer. */
export function mailComment(
  site: JiraSite,
  {
    actor,
    item,
    comment,
    before,
  }: { actor: Actor; item: WorkItemRecord; comment: CommentRecord; before?: CommentRecord },
): void {
  const text = adfToText(comment.body, (id) => site.people.find(id)?.name);
  const subject = `(${item.key}) ${item.summary}`;
  const known = [actor.accountId, ...(before === undefined ? [] : mentionedIn(before.body))];
  const mentioned = mentionedIn(comment.body).filter((id) => !known.includes(id));
  sendMail(site, item, mentioned, { subject: `${actor.name} mentioned you on ${subject}`, text, via: 'jira-mention' });

  const isCustomer = site.people.find(item.reporter)?.type === 'customer';
  if (isCustomer && before === undefined && isPublic(comment)) {
    deliver(site, item.reporter, { subject, text, via: 'jira-comment' });
  }
}
