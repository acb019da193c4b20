import { expect, it } from 'vitest';
import { measured, sum } from '../../../bench/usage';
import { wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, SHOP_1, SHOP_2, type Story, step } from '../../support/story';
import { addWebhook, eventsAt } from '../../support/webhooks';

/** A pipeline requests approval for each build, on one work item. Then someone edits its summary. */

async function openWithBuilds(count: number, onChange: string): Promise<Story> {
  const story = await openStory();
  const definitionId = await story.define('Build', [step(['ben'])], { terms: { changes: { onChange } } });
  for (let build = 0; build < count; build += 1) {
    accepted(await story.at(SHOP_1, 'approvals/start', 'ada', { definitionId, requestId: `build-number-${build}` }));
    await story.sandbox.drain();
    story.sandbox.clock.advance(20_000);
  }
  await story.settle(6);
  return story;
}

/** Includes the new requests, which wait until the content has been still for five minutes. */
async function edit(story: Story) {
  const { invocations } = await measured(story.sandbox, async () => {
    await story.editItem('SHOP-1', PEOPLE.dev.accountId, { summary: 'Another summary' });
    await story.settle(7);
  });
  const withoutJobs = invocations.filter(({ about = '' }) => !/^job |backfill/.test(about));
  const calls = invocations.flatMap(({ restCalls }) => restCalls);
  return {
    invocations,
    reads: sum(withoutJobs).reads,
    propertyWrites: calls.filter(({ label }) => /PUT .*properties/.test(label)).length,
  };
}

const statesOf = (story: Story): unknown => Object(story.property()).states;

it.each(['ask-again', 'mark', 'tell'])('reads in proportion to the approvals under the policy %s', async (onChange) => {
  const few = await edit(await openWithBuilds(12, onChange));
  const many = await edit(await openWithBuilds(30, onChange));

  expect(many.reads / few.reads).toBeLessThan(30 / 12);
  expect(many.propertyWrites).toBeLessThan(5);
});

it.each([
  ['arrives', []],
  ['is lost', [{ at: 'task:sync-subject', kind: 'lost' } as const]],
])('shows the edit in searches if the task %s', async (_what, faults) => {
  const story = await openWithBuilds(12, 'mark');
  expect(statesOf(story)).toEqual(['pending']);
  story.sandbox.faults.add(faults);

  await edit(story);
  if (faults.length > 0) await story.hours(2);

  expect(statesOf(story)).toEqual(['outdated']);
});

it('reads the approvals a few times for a webhook, and gives each event its verdict', async () => {
  const story = await openWithBuilds(25, 'mark');
  await addWebhook(story, { events: ['approval.outdated'] });
  const newest = (await story.approval()).id;
  const size = JSON.stringify(story.stored('approval')).length;

  const { invocations } = await edit(story);

  expect(invocations.filter(({ kvs }) => kvs.readBytes > size * 0.8).length).toBeLessThan(5);
  const verdict = { state: 'pending', holds: false, by: newest, open: newest };
  expect(eventsAt(story.sandbox).map(({ data }) => data)).toMatchObject(
    Array.from({ length: 25 }, () => ({ holds: false, outdated: true, verdict })),
  );
});

it.each([
  ['ask-again', 0],
  ['mark', 70],
])('leaves the store and Slack to others under the policy %s', async (onChange, eventCount) => {
  const story = await openWithBuilds(70, onChange);
  await addWebhook(story, { events: ['approval.outdated'] });
  await story.define('Order', [step(['cleo'])]);
  await story.start('Order', { place: SHOP_2 });
  await story.settle(2);
  const size = JSON.stringify(story.stored('approval')).length;

  const { invocations } = await measured(story.sandbox, async () => {
    await story.editItem('SHOP-1', PEOPLE.dev.accountId, { summary: 'Another summary' });
    await story.sandbox.travel(19_000);
    expect(await story.inbox('cleo')).toHaveLength(1);
    await story.press('cleo', 'approve');
    expect(wordsOf(story.message('cleo'))).toMatch(/You approved/);
    expect((await story.approval('ada', SHOP_2)).state).toBe('approved');
    await story.settle(9);
  });

  const refusals = invocations.flatMap(({ rateLimited }) => rateLimited);
  expect(refusals.filter((label) => /^(kvs|slack):/.test(label))).toEqual([]);
  expect(invocations.filter(({ kvs }) => kvs.readBytes > size * 0.8).length).toBeLessThan(10);
  expect(eventsAt(story.sandbox)).toHaveLength(eventCount);
  expect(story.stored('approval').filter(({ value }) => value.owedSince !== 0)).toEqual([]);
});
