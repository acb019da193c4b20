import { expect, it } from 'vitest';
import { PEOPLE, SHOP_2, step, storyOf } from '../support/story';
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
