import { afterEach, expect, it, vi } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { ENGINEERING } from '../../../sandbox/world/pages';
import { DAY_MS } from '../../../src/base/shared/durations';
import { DEFAULT_SETTINGS } from '../../../src/messaging/workspaces/settings';
import { openHandbook, pageIdAt } from '../../support/handbook';
import { lineAbout, listTo } from '../../support/lists';
import { RECORDED_PAGES } from '../../support/recorded-pages';
import { buttonsOf, wordsOf } from '../../support/slack-reading';
import {
  accepted,
  openStory,
  PEOPLE,
  type Place,
  RETURN_POLICY as place,
  RELEASES,
  type Story,
  step,
  TEAM,
} from '../../support/story';

const [ADA, BEN, CLEO, DEV] = [PEOPLE.ada.accountId, PEOPLE.ben.accountId, PEOPLE.cleo.accountId, PEOPLE.dev.accountId];
const channel = { id: RELEASES, name: 'releases' };
const TERMS = { changes: { onChange: 'mark' }, tell: { people: [CLEO], channel } };
const APPROVED = 'Approved: Return policy';
const releases = { teamId: TEAM, channel: RELEASES };
let story: Story;
afterEach(() => story.sandbox.close());

const confirmChannel = async () => accepted(await story.admin('slack/confirm-channel', releases));

async function ask(terms: object = {}, steps = [step(['ben'])], on = place): Promise<void> {
  story = await openStory();
  await confirmChannel();
  await story.define('Policy', steps, { terms: { ...TERMS, ...terms } });
  await story.start('Policy', { place: on });
}

async function approve(on = place): Promise<void> {
  accepted(await story.decide('ben', 'approve', { place: on, comment: 'A secret comment' }));
  await story.settle(2);
}

/** Cleo is in the channel, so she has both its news and her own. */
const news = () => story.messages('cleo').map(wordsOf);
const headings = () => story.headlines('cleo');
const posts = () => story.messages('cleo').filter((message) => message.channel === RELEASES);
const rows = async (status?: string) => (await story.history(status)).filter(({ topic }) => topic?.includes('news'));
const reasons = async () => (await rows('suppressed')).map(({ reason }) => reason).sort();
const twice = (text: string) => [text, text].map((each) => expect.stringContaining(each));
const retitle = (title: string, { id } = place) => story.editPage(id, ADA, { title });
const restrictTo = (...users: string[]) => story.sandbox.confluence.restrict(place.id, { users }, ADA);
const page = (index: number): Place => ({ kind: 'page', id: pageIdAt(index) });

it('tells of a recorded page once it is final, without its content, and skips those who know', async () => {
  story = await openStory();
  await story.editPage(place.id, ADA, { storage: RECORDED_PAGES[0]?.storage });
  await confirmChannel();
  const tell = { people: [ADA, BEN, CLEO, DEV], channel };
  await story.define('Policy', [step(['ben'])], { terms: { undoMinutes: 5, tell } });
  await story.start('Policy', { place });
  await approve();
  accepted(await story.withdraw('ben', place));
  await story.settle(10);
  expect(await rows()).toEqual([]);

  await approve();
  await story.settle(10);

  expect(news()).toMatchInlineSnapshot(`
    [
      "Approved: Return policy
    Approved on <!date^1791792720^{date_short}|2026-10-12 08:12 UTC> by Ben Castle.
    Version 2 · Policy",
      "Approved: Return policy
    Approved on <!date^1791792720^{date_short}|2026-10-12 08:12 UTC> by <@U0BEN0001>.
    Version 2 · Policy",
    ]
  `);
  expect(story.sandbox.mail.all().map(({ text }) => text.replace(/https:\S+/g, '…'))).toMatchInlineSnapshot(`
    [
      "Lighthouse
    Approved
    Return policy

    Approved on Mon, Oct 12, 8:12 AM UTC by Ben Castle.

    Version: 2
    Approval: Policy

    Open in Confluence:
    …

    --
    Baton sent this email because an admin chose you to hear of these approvals.
    Link your account to get these in Slack: …
    ",
    ]
  `);
  expect(await reasons()).toEqual(twice('hears of the outcome in another message'));
  expect(await rows('sent')).toContainEqual(expect.objectContaining({ surface: 'slack-channel', channel: 'releases' }));
  expect(accepted(await story.own('approvals/done', 'cleo'))).toMatchObject({ rows: [] });
});

