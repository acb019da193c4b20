import type { Mail } from '../../mail/mail-api';
import { oneLine, subjectLine } from '../../mail/text';
import type { People } from '../../people/core/model';
import { html, NOTHING } from '../../shared/html';
import { formatUtc } from '../../time/instant';
import type { Phrase } from '../api/panel-contract';
import { type Content, nameOf } from '../notify/content';
import { plainFormat, written } from '../notify/phrase';

/** The same lines as in Slack, with a link instead of buttons. */
export function renderMail(content: Content, people: People): Mail {
  const { headline, body, list = [], facts = [], buttons = [], link } = content;
  const lineOf = (parts: Phrase): string => oneLine(written(parts, plainFormat(people, formatUtc)));
  const sentences = body.map(lineOf);
  const items = list.map(({ subject, note }) => ({
    name: oneLine(nameOf(subject)),
    url: subject.url,
    note: lineOf(note),
  }));
  const small = facts.map(oneLine);
  const call = buttons.some((id) => id === 'accept' || id === 'accept-all')
    ? 'Accept or reassign in Jira'
    : 'Open in Jira';
  const paragraphs = [
    sentences,
    items.flatMap(({ name, url, note }) => [`- ${name}`, ...(note === '' ? [] : [`  ${note}`]), `  ${url}`]),
    small,
    link === undefined ? [] : [`${call}:`, link.url],
  ];
  const bullets = items.map(({ name, url, note }) => html`<li><a href="${url}">${name}</a> ${note}</li>`);
  return {
    subject: subjectLine(headline),
    text: paragraphs.flatMap((lines) => (lines.length === 0 ? [] : [...lines, ''])).join('\n'),
    html: html`${[
      ...sentences.map((each) => html`<p>${each}</p>`),
      items.length === 0 ? NOTHING : html`<ul>${bullets}</ul>`,
      ...small.map((each) => html`<p>${each}</p>`),
      link === undefined ? NOTHING : html`<p><a href="${link.url}">${call}</a></p>`,
    ]}`.markup,
  };
}
