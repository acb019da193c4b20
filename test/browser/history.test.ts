import { text } from 'node:stream/consumers';
import { expect, it } from 'vitest';
import { whileRefused } from '../support/failed-messages';
import { PEOPLE, RELEASES, RETURN_POLICY, type Story, step, storyOf, TEAM } from '../support/story';
import { activate, button, pick, typeInto } from './keys';
import { addressOf, focusOn, holdCall, pageForEach } from './page';
import { dontWaitFor } from './rest';

const opened = pageForEach();

/** Ben missed the request on SHOP-1, and Cleo is excluded on the page. Opening the history is the first click. */
async function openHistory(filter = '', route = 'history'): Promise<Story> {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  await story.define('Launch', [step(['ben'])]);
  await story.define('Policy', [step(['ben', 'cleo', 'dev'], { exclude: ['last-editor'] })]);
  await whileRefused(story, () => story.start('Launch'));
  await story.editPage(RETURN_POLICY.id, PEOPLE.cleo.accountId, { text: 'Sixty days.' });
  await story.start('Policy', { place: RETURN_POLICY });
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/${route}${filter}`);
  return story;
}

it('explains why the chosen person got no message, and keeps the choice in the URL', async () => {
  const { page } = opened;
  await openHistory();

  await activate(page, 'Recipient');
  await pick(page, 'Recipient', 'Cleo Dale');

  await page.getByRole('region', { name: 'Details' }).getByText('Baton sent nothing to Cleo').waitFor();
  await page.reload();
  await page.getByRole('row', { name: /Cleo Dale.*NOT SENT/ }).waitFor();
  await page.getByRole('region', { name: 'Details' }).getByText('edited the page').waitFor();
  await expect.poll(() => page.getByRole('row', { name: 'Ben Castle' }).count()).toBe(0);

  await typeInto(page.getByRole('searchbox'), 'SHOP-1');
  await page.keyboard.press('Enter');
  await page.getByText('This person isn’t an approver or a delegate.').waitFor();
  await focusOn(page.getByRole('searchbox'));
});

it('tells a message that reached no one from one that was emailed, and filters by that and by days', async () => {
  const { page, sandbox } = opened;
  await openHistory();
  const toneOf = (row: RegExp) => page.getByRole('row', { name: row }).locator('[data-tone]').getAttribute('data-tone');
  expect([await toneOf(/SHOP-1.*Ben Castle.*FAILED/), await toneOf(/Dev Ellis.*FAILED/)]).toEqual(['bad', 'warning']);

  await activate(page, 'Status');
  await page.getByRole('option', { name: 'FAILED, not delivered' }).click();
  await expect.poll(() => page.getByRole('row', { name: 'Dev Ellis' }).count()).toBe(0);
  await page.getByRole('cell', { name: 'Ben Castle' }).click();
  await page.getByRole('region', { name: 'Details' }).waitFor();

  await activate(page, 'Date range');
  await page.getByRole('option').last().click();
  await page
    .getByLabel('From', { exact: true })
    .fill(new Date(sandbox.clock.now() + 2 * 86_400_000).toISOString().slice(0, 10));
  await page.getByRole('table').waitFor({ state: 'detached' });
});

it('lists as many rows as a count says, in place of all filters', async () => {
  const { page } = opened;
  await openHistory('/messages/q=SHOP-1&type=reminder');
  const counts = page.getByRole('group', { name: 'Last 7 days' });
  const chosen = counts.getByRole('radio', { checked: true });
  expect(await chosen.count()).toBe(0);

  for (const [count, label] of [
    [1, 'Delivered'],
    [2, 'Not delivered'],
    [1, 'Sent another way'],
  ] as const) {
    await counts.getByRole('radio', { name: `${count} ${label}` }).click();
    await expect.poll(() => page.locator('tbody tr').count()).toBe(count);
    expect(await chosen.count()).toBe(1);
  }
  await page.getByRole('row', { name: /Dev Ellis Direct message.*FAILED Emailed instead/ }).waitFor();

  await activate(page, 'Date range: Last 7 days');
  await page.getByRole('option', { name: 'Today' }).click();
  await expect.poll(() => chosen.count()).toBe(0);
});

it('shows no counts on a site without messages', async () => {
  const { page, sandbox } = opened;
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/history`);
  await page.getByText('No messages yet').waitFor();

  await expect.poll(() => page.getByRole('radio').count()).toBe(0);
});

