import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

it('ships the pages with their libraries’ license notices', () => {
  const notices = readFileSync('static/app/dist/third-party-licenses.txt', 'utf8');

  expect(notices).toMatch(/## react - .*\s+MIT License\s+Copyright/);
  expect(notices).toMatch(/## @atlaskit\/tokens - .*\s+Copyright/);
  expect(notices).toContain('END OF TERMS AND CONDITIONS');
});
