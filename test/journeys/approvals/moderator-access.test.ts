import { expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, type Place, RETURN_POLICY, SHOP_1, type Story, step } from '../../support/story';

const { ada, ben, cleo, dev } = PEOPLE;
const onlyFor = (...people: { accountId: string }[]) => ({
  users: [...people, APP_ACCOUNT].map(({ accountId }) => accountId),
});
const WITHOUT_CLEO = onlyFor(ada, ben, dev);
const VOTE = { options: [{ name: 'Monday' }, { name: 'Friday' }], moderator: cleo.accountId };

/** Ben has cast the only vote on Ada's request, and by default the moderator Cleo can't open the subject. */
async function givenWaitingVote(place: Place = SHOP_1, viewers = WITHOUT_CLEO) {
  const story = await openStory();
  const product = place.kind === 'page' ? story.sandbox.confluence : story.sandbox.jira;
  product.restrict(place.id, viewers, ada.accountId);
  await story.define('Day', [step(['ben'], { vote: VOTE })]);
  await story.start('Day', { place });
  accepted(await story.decide('ben', 'vote', { options: [0], place }));
  const warnings = () => story.headlines('ada').filter((each) => each?.startsWith('Access needed'));
  return { story, warnings };
}

/** Changes who can open the work item, and reminds the moderator a day later. */
async function remindWith(story: Story, viewers: typeof WITHOUT_CLEO | undefined) {
  story.sandbox.jira.restrict(SHOP_1.id, viewers, ada.accountId);
  await story.hours(26);
  accepted(await story.act('ada', { type: 'remind', step: 0 }));
  await story.settle(2);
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

it('lets the moderator close the vote after getting access and a reminder', async () => {
  const { story, warnings } = await givenWaitingVote();
  await remindWith(story, undefined);
  expect(wordsOf(story.message('cleo'))).toContain('SHOP-1');
  expect(warnings()).toEqual([]);

  accepted(await story.act('cleo', { type: 'close-vote', step: 0 }));
  await story.settle();

  expect(warnings()).toEqual([]);
});

it('shows the notice again when a later reminder finds the moderator without access', async () => {
  const { story, warnings } = await givenWaitingVote();
  await remindWith(story, undefined);
  expect(warnings()).toEqual([]);

  await remindWith(story, WITHOUT_CLEO);

  expect(warnings()).toHaveLength(1);
});

it('tells the requester when the moderator loses access after being asked', async () => {
  const { story, warnings } = await givenWaitingVote(SHOP_1, onlyFor(ada, ben, cleo));
  expect(warnings()).toEqual([]);

  await remindWith(story, WITHOUT_CLEO);

  expect(warnings()).toHaveLength(1);
});

it('doesn’t let a reminder from an earlier turn resolve the notice', async () => {
  const { story, warnings } = await givenWaitingVote();
  await remindWith(story, undefined);
  story.sandbox.jira.restrict(SHOP_1.id, WITHOUT_CLEO, ada.accountId);
  await story.hours(2);

  accepted(await story.act('ada', { type: 'add-approver', step: 0, who: dev.accountId, reason: 'Runs the shop' }));
  accepted(await story.decide('dev', 'vote', { options: [0] }));
  await story.settle(2);

  expect(warnings()).toHaveLength(1);
});

it.each([
  ['resolves the notice when the successor has access', [ada, ben, dev], 0],
  ['keeps the notice when the replacement is refused because the successor has no access', [ada, ben], 1],
])('%s', async (_, viewers, count) => {
  const { story, warnings } = await givenWaitingVote(SHOP_1, onlyFor(...viewers));
  const places = [{ kind: 'approval', id: (await story.approval()).id }];
  const input = { person: cleo.accountId, to: dev.accountId, reason: 'Has left', places };

  accepted(await story.admin('replacement/start', { ...input, requestId: 'replace-1' }));
  await story.settle(5);

  expect(warnings()).toHaveLength(count);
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

  expect(story.headlines('ada')).toEqual([expect.stringMatching(/^No action needed/), expect.stringMatching(/stuck/)]);
});

it('passes the notice to the definition’s owner if the requester leaves after being told', async () => {
  const story = await openStory();
  story.sandbox.jira.restrict(SHOP_1.id, WITHOUT_CLEO, ada.accountId);
  await story.define('Day', [step(['dev'], { vote: VOTE })]);
  await story.start('Day', { by: 'ben' });
  accepted(await story.decide('dev', 'vote', { options: [0] }));
  await story.settle(2);
  expect(story.messages('ada')).toEqual([]);

  story.sandbox.jira.setActive(ben.accountId, false);
  await story.hours(50);
  expect(story.messages('ada').map(wordsOf)).toEqual([
    expect.stringMatching(/CLEO.* couldn’t open.*who is deactivated/s),
  ]);

  accepted(await story.act('ada', { type: 'close-vote', step: 0 }));
  await story.settle();
  expect(story.headlines('ada')).toEqual([expect.stringMatching(/^No action needed/)]);
});
