import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { type Checkout, openCheckout } from '../support/checkout';
import { accepted, RETURN_POLICY as place } from '../support/story';
import { seriousFaults } from './axe';
import { wordsOn } from './budget';
import { addressOf, dialogOn, focusOn, pageForEach, press } from './page';
import { PANEL_STATES, reachState } from './panel-states';

let company: Checkout;
const opened = pageForEach({
  async open() {
    company = await openCheckout({ port: 0 });
    return company.sandbox;
  },
});

async function open(state: Parameters<typeof reachState>[2]): Promise<Page> {
  await opened.page.goto(await reachState(opened.page, company, state));
  await opened.page
    .getByRole('button', { name: /^Request (approval|again|now)$/ })
    .first()
    .waitFor();
  return opened.page;
}

const textsOf = (selector: string) => expect.poll(() => opened.page.locator(selector).allTextContents());
const BLUE_BUTTONS = '[data-appearance="primary"]';

it('gives a page that was approved four times one card, 40 words at most, and no warning', async () => {
  const page = await open(PANEL_STATES.approved);
  await textsOf('h2').toEqual(['Version 4 is approved']);
  await page.getByRole('img', { name: 'Approved' }).waitFor();
  expect(await wordsOn(page)).toBeLessThanOrEqual(40);

  await press(page, 'Earlier 3 approvals');

  await textsOf('h2').toEqual(['Version 4 is approved', ...[3, 2, 1].map((each) => `Version ${each} was approved`)]);
  expect(await page.locator('[data-tone="warning"]').count()).toBe(0);
  expect(await page.getByText(/Direct request|Closed|Changed/).count()).toBe(0);
});

it('stays within 40 words for a page that was approved in two steps', async () => {
  await company.start('Policy page', { place, by: 'dev' });
  for (const by of ['ben', 'cleo'] as const) accepted(await company.decide(by, 'approve', { place }));
  await company.settle();

  const page = await open({ viewer: 'ada', play: async () => place });

  await textsOf('h2').toEqual(['Version 1 is approved']);
  expect(await wordsOn(page)).toBeLessThanOrEqual(40);
});

it.each([
  ['provisional', /^Approved, final at \d+:\d\d/, 'Version 3'],
  ['asked again', /^Waiting for Cleo Dale$/, 'Read version 2'],
  ['rejected', /^Ben Castle rejected it$/, '“The rollback plan is missing.”'],
  ['unreadable', /^Baton can’t check this page$/, 'Restrictions'],
] as const)('answers first, and gives the reason once, when it is %s', async (state, heading, reason) => {
  const page = await open(PANEL_STATES[state]);

  await textsOf('h2').toEqual([expect.stringMatching(heading)]);
  await page.getByText(reason).waitFor();
});

it('lists an outdated page in its editor’s My work, shows them the changed words, and lets them request again', async () => {
  const page = await open({ ...PANEL_STATES.outdated, viewer: 'ben' });
  await page.goto(addressOf('my-approvals', opened.sandbox, 'ben'));
  await page.getByRole('listitem', { name: 'Return policy' }).getByRole('button', { name: 'Request again' }).waitFor();
  await page.goBack();

  await textsOf('h2').toEqual(['Outdated: changed since version 2 was approved']);
  await textsOf('del, ins').toEqual(['150', '450']);
  await textsOf(BLUE_BUTTONS).toEqual(['Request again']);
  await page.getByText('Last edited by you').waitFor();
  expect(await page.getByRole('button', { name: 'Request approval' }).count()).toBe(0);
  expect(await seriousFaults(page)).toEqual([]);
  await press(page, 'Request again');
  await press(dialogOn(page), 'Request again');
  await page.getByRole('button', { name: 'Earlier 1 approval' }).waitFor();
  await company.settle(0.1);

  await textsOf('h2').toEqual(['Waiting for Cleo Dale']);
  await focusOn(page.getByRole('article'));
});

it('gives the requester Request again as the next step after a rejection', async () => {
  await open(PANEL_STATES.rejected);

  await textsOf(BLUE_BUTTONS).toEqual(['Request again']);
});

it('says when an edit goes to the approvers, and sends it at once on request', async () => {
  const page = await open(PANEL_STATES.renewing);
  await textsOf('h2').toEqual([expect.stringMatching(/^Outdated: the change goes to the approvers at \d+:\d\d/)]);

  await press(page, 'Request now');

  await textsOf('h2').toEqual(['Waiting for Cleo Dale']);
});

it('announces a request for changes once, and says first what should change', async () => {
  const page = await open(PANEL_STATES.returned);

  await textsOf('article').toEqual([
    expect.stringMatching(/^Cleo Dale requested changes.*“2,400 is too much.*laptop.*Submit again$/),
  ]);
  expect(await page.getByText(/requested changes|changes requested/i).count()).toBe(1);
});

it('gives an approver Slack’s buttons, and one row for each step of one person', async () => {
  await open(PANEL_STATES['second step']);

  await textsOf('h2').toEqual([expect.stringMatching(/^Waiting for you, due Oct \d+, \d+:\d\d\s[AP]M$/)]);
  await textsOf('article [data-appearance]').toEqual(['Approve', 'Request changes', 'Reject']);
  await textsOf(BLUE_BUTTONS).toEqual(['Approve']);
  await textsOf('ol > li').toEqual([
    expect.stringMatching(/^Ben Castle · ManagerApproved/),
    'Cleo Dale · FinanceNow',
    'Ada Brook · CFONext',
  ]);
});

it('warns that no approval starts on a work item that Baton can’t open', async () => {
  await open(PANEL_STATES['hidden from Baton']);

  await textsOf('[role="alert"]').toEqual([expect.stringMatching(/^Baton can’t open this work item.*security level/)]);
});
