import { text } from 'node:stream/consumers';
import { expect, it } from 'vitest';
import { whileRefused } from '../support/failed-messages';
import { PEOPLE, RELEASES, RETURN_POLICY, type Story, step, storyOf, TEAM } from '../support/story';
import { activate, button, pick, typeInto } from './keys';
import { addressOf, focusOn, pageForEach } from './page';

const opened = pageForEach();

/** Ben missed the request on SHOP-1, and Cleo is excluded on the page. Opening the history is the first click. */
async function openHistory(filter = ''): Promise<Story> {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  await story.define('Launch', [step(['ben'])]);
  await story.define('Policy', [step(['ben', 'cleo', 'dev'], { exclude: ['last-editor'] })]);
  await whileRefused(story, () => story.start('Launch'));
  await story.editPage(RETURN_POLICY.id, PEOPLE.cleo.accountId, { text: 'Sixty days.' });
  await story.start('Policy', { place: RETURN_POLICY });
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/history${filter}`);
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
  await openHistory('/status=dead&from=2020-01-01&type=unknown');

  await page.getByRole('button', { name: 'More actions' }).click();
  const download = page.waitForEvent('download');
  await page.getByRole('menuitem', { name: 'Download CSV' }).click();

  const [, ...rows] = (await text(await (await download).createReadStream())).trim().split('\r\n');
  expect(rows.map((row) => row.slice(row.indexOf('"SHOP-1 Release'))).sort()).toEqual([
    expect.stringMatching(/"Approval request.*"Ben Castle","Email","Failed"/),
    expect.stringMatching(/an undelivered request.*"Ada Brook","Email","Failed"/),
  ]);
});
