import { afterEach, describe, expect, it } from 'vitest';
import { openStory, PEOPLE, type Story, step, TEAM } from '../../support/story';

let story: Story;
afterEach(() => story.sandbox.close());

const at = (hour: number, minute: number) => Date.UTC(2026, 9, 12, hour, minute);
const travelTo = (instant: number) => story.sandbox.travel(instant - story.sandbox.clock.now());
const state = async () => (await story.approval()).state;
const extensions = () => JSON.stringify(story.audited()).split('step.extended').length - 1;

/** Asks Ben at 8:00, and returns at 8:01. */
async function ask(dueInMinutes: number, onExpiry = 'approve'): Promise<void> {
  story = await openStory();
  await story.define('Sign-off', [step(['ben'], { deadline: { dueInMinutes, onExpiry } })]);
  await story.start('Sign-off');
  await story.settle(1);
}

/** Other sites use up this hour's quota, and Ben fails to open the panel. */
async function pause(): Promise<void> {
  story.sandbox.quota.leave(0);
  expect(await story.onItem('approvals/list', 'ben')).toHaveProperty('pausedUntil');
}

async function expectToEndAt(instant: number, outcome: string): Promise<void> {
  await travelTo(instant - 60_000);
  expect(await state()).toBe('pending');
  await travelTo(instant + 5 * 60_000);
  expect(await state()).toBe(outcome);
}

it.each([
  ['approve', 'approved'],
  ['reject', 'rejected'],
])('restores the remaining time if a deadline that would %s passes during a pause', async (onExpiry, outcome) => {
  await ask(30, onExpiry);
  await pause();

  await expectToEndAt(at(9, 44), outcome);
  expect(extensions()).toBe(1);
});

it('accepts a rejection in the panel after the pause', async () => {
  await ask(30);
  await pause();
  await travelTo(at(9, 20));

  await story.decide('ben', 'reject', 'No');

  expect(await state()).toBe('rejected');
});

it.each([
  ['before the deadline', true],
  ['only at the deadline', false],
])('accepts a late click in Slack during a pause that Baton learned of %s', async (_when, isKnown) => {
  await ask(30, 'reject');
  if (isKnown) await pause();
  else story.sandbox.quota.leave(0);
  await travelTo(at(8, 45));

  await story.press('ben', 'approve');
  await travelTo(at(9, 5));

  expect(await state()).toBe('approved');
});

