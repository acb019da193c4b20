import { afterAll, beforeAll, expect, it } from 'vitest';
import { recordConsole } from '../support/app-log';
import { account } from '../support/help-desk';
import { faultsIn, headlineOf, slackReaders } from './readers';
import { openObstaclesSite, type UpgradedSite } from './upgraded-site';

type Reader = 'ada' | 'ben' | 'cleo' | 'ana' | 'bert' | 'gus' | 'lea';

let site: UpgradedSite<string>;

const { messagesTo, follow, select } = slackReaders<Reader>(() => site);
const idOf = (title: string) => site.placeOf(title).id;
const itemOf = (title: string) => site.sandbox.jira.workItem(idOf(title));
const stateOf = async (title: string) => (await site.approval('ada', site.placeOf(title))).state;
const messagesAbout = (who: Reader, title: string) =>
  messagesTo(who).filter((message) => headlineOf(message).endsWith(` ${title}`));

// The tests share one site, and follow each other in time.
beforeAll(async () => {
  site = await openObstaclesSite();
});
afterAll(() => site.close());

it('reads every record and queued task, and counts the queued click', async () => {
  const log = recordConsole();

  await site.settle(10);

  // The writes that Baton may not make are refused again.
  expect(faultsIn(log).filter(({ event }) => event !== 'delivery-failed')).toEqual([]);
  expect(itemOf('Clicked order')).toMatchObject({ status: 'Done', labels: ['signed-off'] });
});

it('pages the person on call for work whose assignee hasn’t said yes, until someone does', async () => {
  await site.settle(10);
  await select('ana', 'accept', 'Assigned outage');
  await site.settle(1);
  const countsAtYes = (['ana', 'bert', 'gus', 'lea'] as const).map((who) => messagesTo(who).length);

  await site.settle(40);

  expect(itemOf('Assigned outage')?.assignee).toBe(account('ana'));
  expect((['ana', 'bert', 'gus', 'lea'] as const).map((who) => messagesTo(who).length)).toEqual(countsAtYes);
});

it('keeps the yes that was said before', () => {
  expect(messagesAbout('ana', 'Answered outage').map(headlineOf)).toEqual(['You accepted: SHOP-10 Answered outage']);
  expect(messagesAbout('bert', 'Answered outage')).toEqual([]);
});

it('takes the transition that an open approval’s action names', async () => {
  await select('ben', 'approve', 'Named order');
  await site.settle(1);

  expect(await site.search('status = Done AND resolution = Done', account('ada'))).toContain(idOf('Named order'));
});

it('adds a refused label, and ends its notice, once the status allows it', async () => {
  const notice = follow('cleo', 'Action failed: SHOP-6 Locked order');

  await site.sandbox.jira.setStatus(idOf('Locked order'), 'In review', account('cleo'));
  await site.settle(5);

  expect([site.labelsOf('Locked order'), headlineOf(notice())]).toEqual([
    ['signed-off'],
    'No action needed: SHOP-6 Locked order',
  ]);
});

it('ends the notice of a failed move once a person has made it', async () => {
  const notice = follow('cleo', 'Action failed: SHOP-5 Ambiguous order');

  await site.sandbox.jira.setStatus(idOf('Ambiguous order'), 'Done', account('cleo'));
  await site.settle(5);

  expect(headlineOf(notice())).toBe('No action needed: SHOP-5 Ambiguous order');
});

it('leaves the requester’s own edit out of her outcome', async () => {
  await select('ben', 'approve', 'Edited page');
  await site.settle(1);

  const outcome = follow('cleo', 'Approved: Edited page')();
  expect(JSON.stringify(outcome)).not.toContain('Sixty');
});

it('corrects a copy and an assignee within a day after their obstacles have gone', async () => {
  const warning = follow('cleo', 'Still marked as approved: Copy of Handbook page');
  site.sandbox.confluence.restrict(idOf('Copy of Handbook page'), undefined, account('cleo'));

  await site.hours(26);

  expect([site.labelsOf('Copy of Handbook page'), site.labelsOf('Handbook page')]).toEqual([[], ['signed-off']]);
  expect(headlineOf(warning())).toBe('No action needed: Copy of Handbook page');
  expect(itemOf('Refused bug')?.assignee).toBe(account('bert'));
});

it('has let silence approve only outside the archives', async () => {
  site.sandbox.jira.archive(idOf('Archived order'), false);
  site.sandbox.jira.archiveProject('WARE', false);
  await site.settle(10);

  const states = [await stateOf('Quiet order'), await stateOf('Archived order'), await stateOf('Shelved order')];

  expect(states).toEqual(['approved', 'expired', 'expired']);
});

it('has reminded of a direct request on its due day', () => {
  expect(messagesAbout('ben', 'Direct order').map(headlineOf)).toEqual([
    'Replaced: SHOP-9 Direct order',
    'Approval still needed: SHOP-9 Direct order',
  ]);
});
