import { expect, it } from 'vitest';
import { accepted, PEOPLE, step, storyOf } from '../support/story';
import { seriousFaults } from './axe';
import { activate, pressOn } from './keys';
import { addressOf, choose, dialogOn, pageForEach, press } from './page';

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

it('tells the requester of a stuck approval whom to ask, and lets that admin repair it in My work', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  await story.define('Launch', [step(['ben']), step(['dev'], { name: 'Finance' })]);
  await story.start('Launch', { by: 'cleo' });
  sandbox.jira.setActive(PEOPLE.dev.accountId, false);
  await story.decide('ben', 'approve');
  await story.settle(10);
  const row = page.getByRole('listitem', { name: 'SHOP-1' });

  await page.goto(addressOf('my-approvals', sandbox, 'cleo'));
  await row.getByText('Ask Ada Brook, who owns the definition').waitFor();
  await pressOn(row.locator('[data-title]'));
  await row.getByRole('button', { name: 'History' }).waitFor();
  expect(await row.getByText(/deactivated|active account|No longer asked/).count()).toBe(1);
  expect(await row.getByRole('button', { name: /Restart|Show options/ }).count()).toBe(0);

  await page.goto(addressOf('approval-context', sandbox, 'cleo', { issueKey: 'SHOP-1' }));
  await page.getByText('Ask Ada Brook, who owns the definition').waitFor();
  await page.goto(addressOf('approval-context', sandbox, 'ada', { issueKey: 'SHOP-1' }));
  await page.getByRole('button', { name: 'Add an approver' }).waitFor();

  await page.goto(addressOf('my-approvals', sandbox, 'ada'));
  await row.getByText('Stuck Dev Ellis is deactivated · Launch').waitFor();
  const remedy = row.getByText('You can add an approver');
  expect(await remedy.count()).toBe(0);
  await pressOn(row.locator('[data-title]'));
  await remedy.waitFor();
  await press(page, 'Add an approver SHOP-1');
  await choose(dialogOn(page), 'New approver', 'Ada');
  await dialogOn(page).getByLabel('Reason').fill('Dev has left.');
  await press(dialogOn(page), 'Add an approver');
  await expect.poll(() => story.inbox('cleo')).toEqual([]);
  await row.getByText('Stuck', { exact: true }).waitFor({ state: 'detached' });
});

it('lets the requester restart in My work if a rejection has left the step stuck', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  await story.define('Launch', [step(['ben', 'dev'], { quorum: { type: 'all', fail: 2 } })]);
  await story.start('Launch', { by: 'cleo' });
  await story.decide('ben', 'reject', { comment: 'Too early.' });
  await story.decide('dev', 'approve');

  await page.goto(addressOf('my-approvals', sandbox, 'cleo'));
  await press(page, 'Restart SHOP-1');
  await pressOn(dialogOn(page).getByRole('button', { name: /^Restart/ }));
  await page.getByText('You requested it again').waitFor();
});

it('leads the stand-in of a requester who has left from My work to the replacement', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  await story.define('Launch', [step(['ben'], { allow: { requestChanges: true, abstain: false } })]);
  await story.start('Launch', { by: 'cleo' });
  sandbox.jira.setActive(PEOPLE.cleo.accountId, false);
  await story.decide('ben', 'request-changes', { comment: 'Name the date.' });
  await story.hours(25);

  await page.goto(addressOf('my-approvals', sandbox, 'ada'));
  await page.getByText('You can name someone else').waitFor();
  const link = page.getByRole('link', { name: 'Replace Cleo Dale' });
  expect(await link.getAttribute('href')).toMatch(/people\/.*cleo.*\/replace$/);
});

it('says whose Slack user it is, and links it to someone else only after a confirmation', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  const { ben, dev } = PEOPLE;
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/people/${encodeURIComponent(dev.accountId)}/slack`);
  await page.getByRole('button', { name: /^Link/ }).press('Enter');
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('textbox').fill(ben.slack);

  await press(page, 'Link account');
  await dialog.getByText('This Slack user is Ben Castle’s').waitFor();
  expect(story.stored('link')).toEqual([]);

  await press(page, 'Link anyway');
  await page.getByText('Account linked').waitFor();
  expect(accepted(await story.admin('person/get', { accountId: dev.accountId })).slack.state).toBe('linked');
});

it('says that erasing the address of a deactivated colleague doesn’t erase her, and so does her page', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  const { accountId } = PEOPLE.cleo;
  const people = `${addressOf('administration', sandbox, 'ada')}#/people`;
  await story.define('Launch', [step(['cleo'])]);
  await story.start('Launch');
  await story.decide('cleo', 'approve');
  sandbox.jira.setActive(accountId, false);
  await page.goto(people);
  await page.locator('summary', { hasText: 'Erase an approver without an account' }).press('Enter');
  await page.getByLabel('Email address').fill('cleo@lighthouse.example');

  await press(page, 'Show what it affects');

  const dialog = page.getByRole('dialog');
  await dialog.getByText('This won’t erase Cleo Dale').waitFor();
  expect(await dialog.textContent()).not.toContain('Former user');
  await press(page, 'Cancel');
  await page.goto(`${people}/${encodeURIComponent(accountId)}`);
  await page.getByText('To erase them, have the account closed.').waitFor();
});