describe('after a deadline that no sweep has seen yet', () => {
  const skipTo = (instant: number) => story.sandbox.clock.advance(instant - story.sandbox.clock.now());

  /** Ben clicks, and no task runs. */
  async function click(actionId: string): Promise<void> {
    const { channel, ts } = story.message('ben');
    story.sandbox.clock.advance(1_000);
    await story.sandbox.slack.click({ team: TEAM, channel, ts, user: PEOPLE.ben.slack, actionId });
  }

  it.each([
    ['that Baton knows of', pause],
    ['that Baton learns of only through the click', () => story.sandbox.quota.leave(0)],
  ])('counts a click during a pause %s', async (_which, begin) => {
    await ask(30, 'reject');
    await begin();
    skipTo(at(8, 31));

    await click('approve');
    await travelTo(at(9, 5));

    expect([await state(), story.whispers('ben')]).toEqual(['approved', [expect.stringContaining('You approved')]]);
  });

  it('refuses a click if there was no pause', async () => {
    await ask(30, 'reject');
    skipTo(at(8, 31));

    await click('approve');
    await story.settle(1);

    expect([await state(), story.whispers('ben')]).toEqual(['rejected', [expect.stringContaining('Too late')]]);
  });

  it('opens the form for a rejection, and counts it', async () => {
    story = await openStory();
    const deadline = { dueInMinutes: 30, onExpiry: 'approve' };
    await story.define('Sign-off', [step(['ben'], { comment: 'on-reject', deadline })]);
    await story.start('Sign-off');
    await pause();
    skipTo(at(9, 1));

    await click('reject-form');
    await story.submit('ben', { comment: 'No' });
    await story.settle(1);

    expect(await state()).toBe('rejected');
  });

  it('lets a click replace one that is still waiting', async () => {
    await ask(30);
    await pause();
    skipTo(at(8, 29));
    // The buttons stay if the progress is lost.
    story.sandbox.faults.add([{ at: 'slack:response_url', kind: 'server-error' }]);
    await click('approve');
    skipTo(at(8, 31));

    await click('reject');
    await travelTo(at(9, 5));

    expect(await state()).toBe('rejected');
  });

  it('counts an undo in Slack', async () => {
    story = await openStory();
    await story.define('Sign-off', [step(['ben'])], { terms: { undoMinutes: 10 } });
    await story.start('Sign-off');
    await story.press('ben', 'approve');
    await pause();
    skipTo(at(8, 12));

    await click('withdraw');
    await travelTo(at(9, 5));

    expect(await state()).toBe('pending');
  });

  describe('an external approver', () => {
    async function askOutside(onExpiry: string): Promise<(decision: string) => Promise<string>> {
      story = await openStory();
      const asks = { type: 'external', emails: ['eve@supplier.example'] };
      await story.define('Sign-off', [step([], { asks, deadline: { dueInMinutes: 30, onExpiry } })]);
      await story.start('Sign-off');
      await story.settle(1);
      const url = /https:\S+\/public\/\S+/.exec(story.sandbox.mail.all().at(-1)?.text ?? '')?.[0] ?? 'no link';
      return async (decision) =>
        (await story.sandbox.webTrigger(url, { method: 'POST', body: `decision=${decision}&comment=No` })).text();
    }

    it('decides once the pause is over', async () => {
      const send = await askOutside('reject');
      await pause();
      skipTo(at(9, 1));

      await send('approve');

      expect(await state()).toBe('approved');
    });

    it('is asked to come back during the pause, and no longer counts as silent', async () => {
      const send = await askOutside('approve');
      story.sandbox.quota.leave(0);
      skipTo(at(8, 31));

      expect(await send('reject')).toContain('Baton is paused until');
      await travelTo(at(10, 30));

      expect(await state()).toBe('expired');
    });
  });
});

it('moves the deadline again if the pause goes on for another hour', async () => {
  await ask(30);
  await pause();
  await travelTo(at(9, 0));
  await pause();

  await expectToEndAt(at(10, 59), 'approved');
  expect(extensions()).toBe(2);
});

it('moves a deadline that falls just after the pause to at most an hour after the catch-up', async () => {
  await ask(65);
  await pause();

  await expectToEndAt(at(10, 15), 'approved');
});

it('keeps a deadline that comes well after the pause', async () => {
  await ask(140);
  await pause();

  await expectToEndAt(at(10, 20), 'approved');
  expect(extensions()).toBe(0);
});

it('keeps the deadline of a step that opens after the pause', async () => {
  story = await openStory();
  await story.define('Sign-off', [step(['ben'], { deadline: { dueInMinutes: 15, onExpiry: 'approve' } })]);
  await pause();
  await travelTo(at(9, 1));
  await story.start('Sign-off');

  await expectToEndAt(at(9, 16), 'approved');
});

it.each([
  ['the approval', [step(['ben'])]],
  ['a step', [step(['ben']), step(['cleo'], { name: 'Finance' })]],
])('restores the undo time for a decision that closed %s', async (_what, steps) => {
  story = await openStory();
  await story.define('Sign-off', steps, { terms: { undoMinutes: 10 } });
  await story.start('Sign-off');
  await story.decide('ben', 'approve');
  await pause();
  await travelTo(at(9, 10));

  expect(await story.withdraw('ben')).toMatchObject({ ok: true, value: { state: 'pending' } });
});

it('postpones an escalation that is due during a pause', async () => {
  story = await openStory();
  const escalate = [{ afterMinutes: 30, to: PEOPLE.cleo.accountId }];
  await story.define('Sign-off', [step(['ben'], { deadline: { dueInMinutes: 600, onExpiry: 'wait', escalate } })]);
  await story.start('Sign-off');
  await pause();

  await travelTo(at(9, 40));
  expect(story.requests('cleo')).toEqual([]);
  await travelTo(at(9, 55));
  expect(story.requests('cleo')).toHaveLength(1);
});
