import { globSync } from 'node:fs';
import { resolve } from 'node:path';
import { LONG_FILES } from './sequencer.ts';

/** With `THIRD=1`, `2`, or `3`, `npm run test:rest` runs the files listed here, and that third of its other tests. */
export const THIRDS = [1, 2, 3] as const;
export type Third = (typeof THIRDS)[number];

const STORED_DATA = [
  'test/stored/*',
  'test/journeys/definitions/stored-tables',
  'test/journeys/people/{erased-*,personal-data}',
  'test/journeys/platform/newer-*',
  'test/journeys/web-api/converted-token',
];

/** Who may read or do what. */
const ACCESS = [
  'test/browser/{authority,external-page,people-and-access,portal}',
  'test/journeys/access/*',
  'test/journeys/approvals/{authority,former-outsiders,known-addresses,leavers-address,moderator-access,outsiders*}',
  'test/journeys/assignments/{space-pool-rights,work-actors}',
  'test/journeys/confluence/{edit-restrictions,guests,permission-lists}',
  'test/journeys/content/{hidden-pages,outside-reading}',
  'test/journeys/definitions/space-definitions',
  'test/journeys/messages/{confirmed-channels,default-channel*}',
  'test/journeys/requests/outside-readers',
  'test/journeys/slack/{linked-accounts,other-slack,titles-only}',
  'test/journeys/web-api/{api-reach,api-tokens,token-expiry}',
];

export const IN_EVERY_THIRD = [...STORED_DATA, ...ACCESS].map((pattern) => `${pattern}.test.ts`);

const ROOT = resolve(import.meta.dirname, '../..');

export const filesMatching = (patterns: readonly string[], exclude: readonly string[] = []): string[] =>
  globSync([...patterns], { cwd: ROOT, exclude: [...exclude] }).map((file) => file.replaceAll('\\', '/'));

export function parseThird(text: string | undefined): Third | undefined {
  const third = THIRDS.find((each) => String(each) === text);
  if (text && third === undefined) throw new Error('THIRD takes 1, 2, or 3');
  return third;
}

/** Deals the files out in turn. The long ones keep their third, so that a new file can't bring the longest together. */
export function filesInThird(third: Third, files: readonly string[]): string[] {
  const always = filesMatching(IN_EVERY_THIRD);
  const short = files.filter((file) => !always.includes(file) && !LONG_FILES.includes(file)).toSorted();
  const chosen = [...always, ...takeThird(third, LONG_FILES), ...takeThird(third, short)];
  return files.filter((file) => chosen.includes(file));
}

export const takeThird = <T>(third: Third, items: readonly T[]): T[] =>
  items.filter((_, index) => THIRDS[index % THIRDS.length] === third);
