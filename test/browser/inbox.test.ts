import type { Locator, Page } from 'playwright-core';
import { expect, it } from 'vitest';
import type { Checkout } from '../support/checkout';
import { accepted, PEOPLE, SHOP_2, step } from '../support/story';
import { addressOf, dialogOn, focusOn, isLeftOf, pageForEach, press, pressKeys } from './page';
import { openBusyCompany } from './screens';

let company: Checkout;
const opened = pageForEach({
  async open() {
    company = await openBusyCompany();
    return company.sandbox;
  },
});

const rows = (): Locator => opened.page.locator('[data-row]');
const row = (name: string): Locator => opened.page.getByRole('listitem', { name });
const button = (name: string): Locator => opened.page.getByRole('button', { name, exact: true });
const waitingForBen = async (): Promise<number> => (await company.inbox('ben')).length;

async function openInbox(by: string, tab = ''): Promise<Page> {
  await opened.page.goto(`${addressOf('my-approvals', opened.sandbox, by)}#/approvals/${tab}`);
  await rows().first().waitFor();
  return opened.page;
}

it.each([1280, 400])(
  'keeps the rows in place on a double-click at %i px, and positions Undo clear of the decision buttons',
  async (width) => {
    await opened.page.setViewportSize({ width, height: 1200 });
    await openInbox('ben');
    const places = async (): Promise<unknown> => Promise.all((await rows().all()).map((each) => each.boundingBox()));
    const [before, reject] = [await places(), await button('Reject SHOP-1').boundingBox()];

    await button('Approve SHOP-1').dblclick({ delay: 150 });

    expect(isLeftOf(reject, await button('Undo').boundingBox())).toBe(true);
    expect(await places()).toEqual(before);
    expect(await waitingForBen()).toBe(3);
    await button('Refresh').click();
    await row('SHOP-1').waitFor({ state: 'detached' });
  },
);

it('searches, reads, approves, undoes, and rejects by keyboard alone', async () => {
  const page = await openInbox('ben');
  const shortcuts = page.getByRole('list', { name: 'Keyboard shortcuts' });
  expect(await shortcuts.count()).toBe(0);
  await pressKeys(page, 'Shift+?');
  await shortcuts.getByText('approve selected').waitFor();
  await pressKeys(page, 'Alt+a', 'j', 'j', 'ArrowDown', 'k');
  await focusOn(rows().nth(1).locator('[data-title]'));
  await page.getByRole('searchbox').pressSequentially('thursday');

  await pressKeys(page, 'Tab', 'j', 'Enter');
  await row('SHOP-1').getByText('Cleo Dale').waitFor();
  await page.keyboard.type('urgent-A-pallet');
  expect([await waitingForBen(), await page.locator('iframe[title="Dialog"]').count()]).toEqual([4, 0]);
  await pressKeys(page, 'Alt+a');
  await row('SHOP-1').getByText('You approved').waitFor();
  await pressKeys(page, 'Alt+u');
  await button('Reject SHOP-1').waitFor();
  await pressKeys(page, 'Alt+r');
  // Another shortcut can arrive before the dialog does.
  await row('SHOP-1').dispatchEvent('keydown', { key: 'a', altKey: true });
  await focusOn(dialogOn(page).getByRole('textbox'));
  await page.keyboard.type('Not on a Thursday');
  await pressKeys(page, 'Control+Enter');

  await row('SHOP-1').getByText('You rejected').waitFor();
  await focusOn(row('SHOP-1').locator('[data-title]'));
  expect(await waitingForBen()).toBe(3);
});

it('shows a summary before approving a selection, and marks the approval that failed', async () => {
  const page = await openInbox('ben');
  const confirm = dialogOn(page).getByRole('button', { name: 'Approve 3' });
  for (const key of ['SHOP-1', 'SHOP-2', 'SHOP-3']) await row(key).locator('[data-title]').press('Space');

  await button('Approve 3…').click();
  await dialogOn(page).getByText('SHOP-3 Card payments fail in Safari').waitFor();
  await press(dialogOn(page), 'Cancel');
  await focusOn(button('Approve 3…'));
  expect(await waitingForBen()).toBe(4);
  await pressKeys(page, 'Alt+Shift+A');
  await focusOn(confirm);
  accepted(await company.cancel('ada', SHOP_2));
  await pressKeys(page, 'Enter');

  await page.getByText('You approved 2 of 3').waitFor();
  await row('SHOP-2').getByRole('alert').waitFor();
  expect(await company.inbox('ben')).toMatchObject([{ definitionName: 'Policy page' }]);
});

it('ignores the second press of a double-click that closed a dialog', async () => {
  await opened.page.clock.install();
  const page = await openInbox('ben');
  const { x = 0, y = 0 } = (await button('Approve SHOP-2').boundingBox()) ?? {};
  await press(page, 'Reject SHOP-1');
  await focusOn(dialogOn(page).getByRole('textbox'));
  await page.clock.pauseAt(Date.now() + 60_000);
  await pressKeys(page, 'Escape');

  await page.mouse.click(x + 10, y + 10);

  await page.clock.resume();
  await button('Approve SHOP-1').click();
  await row('SHOP-1').getByText('You approved').waitFor();
  expect(await waitingForBen()).toBe(3);
});

it('paginates a long list, and selects only the rows on the current page', async () => {
  await company.define('Quick', [step(['ben'])]);
  for (let count = 0; count < 23; count += 1) {
    await company.start('Quick');
    // Each start reads the work item's other approvals, which in a single minute would exceed the store's limit.
    company.sandbox.clock.advance(10_000);
  }
  const page = await openInbox('ben');

  for (const box of await page.getByRole('checkbox', { name: 'Select all' }).all()) await box.check();
  await page.getByText('25 selected').waitFor();
  await press(page, 'Next');

  await page.getByText('26–27 of 27').waitFor();
  await expect.poll(() => rows().count()).toBe(2);
  expect(await page.getByRole('region', { name: 'Selected approvals' }).count()).toBe(0);
});

