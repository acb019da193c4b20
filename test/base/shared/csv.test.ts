import { expect, it } from 'vitest';
import { csvText } from '../../../src/base/shared/text/csv';

it.each([
  [{}, `plain,"a ""b""",'=1+1\r\n`],
  [{ separator: ';' }, `plain;"a ""b""";'=1+1\r\n`],
  [{ quoteAll: true }, `"plain","a ""b""","'=1+1"\r\n`],
])('escapes quotes and formulas with the options %j', (style, text) => {
  expect(csvText([['plain', 'a "b"', '=1+1']], style)).toBe(text);
});
