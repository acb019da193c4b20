import { afterAll, beforeAll, expect, it } from 'vitest';
import { HOUR_MS } from '../../src/base/shared/durations';
import { recordConsole } from '../support/app-log';
import { account } from '../support/help-desk';
import { wordsOf } from '../support/slack-reading';
import { faultsIn, headlineOf, slackReaders } from './readers';
import { openRefusalsSite, type UpgradedSite } from './upgraded-site';

const READERS = ['ada', 'ben', 'cleo', 'ana', 'bert', 'eva', 'gus', 'ida', 'lea'] as const;
type Reader = (typeof READERS)[number];

/** Jira would take their failed actions and comments now. "Unlabeled order" is missing, because its label is a mark. */
const FAILED = ['Unmoved', 'Fourth', 'Half-done', 'Unnoted', 'Uncommented', 'Declined'].map((name) => `${name} order`);
/** A list names no work item in its headline. */
const ABOUT_UNANSWERED_OUTAGES =
  /(Old|Spreading|Handed-on|New) outage$|^(Urgent · )?(Work offered|Asked again|Assignee needed): \d/;

let site: UpgradedSite<string>;
let atUpgrade: { messages: ReadonlySet<string>; mails: number; failed: ReturnType<typeof resultsOfFailed> };

const { messagesTo, follow, select } = slackReaders<Reader>(() => site);
const idOf = (title: string) => site.placeOf(title).id;
const itemOf = (title: string) => site.sandbox.jira.workItem(idOf(title));
const idOfMessage = ({ channel, ts }) => `${channel}/${ts}`;
const newsTo = (who: Reader) => messagesTo(who).filter((message) => !atUpgrade.messages.has(idOfMessage(message)));
const newMails = () =>
  site.sandbox.mail
    .all()
    .slice(atUpgrade.mails)
    .map(({ subject }) => subject);
const resultsOfFailed = () =>
  FAILED.map((title) => {
    const { status, priority, labels, comments } = itemOf(title) ?? {};
    return { title, status, priority, labels, comments };
  });

async function changeStatusAndBack(title: string): Promise<void> {
  const status = itemOf(title)?.status ?? '';
  // Not by way of In review, where the failed moves lead, because that would fulfill them.
  for (const next of [status === 'To do' ? 'Closed' : 'To do', status]) {
    await site.sandbox.jira.setStatus(idOf(title), next, account('cleo'));
    await site.sandbox.drain();
  }
}

// The tests share one site, and follow each other in time.
beforeAll(async () => {
  site = await openRefusalsSite();
  atUpgrade = {
    messages: new Set(READERS.flatMap(messagesTo).map(idOfMessage)),
    mails: site.sandbox.mail.all().length,
    failed: resultsOfFailed(),
  };
});
afterAll(() => site.close());

it('reads every record and queued task, and makes the move that was waiting for its retry', async () => {
  const log = recordConsole();
  expect(itemOf('Delayed order')).toMatchObject({ status: 'To do', priority: 'High' });

  await site.settle(35);

  // The marks that Baton may not write are refused again.
  expect(faultsIn(log).filter(({ event }) => event !== 'delivery-failed')).toEqual([]);
  expect(itemOf('Delayed order')).toMatchObject({ status: 'In review', comments: [expect.anything()] });
});

it.each([
  ['Old outage', 'lea'],
  ['Spreading outage', 'ana'],
  ['New outage', 'bert'],
  ['Handed-on outage', 'gus'],
] as const)('goes on paging for "%s", and asks %s', (title, who) => {
  expect(newsTo(who).map(wordsOf)).toContainEqual(expect.stringContaining(title));
});

it('assigns an outage to the person who accepts it', async () => {
  await select('bert', 'accept', 'New outage');
  await site.settle(1);

  expect(itemOf('New outage')?.assignee).toBe(account('bert'));
});

it('repeats no failed action after a change of status or a day, and tells no one again of a refusal', async () => {
  for (const title of FAILED) await changeStatusAndBack(title);
  await site.hours(3);
  for (let hours = 3; hours < 27; hours += 6) {
    site.sandbox.clock.advance(6 * HOUR_MS);
    await site.sandbox.drain();
  }

  const isExpected = (headline: string) =>
    ABOUT_UNANSWERED_OUTAGES.test(headline) || /Twice-requested order$|^You accepted SHOP-19/.test(headline);
  expect(resultsOfFailed()).toEqual(atUpgrade.failed);
  expect(
    READERS.flatMap(newsTo)
      .map(headlineOf)
      .filter((headline) => !isExpected(headline)),
  ).toEqual([]);
  expect(newMails()).toEqual(['Baton: daily summary of failures']);
});

it('has added the label that it had given up, because that is a mark', () => {
  expect(itemOf('Unlabeled order')?.labels).toHaveLength(1);
});

it('wakes no one for the outages that had an assignee, and leaves them with that person', () => {
  const assignees = ['Accepted outage', 'Assigned outage'].map((title) => itemOf(title)?.assignee);

  expect(READERS.flatMap(newsTo).map(wordsOf).join()).not.toMatch(/(Accepted|Assigned) outage/);
  expect(assignees).toEqual([account('ana'), account('ida')]);
});

it('pages for such an outage once someone changes its assignee', async () => {
  await site.sandbox.jira.assign(idOf('Assigned outage'), account('gus'), account('eva'));
  await site.settle(1);

  expect(newsTo('gus').map(headlineOf)).toContainEqual(expect.stringMatching(/^Urgent work: .* Assigned outage$/));
});

it('lets silence approve neither of two open requests, after a rejection in the first', async () => {
  const { approvals } = await site.look(site.placeOf('Twice-requested order'));

  expect(approvals.map(({ state }) => state)).toEqual(['expired', 'expired']);
});

it.each([
  ['SHOP-3', 'Unmoved order', { status: 'In review' }],
  ['SHOP-5', 'Half-done order', { status: 'In review', priority: 'High' }],
  ['SHOP-8', 'Unnoted order', { comments: [expect.anything()] }],
  ['SHOP-9', 'Declined order', { labels: ['declined'] }],
])('runs the action of %s "%s" when its owner selects Try again in the old notice', async (key, title, result) => {
  const requesterNotice = follow('cleo', `Action failed: ${key} ${title}`);

  await select('ada', 'retry-action', title);
  await site.settle(1);

  expect(itemOf(title)).toMatchObject(result);
  expect(headlineOf(requesterNotice())).toBe(`No action needed: ${key} ${title}`);
});

it('moves the work item of an open approval whose action names no transition', async () => {
  await select('ben', 'approve', 'Open order');
  await site.settle(1);

  expect(itemOf('Open order')?.status).toBe('In review');
});
