import { expect, it } from 'vitest';
import { PEOPLE } from '../support/story';
import { openWorkStory, type WorkStory } from '../support/work-story';
import { activate, button, pressOn } from './keys';
import { addressOf, focusOn, pageForEach } from './page';

let story: WorkStory;
const opened = pageForEach({
  async open() {
    story = await openWorkStory({ options: { port: 0 } });
    return story.sandbox;
  },
});

it('starts a comparison with Jira by keyboard, and lists the restored property', async () => {
  const { page, sandbox } = opened;
  await story.report();
  await story.settle(5);
  const property = (): unknown => sandbox.jira.workItem('SHOP-3')?.properties['baton-assignment'];
  const before = property();
  const url = `${sandbox.world.site.url}/rest/api/3/issue/SHOP-3/properties/baton-assignment`;
  const change = new Request(url, { method: 'PUT', body: JSON.stringify({ state: 'closed' }) });
  await sandbox.jira.fetch(change, { type: 'user', accountId: PEOPLE.ada.accountId });
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/health`);
  await pressOn(page.locator('summary', { hasText: 'Details' }));
  await page.getByText('No differences since').waitFor();

  await activate(page, 'Compare now');
  await page.getByText('Comparing open assignments').waitFor();
  await story.settle(2);

  await page.getByRole('row', { name: /The values for JQL were changed 1 .* SHOP-3/ }).waitFor();
  await focusOn(button(page, 'Compare now'));
  expect(property()).toEqual(before);

  await activate(page, 'Timeline of SHOP-3');
  await page.getByRole('article').getByText('Repair', { exact: true }).waitFor();
});

it('says that a comparison is on hold while the hourly API limit is nearly used up', async () => {
  const { page, sandbox } = opened;
  sandbox.quota.leave(1_000);
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/health`);

  await pressOn(page.locator('summary', { hasText: 'Details' }));
  await activate(page, 'Compare now');

  await page.getByText(/The comparison is waiting .* It continues shortly after \d/).waitFor();
});
