import { expect, it } from 'vitest';
import { PEOPLE, step, storyOf } from '../support/story';
import { seriousFaults } from './axe';
import { activate, pressOn } from './keys';
import { addressOf, choose, pageForEach, press } from './page';

const opened = pageForEach();

it('finds a deactivated person, reassigns their approval, and names a delegate for the successor', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  await story.define('Launch', [step(['dev'])]);
  await story.start('Launch');
  sandbox.jira.setActive(PEOPLE.dev.accountId, false);

  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/people`);
  const active = page.getByRole('link', { name: 'Cleo Dale' });
  await active.waitFor();
  await pressOn(page.getByLabel('Deactivated'), 'Space');
  await active.waitFor({ state: 'detached' });
  await pressOn(page.getByRole('link', { name: 'Dev Ellis' }));
  await page.getByText('1 approval is stuck until someone replaces Dev.').waitFor();
  expect(await seriousFaults(page)).toEqual([]);

  await pressOn(page.getByRole('button', { name: /^Reassign SHOP-1/ }));
  await choose(page, 'New approver', 'Cleo');
  await press(page, 'Reassign');
  await page.getByRole('region', { name: 'Waiting for Dev' }).waitFor({ state: 'detached' });

  await pressOn(page.getByRole('link', { name: 'People' }));
  await pressOn(active);
  await page.getByRole('region', { name: 'Waiting for Cleo' }).getByText('SHOP-1').waitFor();
  await pressOn(page.locator('summary', { hasText: 'Absence and delegates' }));
  await activate(page, 'Set absence or delegate…');
  await page.getByLabel('Last day').fill(new Date(Date.now() + 30 * 86_400_000).toISOString().slice(0, 10));
  await choose(page, 'Delegate for approvals', 'Ben');
  await press(page, 'Save');
  await page.getByText('Entered by Ada').waitFor();
});