it.each([
  ['decided', ['cleo', 'dev'], { type: 'all' }],
  ['were released', ['cleo'], { type: 'any' }],
] as const)('tells approvers who %s in an earlier step, once each', async (_, deciders, quorum) => {
  await ask({ undoMinutes: 0, tell: { people: [BEN, CLEO, DEV] } }, [
    step(['cleo', 'dev'], { quorum }),
    step(['ben'], { name: 'Finance' }),
  ]);
  for (const who of deciders) accepted(await story.decide(who, 'approve', { place }));
  await story.settle(10);
  const emailCount = story.sandbox.mail.all().length;

  await approve();

  expect([story.messages('ben').length, headings().slice(1)]).toEqual([1, [APPROVED]]);
  expect(
    story.sandbox.mail
      .all()
      .slice(emailCount)
      .map(({ subject }) => subject),
  ).toEqual([expect.stringContaining('Approved')]);
});

it('names a vote’s options in its reminder, and calls its outcome "approved" nowhere', async () => {
  await ask({ undoMinutes: 0 }, [step(['ben'], { vote: { options: [{ name: 'Ship' }, { name: 'Postpone' }] } })]);
  accepted(await story.act('ada', { type: 'remind', step: 0 }, place));
  expect(wordsOf(story.message('ben'))).toContain('reminder. “Ship” or “Postpone”?');

  accepted(await story.decide('ben', 'vote', { place, options: [1] }));
  await story.settle(2);

  expect(news()).toEqual(twice('Vote closed: Return policy'));
  expect(news().join()).not.toMatch(/approved/i);
  expect(JSON.stringify(story.sandbox.confluence.pages().find(({ id }) => id === place.id))).toContain(
    'Policy: vote closed',
  );
  expect(await story.sandbox.byline(place.id, CLEO)).toMatchObject({ title: 'Vote closed' });
  expect(await story.approval('ada', place)).toMatchObject({ closed: { state: 'approved', by: 'vote' } });

  await retitle('Returns');
  accepted(await story.act('ada', { type: 'restart' }, place));
  await story.settle(1);
  expect(wordsOf(story.message('ben'))).toContain('Changed since version 1 was voted on');
  expect((await story.approval('ben', place)).lastApprovedVersion).toMatchObject({ version: 1, isVote: true });
  expect([...story.messages('ada'), ...story.messages('ben')].map(wordsOf).join()).not.toMatch(/approved/i);
});

it('warns the admin and the requester that a channel reads titles', async () => {
  story = await openStory();
  await confirmChannel();
  const definition = { name: 'Policy', steps: [step(['ben'])], terms: TERMS };
  const warningsFor = async (scope: object) =>
    accepted(await story.admin('definitions/check', { definition: { ...definition, scope } })).warnings;
  const definitionId = await story.define('Policy', definition.steps, { terms: TERMS });

  expect(await warningsFor({ type: 'global' })).toMatchObject([
    { text: expect.stringContaining('#releases reads the titles') },
  ]);
  expect(await warningsFor({ type: 'chosen', spaces: ['POL'] })).toMatchObject([{ id: 'channel' }]);
  expect(accepted(await story.at(place, 'approvals/preview', 'cleo', { definitionId })).newsNote).toContain(
    '#releases',
  );
});

it('follows edits, archiving, and a rejected restart, and updates only what has changed', async () => {
  await ask();
  await approve();
  await retitle('Returns');
  await retitle('No returns');
  expect(headings()).toEqual(twice('Approval outdated: Returns'));
  await retitle('Return policy');
  expect(headings()).toEqual(twice(APPROVED));

  const { id: approvalId } = await story.approval('ada', place);
  accepted(await story.act('ada', { type: 'archive' }, place));
  expect(news()).toEqual(twice('This approval was archived.'));
  accepted(
    await story.at(place, 'approvals/act', 'ada', {
      approvalId,
      action: { type: 'unarchive' },
      requestId: 'unarchive-1',
    }),
  );
  await retitle('Returns');
  accepted(await story.act('ada', { type: 'restart' }, place));
  accepted(await story.decide('ben', 'reject', { place, comment: 'No.' }));
  expect(headings()).toEqual(twice('Approval overruled'));
});

it.each([
  ['may have been restricted', () => restrictTo(ADA)],
  ['was deleted', () => story.sandbox.confluence.trash(place.id, ADA)],
])('withdraws the news of a page that %s', async (words, happen) => {
  await ask();
  await approve();
  happen();
  await story.hours(2);

  expect(news()).toEqual(twice(`Approval no longer shown\nThe page ${words}`));
  expect(JSON.stringify(story.messages('cleo').map(({ text, blocks }) => [text, blocks]))).not.toMatch(/Return|Ben/);
});

it('shows the news again when its page leaves the trash', async () => {
  await ask();
  await approve();
  story.sandbox.confluence.trash(place.id, ADA);
  await story.settle(1);
  await story.editPage(place.id, ADA, {});
  await story.settle(1);

  expect(headings()).toEqual(twice(APPROVED));
});

