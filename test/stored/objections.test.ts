import { afterAll, beforeAll, expect, it } from 'vitest';
import { recordConsole } from '../support/app-log';
import { wordsOf } from '../support/slack-reading';
import { accepted, PEOPLE } from '../support/story';
import { faultsIn, headlineOf, slackReaders } from './readers';
import { openObjectionsSite, type UpgradedSite } from './upgraded-site';

const READERS = ['ada', 'ben', 'cleo'] as const;

let site: UpgradedSite<string>;

const { messagesTo, select } = slackReaders<(typeof READERS)[number]>(() => site);
const stateOf = async (title: string) => (await site.approval('ada', site.placeOf(title))).state;
const requesterReads = (title: string) =>
  messagesTo('ada')
    .filter((message) => headlineOf(message).endsWith(title))
    .map(wordsOf);

// The tests share one site, and follow each other in time.
beforeAll(async () => {
  site = await openObjectionsSite();
});
afterAll(() => site.close());

it('reads every record and queued task, and sends only what follows from the queued click and a deadline', async () => {
  const log = recordConsole();
  const before = READERS.map((who) => messagesTo(who).length);

  await site.settle(20);

  const news = READERS.flatMap((who, index) => messagesTo(who).slice(before[index]).map(headlineOf));
  expect(faultsIn(log)).toEqual([]);
  expect(
    news.filter((headline) => !/Clicked order|You approved SHOP-10|Approved: SHOP-3 Late order/.test(headline)),
  ).toEqual([]);
  expect(await stateOf('Clicked order')).toBe('approved');
});

it('keeps the message about an undone outcome, and sends a new one for the next', async () => {
  await select('cleo', 'approve', 'Undone order');
  await site.settle(6);

  const labels = requesterReads('Undone order').map((words) => words.split(':')[0]);
  expect(labels).toEqual(['Undone', 'Approval reopened', 'Approved']);
});

it('names the person who objected two requests ago in the outcome', async () => {
  await select('cleo', 'approve', 'Third try');
  await site.settle(6);

  expect(requesterReads('Third try').at(-1)).toContain(`Earlier, <@${PEOPLE.ben.slack}> requested changes`);
});

it('keeps the absences of two people who are each other’s delegates', async () => {
  const delegatesOf = async (who) => accepted(await site.own('delegations/list', who)).flatMap(({ to }) => to);

  expect([await delegatesOf('ben'), await delegatesOf('cleo')]).toEqual([
    [PEOPLE.cleo.accountId],
    [PEOPLE.ben.accountId],
  ]);
});

it('lets silence approve only where no one has objected', async () => {
  await site.settle(480);

  const titles = ['Silent order', 'Late order', 'Opposed order', 'Failed rejection', 'Restarted order'];
  expect(await Promise.all(titles.map(stateOf))).toEqual(['approved', 'approved', 'expired', 'expired', 'expired']);
});
