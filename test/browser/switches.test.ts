import { setTimeout } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { RELEASES, step, TEAM } from '../support/story';
import { openWorkStory, type WorkStory } from '../support/work-story';
import { activate, confirm, pick, pressOn } from './keys';
import { addressOf, focusOn, pageForEach } from './page';

let story: WorkStory;
const opened = pageForEach({
  async open() {
    story = await openWorkStory({ options: { port: 0 } });
    return story.sandbox;
  },
});

const open = (route: string) => opened.page.goto(`${addressOf('administration', opened.sandbox, 'ada')}#/${route}`);
const position = (of: string, name: string, pressed = false) =>
  opened.page.getByRole('group', { name: of }).getByRole('button', { name, pressed });

it('explains what a switch changes, suggests shadow mode, and shows what shadow mode recorded', async () => {
  const { page } = opened;
  await story.report();
  await open('changes/switches');
  await pressOn(position('Shop', 'Off'));
  await page.getByText('1 open offer ends.').waitFor();
  await expect.poll(() => page.getByRole('list', { name: 'Afterward' }).textContent()).toBe('3 not routed');
  await activate(page, 'Turn off');
  await focusOn(position('Shop', 'Off', true));

  await pressOn(position('Shop', 'On'));
  await activate(page, 'Try shadow mode first');
  await activate(page, 'Start shadow mode');
  await position('Shop', 'Shadow', true).waitFor();
  await story.report();
  await pressOn(position('Shop', 'On'));
  await page.getByRole('row', { name: /SHOP-4.*(Ben|Cleo).*Nobody/ }).waitFor();

  await open('routing');
  await page.getByText('Routing in SHOP is in shadow mode').waitFor();
  await activate(page, 'Turn on routing');
  await page.getByRole('dialog').getByText('What shadow mode recorded').waitFor();
  await confirm(page, 'Turn on');
  await page.getByText('Routing for SHOP is on').waitFor();
  await page.locator('[role="tabpanel"]:focus-within').waitFor();
});

it('turns a pool off and on by keyboard', async () => {
  const { page } = opened;
  await open('changes/switches');
  await pressOn(position('Support', 'Off'));
  await page.getByText('Baton skips the rules of this pool').waitFor();
  await confirm(page, 'Turn off');
  await focusOn(position('Support', 'Off', true));
  await page.getByText('Routes to Support (off)').waitFor();
  await story.report();
  expect(story.read('ben')).toEqual([]);

  await pressOn(position('Support', 'On'));
  await confirm(page, 'Turn on');
  await focusOn(position('Support', 'On', true));
  await story.report();
  expect(story.read('ben').join()).toContain('SHOP-4');
});

it('says that the rules below don’t get the work of a pool in shadow mode', async () => {
  await open('changes/switches');

  await pressOn(position('Support', 'Shadow'));

  await opened.page.getByRole('dialog').getByText('The rules below').waitFor();
});

it('lists where a channel is used, and switches it to off, shadow mode, and on', async () => {
  const { page } = opened;
  await story.admin('slack/set-channel', { teamId: TEAM, channel: RELEASES });
  await story.define('Launch', [
    step(['ben'], { delivery: { mode: 'channel', channel: { id: RELEASES, name: 'releases' } } }),
  ]);
  await open('changes/switches');
  await pressOn(position('#releases', 'Off'));
  await page.getByRole('dialog').getByText('Launch').waitFor();
  await confirm(page, 'Turn off');
  await focusOn(position('#releases', 'Off', true));
  await pressOn(position('#releases', 'On'));
  await activate(page, 'Try shadow mode first');
  await activate(page, 'Start shadow mode');
  await position('#releases', 'Shadow', true).waitFor();

  await story.start('Launch');
  await story.sandbox.travel(10_000);
  await open('history/messages/status=fallen-back');
  await pressOn(page.getByRole('row', { name: '#releases' }).getByRole('button').first());
  await page.getByRole('heading', { name: 'What Baton would have posted' }).waitFor();
  await page.getByRole('blockquote').getByText('SHOP-1').waitFor();

  await open('changes/switches');
  await pressOn(position('#releases', 'On'));
  await activate(page, 'Turn on');
  await focusOn(position('#releases', 'On', true));
});

it('starts a newly chosen channel in shadow mode', async () => {
  const { page } = opened;
  await open('slack');
  // With slow calls, the single read below also proves that a step ends only when the page is at rest.
  await page.route('**/__bridge*', (route) => setTimeout(250).then(() => route.continue()));
  await page
    .getByText('Everyone in it can read their titles. If a member with an account can’t open a space')
    .waitFor();
  await pick(page, 'Default channel', 'releases');
  await activate(page, 'Try shadow mode first');

  expect(await story.admin('slack/channels-in-use')).toMatchObject({
    value: [{ name: 'releases', isDefault: true, isShadow: true, isConfirmed: false }],
  });
});
