import { describe, expect, it } from 'vitest';
import type { Fault } from '../../../sandbox/faults';
import { REAL_DURATIONS } from '../../../sandbox/forge/durations';
import { actionsOf, wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, RETURN_POLICY, SHOP_1, type Story, step } from '../../support/story';
import { takeTimeOuts } from '../../support/time-outs';

const ALWAYS = { times: 1_000_000 };
const hangs = (at: string): Fault => ({ at, kind: 'timeout', effect: 'before', ...ALWAYS });
const takes = (at: string, seconds: number): Fault => ({ at, kind: 'delay', delayMs: seconds * 1_000, ...ALWAYS });
const troublesOf = (at: string) =>
  [
    ['hangs', hangs(at)],
    ...[3, 7, 10, 13, 15, 19].map((seconds) => [`takes ${seconds} seconds a call`, takes(at, seconds)] as const),
  ] as const;

async function openSite(): Promise<Story> {
  const story = await openStory();
  story.sandbox.setDurations(REAL_DURATIONS);
  return story;
}

async function liveThrough(story: Story, fault: Fault): Promise<void> {
  story.sandbox.faults.add([fault]);
  await story.settle(25);
  story.sandbox.faults.clear();
  await story.settle(20);
}

/** Cleo has Slack, and Dev has only email. */
async function expectOneRequestEach(story: Story, place = SHOP_1): Promise<void> {
  expect(story.messages('cleo').map((message) => actionsOf(message).includes('approve'))).toEqual([true]);
  expect(story.mailsTo('cleo')).toEqual([]);
  if (place === SHOP_1) expect(story.mailsTo('dev')).toHaveLength(1);
  expect([...(await story.history('pending')), ...(await story.history('dead'))]).toEqual([]);
  expect(JSON.stringify(await story.history())).not.toContain('may have arrived');
  expect((await story.approval('ada', place)).state).toBe('pending');
  const blamed = story.stored('lease').filter(({ key }) => key === 'outage:slack' || key === 'outage:mail');
  expect(blamed.filter(({ value }) => Object(value.data).outage !== undefined)).toEqual([]);
}

describe.each(troublesOf('jira:*'))('while Jira %s', (_, fault) => {
  it('asks the people of an escalation once, by their usual routes', async () => {
    const story = await openSite();
    const escalate = [PEOPLE.cleo, PEOPLE.dev].map(({ accountId }, n) => ({ afterMinutes: 60 + n, to: accountId }));
    const deadline = { dueInMinutes: 600, onExpiry: 'wait', escalate };
    await story.define('Review', [step(['ben'], { deadline })]);
    await story.start('Review');
    await story.settle(55);

    await liveThrough(story, fault);

    await expectOneRequestEach(story);
  });

  it('asks the next step once, by its usual routes', async () => {
    const story = await openSite();
    await story.define('Review', [step(['ben']), step(['cleo', 'dev'], { name: 'Sign-off' })]);
    const { id: approvalId } = await story.start('Review');
    accepted(
      await story.onItem('approvals/decide', 'ben', { approvalId, decision: 'approve', requestId: 'request-yes' }),
    );

    await liveThrough(story, fault);

    await expectOneRequestEach(story);
  });
});

it.each(troublesOf('confluence:*'))('asks once about a page while Confluence %s', async (_, fault) => {
  const story = await openSite();
  const definitionId = await story.define('Review', [step(['cleo'])]);
  accepted(await story.at(RETURN_POLICY, 'approvals/start', 'ada', { definitionId, requestId: 'request-page' }));

  await liveThrough(story, fault);

  await expectOneRequestEach(story, RETURN_POLICY);
});

it('asks once while Forge’s store takes 3 seconds a call', async () => {
  const story = await openSite();
  const definitionId = await story.define('Review', [step(['cleo', 'dev'])]);
  accepted(await story.onItem('approvals/start', 'ada', { definitionId, requestId: 'request-slow' }));

  story.sandbox.faults.add([{ ...takes('kvs:*', 3), times: 300 }]);
  await story.settle(45);
  story.sandbox.faults.clear();

  // The store's calls have no time limit, so Forge can end a function. That must not happen while it holds a claim.
  takeTimeOuts();
  await expectOneRequestEach(story);
});

it('counts a click that arrives while Jira is slow', async () => {
  const story = await openSite();
  await story.define('Review', [step(['ben'])]);
  await story.start('Review');
  story.sandbox.faults.add([takes('jira:*', 19)]);

  await story.press('ben', 'approve');
  await liveThrough(story, takes('jira:*', 19));

  expect((await story.approval()).state).toBe('approved');
  expect(wordsOf(story.messages('ben')[0] ?? { blocks: [] })).toContain('Approved');
});
