import { afterAll, beforeAll, expect, it } from 'vitest';
import { recordConsole } from '../support/app-log';
import { account, slackUser } from '../support/help-desk';
import { wordsOf } from '../support/slack-reading';
import { PEOPLE, TEAM } from '../support/story';
import { faultsIn, headlineOf, slackReaders } from './readers';
import { openTitlesSite, type UpgradedSite } from './upgraded-site';

const READERS = ['ada', 'ben', 'cleo', 'ana', 'bert', 'lea'] as const;

let site: UpgradedSite<string>;
let faults: readonly Record<string, unknown>[];
let newHeadlines: readonly string[];
const sentToSlack: string[] = [];

const { messagesTo, select } = slackReaders<(typeof READERS)[number]>(() => site);
const stateOf = async (title: string) => (await site.approval('ada', site.placeOf(title))).state;
const commentsOn = (title: string) =>
  site.sandbox.confluence.page(site.placeOf(title).id)?.comments.map(({ text }) => text);
const allMessages = () => READERS.flatMap((who) => messagesTo(who).map((message) => ({ who, message })));

// The tests share one site, and follow each other in time.
beforeAll(async () => {
  site = await openTitlesSite();
  site.sandbox.slack.listen(({ body }) => sentToSlack.push(body));
  const log = recordConsole();
  const before = new Set(allMessages().map(({ message }) => `${message.channel}/${message.ts}`));
  await site.settle(20);
  faults = faultsIn(log);
  newHeadlines = allMessages()
    .filter(({ message }) => !before.has(`${message.channel}/${message.ts}`))
    .map(({ who, message }) => `${who}: ${headlineOf(message)}`);
});
afterAll(() => site.close());

it('reads every record and queued task, and sends only what follows from the queued click', async () => {
  expect(faults).toEqual([]);
  expect(newHeadlines.filter((line) => !/Clicked order|You approved SHOP/.test(line))).toEqual([]);
  expect(await stateOf('Clicked order')).toBe('approved');
});

it('rewords the mention that waited, and leaves the other', () => {
  expect(commentsOn('Cancelled page')?.[0]).toMatch(/cancelled by the requester.*@Dev Ellis/s);
  expect(commentsOn('Mentioned page')).toEqual([expect.stringContaining('Decide under Approvals')]);
});

it('keeps content out of Slack, also behind the buttons from before the switch', async () => {
  await select('ben', 'read', 'Earlier order');
  expect(wordsOf(site.modal('ben'))).toContain('Read the work item in Jira');
  await select('ben', 'approve', 'Earlier order');
  await select('ben', 'approve', 'Changed order');
  await site.settle(6);

  expect([await stateOf('Earlier order'), await stateOf('Changed order')]).toEqual(['approved', 'approved']);
  expect(sentToSlack.join()).toContain('The description changed.');
  expect(sentToSlack.join()).not.toMatch(/quokka|okapi|tapir|73,194/);
});

it('needs Ana’s approval of the page that Ben edited and approved', async () => {
  expect(await stateOf('Fixed typo')).toBe('pending');
  await select('ana', 'approve', 'Fixed typo');

  const { steps, state } = await site.approval('ada', site.placeOf('Fixed typo'));
  expect(state).toBe('approved');
  expect(steps[0]?.approvers.map(({ id }) => id)).toEqual([PEOPLE.ben.accountId, account('ana')]);
});

it('lists the emptied work for the lead, but not the work that she left unassigned', async () => {
  site.sandbox.slack.home({ team: TEAM, user: slackUser('lea') });
  await site.sandbox.drain();
  const home = wordsOf(site.sandbox.slack.open({ team: TEAM, user: slackUser('lea') }).home);

  expect(home).toContain('Emptied work');
  expect(home).not.toContain('Work left unassigned');
});

it('lets silence approve after the last call, and after the deadline that an outage moved', async () => {
  await site.settle(240);

  expect([await stateOf('Last call'), await stateOf('Extended order')]).toEqual(['approved', 'approved']);
});
