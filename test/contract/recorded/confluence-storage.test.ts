import { decodeHTML } from 'entities/decode';
import { describe, expect, it } from 'vitest';
import { fingerprintOf } from '../../../src/site/subjects/content/fingerprint';
import { pageContent } from '../../../src/site/subjects/content/page-content';
import { changesBetween } from '../../../src/site/subjects/core/changes';
import { compare } from '../../../src/site/subjects/document/compare';
import { documentOf } from '../../../src/site/subjects/document/document';
import { shownTreeOf } from '../../../src/site/subjects/earlier/copies';
import { emulatedConfluence, PAGE_ID } from '../../clients/atlassian/confluence/given-confluence';
import { digestOf, pageWith, policyOf } from '../../site/subjects/content/given-content';
import { ADA, person } from '../../support/atlassian-twins';
import { fileNamesIn, RECORDED_PAGES, type RecordedPage, recordedPage } from '../../support/recorded-pages';
import { lacksRecordings } from '../../support/recordings';

/** Saves the page and its files in the sandbox, and reads it with Baton's client. */
async function served(recorded: RecordedPage) {
  const { confluence, twin, ask } = emulatedConfluence();
  const body = { representation: 'storage', value: recorded.storage };
  const edit = { id: PAGE_ID, status: 'current', title: recorded.title ?? 'Untitled', body, version: { number: 2 } };
  await ask(`PUT /wiki/api/v2/pages/${PAGE_ID}`, edit, person(ADA));
  for (const name of fileNamesIn(recorded)) twin.attach(PAGE_ID, name, ADA);
  const page = await confluence.fetchPageAsApp(PAGE_ID);
  if (page?.body !== recorded.storage) throw new Error('the sandbox doesn’t serve the page');
  return pageContent({ ...page, spaceKey: recorded.spaceKey ?? page.spaceKey });
}

const changesIn = async (id: string, copy: number) =>
  changesBetween(
    fingerprintOf(await served(recordedPage(id, copy - 1)), policyOf()),
    fingerprintOf(await served(recordedPage(id, copy)), policyOf()),
  );

const SIZES_AND_IDS = /(?:width|height|size|colou?r|local-id|macro-id|ac:ref)(?:="|=|: )(?=[^<>]*"\s*\/?>)/g;
const CODE = /<!\[CDATA\[.*?\]\]>/gs;
const squeezed = (text = '') => text.replace(/\s/g, '');

describe.skipIf(lacksRecordings)('a recorded page', () => {
  it.each(RECORDED_PAGES)('is read with all its paragraphs and files: $id', async (page) => {
    const { parts, files = {} } = await served(page);
    const paragraphs = page.storage.replace(CODE, '').match(/(?<=<(?:p|h\d|li)(?: [^<>]*)?>)[^<]+/g) ?? [];
    const shown = squeezed(parts.body);

    expect(paragraphs.filter((each) => !shown.includes(squeezed(decodeHTML(each))))).toEqual([]);
    expect(Object.values(files).filter(Boolean)).toHaveLength(fileNamesIn(page).length);
  });

  it.each(RECORDED_PAGES)('doesn’t change with its sizes, colors, and IDs: $id', ({ storage }) => {
    const markup = storage.replace(CODE, '');

    expect(digestOf(pageWith(markup.replace(SIZES_AND_IDS, '$&1')), false)).toBe(digestOf(pageWith(markup), false));
  });

  it('doesn’t change when Confluence rewrites its references', async () => {
    expect(await changesIn('544112828', 1)).toEqual([]);
  });

  it.each([
    ['544112828', 2, 'after', 'user-specified'],
    ['544178405', 1, 'before', 'Discovery'],
    ['544375741', 1, 'before', 'External API'],
    ['544379140', 1, 'after', '11.2.0'],
    ['692355151', 1, 'after', '11.2.0'],
    ['793608206', 1, 'after', '11.2.0'],
  ])('quotes the top-ranked edit of page %s in copy %i', async (id, copy, side, words) => {
    const read = async (n: number) => documentOf(shownTreeOf(await served(recordedPage(id, n)), 'body'));

    const { quote } = compare(await read(copy - 1), await read(copy));

    expect(quote).toMatchObject({ [side]: expect.stringContaining(words) });
  });
});
