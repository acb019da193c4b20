import { type Html, html, NOTHING } from '../../base/shared/html';
import type { Mail } from '../../clients/mail/mail-api';
import { oneLine, subjectLine } from '../../clients/mail/text';

/** A part of an email, as lines of plain text and as HTML. A part without lines is left out. */
export type MailPart = { readonly text: readonly string[]; readonly html: Html };

export type MailLink = { readonly text: string; readonly url: string };
/** The button is filled if the email asks its reader to act. */
export type MailButton = MailLink & { readonly isPrimary?: boolean };

type Letter = {
  readonly subject: string;
  readonly company?: string;
  readonly title: string;
  /** The work item or page. */
  readonly name?: string;
  /** What inboxes show next to the subject. */
  readonly preview?: string;
  readonly parts: readonly MailPart[];
  /** Why the reader got this email, and where to change that. */
  readonly footer: { readonly text: string; readonly link?: MailLink };
};

/** Styles are inline and the layout is a table, because email clients drop style sheets and most of CSS. */
const FONT = '-apple-system,BlinkMacSystemFont,Segoe UI,Roboto,Helvetica,Arial,sans-serif';
const CELL = `font-family:${FONT};color:#292a2e;overflow-wrap:anywhere;word-break:break-word`;
const SUBTLE = 'color:#505258';
const SMALL = `font-size:13px;line-height:1.45;${SUBTLE}`;
const BUTTON = 'display:inline-block;padding:11px 18px;border-radius:6px;font-weight:600;text-decoration:none';
const PRIMARY = `${BUTTON};background:#1868db;color:#ffffff;border:1px solid #1868db`;
const SECONDARY = `${BUTTON};background:#ffffff;color:#292a2e;border:1px solid #8c8f97`;
export const QUOTE_STYLE = 'margin:16px 0;padding-left:12px;border-left:4px solid #dcdfe4';

/** The frame of every email. The HTML is a fragment, because Jira puts it into a page of its own. */
export function frameMail({ subject, company = '', title, name = '', preview = '', parts, footer }: Letter): Mail {
  const shown = parts.filter(({ text }) => text.length > 0);
  const { link } = footer;
  const paragraphs = [
    [company, title, name].map(oneLine).filter(Boolean),
    ...shown.map(({ text }) => text),
    ['--', oneLine(footer.text), ...(link === undefined ? [] : [`${link.text}: ${link.url}`])],
  ];
  const unlessEmpty = (text: string, markup: Html): Html => (text === '' ? NOTHING : markup);
  const heading = [
    unlessEmpty(company, html`<p dir="auto" style="margin:0 0 4px;font-weight:600;${SUBTLE}">${company}</p>`),
    unlessEmpty(title, html`<h1 dir="auto" style="margin:0;font-size:22px;line-height:1.3">${title}</h1>`),
    unlessEmpty(name, html`<p dir="auto" style="margin:4px 0 0;font-weight:600">${name}</p>`),
  ];
  const change = link === undefined ? NOTHING : html` <a href="${link.url}" style="color:#1868db">${link.text}</a>.`;
  return {
    subject: subjectLine(subject),
    text: paragraphs.flatMap((lines) => (lines.length === 0 ? [] : [...lines, ''])).join('\n'),
    // Outlook for Windows ignores `max-width`, so a table that only Outlook reads sets the width.
    html: html`${unlessEmpty(preview, html`<div style="display:none;max-height:0;overflow:hidden">${preview}</div>`)}
<!--[if mso]><table role="presentation" width="600"><tr><td><![endif]-->
<table role="presentation" width="100%" cellpadding="0" cellspacing="0" style="max-width:600px;background:#ffffff">
<tr><td style="padding:16px 16px 8px;font-size:16px;line-height:1.5;${CELL}">${heading}
${shown.map((part) => html`${part.html}\n`)}</td></tr>
<tr><td style="padding:16px;border-top:1px solid #dcdfe4;${CELL};${SMALL}">${footer.text}${change}</td></tr>
</table>
<!--[if mso]></td></tr></table><![endif]-->`.markup,
  };
}

export const paragraph = (text: string): MailPart => ({ text: [text], html: html`<p>${text}</p>` });

const withBreaks = (lines: readonly string[]): readonly Html[] =>
  lines.map((line, index) => (index === 0 ? html`${line}` : html`<br>${line}`));

export const smallPrint = (lines: readonly string[]): MailPart => ({
  text: lines,
  html: html`<p style="margin:16px 0;${SMALL}">${withBreaks(lines)}</p>`,
});

export const plainLines = (lines: readonly string[]): MailPart => ({
  text: lines,
  html: html`<p style="${SUBTLE}">${withBreaks(lines)}</p>`,
});

export function quote(lines: readonly string[], author?: string): MailPart {
  const cite = author === undefined ? NOTHING : html`<br><span style="${SMALL}">${author}</span>`;
  return {
    text: [...lines, ...(author === undefined ? [] : [`(${author})`])].map((line) => `> ${line}`),
    html: html`<blockquote dir="auto" style="${QUOTE_STYLE}">${withBreaks(lines)}${cite}</blockquote>`,
  };
}

export function factTable(facts: readonly { readonly label: string; readonly value: string }[]): MailPart {
  const rows = facts.map(
    ({ label, value }) =>
      html`<tr><th scope="row" align="left" valign="top" width="96" style="padding:3px 12px 3px 0;font-weight:400;${SUBTLE}">${label}</th><td valign="top" style="padding:3px 0">${value}</td></tr>`,
  );
  return {
    text: facts.map(({ label, value }) => `${label}: ${value}`),
    html: html`<table cellpadding="0" cellspacing="0" style="margin:16px 0;font-size:15px;line-height:1.45;color:#292a2e">${rows}</table>`,
  };
}

export function linkList(items: readonly (MailLink & { readonly note: string })[], heading?: string): MailPart {
  const lines = items.flatMap(({ text, url, note }) => [
    `- ${text}`,
    ...(note === '' ? [] : [`  ${note}`]),
    `  ${url}`,
  ]);
  const bullets = items.map(
    ({ text, url, note }) =>
      html`<li style="margin:8px 0"><a href="${url}" style="color:#1868db">${text}</a><br><span style="${SMALL}">${note}</span></li>`,
  );
  const above = heading === undefined ? NOTHING : html`<h2 style="margin:16px 0 0;font-size:16px">${heading}</h2>`;
  return {
    text: heading === undefined ? lines : [heading, ...lines],
    html: html`${above}<ul style="margin:8px 0 16px;padding-left:20px">${bullets}</ul>`,
  };
}

export const button = ({ text, url, isPrimary }: MailButton): MailPart => ({
  text: [`${text}:`, url],
  html: html`<p style="margin:20px 0 16px"><a href="${url}" style="${isPrimary ? PRIMARY : SECONDARY}">${text}</a></p>`,
});
