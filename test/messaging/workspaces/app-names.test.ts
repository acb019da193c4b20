import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { createWithAppNames } from '../../../src/messaging/workspaces/app-names';

const withAppNames = createWithAppNames(async () => ({ name: 'Okay', command: '/eu' }));

const namesTheApp = (line: string): boolean => /[ `“]\/baton\b|Baton’s Home|@Baton|[Ii]nvite Baton/.test(line);

const codeIn = (folder: string): readonly string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => /\.tsx?$/.test(path))
    .flatMap((path) => readFileSync(`${folder}/${path}`, 'utf8').replaceAll('\\`', '`').split('\n'))
    .filter((line) => !/^\s*(\/\/|\/?\*)/.test(line));

it('has a phrase for every text that names the app or its command', async () => {
  const texts = codeIn('src').filter(namesTheApp);

  expect(texts.length).toBeGreaterThan(30);
  expect((await withAppNames(texts)).filter(namesTheApp)).toEqual([]);
});

it('finds no default name in the pages’ own texts', () => {
  expect(codeIn('static/app/src').filter(namesTheApp)).toEqual([]);
});

it.each(['Roll out Baton', 'Type /baton link in Slack.', 'Try `/baton away`', 'https://a.example/baton', undefined])(
  'leaves %j alone, without loading the names',
  async (text) => {
    expect(await createWithAppNames(() => Promise.reject(new Error('loaded')))(text)).toBe(text);
  },
);
