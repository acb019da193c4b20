import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { DIRECT } from '../../src/approvals/core/direct';
import { openSandbox } from '../support/open-sandbox';
import { accepted, PEOPLE, RETURN_POLICY, SHOP_1, SHOP_2, step, storyOf } from '../support/story';
import { addressOf, pageForEach } from './page';

const TOKYO = 'Asia/Tokyo';
const LOS_ANGELES = 'America/Los_Angeles';
/** Tuesday at 10 AM in Los Angeles. */
const startAt = Date.parse('2027-01-05T18:00Z');

const opened = pageForEach({ open: () => openSandbox({ port: 0, startAt }) });

async function visit(timezoneId: string, module: string, by: string, more = {}, hash = ''): Promise<Page> {
  const { page, sandbox } = opened;
  if (page.url() === 'about:blank')
    await (await page.context().newCDPSession(page)).send('Emulation.setTimezoneOverride', { timezoneId });
  await page.goto(`${addressOf(module, sandbox, by, more)}${hash}`);
  return page;
}

const expectText = (page: Page, words: string | RegExp): Promise<void> =>
  expect
    .poll(async () => (await page.locator('body').innerText()).replace(/\s+/g, ' '), { timeout: 20_000 })
    .toMatch(words);

async function askForThursday(timeZone: string, place = SHOP_1): Promise<void> {
  const chosen = [{ step: 0, people: [PEOPLE.ben.accountId] }];
  const input = { definitionId: DIRECT, requestId: `request-${place.id}`, chosen, dueOn: '2027-01-07', timeZone };
  accepted(await storyOf(opened.sandbox).at(place, 'approvals/start', 'ada', input));
  await opened.sandbox.drain();
}

it('shows the time of a deadline that falls at 3 AM in Tokyo', async () => {
  const story = storyOf(opened.sandbox);
  await story.define('Go', [step(['ben'], { deadline: { dueInMinutes: 48 * 60, timeZone: LOS_ANGELES } })]);
  await story.start('Go', { place: SHOP_2 });

  const page = await visit(TOKYO, 'approval-context', 'ben', { issueKey: 'SHOP-2' });

  await expectText(page, /Waiting for you, due Jan 8, 3:0\d AM/);
});

it.each([
  [LOS_ANGELES, TOKYO, 'Jan 7 (Jan 8, 4:59 PM your time)'],
  [TOKYO, LOS_ANGELES, 'Jan 7, 6:59 AM'],
])('shows a due date from %s in the same words on every page in %s', async (requester, reader, words) => {
  await askForThursday(requester);
  await askForThursday(requester, RETURN_POLICY);

  const panel = await visit(reader, 'approval-context', 'ben', { issueKey: 'SHOP-1' });
  await expectText(panel, `Waiting for you, due ${words}`);
  await expectText(await visit(reader, 'sign-offs', 'ben', { contentId: RETURN_POLICY.id }), `Due ${words}`);
  await expectText(await visit(reader, 'my-approvals', 'ben', {}, '#/approvals/'), `Due ${words}`);
  await expectText(await visit(reader, 'my-approvals', 'ada', {}, '#/all'), `Due ${words}`);
});

it('says when a due date of yesterday ends, where My work lists it under today', async () => {
  await askForThursday(LOS_ANGELES);
  await opened.sandbox.travel(Date.parse('2027-01-08T10:00+09:00') - opened.sandbox.clock.now());

  const page = await visit(TOKYO, 'my-approvals', 'ben', {}, '#/approvals/');

  await expectText(page, /Due today.*Due Jan 7 \(today, 4:59 PM your time\)/);
});