it('holds back waiting news while the approval is outdated', async () => {
  await ask({ tell: { people: [CLEO] } });
  await story.decide('ben', 'approve', { place });
  await retitle('Returns');
  await story.settle(2);
  expect([news(), await reasons()]).toEqual([[], [expect.stringContaining('was outdated')]]);

  await retitle('Return policy');
  await story.settle(15);
  expect(headings()).toEqual([APPROVED]);
});

it('drops waiting news once a new request has replaced the approval', async () => {
  await ask({ tell: { people: [CLEO] } });
  await story.decide('ben', 'approve', { place });
  await story.start('Policy', { place });
  await story.settle(2);

  expect([news(), await reasons()]).toEqual([[], [expect.stringContaining('a newer one had replaced it')]]);
});

it.each<[string, () => unknown, string[]]>([
  ['a restriction', () => restrictTo(ADA, BEN, APP_ACCOUNT.accountId), ['was restricted', 'couldn’t open']],
  ['a move', () => story.sandbox.confluence.move(place.id, ENGINEERING, ADA), ['had left the space']],
  ['a deactivation', () => story.sandbox.jira.setActive(CLEO, false), ['couldn’t open']],
  ['the channel is turned off', () => story.admin('slack/stop-channel', releases), ['No admin had confirmed']],
])('says in History who wasn’t told after %s', async (_what, happen, expected) => {
  await ask();
  await story.settle(1);
  await happen();
  await approve();

  expect(await reasons()).toEqual(expected.map((words) => expect.stringContaining(words)));
  expect(news()).toHaveLength(2 - expected.length);
});

it('only records the news for a channel in shadow mode', async () => {
  await ask();
  accepted(await story.admin('slack/shadow-channel', releases));
  await approve();

  const [row] = await rows('suppressed');
  expect([posts(), row?.reason]).toEqual([[], expect.stringContaining('shadow mode')]);
  expect(JSON.stringify(await story.admin('notifications/get', { key: row?.key }))).toContain(APPROVED);
});

it('posts nothing more in the channel that was asked', async () => {
  await ask({ delivery: { mode: 'channel', channel } });
  await approve();

  expect(await reasons()).toEqual([expect.stringContaining('requested in this channel')]);
});

it('emails people about a work item, and reports the channel’s failure, after Slack revoked the token', async () => {
  const item: Place = { kind: 'work-item', id: '10001' };
  await ask({}, undefined, item);
  await story.sandbox.slack.revoke(TEAM);
  await story.sandbox.drain();
  await approve(item);

  expect(story.mailsTo('cleo')).toMatchObject([{ subject: expect.stringContaining('Approved: SHOP-1') }]);
  expect(await rows('dead')).toMatchObject([{ channel: 'releases', reason: 'Slack wasn’t connected at the time.' }]);
});

it.each([
  ['actionButtons', 'View approval'],
  ['actWithoutLogin', 'Open in Confluence'],
])('has only a link with %s off', async (name, text) => {
  await ask();
  accepted(await story.admin('slack/save-settings', { ...DEFAULT_SETTINGS, [name]: false }));
  await approve();

  expect(story.messages('cleo').flatMap(buttonsOf)).toMatchObject([{ text: { text } }, { text: { text } }]);
});

it('names a delegate, but no external approver, and says that silence approved', async () => {
  const supplier = step([], { name: 'Supplier', asks: { type: 'external', emails: ['sam@supplier.example'] } });
  const silent = step(['ada'], { name: 'Veto', deadline: { dueInMinutes: 60, onExpiry: 'approve' } });
  await ask({}, [supplier, step(['ben']), silent]);
  const { clock, mail, webTrigger, drain } = story.sandbox;
  const away = { from: clock.now(), until: clock.now() + DAY_MS, definitions: 'all', to: [DEV] };
  accepted(await story.own('delegations/save', 'ben', away));
  const url = /https:\S+\/public\/\S+/.exec(mail.all()[0]?.text ?? '')?.[0] ?? '';
  const html = await (await webTrigger(url, { method: 'GET' })).text();
  const form = new URLSearchParams({ decision: 'approve' });
  for (const [, name = '', value = ''] of html.matchAll(/type="hidden" name="(\w+)" value="([^"]*)"/g))
    form.set(name, value);
  const headers = { 'content-type': 'application/x-www-form-urlencoded' };
  await webTrigger(url, { method: 'POST', headers, body: form.toString() });
  await drain();
  accepted(await story.decide('dev', 'approve', { place }));
  await story.settle(120);

  expect(news().map((text) => text.replace('<@U0BEN0001>', 'Ben Castle'))).toEqual(
    twice('by an external approver and Dev Ellis (for Ben Castle).\nSilence counted as approval in step Veto.'),
  );
});

