import { expect, it } from 'vitest';
import { withAuthor } from '../../sandbox/world/author';
import { accountId, defaultWorld } from '../../sandbox/world/world';
import { openSandbox } from '../support/open-sandbox';
import { RETURN_POLICY, storyOf, TEAM } from '../support/story';
import { seriousFaults } from './axe';
import { choose, openInConfluence, pageForEach, press } from './page';

const opened = pageForEach({
  testControls: true,
  path: '/',
  open: () => openSandbox({ world: withAuthor(defaultWorld), clock: 'running', port: 0 }),
});

it('lets a person without Jira link Slack, decide, and name a delegate, with no request to Jira', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  const asks = { type: 'user', people: [accountId('hana')] };
  await story.define('Sign-off', [{ name: 'Review', asks, quorum: { type: 'all' } }], { terms: { undoMinutes: 5 } });
  await story.start('Sign-off', { place: RETURN_POLICY });
  const [{ id: channel = '' } = {}] = sandbox.slack.open({ team: TEAM, user: 'U0HANA001' }).conversations;
  await sandbox.slack.command({ team: TEAM, channel, user: 'U0HANA001', command: '/baton', text: 'link' });

  await page.getByLabel('You are').selectOption({ label: 'Hana Ito (no Jira)' });
  await page.getByText('You don’t have access to Jira on this site.').waitFor();
  const products = new Set<string>();
  page.on('request', (request) => {
    const { cmd, data } = request.postDataJSON() ?? {};
    if (cmd === 'fetchProduct') products.add(data.product);
  });
  await page.getByRole('button', { name: 'Show everyone' }).click();
  await page.getByRole('link', { name: 'Link your Atlassian account' }).click();
  const app = page.frameLocator('iframe[title="Baton in Confluence"]');
  await press(app, 'Continue');
  await press(app, 'Link account');
  await app.getByRole('button', { name: 'Remove link' }).waitFor();

  const links = app.getByRole('navigation', { name: 'Baton' }).getByRole('link');
  expect(await links.allTextContents()).toEqual(['My work', 'All approvals', 'My settings']);
  await links.first().press('Enter');
  await app.getByText('Requested by Ada Brook').waitFor();
  expect(await app.getByRole('radio', { name: 'Assignments' }).count()).toBe(0);
  await press(app, 'Approve Return policy');
  await press(app, 'Undo');
  await app.getByRole('button', { name: 'Approve Return policy' }).waitFor();

  await press(app, 'Set as away');
  await choose(app, 'Delegate for approvals', 'Ben Castle');
  await press(app, 'Save');
  await app.getByRole('heading', { name: 'Ben Castle can decide for you' }).waitFor();
  expect(await links.last().getAttribute('aria-current')).toBe('page');
  expect([...products]).toEqual(['confluence']);

  await openInConfluence(opened, 'wiki-approvals', 'hana', { route: 'settings' });
  await page.getByRole('heading', { name: 'My settings', level: 1 }).waitFor();
  await page.getByRole('button', { name: 'Remove link' }).waitFor();
  expect(await seriousFaults(page)).toEqual([]);
});
