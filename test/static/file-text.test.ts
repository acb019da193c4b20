import { expect, it } from 'vitest';
import { contentOf } from '../../static/app/src/ui/file-text';

it.each([
  ['en-US', '\ufeffTime,"Größe, ""Ben"""\r\n'],
  ['de-DE', '\ufeffTime;"Größe, ""Ben"""\r\n'],
  ['fr', '\ufeffTime;"Größe, ""Ben"""\r\n'],
])('writes CSV in the format that Excel expects for the locale %s', (language, content) => {
  expect(contentOf({ text: 'Time,"Größe, ""Ben"""\r\n', type: 'text/csv' }, language)).toBe(content);
});

it('writes JSON unchanged, without a byte order mark', () => {
  expect(contentOf({ text: '{"a":1,"b":2}', type: 'application/json' }, 'de-DE')).toBe('{"a":1,"b":2}');
});