it('tells no one of a renewal with the same text, and marks the lapse', async () => {
  await ask({ validity: { days: 4, renewDaysBefore: 1 } });
  await approve();
  story.sandbox.clock.advance(3 * DAY_MS);
  await story.settle(10);
  await approve();
  story.sandbox.clock.advance(DAY_MS);
  await story.settle(10);

  expect(headings()).toEqual(twice('Approval no longer valid'));
  expect(news()).toEqual(twice('A newer one replaced it.'));
});

it('tells no one of a run over existing pages, but of a restart after an edit', async () => {
  const book = await openHandbook(1, {}, { terms: TERMS });
  story = book;
  await confirmChannel();
  await book.begin(5);
  await approve(page(0));
  expect(await rows()).toEqual([]);

  await retitle('Travel', page(0));
  accepted(await story.act('ada', { type: 'restart' }, page(0)));
  await approve(page(0));
  expect(posts().map(wordsOf)).toEqual([expect.stringContaining('Approved: Travel')]);
});

it('paces fifty pages in the channel, lists them for a person, and delays no request', async () => {
  story = await openHandbook(50, {}, { terms: { ...TERMS, undoMinutes: 10 } });
  await story.define('Urgent', [step(['ben'])], { terms: { delivery: { mode: 'channel', channel } } });
  const pages = Array.from({ length: 50 }, (_, index) => page(index));
  for (const each of pages) {
    await story.start('Handbook', { place: each });
    await story.decide('ben', 'approve', { place: each });
    story.sandbox.clock.advance(5_000);
  }
  // They all become final in the same instant.
  story.sandbox.clock.advance(15 * 60_000);
  await story.sandbox.drain();
  // The clock stood still, so all that work counts toward the store's limit for one second.
  story.sandbox.clock.advance(1_000);
  await story.start('Urgent');
  expect(posts().map(wordsOf)).toEqual([expect.stringContaining('Approved'), expect.stringContaining('SHOP-1')]);

  await story.settle(3);
  const seconds = new Set(posts().map(({ postedAt }) => Math.floor(postedAt / 1_000)));
  expect([posts().length, seconds.size]).toEqual([51, 51]);
  expect(wordsOf(listTo(story, 'cleo')).split('\n').slice(0, 3)).toMatchInlineSnapshot(`
    [
      "50 pages are approved",
      "About the 40 named below and still approved: Handbook. Version 1. Approved by <@U0BEN0001>.",
      "<https://lighthouse.atlassian.net/wiki/spaces/POL/pages/700000|Policy 1>",
    ]
  `);
});

it('lists four pages with one access check each, and keeps their lines true', async () => {
  story = await openHandbook(4, {}, { terms: { ...TERMS, tell: { people: [CLEO] } } });
  for (const each of [0, 1, 2, 3].map(page)) {
    await story.start('Handbook', { place: each });
    await story.decide('ben', 'approve', { place: each });
  }
  const calls = vi.spyOn(story.sandbox.confluence, 'fetch');
  await story.settle(2);
  expect(calls.mock.calls.filter(([{ url }]) => url.includes('/permission/check'))).toHaveLength(4);
  await retitle('Travel', page(0));
  await story.settle(1);

  expect(headings()).toEqual(['3 pages are approved']);
  expect(lineAbout(story, 'cleo', 'Travel').text).toMatchInlineSnapshot(`
    "<https://lighthouse.atlassian.net/wiki/spaces/POL/pages/700000|Travel> · *Approval outdated*
    It was approved on <!date^1791792001^{date_short}|2026-10-12 08:00 UTC> by <@U0BEN0001>.
    The content changed after a decision was made.
    Version 1"
  `);
});

it('shows listed and posted news in History, and emails a list without a way to My work', async () => {
  story = await openHandbook(4, {}, { terms: { ...TERMS, tell: { people: [CLEO, DEV], channel } } });
  for (const each of [0, 1, 2, 3].map(page)) {
    await story.start('Handbook', { place: each });
    await story.decide('ben', 'approve', { place: each });
  }
  await story.settle(3);
  const found = async (filter: object) => accepted(await story.admin('notifications/view', filter)).rows;
  const [line] = await found({ person: CLEO });

  expect(await found({ channel: '#releases' })).toHaveLength(4);
  expect(accepted(await story.admin('notifications/get', { key: line?.key })).slackUrl).toContain(
    listTo(story, 'cleo').ts.replace('.', ''),
  );
  expect(story.sandbox.mail.all()).toMatchObject([
    { subject: '4 pages are approved', text: expect.not.stringContaining('My work') },
  ]);
});
