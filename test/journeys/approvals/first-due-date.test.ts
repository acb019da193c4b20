import { afterEach, expect, it } from 'vitest';
import type { Fault } from '../../../sandbox/faults';
import { accepted, openStory, SHOP_1, type Story, step } from '../../support/story';

const deadline = { dueInMinutes: 120, onExpiry: 'reject' };

let story: Story;
afterEach(() => story.sandbox.close());

const fail = (...faults: Fault[]) => story.sandbox.faults.add(faults);

/** Starts an approval, and runs no task. */
async function started(steps: readonly object[]): Promise<void> {
  story = await openStory();
  const definitionId = await story.define('Check', steps);
  accepted(await story.at(SHOP_1, 'approvals/start', 'ada', { definitionId, requestId: 'request-start' }));
}

/** Acts in the panel, and runs no task. */
async function callOnly(call: string, by: 'ada' | 'ben', input: object): Promise<void> {
  const { id: approvalId } = await story.approval();
  accepted(await story.onItem(call, by, { approvalId, ...input, requestId: 'request-call' }));
}

/** The time that the person's newest request named when it arrived, and the time that applies, both in seconds. */
async function dueDates(name: 'ben' | 'cleo', index = 0) {
  await story.settle(12);
  const { history, text } = story.message(name);
  const shown = /<!date\^(\d+)/.exec(history[0]?.text ?? text)?.[1];
  const dueAt = (await story.approval()).steps[index]?.dueAt ?? 0;
  return { shown: Number(shown), applies: Math.floor(dueAt / 1_000) };
}

it.each([1, 2])('shows the due date in the request if the store refuses %i of the first writes', async (times) => {
  await started([step(['ben'], { deadline })]);
  fail({ at: 'kvs:transaction', kind: 'server-error', times });

  const { shown, applies } = await dueDates('ben');
  expect(shown).toBe(applies);
});

it('shows the due date in the request if Jira fails during the first lookup', async () => {
  await started([step(['ben'], { deadline })]);
  fail({ at: 'jira:*', kind: 'server-error', times: 3 });

  const { shown, applies } = await dueDates('ben');
  expect(shown).toBe(applies);
});

it('shows the due date of a later step that opens while the store fails', async () => {
  await started([step(['ben']), step(['cleo'], { deadline })]);
  await story.sandbox.drain();
  await callOnly('approvals/decide', 'ben', { decision: 'approve' });
  fail({ at: 'kvs:transaction', kind: 'server-error' });

  const { shown, applies } = await dueDates('cleo', 1);
  expect(shown).toBe(applies);
});

it('shows the new due date after Submit again while the store fails', async () => {
  await started([step(['ben'], { deadline, allow: { requestChanges: true } })]);
  await story.settle(30);
  accepted(await story.decide('ben', 'request-changes', 'Add the dates'));
  await callOnly('approvals/act', 'ada', { action: { type: 'resubmit', step: 0 } });
  fail({ at: 'kvs:transaction', kind: 'server-error' });

  const { shown, applies } = await dueDates('ben');
  expect(shown).toBe(applies);
});

it('shows each due date of steps that open together while the store fails', async () => {
  const later = { ...deadline, dueInMinutes: 240 };
  await started([step(['ben'], { deadline }), step(['cleo'], { deadline: later, together: true })]);
  fail({ at: 'kvs:transaction', kind: 'server-error' });

  const [first, second] = [await dueDates('ben'), await dueDates('cleo', 1)];
  expect([first.shown, second.shown]).toEqual([first.applies, second.applies]);
});
