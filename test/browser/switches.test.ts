import { expect, it } from 'vitest';
import { RELEASES, step, TEAM } from '../support/story';
import { openWorkStory, type WorkStory } from '../support/work-story';
import { addressOf, pageForEach, press } from './page';

let story: WorkStory;
const opened = pageForEach({
  path: '/mail',
  async open() {
    story = await openWorkStory({ options: { port: 0 } });
    return story.sandbox;
  },
});

const open = (route: string) => opened.page.goto(`${addressOf('administration', opened.sandbox, 'ada')}#/${route}`);
const position = (of: string, name: string, pressed = false) =>
  opened.page.getByRole('group', { name: of }).getByRole('button', { name, pressed });

it('says what a switch changes, suggests shadow mode, and shows what that recorded', async () => {
  const { page } = opened;
  await story.report();
  await open('health/switches');
  await position('Shop', 'Off').press('Enter');
  await page.getByText('1 open offer is withdrawn.').waitFor();
  expect(await page.getByRole('list', { name: 'Afterward' }).textContent()).toBe('3 not routed');
  await press(page, 'Turn off');
  await position('Shop', 'Off', true).waitFor();

  await position('Shop', 'On').press('Enter');
  await press(page, 'Try shadow mode first');
  await press(page, 'Start shadow mode');
  await position('Shop', 'Shadow', true).waitFor();
  await story.report();
  await position('Shop', 'On').press('Enter');
  await page.getByRole('row', { name: /SHOP-4.*(Ben|Cleo).*No one/ }).waitFor();

  await open('routing');
  await page.getByText('Routing in SHOP is in shadow mode').waitFor();
  await press(page, 'Turn on');
  await page.getByText('Routing in SHOP is on').waitFor();
});

it('names what uses a channel, and turns it off and on', async () => {
  const { page } = opened;
  await story.admin('slack/set-channel', { teamId: TEAM, channel: RELEASES });
  await story.define('Launch', [
    step(['ben'], { delivery: { mode: 'channel', channel: { id: RELEASES, name: 'releases' } } }),
  ]);
  await open('health/switches');
  await position('#releases', 'Off').press('Enter');
  await page.getByRole('dialog').getByText('Launch').waitFor();
  await press(page, 'Turn off');
  await position('#releases', 'On').press('Enter');
  await press(page, 'Turn on');
  await position('#releases', 'On', true).waitFor();
});
