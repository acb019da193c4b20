import { expect, it, onTestFinished } from 'vitest';
import { DAY_MS } from '../../../src/base/shared/durations';
import { wordsOf } from '../../support/slack-reading';
import {
  accepted,
  openStory,
  PEOPLE,
  RELEASES,
  RETURN_POLICY,
  SHOP_1,
  type Story,
  step,
  TEAM,
} from '../../support/story';

/** Ada asks Ben, who loses access afterward. Jira and Confluence send no event for that. */

const [ADA, BEN, CLEO] = [PEOPLE.ada.accountId, PEOPLE.ben.accountId, PEOPLE.cleo.accountId];
const NEEDED = [expect.stringMatching(/^Access needed.*\n.*couldn’t open this/s)];
const RESOLVED = [expect.stringMatching(/^No action needed/)];

type Setup = { place?: typeof SHOP_1; more?: Record<string, unknown>; prepare?: (story: Story) => Promise<unknown> };

async function askBen({ place = SHOP_1, more, prepare }: Setup = {}): Promise<Story> {
  const story = await openStory();
  onTestFinished(() => story.sandbox.close());
  await prepare?.(story);
  await story.define('Review', [step(['ben'], more)]);
  await story.start('Review', { place });
  await story.settle(1);
  return story;
}

function setAccess({ sandbox }: Story, hasAccess: boolean): void {
  sandbox.jira.hideProject('SHOP', hasAccess ? [] : [BEN]);
  sandbox.confluence.restrictSpace('40001', { users: hasAccess ? [ADA, BEN, CLEO] : [ADA, CLEO] });
}

async function passDays(story: Story, days: number): Promise<void> {
  for (let day = 0; day < days; day += 1) {
    story.sandbox.clock.advance(DAY_MS);
    await story.settle(6);
  }
}

async function remind(story: Story): Promise<void> {
  await story.hours(2);
  accepted(await story.act('ada', { type: 'remind', step: 0 }));
  await story.settle(2);
}

const adasNotices = (story: Story): readonly string[] =>
  story
    .messages('ada')
    .filter(({ channel }) => channel !== RELEASES)
    .map(wordsOf);
const inHealth = async (story: Story) =>
  accepted(await story.admin('approvals/without-access')).rows.flatMap(({ withoutAccess }) => withoutAccess);

it('tells the requester once when a reminder shows it, and resolves that when a reminder shows access again', async () => {
  const story = await askBen();
  setAccess(story, false);

  await remind(story);
  expect([adasNotices(story), await inHealth(story)]).toEqual([NEEDED, [BEN]]);
  expect(JSON.stringify(await story.approval())).toContain('They had no access when Baton last checked.');
  await passDays(story, 1);
  await remind(story);
  expect(adasNotices(story)).toEqual(NEEDED);

  setAccess(story, true);
  await remind(story);
  expect([adasNotices(story), await inHealth(story)]).toEqual([RESOLVED, []]);
  await story.press('ben', 'approve');
  expect((await story.approval()).state).toBe('approved');
});

it.each<[string, Setup]>([
  ['by direct message', {}],
  ['about a page', { place: RETURN_POLICY }],
  [
    'in a channel',
    {
      prepare: (story) => story.admin('slack/confirm-channel', { teamId: TEAM, channel: RELEASES }),
      more: { delivery: { mode: 'channel', channel: { id: RELEASES, name: 'releases' } } },
    },
  ],
])('tells her within a week if he was asked %s, and resolves that within a day', async (_how, setup) => {
  const story = await askBen(setup);
  setAccess(story, false);

  await passDays(story, 7);
  expect(adasNotices(story)).toEqual(NEEDED);
  await passDays(story, 1);
  expect(adasNotices(story)).toEqual(NEEDED);

  setAccess(story, true);
  await passDays(story, 1);
  expect(adasNotices(story)).toEqual(RESOLVED);
});

it('checks again in the second week, also an approver who was asked by email', async () => {
  const story = await openStory();
  onTestFinished(() => story.sandbox.close());
  await story.define('Review', [step(['dev'])]);
  await story.start('Review');
  await passDays(story, 7);
  expect(adasNotices(story)).toEqual([]);

  story.sandbox.jira.hideProject('SHOP', [PEOPLE.dev.accountId]);
  await passDays(story, 7);

  expect(adasNotices(story)).toEqual(NEEDED);
});

it.each<[string, (story: Story) => void, boolean]>([
  ['Baton can’t tell', ({ sandbox }) => sandbox.jira.letAppBrowseUsers(false), true],
  ['the approver has left the company', ({ sandbox }) => sandbox.jira.setActive(BEN, false), false],
])('doesn’t ask her to give access if %s', async (_cause, change, canRemind) => {
  const story = await askBen();
  change(story);

  await story.hours(2);
  expect((await story.act('ada', { type: 'remind', step: 0 })).ok).toBe(canRemind);
  await story.settle(2);
  await passDays(story, 7);

  expect(adasNotices(story).join()).not.toContain('couldn’t open');
});

it.each([
  ['work item', SHOP_1],
  ['page', RETURN_POLICY],
])('reports a stuck step on a %s if the approver left just before the request', async (_kind, place) => {
  const story = await openStory();
  onTestFinished(() => story.sandbox.close());
  // An earlier request leaves Ben's account in the cache as active.
  await story.define('Earlier', [step(['ben'])]);
  await story.start('Earlier', { place, by: 'dev' });
  await story.define('Review', [step(['ben'])]);
  await story.hours(2);
  story.sandbox.jira.setActive(BEN, false);

  await story.start('Review', { place });
  await story.settle(2);

  expect(adasNotices(story)).toEqual([expect.stringMatching(/^\w+ stuck/)]);
  expect(await inHealth(story)).toEqual([]);
});
