import { expect, it } from 'vitest';
import type { DryRunView } from '../../../src/app/contract';
import { wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, SHOP_1, step } from '../../support/story';

it('approves with the option that gets the most votes', async () => {
  const story = await openStory();
  await story.start('Release date');

  await story.press('ben', 'vote-form');
  await story.submit('ben', { options: '1' });
  expect(wordsOf(story.message('ben'))).toContain('Thursday');
  await story.decide('ada', 'vote', { options: [1] });
  expect((await story.approval()).steps[0]?.vote?.options.map(({ votes }) => votes)).toEqual([0, 2, 0]);
  await story.decide('cleo', 'vote', { options: [0] });

  const { state, steps } = await story.approval();
  expect(state).toBe('approved');
  expect(steps[0]?.vote?.options).toMatchObject([{ won: false }, { name: 'Thursday', votes: 2, won: true }, {}]);
  expect(JSON.stringify(story.comments())).toContain('“Thursday” won');
});

it('asks the moderator, and no one else, to choose between tied options', async () => {
  const story = await openStory();
  const options = [{ name: 'Tuesday' }, { name: 'Thursday' }, { name: 'Not this week', rejects: true }];
  const vote = { options, tie: 'moderator', moderator: PEOPLE.cleo.accountId };
  await story.define('Which day', [step(['ada', 'ben'], { vote })]);
  await story.start('Which day');
  expect(await story.inbox('cleo')).toEqual([]);

  await story.decide('ada', 'vote', { options: [0] });
  await story.decide('ben', 'vote', { options: [1] });

  expect(await story.inbox('cleo')).toMatchObject([
    { task: { type: 'close-vote', tied: [{ name: 'Tuesday' }, { name: 'Thursday' }] } },
  ]);
  expect(wordsOf(await story.openHome('cleo'))).toContain('Your turn: everyone has voted. Close the vote.');
  expect(await story.act('ben', { type: 'close-vote', step: 0, option: 1 })).toMatchObject({ ok: false });
  expect(await story.act('cleo', { type: 'close-vote', step: 0 })).toMatchObject({ ok: false });
  const closing = { type: 'close-vote', step: 0, option: 1 } as const;
  expect(await story.act('cleo', { ...closing, votes: [0, 1, 1] })).toMatchObject({ ok: false, field: 'votes' });
  expect(await story.act('cleo', { ...closing, votes: [1, 1, 0] })).toMatchObject({ ok: true });
  expect(await story.approval()).toMatchObject({
    state: 'approved',
    steps: [{ vote: { options: [{}, { won: true }, {}] } }],
  });
  expect(await story.own('approvals/done', 'cleo')).toMatchObject({
    value: { rows: [{ decision: { kind: 'break-tie' } }] },
  });
});

const OFFSITE = { options: [{ name: 'Lisbon' }, { name: 'Oslo' }], tie: 'moderator', moderator: PEOPLE.cleo.accountId };

it('tells the moderator once that enough people have voted, and goes on waiting for the others', async () => {
  const story = await openStory();
  await story.define('Offsite', [step(['ada', 'ben', 'dev'], { vote: OFFSITE, quorum: { type: 'any' } })]);
  await story.start('Offsite');
  expect(story.messages('cleo')).toEqual([]);

  await story.decide('ben', 'vote', { options: [0] });
  expect(wordsOf(story.message('cleo'))).toContain('You can close the vote');
  await story.decide('ada', 'vote', { options: [1] });

  expect(story.messages('cleo').map(wordsOf)).toEqual([expect.stringContaining('“Lisbon” and “Oslo” are tied')]);
  expect(await story.inbox('dev')).toMatchObject([{ task: { type: 'decide' } }]);
});

it('warns a moderator who requests her own vote that she can’t break a tie', async () => {
  const story = await openStory();
  const definitionId = await story.define('Offsite', [step(['ben', 'dev'], { vote: OFFSITE, exclude: ['requester'] })]);
  const warningFor = async (by: 'ada' | 'cleo') =>
    accepted(await story.at<DryRunView>(SHOP_1, 'approvals/preview', by, { definitionId })).steps[0]?.tieWarning;

  expect(await warningFor('cleo')).toContain('can’t break a tie in your own request');
  expect(await warningFor('ada')).toBeUndefined();
});
