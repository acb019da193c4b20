import { expect, it } from 'vitest';
import { actionsOf, choicesOf, wordsOf } from '../../support/slack-reading';
import { openStory, PEOPLE, SHOP_1_NAME, type Story, step } from '../../support/story';

const HOUR_MS = 3_600_000;

async function openApproval(deadline: object, terms: object = {}): Promise<Story> {
  const story = await openStory();
  await story.define('On time', [step(['ben', 'cleo'], { deadline })], { terms });
  await story.start('On time');
  return story;
}

it('shows the deadline and reminds only those who have not decided', async () => {
  const story = await openApproval({ dueInMinutes: 240, remindBeforeMinutes: [60] });
  expect(wordsOf(story.message('ben'))).toContain('by <!date^');
  expect((await story.approval()).steps[0]?.dueAt).toBe(story.sandbox.clock.now() + 4 * HOUR_MS);
  await story.decide('ben', 'approve');

  await story.settle(170);
  expect(story.messages('cleo')).toHaveLength(1);
  await story.settle(20);

  expect(story.headlines('cleo')).toEqual([`Replaced: ${SHOP_1_NAME}`, `Approval still needed: ${SHOP_1_NAME}`]);
  expect(story.messages('ben')).toHaveLength(1);
});

it('escalates to a person whose decision closes the step', async () => {
  const story = await openApproval({
    dueInMinutes: 480,
    escalate: [{ afterMinutes: 60, to: PEOPLE.ada.accountId }],
  });

  await story.settle(70);
  expect(choicesOf(story.message('ada'))).toEqual(['approve', 'reject']);
  await story.press('ada', 'approve');

  expect(story.property()).toMatchObject({ state: 'approved' });
  expect(choicesOf(story.message('ben'))).toEqual([]);
});

it.each([
  ['expire', 'expired', `Expired undecided: ${SHOP_1_NAME}`],
  ['approve', 'approved', `Approved: ${SHOP_1_NAME}`],
  ['reject', 'rejected', `Rejected: ${SHOP_1_NAME}`],
])('applies the definition’s action "%s" at the deadline', async (onExpiry, state, headline) => {
  const story = await openApproval({ dueInMinutes: 60, onExpiry });

  await story.settle(50);
  expect((await story.approval()).state).toBe('pending');
  await story.settle(20);

  expect((await story.approval()).state).toBe(state);
  const lastCalls = onExpiry === 'approve' ? [headline] : [];
  expect([story.headlines('ben'), story.headlines('ada')]).toEqual([[headline, ...lastCalls], [headline]]);
  expect(choicesOf(story.message('ben'))).toEqual([]);
});

it('keeps an overdue step open, reminds each working day, and then tells the requester', async () => {
  // It is Monday, 8:00.
  const story = await openApproval({ dueInMinutes: 120, onExpiry: 'wait' });
  const dueAt = story.sandbox.clock.now() + 2 * HOUR_MS;
  await story.decide('ben', 'approve');
  await story.hours(3);

  expect(wordsOf(story.message('cleo'))).toMatch(/Please decide\. .*Overdue since <!date\^/s);
  expect(JSON.stringify(await story.openHome('cleo'))).toContain('*Overdue* since');
  expect(await story.approval()).toMatchObject({ state: 'pending', overdueSince: dueAt });

  await story.hours(6 * 24);
  expect([story.messages('cleo').length, story.messages('ben').length, story.headlines('ada')]).toEqual([6, 1, []]);
  await story.hours(3 * 24);
  expect([story.messages('cleo').length, story.headlines('ada')]).toEqual([6, [`Approval overdue: ${SHOP_1_NAME}`]]);
  expect(wordsOf(story.message('ada'))).toMatch(/Baton was still waiting for .* when it stopped sending reminders\./);

  await story.press('ada', 'remind');
  expect(story.messages('cleo')).toHaveLength(7);
  const offersRemind = () => [
    actionsOf(story.message('ada')).includes('remind'),
    /send a reminder/.test(wordsOf(story.message('ada'))),
  ];
  await story.settle(55);
  expect(offersRemind()).toEqual([false, false]);
  await story.settle(11);
  expect(offersRemind()).toEqual([true, true]);
  await story.press('cleo', 'approve');
  expect(story.property()).toMatchObject({ state: 'approved' });
});

it('counts only working hours toward the deadline', async () => {
  const calendar = {
    timeZone: 'UTC',
    hours: [1, 2, 3, 4, 5].map((day) => ({ day, from: '09:00', to: '17:00' })),
    holidays: ['2026-10-13'],
  };

  // It is Monday, 8:00: eight hours count on Monday, none on the holiday, two on Wednesday.
  const story = await openApproval({ dueInMinutes: 600 }, { calendar });

  const { dueAt = 0 } = (await story.approval()).steps[0] ?? {};
  expect(new Date(dueAt).toISOString()).toBe('2026-10-14T11:00:00.000Z');
});

it('reopens the approval when the last decision is undone within the undo period', async () => {
  const story = await openStory();
  await story.define('With grace', [step(['ben'])], { terms: { undoMinutes: 10 } });
  await story.start('With grace');
  await story.decide('ben', 'approve');

  await story.settle(5);
  expect(await story.withdraw('ben')).toMatchObject({ ok: true, value: { state: 'pending' } });
  await story.settle(20);

  expect(choicesOf(story.message('ben'))).toEqual(['approve', 'reject']);
  expect(story.comments()).toEqual([]);
  expect(story.headlines('ada').at(-1)).toContain('Approval reopened');
  await story.decide('ben', 'approve');
  await story.settle(11);
  expect(await story.withdraw('ben')).toMatchObject({ ok: false });
});

it('requests a renewal before an approval lapses', async () => {
  const story = await openStory();
  await story.define('Valid for days', [step(['ben'])], { terms: { validity: { days: 10, renewDaysBefore: 3 } } });
  await story.start('Valid for days');
  await story.decide('ben', 'approve');
  expect((await story.approval()).validUntil).toBe(story.sandbox.clock.now() + 240 * HOUR_MS);
  const states = async () =>
    (await story.panel()).approvals.map(({ state, closed }) => (closed?.state === 'lapsed' ? 'lapsed' : state));

  await story.hours(140);
  expect(await states()).toEqual(['approved']);
  await story.hours(40);
  expect(await states()).toEqual(['pending', 'approved']);
  await story.hours(70);

  expect(await states()).toEqual(['pending', 'lapsed']);
  expect(story.headlines('ada')).toEqual([
    `Approval no longer valid: ${SHOP_1_NAME}`,
    `No longer valid: ${SHOP_1_NAME}`,
  ]);
  expect(story.property()).toMatchObject({ state: 'lapsed', states: ['pending', 'lapsed'], approved: [] });
});
