/** Storage format, as Confluence's editor writes it. All arguments are markup. */

import type { Body } from '../../confluence/body';
import { accountId } from '../world';

/** A text that doesn't begin with a tag is a paragraph. */
export const body = (...blocks: readonly string[]): Body => ({
  representation: 'storage',
  value: blocks.map((block) => (block.startsWith('<') ? block : p(block))).join(''),
});

export const p = (text: string): string => (text === '' ? '<p />' : `<p>${text}</p>`);

const each = (tag: string, texts: readonly string[]): string =>
  texts.map((text) => `<${tag}>${p(text)}</${tag}>`).join('');

export const bullets = (...items: readonly string[]): string => `<ul>${each('li', items)}</ul>`;
export const steps = (...items: readonly string[]): string => `<ol start="1">${each('li', items)}</ol>`;

const tableOf = (rows: readonly string[]): string =>
  `<table data-table-width="760" data-layout="default"><tbody><tr>${rows.join('</tr><tr>')}</tr></tbody></table>`;
const headers = (...names: readonly string[]): string =>
  each(
    'th',
    names.map((name) => `<strong>${name}</strong>`),
  );

export const table = (head: readonly string[], ...rows: readonly (readonly string[])[]): string =>
  tableOf([headers(...head), ...rows.map((row) => each('td', row))]);

export function macro(name: string, parameters: Readonly<Record<string, string>> = {}, inner = ''): string {
  const list = Object.entries(parameters).map(
    ([key, value]) => `<ac:parameter ac:name="${key}">${value}</ac:parameter>`,
  );
  return `<ac:structured-macro ac:name="${name}" ac:schema-version="1">${list.join('')}${inner}</ac:structured-macro>`;
}

const rich = (block: string): string => `<ac:rich-text-body>${body(block).value}</ac:rich-text-body>`;

export const TOC = macro('toc', { minLevel: '1', maxLevel: '3', outline: 'false', type: 'list', printable: 'true' });
export const panel = (kind: 'info' | 'tip' | 'note' | 'warning', text: string): string => macro(kind, {}, rich(text));
export const expand = (title: string, block: string): string => macro('expand', { title }, rich(block));
export const status = (colour: string, title: string): string => macro('status', { title, colour });
export const code = (language: string, text: string): string =>
  macro('code', { language }, `<ac:plain-text-body><![CDATA[${text}]]></ac:plain-text-body>`);

/** The macro "Page properties". */
export const properties = (values: Readonly<Record<string, string>>): string =>
  macro(
    'details',
    {},
    rich(tableOf(Object.entries(values).map(([name, value]) => headers(name) + each('td', [value])))),
  );

export function tasks(states: Readonly<Record<string, 'complete' | 'incomplete'>>): string {
  const list = Object.entries(states).map(
    ([text, state], index) =>
      `<ac:task>\n<ac:task-id>${index + 1}</ac:task-id>\n<ac:task-status>${state}</ac:task-status>\n<ac:task-body>${text}</ac:task-body>\n</ac:task>`,
  );
  return `<ac:task-list>\n${list.join('\n')}\n</ac:task-list>`;
}

export const at = (handle: string): string => `<ac:link><ri:user ri:account-id="${accountId(handle)}" /></ac:link>`;
export const pageLink = (title: string): string =>
  `<ac:link><ri:page ri:content-title="${title}" ri:version-at-save="1" /></ac:link>`;

const attachment = (name: string): string => `<ri:attachment ri:filename="${name}" ri:version-at-save="1" />`;
export const file = (name: string): string => macro('view-file', { name: attachment(name) });
export const picture = (name: string): string =>
  `<ac:image ac:align="center" ac:layout="center" ac:original-height="640" ac:original-width="1180">${attachment(name)}</ac:image>`;
