import { afterAll, afterEach } from 'vitest';

// A journey makes the app log thousands of lines, and Vitest sends each to its main process. This sends one text for each test.
const { info, warn } = console;
const lines: string[] = [];
const keep = (...words: unknown[]) => void lines.push(words.join(' '));
Object.assign(console, { info: keep, warn: keep });

function flush(): void {
  if (lines.length > 0) info(lines.splice(0).join('\n'));
}

afterEach(flush);
afterAll(() => {
  flush();
  Object.assign(console, { info, warn });
});
