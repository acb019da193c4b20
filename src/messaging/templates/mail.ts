import { html } from '../../base/shared/html';
import { formatIn } from '../../base/time/instant';
import type { Mail } from '../../clients/mail/mail-api';
import { oneLine, subjectLine } from '../../clients/mail/text';
import { type Content, compose, type ReaderContext } from './content';
import { bodyAsHtml, bodyAsText } from './mail-body';
import { formatPhrase, type Phrase, plainFormat } from './phrase';
import { fullNameOf } from './variables';

/** Renders the same lines as in Slack, with a link instead of buttons. */
export function drawMail(
  content: Content,
  reading: ReaderContext,
  link?: { readonly text: string; readonly url: string },
): Mail {
  const { headline, body, excerpt, review, list, facts, details } = compose(content, reading, 'email');
  const format = plainFormat(reading.people, (at) => formatIn(reading.timeZone ?? 'UTC', at));
  const lineOf = (parts: Phrase): string => oneLine(formatPhrase(parts, format));
  const quoted = excerpt.split('\n').map(oneLine).filter(Boolean);
  const items = list.map(({ subject, note }) => ({
    name: oneLine(fullNameOf(subject)),
    url: subject.url,
    note: lineOf(note),
  }));
  const small = [...facts, ...details].map(lineOf);
  const paragraphs = [
    bodyAsText(body, format),
    quoted.map((each) => `> ${each}`),
    bodyAsText(review, format),
    items.flatMap(({ name, url, note }) => [`- ${name}`, ...(note === '' ? [] : [`  ${note}`]), `  ${url}`]),
    small,
    link === undefined ? [] : [`${link.text}:`, link.url],
  ];
  const bullets = items.map(({ name, url, note }) => html`<li><a href="${url}">${name}</a> ${note}</li>`);
  return {
    subject: subjectLine(lineOf(headline) || content.template.name),
    text: paragraphs.flatMap((lines) => (lines.length === 0 ? [] : [...lines, ''])).join('\n'),
    html: html`${[
      ...bodyAsHtml(body, format),
      ...(quoted.length === 0 ? [] : [html`<blockquote>${quoted.map((each) => html`<p>${each}</p>`)}</blockquote>`]),
      ...bodyAsHtml(review, format),
      ...(items.length === 0 ? [] : [html`<ul>${bullets}</ul>`]),
      ...small.map((each) => html`<p>${each}</p>`),
      ...(link === undefined ? [] : [html`<p><a href="${link.url}">${link.text}</a></p>`]),
    ]}`.markup,
  };
}
