import { expect, it } from 'vitest';
import { step, storyOf } from '../support/story';
import { activate, button } from './keys';
import { addressOf, focusOn, pageForEach, press } from './page';

const opened = pageForEach();

/** Ben's request arrives, Cleo's is never confirmed, and Slack refuses a second one to Ben. */
async function open(route: string): Promise<void> {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  await story.define('Budget', [step(['cleo'])]);
  await story.define('Launch', [step(['ben'])]);
  await story.define('Legal', [step(['ben'])]);
  sandbox.faults.add([{ at: 'slack:chat.postMessage', kind: 'slack-error', error: 'internal_error' }]);
  await story.start('Budget');
  await story.settle(1);
  await story.start('Launch');
  await story.settle(1);
  sandbox.assumptions.set('blocks', true);
  await story.start('Legal');
  sandbox.assumptions.set('blocks', false);
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/${route}`);
}

it('filters and sorts the Notification History', async () => {
  const { page } = opened;
  await open('slack');
  await page.getByLabel('Actions without login').waitFor();
  await page.getByRole('tab', { name: 'Notification History' }).click();
  await page.getByRole('row', { name: /Ben Castle.*SENT/ }).waitFor();

  await press(page, 'Status');
  await page.getByRole('option', { name: 'FAILED', exact: true }).click();
  const rows = () => page.locator('tbody tr').allInnerTexts();
  const failed = ['Ben Castle', 'Cleo Dale'].map((name) =>
    expect.stringMatching(new RegExp(`${name}.*FAILED.*Emailed instead`, 's')),
  );
  await expect.poll(rows).toEqual(failed);
  await activate(page, 'Time');

  await expect.poll(rows).toEqual(failed.toReversed());
  await focusOn(button(page, 'Time'));
  await expect.poll(() => page.url()).toMatch(/slack\/history\/.*order=oldest/);
});

it('dismisses a refusal in Health, and sends an unconfirmed post anyway', async () => {
  const { page, sandbox } = opened;
  await open('health');
  await page.getByText('Slack: refusing messages').waitFor();
  await press(page, 'Dismiss');
  await page.getByText('Slack has refused').waitFor({ state: 'detached' });

  await press(page, 'Send to Slack');
  await button(page, 'Send 1 message').waitFor();
  await page.getByText('Include those that may have arrived').click();
  await button(page, 'Send 2 messages').waitFor();
  await press(page, 'Send anyway');

  await button(page, 'Send 1 message').waitFor();
  await expect.poll(() => storyOf(sandbox).messages('cleo')).toHaveLength(1);
});
