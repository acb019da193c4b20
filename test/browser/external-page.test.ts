import { expect, it } from 'vitest';
import { PEOPLE, storyOf } from '../support/story';
import { activate, tabTo } from './keys';
import { addressOf, pageForEach, press } from './page';

const opened = pageForEach({ allowed: /status of 422/ });

it('lets an external approver ask a question, read the answer sent from the panel, and decide, by keyboard alone', async () => {
  const { page, sandbox } = opened;
  async function followEmail(subject: string): Promise<void> {
    const link = (): string | undefined =>
      sandbox.mail
        .all()
        .find((each) => each.subject.startsWith(subject))
        ?.text.match(/http\S+\/public\/\S+/)?.[0];
    await expect.poll(link, { timeout: 20_000 }).toBeDefined();
    await page.goto(link() ?? '');
  }
  await storyOf(sandbox).start('Supplier contract');

  await followEmail('Lighthouse requests your approval');
  await page.getByText('Ada Brook from Lighthouse needs your approval.').waitFor();
  const version = String(await page.getByRole('definition').last().textContent());
  await tabTo(page.locator('summary'));
  await page.keyboard.press('Enter');
  await page.keyboard.press('Tab');
  await page.keyboard.type('Is <b>VAT</b> included?');
  await activate(page, 'Send question');
  await page.getByText('Your question is on its way to Ada Brook.').waitFor();

  await page.goto(addressOf('approval-panel', sandbox, 'ada', { issueKey: 'SHOP-1' }));
  await page.getByText('Is <b>VAT</b> included?').waitFor();
  await tabTo(page.getByLabel('Your answer'));
  await page.keyboard.type('No, it comes on top.');
  await activate(page, 'Send answer');

  await followEmail('Question answered');
  await page.getByText('No, it comes on top.').waitFor();
  await activate(page, 'Reject');
  await page.getByText('Enter a comment').waitFor();
  await page.locator('#comment:focus').pressSequentially('Too expensive.');
  await activate(page, 'Reject');

  await page.getByRole('heading', { name: 'Decision saved' }).waitFor();
  await page.getByText(version).waitFor();
});

it('asks an external approver to confirm their approval after an edit', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  await story.start('Supplier contract');
  await story.editItem('SHOP-1', PEOPLE.ada.accountId, { summary: 'Twice the price' });
  const mail = sandbox.mail.all().findLast(({ to }) => to.accountId === undefined);
  await page.goto(mail?.text.match(/http\S+\/public\/\S+/)?.[0] ?? '');
  // She opens her link for the first time, so the earlier text stays hidden.
  await page.getByText('Changed since you were asked: this page shows the current version.').waitFor();
  expect(await page.getByRole('heading', { name: 'Changed since' }).count()).toBe(0);

  await press(page, 'Approve');
  const dialog = page.getByRole('dialog', { name: 'Approve the changed version?' });
  await dialog.getByRole('button', { name: 'Approve' }).click();

  await page.getByRole('heading', { name: 'Decision saved' }).waitFor();
});
