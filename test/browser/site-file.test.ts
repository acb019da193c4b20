import { expect, it } from 'vitest';
import { routingWorld } from '../../sandbox/world/checkout';
import { accepted, openStory, PEOPLE, storyOf } from '../support/story';
import { activate, tabTo } from './keys';
import { addressOf, pageForEach } from './page';

const opened = pageForEach({
  open: async () => (await openStory({ world: routingWorld, clock: 'running', port: 0 })).sandbox,
});

it('exports a site and imports the file into a new one by keyboard, replacing a missing person', async () => {
  const { page, sandbox } = opened;
  accepted(await storyOf(sandbox).admin('retention/save', { days: 10 }));
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/changes/general`);
  const [download] = await Promise.all([page.waitForEvent('download'), activate(page, 'Export setup')]);
  const buffer = Buffer.concat(await (await download.createReadStream()).toArray());
  await sandbox.reinstall();
  sandbox.jira.setActive(PEOPLE.dev.accountId, false);
  await page.reload();
  const retention = page.locator('section', { has: page.getByRole('heading', { name: 'Retention' }) }).last();
  await retention.getByText('30 days').waitFor();

  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), activate(page, 'Import a file')]);
  await chooser.setFiles({ name: download.suggestedFilename(), mimeType: 'application/json', buffer });
  await page.getByText('Nothing changes until you import. 1 item can’t be imported yet.').waitFor();
  await page.getByRole('row', { name: /Purchase.*Dev Ellis has no active account/ }).waitFor();
  await tabTo(page.getByRole('checkbox', { name: 'Release date' }));
  await page.keyboard.press('Space');
  await tabTo(page.getByRole('combobox', { name: 'Instead of Dev Ellis' }));
  await page.keyboard.type('Cleo');
  await expect.poll(() => page.getByRole('option').allTextContents(), { timeout: 20_000 }).toEqual(['Cleo Dale']);
  await page.keyboard.press('Enter');
  await page.getByText(/until you import\.$/).waitFor();
  await page.getByRole('row', { name: /Purchase.*Cleo Dale replaces Dev Ellis/ }).waitFor();
  await page.getByRole('row', { name: /SHOP.*Turns on/ }).waitFor();
  await page.getByText('This import turns on deleting notifications after 10 days').waitFor();
  await activate(page, 'Import 9 items');

  await page.getByText('Imported 9 items.').waitFor();
  await retention.getByText('10 days').waitFor();
  const story = storyOf(sandbox);
  expect(accepted(await story.admin('definitions/list')).map(({ name }) => name)).not.toContain('Release date');
  const { steps } = await story.start('Purchase');
  expect(steps[0]?.approvers.map(({ id }) => id)).toEqual([PEOPLE.ben.accountId, PEOPLE.cleo.accountId]);
});
