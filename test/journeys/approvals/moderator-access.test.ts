import { expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, type Place, RETURN_POLICY, SHOP_1, step } from '../../support/story';

const { ada, ben, cleo } = PEOPLE;
const VOTE = { options: [{ name: 'Monday' }, { name: 'Friday' }], moderator: cleo.accountId };

/** Ben has cast the only vote on Ada's request, and the moderator Cleo can't open the subject. */
async function givenWaitingVote(place: Place = SHOP_1) {
  const story = await openStory();
  const product = place.kind === 'page' ? story.sandbox.confluence : story.sandbox.jira;
  product.restrict(place.id, { users: [ada.accountId, ben.accountId, APP_ACCOUNT.accountId] }, ada.accountId);
  await story.define('Day', [step(['ben'], { vote: VOTE })]);
  await story.start('Day', { place });
  accepted(await story.decide('ben', 'vote', { options: [0], place }));
  const warnings = () => story.headlines('ada').filter((each) => each?.startsWith('Access needed'));
  return { story, warnings };
}

it.each([
  ['work item', SHOP_1],
  ['page', RETURN_POLICY],
])('tells the requester once that the moderator can’t open the %s', async (item, place) => {
  const { story, warnings } = await givenWaitingVote(place);
  expect(wordsOf(story.message('ada'))).toMatch(
    new RegExp(`All votes are in, but .*CLEO.* couldn’t open this ${item}`, 'i'),
  );

  await story.hours(30);
  accepted(await story.act('ada', { type: 'remind', step: 0 }, place));

  expect(warnings()).toHaveLength(1);
});

it('resolves the notice when an admin closes the vote', async () => {
  const { story, warnings } = await givenWaitingVote();

  accepted(await story.act('ada', { type: 'close-vote', step: 0 }));
  await story.settle();

  expect(warnings()).toEqual([]);
});

it('lets the moderator close the vote after getting access and a reminder', async () => {
  const { story, warnings } = await givenWaitingVote();
  story.sandbox.jira.restrict(SHOP_1.id, undefined, ada.accountId);
  await story.hours(26);
  accepted(await story.act('ada', { type: 'remind', step: 0 }));
  expect(wordsOf(story.message('cleo'))).toContain('SHOP-1');

  accepted(await story.act('cleo', { type: 'close-vote', step: 0 }));
  await story.settle();

  expect(warnings()).toEqual([]);
});

it('resolves the notice when a vote is undone, and sends a new one for the next turn', async () => {
  const { story, warnings } = await givenWaitingVote();

  await story.press('ben', 'withdraw');
  await story.settle();
  expect(warnings()).toEqual([]);

  accepted(await story.decide('ben', 'vote', { options: [1] }));
  expect(warnings()).toHaveLength(1);
});

it('leaves one notice after the approval is cancelled and restarted', async () => {
  const { story, warnings } = await givenWaitingVote();

  accepted(await story.act('ada', { type: 'cancel' }));
  accepted(await story.act('ada', { type: 'restart' }));
  await story.settle();
  expect(warnings()).toEqual([]);

  accepted(await story.decide('ben', 'vote', { options: [1] }));
  expect(warnings()).toHaveLength(1);
});

it('sends no second notice after the work item is moved', async () => {
  const { story, warnings } = await givenWaitingVote();

  story.sandbox.jira.move(SHOP_1.id, 'WARE', ada.accountId);
  await story.hours(2);

  expect(warnings()).toHaveLength(1);
});

it('reports a stuck vote instead once the moderator is deactivated', async () => {
  const { story } = await givenWaitingVote();

  story.sandbox.jira.setActive(cleo.accountId, false);
  await story.hours(50);

  expect(story.headlines('ada')).toEqual([expect.stringMatching(/^Resolved/), expect.stringMatching(/stuck/)]);
});
