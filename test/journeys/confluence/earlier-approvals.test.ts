import { afterEach, beforeEach, expect, it } from 'vitest';
import { accepted, openStory, PEOPLE, RETURN_POLICY as place, type Story, step } from '../../support/story';

let story: Story;
beforeEach(async () => {
  story = await openStory();
  await story.define('Review', [step(['ben'])], { terms: { changes: { onChange: 'ask-again' } } });
  await story.define('Handbook', [step(['ben'])], { terms: { changes: { onChange: 'ask-again', renew: true } } });
});
afterEach(() => story.sandbox.close());

const DIRECT = { definitionId: 'def-direct', chosen: [{ step: 0, people: [PEOPLE.ben.accountId] }] };

const ACTIONS = {
  ask: async () =>
    accepted(
      await story.at(place, 'approvals/start', 'ada', { ...DIRECT, requestId: `at-${story.sandbox.clock.now()}` }),
    ),
  start: () => story.start('Review', { place }),
  handbook: () => story.start('Handbook', { place }),
  approve: async () => accepted(await story.decide('ben', 'approve', { place })),
  reject: async () => accepted(await story.decide('ben', 'reject', { place, comment: 'Too long.' })),
  cancel: async () => accepted(await story.cancel('ada', place)),
  archive: async () => accepted(await story.act('ada', { type: 'archive' }, place)),
  edit: () => story.editPage(place.id, PEOPLE.ada.accountId, { text: `As of ${story.sandbox.clock.now()}.` }),
  wait: () => story.settle(40),
};

it.each<[(keyof typeof ACTIONS)[], string[]]>([
  [['start', 'approve', 'edit'], ['approved']],
  [['start', 'approve', 'edit', 'start'], ['pending']],
  [['start', 'approve', 'edit', 'start', 'reject'], ['rejected']],
  [
    ['start', 'approve', 'edit', 'ask'],
    ['pending', 'approved'],
  ],
  [['start', 'approve', 'start', 'cancel'], ['approved']],
  [['start', 'approve', 'archive'], []],
  [['start', 'cancel'], ['cancelled']],
  [['ask', 'approve', 'edit', 'ask'], ['pending']],
  [
    ['ask', 'approve', 'ask'],
    ['pending', 'approved'],
  ],
  [
    ['ask', 'reject', 'ask', 'approve'],
    ['approved', 'rejected'],
  ],
  [['ask', 'reject', 'edit', 'ask', 'approve'], ['approved']],
  [['handbook', 'approve', 'edit', 'wait', 'reject'], ['rejected']],
  [['handbook', 'approve', 'edit', 'wait', 'cancel'], ['cancelled']],
  [
    ['handbook', 'approve', 'edit', 'wait', 'reject', 'edit'],
    ['rejected', 'approved'],
  ],
  [['handbook', 'approve', 'edit', 'wait', 'reject', 'edit', 'wait'], ['pending']],
])('after %j, gives cards to %j', async (actions, states) => {
  for (const action of actions) {
    await ACTIONS[action]();
    await story.settle(10);
  }

  const { approvals, earlier } = await story.look(place);

  expect(approvals.filter(({ id }) => !earlier?.includes(id)).map(({ state }) => state)).toEqual(states);
});
