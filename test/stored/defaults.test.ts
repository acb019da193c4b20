import { afterAll, beforeAll, expect, it } from 'vitest';
import { openApi } from '../support/api-client';
import { recordConsole } from '../support/app-log';
import { actionsOf } from '../support/slack-reading';
import { accepted, PEOPLE } from '../support/story';
import { faultsIn, headlineOf, slackReaders } from './readers';
import { openDefaultsSite, type UpgradedSite } from './upgraded-site';

const READERS = ['ada', 'ben', 'cleo'] as const;
const APPROVED = ['Raised order', 'Quoted order', 'Empty order', 'Travel and expenses'];

let site: UpgradedSite<string>;

const { messagesTo, select } = slackReaders<(typeof READERS)[number]>(() => site);
const approvalOf = (title: string) => site.approval('ada', site.placeOf(title));
const itemOf = (title: string) => site.sandbox.jira.workItem(site.placeOf(title).id);
const headlines = () => READERS.flatMap((who) => messagesTo(who).map(headlineOf));
const commentCounts = () =>
  ['Raised order', 'Quoted order', 'Rewritten order'].map((title) => itemOf(title)?.comments.length);

/** The web API reads the subject before it answers. */
async function holding(titles: readonly string[]): Promise<readonly string[]> {
  const api = await openApi(site, { name: `Check ${site.sandbox.clock.now()}` });
  const found: string[] = [];
  for (const title of titles) {
    const { approval } = await api.get(`/v1/approvals/${(await approvalOf(title)).id}`);
    if (approval.holds) found.push(title);
  }
  return found;
}

// The tests share one site, and follow each other in time.
beforeAll(async () => {
  site = await openDefaultsSite();
});
afterAll(() => site.close());

it('counts the queued click, and neither outdates an approval nor sends anything else', async () => {
  const log = recordConsole();
  const unrelated = () => headlines().filter((headline) => !/Clicked order|^You approved/.test(headline));
  const before = [unrelated(), commentCounts()];

  await site.settle(10);
  await site.hours(3);

  expect(await holding([...APPROVED, 'Clicked order', 'Rewritten order'])).toEqual([...APPROVED, 'Clicked order']);
  await site.settle(10);
  expect([unrelated(), commentCounts()]).toEqual(before);
  expect(faultsIn(log)).toEqual([]);
});

it('offers no Undo to the approver who has left the group', () => {
  const request = messagesTo('ben').findLast((each) => headlineOf(each).endsWith('Locked decision'));

  expect(actionsOf(request ?? { blocks: [{}] })).not.toContain('withdraw');
  expect(request).toBeDefined();
});

it.each(['Own order', 'Large order', 'Open empty order'])('keeps the terms of the open request “%s”', async (title) => {
  accepted(await site.decide('ben', 'approve', { place: site.placeOf(title), comment: 'Fine.' }));

  expect((await approvalOf(title)).state).toBe('approved');
});

it('counts a decision beside that of the approver who has left', async () => {
  await select('ada', 'approve', 'Locked decision');

  expect((await approvalOf('Locked decision')).state).toBe('approved');
});

it('lets silence approve where a resubmitted request has promised it', async () => {
  await site.hours(42);
  // A clock that jumps past the last call would count as an outage.
  await site.settle(180);

  expect((await approvalOf('Returned order')).state).toBe('approved');
  expect(await holding(APPROVED)).toEqual(APPROVED);
});

it('watches the amount from the next request on', async () => {
  const place = site.placeOf('Raised order');
  await site.start('Simple approval', { by: 'cleo', place, id: 'second-request' });
  accepted(await site.decide('ben', 'approve', { place }));
  await site.settle(6);

  await site.editItem(place.id, PEOPLE.dev.accountId, { customfield_10103: 50_000 });

  expect(await holding(['Raised order'])).toEqual([]);
});
