import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { APP_COMMAND, APP_NAME, createWithAppNames } from '../../src/base/app-names';

const withAppNames = createWithAppNames(async () => ({ name: 'Okay', command: '/eu' }));

const namesTheApp = (line: string): boolean => /[ `“]\/baton\b|Baton’s Home|@Baton|[Ii]nvite Baton/.test(line);

const codeIn = (folder: string): readonly string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => /\.tsx?$/.test(path))
    .flatMap((path) => readFileSync(`${folder}/${path}`, 'utf8').replaceAll('\\`', '`').split('\n'))
    .filter((line) => !/^\s*(\/\/|\/?\*)/.test(line));

it.each(['src', 'static/app/src'])('finds no default name in the texts of %s', (folder) => {
  expect(codeIn(folder).filter(namesTheApp)).toEqual([]);
});

it('replaces the placeholders, and leaves the same words in a user’s text alone', async () => {
  const note = 'Check Baton’s Home tab, or ask them to type /baton link';

  expect(await withAppNames({ own: `Type ${APP_COMMAND}, or open ${APP_NAME}.`, note })).toEqual({
    own: 'Type /eu, or open Okay.',
    note,
  });
});

it.each(['Roll out Baton', 'Type /baton link in Slack.', 'Try `/baton away`', 'https://a.example/baton', undefined])(
  'leaves %j alone, without loading the names',
  async (text) => {
    expect(await createWithAppNames(() => Promise.reject(new Error('loaded')))(text)).toBe(text);
  },
);
