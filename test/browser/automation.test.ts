import { text } from 'node:stream/consumers';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { EXAMPLES } from '../../static/app/src/settings/web-api/examples';
import { clientWith } from '../support/api-client';
import { PEOPLE, storyOf } from '../support/story';
import { activate, button, pressOn, typeInto } from './keys';
import { addressOf, focusOn, pageForEach, pressKeys } from './page';

const opened = pageForEach();

it('saves the values typed into an Automation action’s form', async () => {
  const { page, sandbox } = opened;
  const address = addressOf('start-approval', sandbox, 'ada');
  await page.goto(address);
  expect(await page.getByLabel('Work item key').inputValue()).toBe('{{issue.key}}');

  const enter = (label: string, value: string) =>
    Promise.all([
      page.waitForResponse((response) => response.request().postDataJSON()?.cmd === 'submit'),
      value === '' ? pressKeys(page, 'Backspace') : typeInto(page.getByLabel(label), value),
    ]);
  await enter('Approval definition', 'Release approval');
  await enter('Request ID', 'a');
  await enter('Request ID', '');
  await focusOn(page.getByLabel('Request ID'));
  await page.goto(address);

  await expect.poll(() => page.getByLabel('Approval definition').inputValue()).toBe('Release approval');
  expect(await page.getByLabel('Request ID').inputValue()).toBe('');
});

it('saves the prefilled form of “Read an approval” without an edit', async () => {
  const { page, sandbox } = opened;
  await page.goto(addressOf('read-approval', sandbox, 'ada'));
  await page.getByRole('button', { name: 'Next', disabled: false }).waitFor();

  const [submission] = await Promise.all([
    page.waitForRequest((request) => request.postDataJSON()?.cmd === 'submit'),
    activate(page, 'Next'),
  ]);

  expect(submission.postDataJSON().data).toEqual({ workItemKey: '{{issue.key}}' });
});

it.each([
  ['start-approval', 'Approval definition'],
  ['cancel-approval', 'Approval ID'],
])('keeps Next disabled in the form of %s until “%s” is entered', async (action, label) => {
  const { page, sandbox } = opened;
  await page.goto(addressOf(action, sandbox, 'ada'), { waitUntil: 'networkidle' });
  expect(await button(page, 'Next').isDisabled()).toBe(true);

  await page.getByLabel(label).fill('x');

  await page.getByRole('button', { name: 'Next', disabled: false }).waitFor();
});

it('creates a token by keyboard, which works for the example requests until it is revoked', async () => {
  const { page, sandbox } = opened;
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/automation`);
  await activate(page, 'Create token');
  await pressOn(page.getByLabel('Name'));
  await page.getByText('Enter a name.').waitFor();
  await pressOn(page.getByLabel('List all approvals'), 'Space');
  await pressOn(page.getByLabel('Start and cancel approvals'), 'Space');
  await typeInto(page.getByLabel('Name'), 'Deploy pipeline');
  await page.keyboard.press('Enter');

  const secret = await page.locator('input[readonly]:focus').inputValue();
  const url = await page.getByLabel('Address', { exact: true }).inputValue();
  const api = clientWith(storyOf(sandbox), { url, secret });
  const outcomes = async () =>
    (await Promise.all(EXAMPLES.map(({ path, write }) => (write ? api.post(path, write.body) : api.get(path))))).map(
      ({ outcome }) => outcome,
    );
  await expect
    .poll(outcomes)
    .toEqual([expect.stringMatching(/^20/), '200', '200', '403 missing-scope', '404 no-assignment']);
  expect(await page.getByRole('row', { name: 'Deploy pipeline' }).textContent()).toContain('In 90 days');

  const [download] = await Promise.all([page.waitForEvent('download'), activate(page, 'Download OpenAPI document')]);
  expect(parse(await text(await download.createReadStream())).servers[0].url).toBe(url);

  await activate(page, 'Revoke Deploy pipeline');
  await activate(page, 'Revoke token');
  await focusOn(button(page, 'Create token'));
  await expect.poll(() => page.getByLabel('Token', { exact: true }).count()).toBe(0);
  expect(new Set(await outcomes())).toEqual(new Set(['401 unauthorized']));
});

it('shows that a former admin’s token is disabled', async () => {
  const { page, sandbox } = opened;
  await storyOf(sandbox).admin('api/add-token', { name: 'Deploy', scopes: ['approvals:read'], days: 90 });
  sandbox.jira.setAdmin(PEOPLE.ben.accountId, true);
  sandbox.jira.setAdmin(PEOPLE.ada.accountId, false);

  await page.goto(addressOf('settings', sandbox, 'ben'));
  await page.getByRole('tab', { name: 'Health' }).click();
  await page.getByText('The API token “Deploy” has stopped').waitFor();
  await page.getByRole('tab', { name: 'API and webhooks' }).click();

  await page.getByRole('row', { name: 'Deploy' }).getByText('Stopped').waitFor();
});
