import { type AccountId, isExternal, type PersonId } from '../../../base/shared/brand';
import { PermanentError, unlessRefused } from '../../../base/shared/errors';
import type { Confluence } from '../../../clients/atlassian/confluence/confluence';
import type { Mail } from '../../../clients/mail/mail-api';
import type { Subjects } from '../../../site/subjects/subjects';
import { REMINDED_IN_COMMENT } from '../../core/model';
import { accessIn } from '../../core/stored-access';
import { createEmailSender, type EmailSenderDeps } from './senders';
import { type DeliveryContext, markerOf, requirePart, type Surfaces } from './surfaces';

type Deps = EmailSenderDeps & {
  subjects: Pick<Subjects, 'mention' | 'mentionOnce'>;
  confluence: Pick<Confluence, 'fetchLicense'>;
};

/**
 * Sends an email, or mentions the reader in a comment where email isn't possible. The route depends on the reader and
 * the subject.
 */
export function createEmailSurface({ jira, mail, subjects, confluence }: Deps): Surfaces['email'] {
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
    await sendAboutWorkItem(context, recipient, await snapshot.texts.email(context), snapshot.subject.id);
  };

  /** Once the email service has taken over from Jira and not answered, only it can tell whether the email went out. */
  function sendAboutWorkItem({ row }: DeliveryContext, to: AccountId, email: Mail, workItem: string): Promise<void> {
    const isLeftWithService = row.unanswered && !row.isUnconfirmedByJira;
    const { key } = row;
    return isLeftWithService ? sendEmail(to, email, { key }) : sendThroughJira(to, email, { key, workItem });
  }

  /** External approvers and outsiders can't open the subject, so only the email service reaches them. */
  async function sendToExternal(context: DeliveryContext, recipient: PersonId): Promise<void> {
    if (context.row.hidden) throw new PermanentError('reader-without-access');
    if (!(await mail.isConfigured())) throw new PermanentError('no-mail-api');
    await sendThroughService(context, recipient);
  }

  /** For a record without a single subject, such as a bundle. Jira can send the email if its text names a work item. */
  async function sendWithoutSubject(context: DeliveryContext, recipient: AccountId): Promise<void> {
    const { workItem, ...email } = await context.snapshot.texts.email(context);
    if (workItem !== undefined) return sendAboutWorkItem(context, recipient, email, workItem);
    if (!(await mail.isConfigured())) throw new PermanentError('needs-mail-api');
    await sendEmail(recipient, email, { key: context.row.key });
  }

  /** Apps can't send email through Confluence, but Confluence does notify people mentioned in a comment. */
  async function sendAboutPage(context: DeliveryContext, recipient: AccountId): Promise<void> {
    const { snapshot, row } = context;
    if (await isGuestAskedToDecide(context, recipient)) throw new PermanentError('confluence-guest');
    if (await mail.isConfigured()) return sendThroughService(context, recipient);

    const page = requirePart(snapshot.subject);
    const words = requirePart(snapshot.texts.mention)(context);
    const group = snapshot.reminderGroupOf?.(row);
    if (group === undefined) return subjects.mention(page, recipient, words, { ...markerOf(row), record: row.record });
    // Confluence doesn't notify a person who can't open the page, so that mention mustn't use up their reminder.
    const record = `${row.record}-${group}${row.hidden ? '-unseen' : ''}`;
    const isMentioned = await subjects.mentionOnce(page, recipient, words, { marker: row.key, record });
    if (!isMentioned) throw new PermanentError(REMINDED_IN_COMMENT);
  }

  /** An email or a mention sends its reader to the page to decide, and Forge shows a guest no buttons there. */
  async function isGuestAskedToDecide({ row }: DeliveryContext, recipient: AccountId): Promise<boolean> {
    const asksToDecide = row.kind === 'request' || row.kind === 'reminder' || row.topic === 'vote-turn';
    // The reader of a copy can decide in Slack.
    if (!asksToDecide || row.isCopy || row.hidden) return false;
    return (await unlessRefused(confluence.fetchLicense(recipient))) === 'guest';
  }

  async function sendThroughService(context: DeliveryContext, to: PersonId): Promise<void> {
    const { snapshot, row } = context;
    await sendEmail(to, await snapshot.texts.email(context), { key: row.key });
  }
}

export const createRewordSurface =
  (subjects: Pick<Subjects, 'rewordMention'>): Surfaces['reword'] =>
  (context) => {
    const { subject, texts } = context.snapshot;
    return subjects.rewordMention(requirePart(subject), requirePart(texts.mention)(context), context.row.key);
  };
