import { expect, it } from 'vitest';
import { fakeSandbox, MANIFEST } from '../sandbox/forge/fake-app';
import { PEOPLE, TEAM } from '../support/story';
import { pageForEach } from './page';

const KEYS = ['slack-interactions', 'slack-events', 'slack-commands', 'slack-options', 'slack-oauth'];
const TRIGGERS = KEYS.map((key) => `    - { key: ${key}, function: hook, response: { type: dynamic } }\n`).join('');
const manifest = MANIFEST.replace('  webtrigger:\n', `  webtrigger:\n${TRIGGERS}`);
const BEN = PEOPLE.ben.slack;

/** The request bodies that the app received in this test. */
let bodies: string[] = [];

const opened = pageForEach({
  testControls: true,
  // The app of this test has no pages of its own.
  allowed: /^Failed to load resource/,
  open() {
    bodies = [];
    const hook = async ({ body }: { body: string }) => {
      bodies.push(body);
      if (body.includes('command=')) return { statusCode: 200, body: 'Nothing waits for you' };
      const isSuggestion = body.includes('block_suggestion');
      return { statusCode: 200, body: isSuggestion ? JSON.stringify({ options: [option('SHOP-1')] }) : '' };
    };
    return fakeSandbox({ hook }, { manifest, clock: 'running', port: 0 });
  },
});

const slackOf = (name: string) => opened.page.getByRole('region', { name: `Slack of ${name}` });
const payloads = (type: string) =>
  bodies
    .filter((body) => body.startsWith('payload='))
    .map((body) => JSON.parse(new URLSearchParams(body).get('payload') ?? 'null'))
    .filter((payload) => payload.type === type);

async function callSlack(method: string, args: object): Promise<{ channel: string; ts: string }> {
  const headers = { authorization: 'Bearer xoxb-sandbox-lighthouse', 'content-type': 'application/json' };
  const init = { method: 'POST', headers, body: JSON.stringify(args) };
  const response = await opened.sandbox.slack.fetch(new Request(`https://slack.com/api/${method}`, init));
  return JSON.parse(await response.text());
}

const plain = (text: string) => ({ type: 'plain_text', text });
const option = (value: string) => ({ text: plain(value), value });
const button = { type: 'button', action_id: 'vote', text: plain('Vote'), value: 'token-1' };
const row = { type: 'actions', block_id: 'row', elements: [button] };
const input = (name: string, element: object) => ({
  type: 'input',
  block_id: name.toLowerCase(),
  label: plain(name),
  element: { action_id: 'it', ...element },
});
const confirm = { title: plain('Sure?'), text: plain('It counts.'), confirm: plain('Yes'), deny: plain('No') };
const form = {
  type: 'modal',
  title: plain('Delegate'),
  submit: plain('Save'),
  blocks: [
    input('Why', { type: 'plain_text_input', multiline: true }),
    input('How', { type: 'radio_buttons', options: [option('quick'), option('thorough')] }),
    input('What', { type: 'checkboxes', options: [option('a'), option('b')] }),
    input('Where', { type: 'static_select', options: [option('here'), option('there')] }),
    input('Who', { type: 'users_select' }),
    input('Day', { type: 'datepicker' }),
    input('Time', { type: 'timepicker' }),
    input('Item', { type: 'external_select' }),
    { ...row, elements: [{ ...button, confirm }] },
  ],
};

it('confirms a button in a modal, and submits every kind of input once all are filled in', async () => {
  const { page, sandbox } = opened;
  const { channel, ts } = await callSlack('chat.postMessage', { channel: BEN, text: 'Vote?', blocks: [row] });
  const { body } = sandbox.slack.requestOfClick({ team: TEAM, channel, ts, user: BEN, actionId: 'vote' });
  const { trigger_id } = JSON.parse(new URLSearchParams(body).get('payload') ?? '');
  await callSlack('views.open', { trigger_id, view: form });
  await page.goto(sandbox.url ?? '');
  const dialog = slackOf('Ben Castle').getByRole('dialog', { name: 'Delegate' });

  await dialog.getByRole('button', { name: 'Save' }).click();
  await dialog.getByText('Please complete this required field.').first().waitFor();
  expect(bodies).toEqual([]);
  await dialog.getByRole('button', { name: 'Vote' }).click();
  await page.keyboard.press('Escape');
  await dialog.getByRole('button', { name: 'Vote' }).click();
  await dialog.getByRole('button', { name: 'Yes' }).click();
  await expect.poll(() => payloads('block_actions')).toHaveLength(1);
  await dialog.getByLabel('Why').fill('On holiday');
  await dialog.getByLabel('thorough').check();
  await dialog.getByLabel('a', { exact: true }).check();
  await dialog.getByLabel('b', { exact: true }).check();
  await dialog.getByLabel('Where').selectOption('there');
  await dialog.getByLabel('Who').selectOption('Cleo Dale');
  await dialog.getByLabel('Day').fill('2026-12-24');
  await dialog.getByLabel('Time').fill('09:30');
  await dialog.getByLabel('Search Item').fill('SHOP');
  await dialog.getByLabel('Search Item').press('Enter');
  await dialog.getByLabel('Item', { exact: true }).selectOption('SHOP-1');
  await dialog.getByRole('button', { name: 'Save' }).click();
  await dialog.waitFor({ state: 'detached' });

  expect(payloads('view_submission')[0].view.state.values).toEqual({
    why: { it: { type: 'plain_text_input', value: 'On holiday' } },
    how: { it: { type: 'radio_buttons', selected_option: option('thorough') } },
    what: { it: { type: 'checkboxes', selected_options: [option('a'), option('b')] } },
    where: { it: { type: 'static_select', selected_option: option('there') } },
    who: { it: { type: 'users_select', selected_user: PEOPLE.cleo.slack } },
    day: { it: { type: 'datepicker', selected_date: '2026-12-24' } },
    time: { it: { type: 'timepicker', selected_time: '09:30' } },
    item: { it: { type: 'external_select', selected_option: option('SHOP-1') } },
  });
});

