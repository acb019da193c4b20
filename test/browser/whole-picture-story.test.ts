import { expect, it } from 'vitest';
import { createSandbox } from '../../sandbox/sandbox';
import { companyWorld } from '../../sandbox/world/service-desk';
import { choose, pageForEach, press } from './page';

const opened = pageForEach({
  path: '/',
  open: () => createSandbox({ world: companyWorld, clock: 'running', port: 0, log: () => undefined }),
});

/** The past is played by the first click, while the other test files keep the machine busy. */
const PAST_TIMEOUT_MS = 80_000;

it('plays “The whole picture”, from a company with no history to Tom’s takeover', async () => {
  const { page } = opened;
  const stories = page.getByRole('region', { name: 'Stories' });
  const baton = page.frameLocator('.jira iframe');
  await stories.getByRole('tab', { name: 'The whole picture' }).click();
  expect(await stories.getByRole('tab').count()).toBe(4);

  await press(page, 'Start over with a past');
  await baton.getByText('Toner for the label printers').waitFor({ timeout: PAST_TIMEOUT_MS });
  await press(page, 'Show the answer');
  await baton.getByText('Toner for the label printers').waitFor({ state: 'detached' });
  await baton.getByRole('row', { name: /Trade fair booth.*Dev Ellis.*Overdue/ }).waitFor();
  await press(page, 'Open Where time goes');
  await baton.getByText('Budget request waits longest at Finance').waitFor();
  // Ada has an open request, but it is from the past.
  expect(await page.getByRole('region', { name: 'Slack of Ada Brook' }).count()).toBe(0);

  await press(page, 'Open Lena’s page');
  await baton.getByText('3 approvals are stuck').waitFor();
  await press(baton, 'Replace everywhere with…');
  await choose(baton, 'Replace with', 'Tom Okafor');
  await baton.getByText(/^Tom takes over in all/).waitFor();
  await baton.getByRole('button', { name: /^Replace in/ }).click();
  await baton.getByText('3 approvals are stuck').waitFor({ state: 'detached' });
  await press(page, 'Skip ahead');
  await page.getByText('That is the whole story.').waitFor();

  await page.getByRole('tab', { name: 'Work item' }).click();
  expect(await page.getByRole('navigation', { name: 'Work items' }).getByRole('link').count()).toBe(3);
  await page.getByLabel('Earlier work items').selectOption('FIN-1');
  await page.getByRole('heading', { name: 'Packing tape for the spring' }).waitFor();
});
