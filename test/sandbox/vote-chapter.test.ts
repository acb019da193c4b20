import { expect, it } from 'vitest';
import { voteChapter } from '../../sandbox/ui/src/story/vote';

const VOTE = { type: 'button', action_id: 'vote', text: { type: 'plain_text', text: 'Vote…' } };

/** Ada's step, when she has one direct message about the vote, with these buttons. */
function stepOfAda(elements: readonly object[]) {
  const message = { ts: '1', botId: 'B1', text: 'Release date: SHOP-1', blocks: [{ type: 'actions', elements }] };
  const screens = [{ user: { name: 'Ada Brook' }, conversations: [{ kind: 'dm', messages: [message] }] }];
  return voteChapter({ screens, items: [], pages: [] }).steps[1];
}

it('leads to the direct message where the definition has no channel', () => {
  const path = [{ name: /^Thursday/ }, { name: /^Vote/ }];

  expect(stepOfAda([VOTE])).toMatchObject({ title: 'Ada has a vote.', path, done: false });
});

it('counts a vote once its direct message has no button', () => {
  expect(stepOfAda([]).done).toBe(true);
});
