import { afterEach, expect, it } from 'vitest';
import { SANDBOX_MAIL_KEY } from '../../../sandbox/mail/api';
import type { SandboxOptions } from '../../../sandbox/model';
import { DAY_MS } from '../../../src/base/shared/durations';
import { misread, rewritten, tampered } from '../../simulation/defects';
import { openApprovedPages } from '../../support/approved-pages';
import { handlers } from '../../support/handlers';
import { wordsOf } from '../../support/slack-reading';
import { accepted, PEOPLE, type Story } from '../../support/story';

const BEN = PEOPLE.ben.accountId;
const CANNOT_CHECK = 'Baton can’t check this page';
const SEARCH = 'confluence:GET /wiki/rest/api/search';

let story: Story;
let ids: readonly string[];
let calls: string[];
afterEach(() => story.sandbox.close());

async function open(pages: number, options?: SandboxOptions): Promise<void> {
  ({ story, ids } = await openApprovedPages({ pages, apartMs: 1_000 }, options));
  calls = [];
  const { take } = story.sandbox.faults;
  story.sandbox.faults.take = (call, kinds) => {
    calls.push(call);
    return take(call, kinds);
  };
}

const hide = (id: string) => story.sandbox.confluence.restrict(id, { users: [BEN, PEOPLE.ada.accountId] }, BEN);
const bylineOf = async (id: string) => (await story.sandbox.byline(id, BEN, { isRefresh: true })).title;
const pageReads = () => calls.filter((call) => /^confluence:GET \S+\/pages\/[^/]+$/.test(call)).length;
const notices = () => story.messages('ada').filter((message) => wordsOf(message).includes('can’t check'));
const unchecked = () => story.stored('approval').filter(({ value }) => Object(value.data).approval.unreadable).length;

async function days(count: number): Promise<void> {
  for (let day = 0; day < count; day += 1) {
    story.sandbox.clock.advance(DAY_MS);
    await story.settle(5);
  }
}

it('tells the requester once of a page that was restricted and rewritten, and catches up when it is back', async () => {
  await open(3);
  const [id = ''] = ids;
  hide(id);
  story.sandbox.confluence.edit(id, 'Anything goes.', BEN);

  await days(1);
  expect(notices()).toHaveLength(1);
  expect(await bylineOf(id)).toBe(CANNOT_CHECK);
  await days(2);
  expect([notices().length, unchecked()]).toEqual([1, 1]);

  story.sandbox.confluence.restrict(id, undefined, BEN);
  await days(1);
  expect(await bylineOf(id)).toBe('Approval outdated');
});

it('says "Approved" again once Baton can see the unchanged page', async () => {
  await open(3);
  const [id = ''] = ids;
  hide(id);
  await days(1);
  expect(await bylineOf(id)).toBe(CANNOT_CHECK);

  story.sandbox.confluence.restrict(id, undefined, BEN);
  await days(1);

  expect(await bylineOf(id)).toBe('Approved');
});

it('reads no page that the search has returned', async () => {
  await open(120);

  await days(1);
  await story.hours(5);

  expect([pageReads(), unchecked()]).toEqual([0, 0]);
});

it('counts only a completed round', async () => {
  await open(120);
  hide(ids[0] ?? '');
  await days(1);
  story.sandbox.faults.add([{ at: SEARCH, kind: 'server-error', status: 404, times: 999 }]);

  await story.hours(5);
  expect([pageReads(), unchecked()]).toEqual([0, 0]);

  story.sandbox.faults.clear();
  await story.hours(3);
  expect(unchecked()).toBe(1);
});

it('reads 50 hidden pages an hour, and sends a list for each hour', async () => {
  await open(120);
  for (const id of ids.slice(0, 70)) hide(id);

  const hourly: number[] = [];

  while (unchecked() < 70 && hourly.length < 30) {
    const before = unchecked();
    await story.hours(1);
    hourly.push(unchecked() - before);
  }
  await story.settle(5);

  expect([Math.max(...hourly), unchecked()]).toEqual([50, 70]);
  expect(notices().map((message) => wordsOf(message).split('\n')[0])).toEqual(
    hourly.filter((count) => count > 0).map((count) => `Baton can’t check ${count} approvals`),
  );
});

