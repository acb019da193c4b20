import { expect, it } from 'vitest';
import { PEOPLE, RETURN_POLICY, step, storyOf } from '../support/story';
import { seriousFaults } from './axe';
import { addressOf, pageForEach } from './page';

const opened = pageForEach({ testControls: true, path: '/' });

const slackOf = (name: string) => opened.page.getByRole('region', { name: `Slack of ${name}` });

it('requests approval from Slack, and keeps the input when the first attempt is refused', async () => {
  const ada = slackOf('Ada Brook');
  await opened.page.getByRole('button', { name: 'Show everyone' }).click();
  const entry = ada.getByRole('textbox', { name: /^Message to/ });
  await entry.fill(`/baton request ${opened.sandbox.url}/#page-50001`);
  await entry.press('Enter');
  const form = ada.getByRole('dialog', { name: 'Request approval' });
  const approvers = form.getByRole('combobox', { name: 'Approvers' });
  const submit = form.getByRole('button', { name: 'Request approval' });

  await form.getByRole('textbox', { name: 'Note' }).fill('Legal has read it.');
  await form.getByRole('radio', { name: 'Use a definition' }).check();
  await form.getByRole('combobox', { name: 'Definition' }).waitFor();
  await form.getByRole('radio', { name: 'Ask people' }).check();
  for (const label of ['Ada Brook', 'Ben Castle', 'Cleo Dale']) await approvers.selectOption({ label });
  await submit.click();
  await form.getByText('You can’t approve your own request.').waitFor();
  expect(await seriousFaults(opened.page)).toEqual([]);

  await form.getByRole('button', { name: 'Remove Ada Brook' }).click();
  await submit.click();

  await form.getByText('Baton is asking Ben Castle and Cleo Dale').waitFor();
  await slackOf('Ben Castle').getByText('Legal has read it.').waitFor();
});

it('keeps a changed page out of Slack with Titles only, where it can still be approved', async () => {
  const { page, sandbox } = opened;
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/slack`);
  const story = storyOf(sandbox);
  await page.getByLabel('Titles only').check();
  await page.getByText('Slack still gets titles, notes, comments').waitFor();
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await page.getByText('Message settings saved').waitFor();

  await story.define('Policy', [step(['ben'])], { terms: { changes: { onChange: 'tell' } } });
  await story.start('Policy', { place: RETURN_POLICY });
  await story.editPage(RETURN_POLICY.id, PEOPLE.ada.accountId, { text: 'We take back a pangolin.' });
  await page.goto(sandbox.url ?? '');
  await page.getByRole('button', { name: 'Show everyone' }).click();
  const ben = slackOf('Ben Castle');
  await ben.getByText('The text changed.').first().waitFor();
  expect(await ben.textContent()).not.toMatch(/pangolin|Read (page|changes)/);
  await ben.getByRole('button', { name: 'Approve', exact: true }).click();
  await ben
    .getByRole('dialog', { name: 'Approve the changed version?' })
    .getByRole('button', { name: 'Approve' })
    .click();
  await ben.getByText('Approved: Return policy').waitFor();
});
