import { afterEach, beforeEach, expect, it } from 'vitest';
import { HOUR_MS } from '../../../src/base/shared/durations';
import { accepted, openStory, PEOPLE, RETURN_POLICY as place, type Story, step } from '../../support/story';

const { ada, ben, cleo } = PEOPLE;
const ASKS = 'Decide under Approvals';
const ENDED = 'This message no longer applies';
const deadline = { dueInMinutes: 60, onExpiry: 'wait' };

let story: Story;
beforeEach(async () => {
  story = await openStory({ prepare: false });
});
afterEach(() => story.sandbox.close());

const comments = () => story.sandbox.confluence.page(place.id)?.comments.map(({ text }) => text) ?? [];
const count = (words: string) => comments().join('\n').split(words).length - 1;
const edit = () => story.editPage(place.id, ada.accountId, { text: 'Returns are free.' });

async function days(number: number): Promise<void> {
  for (let hours = 0; hours < number * 24; hours += 6) {
    story.sandbox.clock.advance(4 * HOUR_MS);
    await story.hours(2);
  }
}

async function start(first: object, onChange = 'mark'): Promise<void> {
  await story.define('Policy', [first], { terms: { undoMinutes: 5, changes: { onChange } } });
  await story.start('Policy', { place });
}

it('reminds everyone in one comment, which follows a decision and its undo', async () => {
  await start(step(['ben', 'cleo', 'dev'], { deadline, quorum: { type: 'any' } }));
  await days(14);
  expect([comments().length, count(ASKS)]).toEqual([2, 6]);
  const unsent = await story.history('suppressed');
  expect(unsent.filter(({ reason }) => reason?.includes('already reminded'))).toHaveLength(12);

  accepted(await story.decide('ben', 'approve', { place }));
  expect(count(ASKS)).toBe(0);
  accepted(await story.withdraw('ben', place));
  expect(count(ASKS)).toBe(6);
  accepted(await story.decide('ben', 'approve', { place }));
  await story.settle(10);
  expect([count(ASKS), count('verdue'), count('Policy: approved')]).toEqual([0, 0, 1]);
});

it.each<[string, () => Promise<unknown>, number]>([
  ['a rejection', () => story.decide('ben', 'reject', { place, comment: 'No' }), 0],
  ['a cancellation', () => story.cancel('ada', place), 0],
  ['an edit', edit, 0],
  ['a restart', () => story.act('ada', { type: 'restart' }, place), 1],
  [
    'a reassignment',
    () =>
      story.act('ada', { type: 'reassign', step: 0, from: ben.accountId, to: cleo.accountId, reason: 'Busy' }, place),
    1,
  ],
  [
    'a stay in the trash',
    async () => {
      story.sandbox.confluence.trash(place.id, ada.accountId);
      await story.settle(10);
      await edit();
    },
    0,
  ],
  [
    'a cancellation during an outage',
    () => {
      story.sandbox.faults.add([
        { at: 'confluence:GET /wiki/api/v2/pages/{id}/footer-comments', kind: 'status', status: 503, times: 6 },
      ]);
      return story.cancel('ada', place);
    },
    0,
  ],
])('stops asking after %s', async (_, end, newRequests) => {
  await start(step(['ben'], { deadline }));
  await days(1);
  expect(count(ASKS)).toBe(2);
  await end();
  await story.settle(15);
  expect(count(ASKS)).toBe(newRequests);
});

it.each<[string, () => Promise<unknown>]>([
  ['answer', () => story.act('ben', { type: 'ask', step: 0, comment: 'Why?' }, place)],
  ['make changes', () => story.decide('ben', 'request-changes', { place, comment: 'Shorter' })],
  ['restart', edit],
])('reminds the requester once to %s, and takes that back', async (_, cause) => {
  await start(step(['ben'], { deadline, allow: { requestChanges: true } }));
  await cause();
  await days(3);
  expect(comments()).toHaveLength(2);
  await story.cancel('ada', place);
  expect(comments()[1]).toContain(ENDED);
});

it('drops “Overdue” when the due date moves, and asks anew after an edit', async () => {
  await start(step(['ben', 'cleo'], { deadline }), 'ask-again');
  await days(1);
  expect(count('Overdue')).toBe(2);
  accepted(await story.act('ada', { type: 'move-due-date', dueOn: '2026-12-01' }, place));
  expect([count('Overdue'), count(ASKS)]).toEqual([0, 4]);

  accepted(await story.decide('ben', 'approve', { place }));
  await edit();
  await story.settle(40);
  expect(comments().slice(2)).toContainEqual(expect.stringMatching(/^@Ben .*Decide under Approvals/));
});

it('passes on the requester’s first reminder after its own', async () => {
  await start(step(['ben'], { deadline }));
  for (const _ of [1, 2]) {
    await days(1);
    accepted(await story.act('ada', { type: 'remind', step: 0 }, place));
    expect(comments()).toHaveLength(3);
  }
});

it('makes the last call before silence approves, even after a reminder', async () => {
  await start(step(['ben'], { deadline: { dueInMinutes: 480, remindBeforeMinutes: [420, 300], onExpiry: 'approve' } }));
  await story.hours(7);
  await story.settle(10);
  expect([comments().length, count(ASKS)]).toEqual([3, 3]);
  await story.hours(2);
  expect([(await story.approval('ada', place)).state, count(ASKS)]).toEqual(['approved', 0]);
});
