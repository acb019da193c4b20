import { expect, it } from 'vitest';
import { accepted, PEOPLE, SHOP_2, step, storyOf } from '../support/story';
import { seriousFaults } from './axe';
import { addressOf, choose, pageForEach, press } from './page';

const opened = pageForEach();

it('previews a replacement, refuses to replace a person with themselves, and applies only the selected changes', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  const definition = await story.define('Sign-off', [step(['ben'])]);
  await story.start('Sign-off');
  await story.start('Sign-off', { by: 'cleo', place: SHOP_2 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/people/${encodeURIComponent(PEOPLE.ben.accountId)}`);
  await press(page, 'Replace everywhere with…');
  const dialog = page.getByRole('dialog');

  await choose(page, 'Replace with', 'Ben Castle');
  await dialog.getByText('Choose someone other than the person you’re replacing.').waitFor();
  // A second click in the same place could be ignored as a double click.
  await page.getByRole('combobox', { name: 'Replace with' }).fill('Cleo Dale');
  await page.getByRole('option', { name: 'Cleo Dale' }).waitFor();
  await page.keyboard.press('Enter');
  await dialog.getByText('As the requester, Cleo can’t approve SHOP-2').waitFor();
  expect(await seriousFaults(page)).toEqual([]);

  await dialog.getByRole('checkbox', { name: /definition/ }).press('Space');
  await dialog.getByRole('button', { name: 'Replace in 1 place' }).waitFor();
  await choose(page, 'Approver for SHOP-2', 'Dev Ellis');
  await press(page, 'Replace in 2 places');
  await dialog.getByText('Enter a reason.').waitFor();
  await page.keyboard.type('Moves to another team');
  await page.keyboard.press('Enter');

  await page.getByText('Replaced Ben in 2 places').waitFor();
  await page.getByRole('heading', { name: 'Waiting for Ben' }).waitFor({ state: 'hidden' });
  expect([(await story.inbox('cleo')).length, (await story.inbox('dev')).length]).toEqual([1, 1]);
  expect(story.stored('definition').find(({ key }) => key === definition)?.value.version).toBe(1);
  await press(page, 'Dismiss');
  await page.getByText('Replaced Ben in 2 places').waitFor({ state: 'hidden' });
});

it('passes on only the checked skills of a leaver, and names the leaver in the panel', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  const { ada, ben, dev } = PEOPLE;
  const people = [{ id: ben.accountId, skills: ['German', 'payments'] }];
  accepted(await story.admin('pools/save', { pool: { name: 'Platform', lead: ada.accountId, people } }));
  await story.start('Release approval');
  sandbox.jira.setActive(ben.accountId, false);
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/people/${encodeURIComponent(ben.accountId)}`);
  await press(page, 'Replace everywhere with…');
  await choose(page, 'Replace with', 'Dev Ellis');

  const skills = page.getByRole('group', { name: 'Which of Ben’s skills in Platform does Dev have?' });
  await skills.getByLabel('payments').press('Space');
  await page.getByRole('button', { name: /^Replace in/ }).press('Enter');
  await page.getByText(/^Replaced Ben in/).waitFor();

  const pools = story.stored('pool').flatMap(({ value }) => Object(value.data).pool ?? []);
  expect(pools).toMatchObject([{ people: [{ id: dev.accountId, skills: ['payments'] }] }]);
  await page.goto(addressOf('approval-context', sandbox, 'ada', { issueKey: 'SHOP-1' }));
  await page.getByText('In place of Ben Castle, who left').waitFor();
  expect(await page.getByText('Account deactivated').count()).toBe(0);
});

it('says in the preview that the successor becomes the requester', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  await story.define('Sign-off', [step(['dev'])]);
  await story.start('Sign-off', { by: 'ben' });
  await story.settle(1);
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/people/${encodeURIComponent(PEOPLE.ben.accountId)}`);
  await press(page, 'Replace everywhere with…');

  await choose(page, 'Replace with', 'Cleo Dale');

  await page.getByText(/Cleo becomes the requester of SHOP-1\..*still name Ben as the first requester/).waitFor();
});