it('shows a delegate whom they are deciding for, and lists the decision under Done', async () => {
  const from = company.sandbox.clock.now();
  accepted(
    await company.call('cleo', 'delegations/save', {
      from,
      until: from + 86_400_000,
      definitions: 'all',
      to: [PEOPLE.dev.accountId],
    }),
  );
  await company.settle(1);
  const page = await openInbox('dev');

  await page.getByRole('radio', { name: 'Approvals' }).check();
  await row('SHOP-1').getByText('You decide for Cleo Dale').waitFor();
  await press(page, 'Approve SHOP-1');
  await button('Undo').waitFor();
  await company.settle(1);
  await page.getByRole('tab', { name: 'To do' }).press('End');

  await row('SHOP-1').getByText('For Cleo Dale', { exact: true }).waitFor();
  await page.getByRole('searchbox').fill('thursday');
  await pressKeys(page, 'Tab');
  await page.waitForURL(/#\/approvals\/done\/kind=approval&q=thursday$/);
  await page.goBack();
  await page.getByRole('tab', { name: 'To do', selected: true }).waitFor();
  await expect.poll(() => page.getByRole('searchbox').inputValue()).toBe('');
  await expect.poll(() => page.getByRole('radio', { name: 'Approvals' }).isChecked()).toBe(true);
});

it('shows the requester which approver has yet to decide, and sends a reminder', async () => {
  const page = await openInbox('ada', 'requested');

  await row('SHOP-3').getByText('Waiting for Ben Castle', { exact: true }).waitFor();
  await row('SHOP-3').locator('[data-title]').click();
  await press(page, 'Send a reminder');
  await press(dialogOn(page), 'Send a reminder');

  await page.getByText('You sent a reminder').waitFor();
});

it('passes offered work to the next person, who accepts it and finds it under Done', async () => {
  const page = await openInbox('sam');
  await pressKeys(page, 'j', 'Alt+r');
  await press(dialogOn(page), 'Reassign');
  await page.getByText('You reassigned').waitFor();
  await company.settle(1);

  await openInbox('priya');
  await pressKeys(page, 'j', 'Alt+a');
  await page.getByText('You accepted').waitFor();
  await company.settle(1);
  await page.getByRole('tab', { name: 'Done' }).click();

  await page.getByRole('tabpanel', { name: 'Done' }).getByText('You accepted').waitFor();
});

it('skips a work item that is edited while a bulk approval is confirmed, even if the list has reloaded since', async () => {
  await opened.page.clock.install();
  const page = await openInbox('ben');
  for (const key of ['SHOP-1', 'SHOP-2']) await row(key).locator('[data-title]').press('Space');
  await press(page, 'Approve 2…');
  await company.editItem('SHOP-2', PEOPLE.ada.accountId, { summary: 'Twice the price' });
  await page.clock.fastForward(30_000);
  await page.getByText('Changed since you were asked').waitFor();

  await press(dialogOn(page), 'Approve 2');

  await page.getByText('You approved 1 of 2').waitFor();
  await row('SHOP-2').getByText('Read the new version').waitFor();
});

it('keeps a changed request out of a bulk approval, and asks for confirmation when it is approved by shortcut', async () => {
  await opened.page.clock.install();
  const page = await openInbox('ben');
  for (const key of ['SHOP-1', 'SHOP-2']) await row(key).locator('[data-title]').press('Space');
  await company.editItem('SHOP-2', PEOPLE.ada.accountId, { summary: 'Twice the price' });
  await page.clock.fastForward(30_000);
  await row('SHOP-2').getByText('to “Twice the price”').waitFor();
  await button('Approve 1…').waitFor();

  await row('SHOP-2').locator('[data-title]').press('Alt+a');
  await dialogOn(page).getByRole('heading', { name: 'Approve the changed version?' }).waitFor();
  await press(dialogOn(page), 'Approve');

  await row('SHOP-2').getByText('You approved').waitFor();
});

it('lets the requester read and answer a question under To do', async () => {
  accepted(await company.act('ben', { type: 'ask', step: 0, comment: 'Why Thursday?' }));
  await openInbox('ada');

  await row('SHOP-1')
    .getByRole('button', { name: /^Answer/ })
    .press('Enter');
  await row('SHOP-1').getByText('Why Thursday?').waitFor();
  await row('SHOP-1').getByRole('textbox').fill('Friday is a holiday.');
  await press(opened.page, 'Send answer');

  await row('SHOP-1').getByText('No longer needs you').waitFor();
  expect((await company.approval('ben')).questions).toMatchObject([{ answer: { text: 'Friday is a holiday.' } }]);
});

it.each([900, 400])('says under Done that an approval isn’t final yet, within its row at %i px', async (width) => {
  await company.define('Wait', [step(['ben'])], { terms: { undoMinutes: 10 } });
  await company.start('Wait', { place: SHOP_2 });
  accepted(await company.decide('ben', 'approve', { place: SHOP_2 }));
  await opened.page.setViewportSize({ width, height: 800 });

  await openInbox('ben', 'done');

  const state = await rows()
    .first()
    .getByText(/^Approved, final (at|on) /)
    .boundingBox();
  const whole = await rows().first().boundingBox();
  expect(state.x + state.width).toBeLessThanOrEqual(whole.x + whole.width);
  expect(state.y + state.height).toBeLessThanOrEqual(whole.y + whole.height);
});
