import { expect, it } from 'vitest';
import { csvForExcel } from '../../static/app/src/ui/file-text';

it.each([
  ['en-US', '\ufeffTime,"Größe, ""Ben"""\r\n'],
  ['de-DE', '\ufeffTime;"Größe, ""Ben"""\r\n'],
  ['fr', '\ufeffTime;"Größe, ""Ben"""\r\n'],
])('writes CSV in the format that Excel expects for the locale %s', (language, content) => {
  expect(csvForExcel([['Time', 'Größe, "Ben"']], language)).toBe(content);
});
