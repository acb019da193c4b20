import { expect, it } from 'vitest';
import { storyOf } from '../support/story';
import { addressOf, pageForEach } from './page';

const opened = pageForEach({ path: '/mail' });

it('decides only what a double-click hit, keeps it in its place, and undoes it', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  for (const name of ['Release approval', 'Purchase']) await story.start(name);
  await page.goto(addressOf('my-approvals', sandbox, 'ben'));
  const cards = page.getByRole('region', { name: 'Waiting for you' }).getByRole('article');
  const approve = cards.getByRole('button', { name: 'Approve', exact: true });
  await approve.nth(1).waitFor();
  const [first] = await cards.all();

  await approve.first().dblclick({ delay: 150 });
  await first?.getByText('You approved').waitFor();
  expect(await approve.count()).toBe(1);
  expect(await page.evaluate('document.activeElement.tagName')).toBe('ARTICLE');
  await first?.getByRole('button', { name: 'Undo' }).click();
  await approve.nth(1).waitFor();
  await approve.first().click();
  await first?.getByText('You approved').waitFor();
  await page.getByRole('button', { name: 'Refresh' }).click();

  await expect.poll(() => cards.count()).toBe(1);
  expect(await story.inbox('ben')).toHaveLength(1);
});

it('saves an absence without a delegate', async () => {
  const { page, sandbox } = opened;
  await page.goto(addressOf('my-approvals', sandbox, 'ben'));

  await page.getByRole('button', { name: 'Set away' }).click();
  await page.getByRole('heading', { name: 'Away, no delegate' }).waitFor();

  expect(await storyOf(sandbox).own('delegations/list', 'ben')).toMatchObject({ value: [{ to: [] }] });
});

it('links a Slack account from the answer to /baton link, without typing the code', async () => {
  const { page, sandbox } = opened;
  await storyOf(sandbox).command('ada', 'link');
  await page.goto(sandbox.url ?? '');

  await page.getByRole('link', { name: 'Link your Atlassian account' }).click();
  const app = page.frameLocator('iframe[src*="my-approvals"]');
  await app.getByRole('button', { name: 'Continue' }).click();
  await app.getByRole('button', { name: 'Yes, link this Slack account' }).press('Enter');

  await app.getByRole('button', { name: 'Remove the link' }).waitFor();
});
