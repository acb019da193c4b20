import { expect, it } from 'vitest';
import { seriousFaults } from './axe';
import { pageForEach } from './page';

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