it.each([1200, 400])('asks for titles and names together, and moves no control at %i px', async (width) => {
  const { page } = opened;
  await page.setViewportSize({ width, height: 900 });
  const rows = await holdCall(page, 'notifications/view');
  const reads = new Map<string, () => void>();
  await page.route('**/__bridge*', async (route) => {
    const [read] = /bulkfetch|user\/bulk/.exec(route.request().postData() ?? '') ?? [];
    if (read !== undefined) {
      dontWaitFor(page, route.request());
      await new Promise<void>((release) => reads.set(read, release));
    }
    await route.fallback();
  });
  const places = () =>
    page
      .locator('main :is(button, input, [role=tab])')
      .evaluateAll((all) => all.map((each) => `${each.getBoundingClientRect().x} ${each.getBoundingClientRect().y}`));
  await openHistory('', 'slack/history');
  await page.getByRole('radio', { name: '– Delivered' }).waitFor();
  const whileLoading = await places();

  rows.release();
  await expect.poll(() => reads.size).toBe(2);
  reads.get('bulkfetch')?.();
  await page
    .getByRole('row', { name: /SHOP-1/ })
    .first()
    .waitFor();
  expect(await page.getByRole('table').textContent()).not.toContain(PEOPLE.ben.accountId);
  const withoutNames = await places();
  expect(withoutNames).toEqual(expect.arrayContaining(whileLoading));

  reads.get('user/bulk')?.();
  await page.getByRole('row', { name: /SHOP-1.*Ben Castle/ }).waitFor();
  expect(await places()).toEqual(withoutNames);
});

it('opens the text of a sent message from the history in one click', async () => {
  const { page } = opened;
  await openHistory();

  await page
    .getByRole('row', { name: /Return policy.*Ben Castle/ })
    .getByRole('button')
    .click();

  await page
    .getByRole('blockquote')
    .getByText(/Approval requested.*@Ada Brook.*\[Approve\]/s)
    .waitFor();
  await page.getByText('Slack user: Ben Castle (U0BEN0001), in the workspace Lighthouse.').waitFor();

  await typeInto(page.getByRole('searchbox'), 'Dev Ellis <Dev@lighthouse.example>');
  await page.keyboard.press('Enter');
  await page.getByRole('region', { name: 'Details' }).getByText('doesn’t show you their address').waitFor();
});

it('finds a channel’s messages by its name, and links to them in Slack', async () => {
  const { page } = opened;
  const story = await openHistory();
  const delivery = { mode: 'channel', workspace: TEAM, channel: { id: RELEASES, name: 'releases' } };
  await story.define('In the open', [step(['ben'])], { terms: { delivery } });
  await story.start('In the open');
  await story.settle(1);
  await page.reload();
  await page.getByRole('row', { name: /Ben Castle.*Asked in #releases/ }).click();
  await page.getByRole('heading', { name: 'Asked in #releases' }).waitFor();

  await typeInto(page.getByRole('searchbox'), 'Releases');
  await page.keyboard.press('Enter');
  await expect.poll(() => page.getByRole('searchbox').inputValue()).toBe('#releases');
  await page
    .getByRole('row', { name: /SHOP-1.*#releases/ })
    .getByRole('button')
    .click();
  await button(page, 'Open in Slack').waitFor();
  expect(await page.getByRole('row', { name: /Return policy/ }).count()).toBe(0);

  await page.getByRole('tab', { name: 'Timeline' }).click();
  await page.getByText('This is a Slack channel').waitFor();
});

it('previews and resends failed messages with two button presses, by keyboard', async () => {
  const { page } = opened;
  const story = await openHistory();

  await activate(page, 'Resend failed');
  await page
    .getByRole('dialog')
    .getByRole('row', { name: /Ben Castle.*SHOP-1.*Yes/ })
    .waitFor();
  expect(story.messages('ben')).toHaveLength(1);
  await activate(page, 'Resend 1 message');

  await page.getByRole('row', { name: /SHOP-1.*Ben Castle.*SENT/ }).waitFor();
  expect(story.messages('ben')).toHaveLength(2);
  await button(page, 'Resend failed').waitFor({ state: 'detached' });
  await page.locator('main :focus').waitFor();
});

it('downloads the filtered rows as CSV', async () => {
  const { page } = opened;
  await openHistory('/messages/status=dead&from=2020-01-01&type=unknown');

  await page.getByRole('button', { name: 'More actions' }).click();
  const download = page.waitForEvent('download');
  await page.getByRole('menuitem', { name: 'Download CSV' }).click();

  const [, ...rows] = (await text(await (await download).createReadStream())).trim().split('\r\n');
  expect(rows.map((row) => row.slice(row.indexOf('"SHOP-1 Release'))).sort()).toEqual([
    expect.stringMatching(/"Approval request.*"Ben Castle","Email","Failed"/),
    expect.stringMatching(/an undelivered request.*"Ada Brook","Email","Failed"/),
  ]);
});