it('sends slash commands and App Home clicks, and shows a command’s reply only to its sender', async () => {
  const { page, sandbox } = opened;
  await callSlack('views.publish', { user_id: BEN, view: { type: 'home', blocks: [row] } });
  await page.goto(sandbox.url ?? '');
  const ben = slackOf('Ben Castle');

  await ben.getByRole('button', { name: '# releases', exact: true }).click();
  await ben.getByLabel('Message to #releases').fill('/baton list open');
  await ben.getByRole('button', { name: 'Send' }).click();
  await ben.getByText('Nothing waits for you').waitFor();
  expect(await ben.getByText('Only visible to you').count()).toBe(1);
  expect(await slackOf('Cleo Dale').getByText('Nothing waits for you').count()).toBe(0);
  expect(new URLSearchParams(bodies[0]).get('text')).toBe('list open');

  await ben.getByRole('button', { name: 'Home of Baton' }).click();
  await ben.getByRole('button', { name: 'Vote' }).click();
  await expect.poll(() => payloads('block_actions')).toMatchObject([{ actions: [{ value: 'token-1' }] }]);
  await expect.poll(() => bodies.filter((body) => body.includes('"type":"app_home_opened"'))).toHaveLength(1);
});

it('installs the app on the consent page and uninstalls it from a workspace', async () => {
  const { page, sandbox } = opened;
  const { clientId, urls } = sandbox.slack.app();
  const query = new URLSearchParams({ client_id: clientId, scope: 'chat:write', redirect_uri: urls.redirect ?? '' });
  await page.goto(`${sandbox.url}/slack/oauth/v2/authorize?${query}&state=s1&team=T0RETAIL1`);
  expect(await page.getByLabel('Who are you').inputValue()).toBe('T0RETAIL1/U0ADA0002');
  await page.getByText('Send messages as itself').waitFor();
  await page.getByRole('button', { name: 'Allow' }).click();
  await page.waitForURL(/state=s1/);
  expect(new URL(page.url()).searchParams.get('code')).toMatch(/^O0/);

  await page.goto(sandbox.url ?? '');
  await page.getByRole('button', { name: 'Lighthouse Retail' }).click();
  await slackOf('Dev Ellis').waitFor();
  expect(await slackOf('Ben Castle').count()).toBe(0);
  await page.getByRole('button', { name: 'Lighthouse', exact: true }).click();
  await page.getByRole('button', { name: 'Remove Baton from Lighthouse' }).click();
  await page.getByText('Baton is not installed in Lighthouse:', { exact: false }).waitFor();
  expect(sandbox.slack.workspaces()[0]?.installed).toBe(false);
});

it('shows a reply below its post, before newer posts', async () => {
  const { channel, ts } = await callSlack('chat.postMessage', { channel: BEN, text: 'Says the first post' });
  await callSlack('chat.postMessage', { channel, text: 'Says the second post' });
  await callSlack('chat.postMessage', { channel, text: 'Says the reply', thread_ts: ts });

  await opened.page.goto(opened.sandbox.url ?? '');

  await expect
    .poll(() => slackOf('Ben Castle').getByText(/^Says/).allInnerTexts())
    .toEqual(['Says the first post', 'Says the reply', 'Says the second post']);
});

/** The page doesn't notice a test's own call to Slack, so a step of the clock makes it load again. */
async function sendToBen(text: string): Promise<void> {
  await callSlack('chat.postMessage', { channel: BEN, text });
  await opened.page.request.post(`${opened.sandbox.url}/sandbox/clock`, { data: { advanceMs: 1 } });
}

it('shows a new message although the pointer rests on an empty channel', async () => {
  await opened.page.goto(opened.sandbox.url ?? '');
  await slackOf('Ben Castle').getByText('No messages yet').hover();

  await sendToBen('A direct message');

  await slackOf('Ben Castle').getByText('A direct message').waitFor();
});

it('keeps the messages under the pointer until it leaves', async () => {
  const { page, sandbox } = opened;
  const ben = slackOf('Ben Castle');
  await callSlack('chat.postMessage', { channel: '#releases', text: 'A post' });
  await page.goto(sandbox.url ?? '');
  await ben.getByText('A post').hover();

  await sendToBen('A direct message');
  await ben.getByRole('button', { name: 'Baton', exact: true }).waitFor();
  expect(await ben.getByText('A post').isVisible()).toBe(true);

  await page.mouse.move(0, 0);
  await ben.getByText('A direct message').waitFor();
});
