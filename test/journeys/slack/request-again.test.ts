import { beforeEach, describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { actionsOf, wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, type Story, step, TEAM } from '../../support/story';

let story: Story;
beforeEach(async () => {
  story = await openStory();
  return () => story.sandbox.close();
});

const rename = (summary: string) => story.editItem('SHOP-1', PEOPLE.ada.accountId, { summary });
const terms = { undoMinutes: 0, changes: { onChange: 'mark' }, validity: { days: 1 } };
const open = async () => (await story.panel()).approvals.filter(({ state }) => state === 'pending');

const ENDINGS: Record<string, () => Promise<unknown>> = {
  'is outdated while it is open': () => rename('Other'),
  'is outdated after it was approved': async () => {
    await story.decide('ben', 'approve');
    await rename('Other');
  },
  'has expired': () => story.hours(3),
  'is no longer valid': async () => {
    await story.decide('ben', 'approve');
    await story.hours(50);
    expect(story.headlines('ada').at(-1)).toMatch(/^No longer valid/);
  },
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
  expect(await open()).toMatchObject([{ wait: { holdUp: 'waiting' }, requester: PEOPLE.ada.accountId }]);
  expect(actionsOf(story.message('ben'))).toContain('approve');
});

const RESTARTS: Record<string, () => Promise<unknown>> = {
  'in Slack': () => story.press('ada', 'request-again'),
  'in the panel': async () => accepted(await story.act('ada', { type: 'restart' })),
  'by someone else': () => story.start('Go', { by: 'cleo' }),
};

describe.each(Object.keys(ENDINGS))('the notice about an approval that %s', (ending) => {
  // An open approval can only be restarted.
  it.each(Object.keys(RESTARTS).filter((where) => !ending.endsWith('open') || !where.startsWith('by')))(
    'loses its button once approval is requested again %s',
    async (where) => {
      await ask();
      await ENDINGS[ending]?.();
      const offers = () => story.messages('ada').filter((each) => actionsOf(each).includes('request-again'));
      const [notice] = offers();
      expect(notice).toBeDefined();

      await RESTARTS[where]?.();
      await story.settle(2);

      expect(offers()).toEqual([]);
      expect(wordsOf(story.messages('ada').find(({ ts }) => ts === notice?.ts))).toMatch(
        ending.endsWith('was approved')
          ? /^Sent for approval: SHOP-1.*hear if there’s more to do/s
          : /^No action needed: SHOP-1.*no longer applies/s,
      );
    },
  );
});

describe('a rejection', () => {
  const offers = () => story.messages('ada').filter((each) => actionsOf(each).includes('request-again'));

  async function reject(): Promise<void> {
    await ask();
    await story.decide('ben', 'reject');
  }

  it('has Request again as the requester’s next step, but is no one’s turn', async () => {
    await reject();

    expect(await story.approval('ada')).toMatchObject({ awaitsRestart: true, may: { restart: true }, turns: [] });
    expect([story.messages('ada').length, offers().length]).toEqual([1, 1]);
    expect(story.messages('ben').flatMap(actionsOf)).not.toContain('request-again');
  });

  it.each(Object.keys(RESTARTS))('loses only its button once approval is requested again %s', async (where) => {
    await reject();

    await RESTARTS[where]?.();
    await story.settle(2);

    expect([offers(), (await open()).length]).toEqual([[], 1]);
    expect(story.headlines('ada')).toEqual([expect.stringMatching(/^Rejected: SHOP-1/)]);
  });

  it('loses its button when it is archived', async () => {
    await reject();

    accepted(await story.act('ada', { type: 'archive' }));

    expect(offers()).toEqual([]);
  });
});

it('starts nothing at a second click', async () => {
  await ask();
  await story.hours(3);
  const { channel, ts } = story.message('ada');
  const click = { team: TEAM, channel, ts, user: PEOPLE.ada.slack, actionId: 'request-again' };
  const { url, headers, body } = story.sandbox.slack.requestOfClick(click);
  accepted(await story.act('ada', { type: 'restart' }));

  await story.sandbox.webTrigger(url, { method: 'POST', headers, body });
  await story.settle(1);

  expect(story.whispers('ada').join()).toContain('already requested again');
  expect(await open()).toHaveLength(1);
});

it('starts nothing for a requester who has lost access', async () => {
  await story.define('Go', [step(['ben'])], { terms });
  await story.start('Go', { by: 'cleo' });
  await rename('Other');
  const users = [APP_ACCOUNT.accountId, PEOPLE.ada.accountId, PEOPLE.ben.accountId];
  story.sandbox.jira.restrict('SHOP-1', { users }, PEOPLE.ada.accountId);

  expect((await story.press('cleo', 'request-again')).told).toContain('couldn’t confirm that you can open');
  expect(await open()).toMatchObject([{ wait: { isOutdated: true } }]);
});

it('says that an earlier approval counts only while a restart would end it', async () => {
  await ask();
  await story.decide('ben', 'approve');

  expect(accepted(await story.act('ada', { type: 'restart' })).state).toBe('pending');
  expect(await open()).toMatchObject([{ keepsEarlier: true }]);

  await story.act('ada', { type: 'restart' });
  expect((await open()).map(({ keepsEarlier }) => keepsEarlier)).toEqual([undefined]);
});
