import { describe, expect, it } from 'vitest';
import { parseAdf } from '../../../sandbox/atlassian/adf';
import { adfText } from '../../../src/clients/atlassian/adf-text';
import { digestOf, fieldWith } from '../../site/subjects/content/given-content';
import { lacksRecordings, readRecordings } from '../../support/recordings';

const DOCUMENTS = readRecordings('adf').map(({ source, body }) => ({ name: source.path.split('/').at(-1), body }));

describe.skipIf(lacksRecordings)('a recorded document', () => {
  it.each(DOCUMENTS)('is valid in the sandbox, and changes with its words, but not its IDs: $name', ({ body }) => {
    const json = JSON.stringify(body);
    const digest = (edited: string) => digestOf(fieldWith(JSON.parse(edited)));

    expect(parseAdf(body)).toBe(body);
    expect(digest(json.replace(/(localId|appVersion)\\?":\\?"/g, '$&1'))).toBe(digest(json));
    for (const { 0: words, index } of json.matchAll(/(?<="text":")[^"\\]+(?=","type":"text")/g)) {
      expect(digest(`${json.slice(0, index)}x${json.slice(index)}`)).not.toBe(digest(json));
      expect(fieldWith(body).parts.field).toContain(words.trim());
      expect(adfText(body)).toContain(words.trim());
    }
  });

  it.each([
    ['mark_strike', '[struck out: strike]'],
    ['mark_link', 'link [https://'],
    ['node_caption', '[Picture: python-logo.png]'],
    ['node_date', 'Jan 1, 2026'],
    ['node_emoji', '⚙️'],
    ['node_expand', 'level 2 expand title'],
    ['node_mention', '@Person 28'],
    ['node_ordered_list', '2. item 2\n– 1. item 2.1'],
    ['node_status', '[TODO]'],
    ['node_table', 'id · name'],
    ['node_task_list', '– ☐ item 2\n– – ☑ item 2.1'],
  ])('shows %s as %j', (kind, expected) => {
    expect(fieldWith(DOCUMENTS.find(({ name }) => name === `${kind}.json`)?.body).parts.field).toContain(expected);
  });
});
