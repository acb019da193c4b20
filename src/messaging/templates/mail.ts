import type { Instant } from '../../base/shared/brand';
import { html } from '../../base/shared/html';
import { clockTime, formatterFor } from '../../base/time/instant';
import type { Mail } from '../../clients/mail/mail-api';
import { oneLine } from '../../clients/mail/text';
import { changeLines } from './changes';
import { companyFromUrl } from './company';
import { compose, type MessageContent, type ReaderContext } from './content';
import { type Line, paragraphsOf, partsOf, quoteTypedLines } from './fill';
import { bodyAsHtml, bodyAsText } from './mail-body';
import {
  button,
  factTable,
  frameMail,
  linkList,
  type MailButton,
  type MailLink,
  type MailPart,
  plainLines,
  quote,
  smallPrint,
} from './mail-frame';
import { type Format, formatPhrase, type Phrase, plainFormat } from './phrase';
import { fullNameOf } from './variables';

/** Email-only additions to the content shared with Slack. */
type Extras = {
  /** Defaults to the name in the site's URL, which avoids a request. */
  readonly company?: string;
  /** Replaces the template's title in the subject line. */
  readonly subjectTitle?: string;
  readonly senderName?: string;
  /** Shown above the button. */
  readonly parts?: readonly MailPart[];
  /** Small print below the button. */
  readonly hint?: Phrase;
  /** Says why the reader got this email. */
  readonly why?: string;
};

/** Renders the same content as in Slack, with one link instead of buttons. */
export function renderMail(
  content: MessageContent,
  reading: ReaderContext,
  link?: MailButton,
  extras: Extras = {},
): Mail {
  const { leadingRemarks, changed, ...composed } = compose(content, reading, 'email');
  const { headline, title, name, body, excerpt, files, review, list, labeled, facts, details } = composed;
  const format = formatFor(reading);
  const lineOf = (parts: Phrase): string => oneLine(formatPhrase(parts, format));
  const bodyWithChanges = ({ isStyled }: { isStyled: boolean }): readonly Line[] => {
    const changes = [...leadingRemarks, [], ...changeLines(changed.sections, reading.people, isStyled)];
    return changed.isFirst ? [...changes, [], ...body] : [...body, [], ...changes];
  };
  const text = bodyAsText(bodyWithChanges({ isStyled: false }), format);
  // Any URL on the site will do, because only its origin is used.
  const siteUrl = typeof content.about === 'object' ? content.about.url : (list[0]?.subject.url ?? link?.url);
  const subject = extras.subjectTitle === undefined ? lineOf(headline) : `${extras.subjectTitle}: ${name}`;
  const mail = frameMail({
    subject: subject || content.template.name,
    company: extras.company ?? (siteUrl && companyFromUrl(siteUrl).name),
    title: lineOf(title),
    name,
    preview: text[0],
    parts: [
      { text, html: html`${bodyAsHtml(bodyWithChanges({ isStyled: true }), format)}` },
      { text: bodyAsText(review, format), html: html`${bodyAsHtml(review, format)}` },
      quote(excerpt.split('\n').map(oneLine).filter(Boolean)),
      { text: bodyAsText(files, format), html: html`${bodyAsHtml(files, format)}` },
      ...labeled.flatMap(({ comment }) => (comment ? [quote(comment.text.split('\n'), lineOf(comment.source))] : [])),
      linkList(
        list.map(({ subject: item, note }) => ({ text: oneLine(fullNameOf(item)), url: item.url, note: lineOf(note) })),
      ),
      factTable(labeled.map(({ label, value }) => ({ label: lineOf(label), value: lineOf(value) }))),
      ...linesWithQuotes([...facts, ...details], lineOf),
      ...(extras.parts ?? []),
      ...(link === undefined ? [] : [button(link)]),
      smallPrint(extras.hint === undefined ? [] : [lineOf(extras.hint)]),
    ],
    footer: { text: extras.why ?? 'Baton sent this email.', link: settingsLink(reading, siteUrl) },
  });
  return { ...mail, senderName: extras.senderName };
}

/** Plain lines, which a comment of several lines interrupts as a quote. */
function linesWithQuotes(phrases: readonly Phrase[], lineOf: (parts: Phrase) => string): readonly MailPart[] {
  const lines = phrases.flatMap((parts) => quoteTypedLines(parts.map((part) => ({ part }))));
  return paragraphsOf(lines).map(({ block, lines: grouped }) =>
    (block === 'quote' ? quote : plainLines)(grouped.map(partsOf).map(lineOf)),
  );
}

/** The subject line and the template's text, without the frame. */
export function mailOpening(content: MessageContent, reading: ReaderContext): string {
  const { headline, body } = compose(content, reading, 'email');
  const format = formatFor(reading);
  return [oneLine(formatPhrase(headline, format)), '', ...bodyAsText(body, format)].join('\n').trim();
}

const formatFor = ({ people, timeZone, row }: ReaderContext): Format =>
  plainFormat(people, (at) => mailTime(at, timeZone, row.createdAt));

function settingsLink({ pagePath, row }: ReaderContext, siteUrl: string | undefined): MailLink | undefined {
  if (pagePath === undefined || siteUrl === undefined) return undefined;
  const isUnlinked = row.progress?.status === 'pending' && row.progress.fallback === 'no-slack-user';
  return {
    text: isUnlinked ? 'Link your account to get these in Slack' : 'Change your notifications',
    url: new URL(`${pagePath}/settings`, siteUrl).href,
  };
}

/** "Tue, Dec 22, 5:00 PM CET". The year is left out if it is the same as at `sentAt`. */
export function mailTime(at: Instant, timeZone = 'UTC', sentAt?: Instant): string {
  const format = (options: Intl.DateTimeFormatOptions, instant = at) =>
    formatterFor('en-US', { ...options, timeZone }).format(instant);
  const isSameYear = sentAt !== undefined && format({ year: 'numeric' }) === format({ year: 'numeric' }, sentAt);
  const day = format({ weekday: 'short', month: 'short', day: 'numeric', year: isSameYear ? undefined : 'numeric' });
  return `${day}, ${clockTime(at, timeZone)}`;
}
