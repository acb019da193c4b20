import { plainPassage } from '../../../../src/site/subjects/core/comparison/changed-lines';
import { linesToStore } from '../../../../src/site/subjects/core/comparison/short-lines';
import { topLines } from '../../../../src/site/subjects/core/comparison/top-lines';
import type { Document } from '../../../../src/site/subjects/core/document';
import { compare, type TextComparison } from '../../../../src/site/subjects/document/compare';
import { documentOf } from '../../../../src/site/subjects/document/document';
import { shownTreeOf } from '../../../../src/site/subjects/earlier/copies';
import { fieldWith, pageWith } from '../content/given-content';

/** A string is a page, and anything else the value of a field. */
export const read = (value: unknown): Document =>
  documentOf(typeof value === 'string' ? shownTreeOf(pageWith(value), 'body') : shownTreeOf(fieldWith(value), 'field'));

export const compared = (before: unknown, after: unknown, field?: string): TextComparison =>
  compare(read(before), read(after), field);

export const messageOf = ({ lines }: TextComparison): string =>
  linesToStore(topLines(lines)).map(plainPassage).join('\n');

export const tags = (name: string, ...contents: readonly string[]): string =>
  contents.map((each) => `<${name}>${each}</${name}>`).join('');

export const p = (...texts: readonly string[]): string => tags('p', ...texts);

/** Commas separate the cells. */
export const table = (header: string, ...rows: readonly string[]): string =>
  tags('table', tags('tr', tags('th', ...header.split(',')), ...rows.map((row) => tags('td', ...row.split(',')))));

export const macro = (name: string, setting = '', body = ''): string =>
  `<ac:structured-macro ac:name="${name}"><ac:parameter ac:name="x">${setting}</ac:parameter>${body}</ac:structured-macro>`;

export const mention = (id: string): string => `<ac:link><ri:user ri:account-id="${id}" /></ac:link>`;

export const items = (...texts: readonly string[]): string => tags('ul', tags('li', ...texts));

export const pageLink = (title: string): string => `<ac:link><ri:page ri:content-title="${title}" /></ac:link>`;

export const picture = (name: string): string => `<ac:image><ri:attachment ri:filename="${name}" /></ac:image>`;
