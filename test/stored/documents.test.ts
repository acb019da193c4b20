import { afterAll, beforeAll, expect, it } from 'vitest';
import { START } from '../../sandbox/sandbox';
import { quotaDocument } from '../../src/clients/atlassian/quota';
import { createApiTokens } from '../../src/features/web-api/tokens';
import { knownAdmins } from '../../src/messaging/workspaces/known-admins';
import { erasedIn } from '../../src/site/people/erased';
import { fakeClock, fakeIds, fakeLog } from '../support/fake-ports';
import { openHelpDesk } from '../support/help-desk';
import { createMemoryStore } from '../support/memory-store';
import { accepted, PEOPLE, type Story } from '../support/story';
import { readLines, restore } from './fixtures';

/** `documents.jsonl` has the documents that the other files lack, most as commit 7c39e691 wrote them on several sites. */
const lines = readLines('documents.jsonl');
const values = new Map(lines.flatMap((each) => ('key' in each ? [[each.key, each.value]] : [])));

let story: Story;
beforeAll(async () => {
  const desk = await openHelpDesk({ startAt: START });
  await desk.rules([{ pool: await desk.pool() }], { space: 'WARE' });
  story = desk.story;
  // A low quota would hold up the jobs.
  const others = lines.filter((each) => !('key' in each && each.key === 'quota'));
  await restore(story.sandbox, others);
});
afterAll(() => story.sandbox.close());

it.each([
  ['replacement/status', { person: PEOPLE.cleo.accountId }, { state: 'done', replaced: 1 }],
  ['unrouted/progress', { space: 'WARE' }, { total: 2, routed: 0 }],
  ['setup/get', {}, { isEmailOnly: false }],
  ['space-policy/get', {}, { allowsExternal: true }],
  ['people/settings', {}, { actTrust: 'verified' }],
  ['health/services', {}, [{ state: 'unsure' }, { state: 'down' }]],
  ['privacy/report', {}, { last: { reported: 4, closed: 1 } }],
  ['site-check/get', {}, { checkedAt: 1_792_482_601_000 }],
] as const)('answers %s from its stored document', async (call, input, expected) => {
  expect(accepted(await story.admin(call, input))).toMatchObject(expected);
});

it('shows that a definition missed a start', async () => {
  expect(JSON.stringify(await story.admin('definitions/activity'))).toContain('Didn’t start automatically');
});

it('remembers erased accounts and a low quota', () => {
  expect(erasedIn(PEOPLE, values)).toEqual([PEOPLE.ben.accountId]);
  expect(quotaDocument.from(values).data.lowUntil).toBe(1_797_242_400_000);
});

it('remembers who opened the settings, and who is no longer an admin', () => {
  expect(knownAdmins.from(values).data.admins).toEqual([
    { account: PEOPLE.ada.accountId, visitedAt: 1_791_792_000_000 },
    { account: PEOPLE.dev.accountId, isFormer: true },
  ]);
});

it('keeps that someone was warned of a token’s expiry', async () => {
  const store = createMemoryStore({ clock: fakeClock() });
  await store.setSecret('api', lines.flatMap((each) => ('secret' in each ? [each.value] : []))[0]);

  const tokens = createApiTokens({ store, clock: fakeClock(), ids: fakeIds(), log: fakeLog() });

  expect(await tokens.list()).toMatchObject([{ name: 'CI', warnedAt: 1_791_792_000_000 }]);
});

it('runs a task that was kept', async () => {
  const keptTasks = () => story.stored('lease').filter(({ key }) => key.startsWith('kept-task:'));
  expect(keptTasks()).toHaveLength(1);

  await story.hours(1);
  await story.settle(20);

  expect(keptTasks()).toEqual([]);
});

it('tells the contacts again about an outage that has lasted a day', async () => {
  await story.hours(26);

  expect(story.message('ada').text).toContain('refused the API key');
});
