import { beforeEach, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { actionsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, type Story, step } from '../../support/story';

let story: Story;
beforeEach(async () => {
  story = await openStory();
  return () => story.sandbox.close();
});

const rename = (summary: string) => story.editItem('SHOP-1', PEOPLE.ada.accountId, { summary });
const terms = { undoMinutes: 0, changes: { onChange: 'mark' } };
const open = async () => (await story.panel()).approvals.filter(({ state }) => state === 'pending');

const ENDINGS: Record<string, () => Promise<unknown>> = {
  'is outdated while it is open': () => rename('Other'),
  'is outdated after it was approved': async () => {
    await story.decide('ben', 'approve');
    await rename('Other');
  },
  'has expired': () => story.hours(3),
};

async function ask(): Promise<void> {
  await story.define('Go', [step(['ben'], { deadline: { dueInMinutes: 60, onExpiry: 'expire' } })], { terms });
  await story.start('Go');
}

it.each(Object.keys(ENDINGS))('asks again with one click if the approval %s', async (ending) => {
  await ask();
  await ENDINGS[ending]?.();

  const { told } = await story.press('ada', 'request-again');

  expect(told).toContain('You requested approval of SHOP-1 again.');
  expect(await open()).toMatchObject([{ outdated: false, requester: PEOPLE.ada.accountId }]);
  expect(actionsOf(story.message('ben'))).toContain('approve');
});

it.each<[string, () => Promise<unknown>]>([
  ['Slack', () => story.press('ada', 'request-again')],
  ['the panel', async () => accepted(await story.act('ada', { type: 'restart' }))],
])('starts nothing if the approval was already restarted in %s', async (_where, restart) => {
  await ask();
  await story.hours(3);
  await restart();

  expect((await story.press('ada', 'request-again')).told).toContain('already requested again');
  expect(await open()).toHaveLength(1);
});

it('starts nothing for a requester who has lost access', async () => {
  await story.define('Go', [step(['ben'])], { terms });
  await story.start('Go', { by: 'cleo' });
  await rename('Other');
  const users = [APP_ACCOUNT.accountId, PEOPLE.ada.accountId, PEOPLE.ben.accountId];
  story.sandbox.jira.restrict('SHOP-1', { users }, PEOPLE.ada.accountId);

  expect((await story.press('cleo', 'request-again')).told).toContain('couldn’t confirm that you can open');
  expect(await open()).toMatchObject([{ outdated: true }]);
});

it('says that an earlier approval counts only while a restart would end it', async () => {
  await ask();
  await story.decide('ben', 'approve');

  expect(accepted(await story.act('ada', { type: 'restart' })).state).toBe('pending');
  expect(await open()).toMatchObject([{ keepsEarlier: true }]);

  await story.act('ada', { type: 'restart' });
  expect((await open()).map(({ keepsEarlier }) => keepsEarlier)).toEqual([undefined]);
});
