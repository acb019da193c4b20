import { expect, it } from 'vitest';
import { chooseDefinition, dialogOn, openChapter, pageForEach } from './page';

const opened = pageForEach({ testControls: true, path: '/' });

const panel = () => opened.page.frameLocator('iframe[title="Approvals"]');

it('shows that an approver was asked by email, and fits the request dialog on a laptop screen', async () => {
  const { page, sandbox } = opened;
  await page.setViewportSize({ width: 1440, height: 900 });
  await page.getByRole('link', { name: 'SHOP-2' }).click();

  await panel().getByRole('button', { name: 'Request approval' }).click();
  const dialog = dialogOn(page);
  await chooseDefinition(dialog, 'Purchase');
  await dialog.getByText('Dev Ellis').waitFor();
  const start = dialog.getByRole('button', { name: 'Request approval' });
  const box = await start.boundingBox();
  expect((box?.y ?? 900) + (box?.height ?? 0)).toBeLessThan(900);
  await start.click();

  await panel().getByText('Asked by email', { exact: true }).first().waitFor();
  expect(sandbox.mail.all().map(({ to }) => to.name)).toEqual(['Dev Ellis']);
});

it('lets a person delegate until the end of the day', async () => {
  const { page, sandbox } = opened;
  sandbox.clock.advance(3 * 86_400_000);
  await page.getByLabel('You are').selectOption({ label: 'Ben Castle' });
  await page.getByRole('tab', { name: 'Baton', exact: true }).click();
  const mine = page.frameLocator('iframe[title="Baton in Jira"]');

  await mine.getByRole('button', { name: 'Set as away' }).click();
  await mine.getByLabel('Delegate for approvals').fill('Ada');
  await mine.getByRole('option', { name: 'Ada Brook' }).click();
  await mine.getByRole('button', { name: 'End of today' }).click();
  await mine.getByRole('button', { name: 'Save' }).click();

  await mine.getByText('Active', { exact: true }).waitFor();
});

it('asks for confirmation before starting over', async () => {
  const { page, sandbox } = opened;
  sandbox.clock.advance(3_600_000);
  const before = sandbox.clock.now();
  await openChapter(page, 'A supplier');

  await page.getByRole('button', { name: 'Start over…' }).click();
  await page.getByText('What you did in all chapters is lost.', { exact: false }).waitFor();
  expect(sandbox.clock.now()).toBeGreaterThanOrEqual(before);
  await page.getByRole('button', { name: 'Start over', exact: true }).click();

  await page.getByRole('tab', { name: 'Approve a release', selected: true }).waitFor();
  expect(sandbox.clock.now()).toBeLessThan(before);
});