it('lists hidden pages without their titles, and marks those that Baton can see again', async () => {
  await open(5);
  const [first = ''] = ids;
  for (const id of ids) hide(id);

  await days(1);
  expect(notices().map(wordsOf)).toEqual([expect.stringContaining(`Handbook: page ${first}`)]);
  expect(notices().map(wordsOf)).toEqual([expect.stringContaining('Add Baton under the page’s Restrictions.')]);
  expect(JSON.stringify(notices())).not.toContain('Policy');

  story.sandbox.confluence.restrict(first, undefined, BEN);
  await days(1);

  expect(notices().map(wordsOf)).toEqual([
    expect.stringMatching(/can’t check 4 approvals.*Policy 1.*No action needed/s),
  ]);
  expect(JSON.stringify(notices())).not.toContain('Policy 2');
});

it('emails one list without titles to a reader who chose email', async () => {
  await open(5);
  accepted(
    await story.admin('mail/save', {
      provider: 'postmark',
      apiKey: SANDBOX_MAIL_KEY,
      from: 'baton@lighthouse.example',
    }),
  );
  accepted(await story.own('own-mechanism/save', 'ada', { mechanism: 'email', timeZone: 'UTC' }));
  const before = story.sandbox.mail.all().length;
  for (const id of ids) hide(id);

  await days(1);

  const mails = story.sandbox.mail.all().slice(before);
  expect(mails.map(({ subject }) => subject)).toEqual([expect.stringContaining('can’t check 5 approvals')]);
  expect(JSON.stringify(mails)).not.toContain('Policy');
});

it('can’t check a page that embeds a file while its list of files has an odd entry', async () => {
  let isOdd = false;
  const withNull = misread(/\/attachments/, '"results":[', '"results":[null,');
  await open(3, { app: tampered(handlers, (call) => (isOdd ? withNull(call) : call.send())) });
  isOdd = true;

  await days(1);
  expect(await bylineOf(ids[1] ?? '')).toBe(CANNOT_CHECK);

  isOdd = false;
  await days(1);
  expect(await bylineOf(ids[1] ?? '')).toBe('Approved');
});

it('notices a lost edit of a page whose search result is odd', async () => {
  await open(3, { app: tampered(handlers, misread(/\/api\/search/, '"history":', '"other":')) });
  const [id = ''] = ids;
  story.sandbox.faults.add([{ at: 'event:*', kind: 'lost', times: 9 }]);
  story.sandbox.confluence.edit(id, 'Anything goes.', BEN);

  await story.settle(65);

  expect(await bylineOf(id)).toBe('Approval outdated');
});

it('reads an archived page once, tells no one, and watches it again after it is restored', async () => {
  await open(3);
  const [id = ''] = ids;
  story.sandbox.confluence.archive(id, true, BEN);
  await story.settle(1);
  await days(1);
  calls.length = 0;

  await days(3);
  expect([pageReads(), notices().length]).toEqual([0, 0]);

  story.sandbox.confluence.archive(id, false, BEN);
  await days(1);
  hide(id);
  await days(1);
  expect(unchecked()).toBe(1);
});

it('finds an archived page that was restored while hidden, after a month', async () => {
  await open(3);
  const [id = ''] = ids;
  story.sandbox.confluence.archive(id, true, BEN);
  await days(1);
  hide(id);
  story.sandbox.confluence.archive(id, false, BEN);

  story.sandbox.clock.advance(30 * DAY_MS);
  await days(1);

  expect(unchecked()).toBe(1);
});

it('leaves a page alone that is known to be unreadable', async () => {
  await open(3);
  hide(ids[0] ?? '');
  // The retries of its approval end after a month.
  await days(1);
  story.sandbox.clock.advance(31 * DAY_MS);
  await days(1);
  calls.length = 0;

  await days(2);

  expect([pageReads(), unchecked()]).toEqual([0, 1]);
});

it('doesn’t take a round of an earlier version, which noted no pages, for one that missed them all', async () => {
  let isUpgraded = false;
  const withoutNotes = rewritten('"page-check', '"unused');
  await open(3, { app: tampered(handlers, (call) => (isUpgraded ? call.send() : withoutNotes(call))) });
  isUpgraded = true;

  await story.hours(2);

  expect(pageReads()).toBe(0);
});
