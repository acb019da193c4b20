import { expect, it } from 'vitest';
import { measured, sum } from '../../../bench/usage';
import { accepted, openStory, PEOPLE, SHOP_1, type Story, step } from '../../support/story';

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
async function edit(story: Story): Promise<{ reads: number; propertyWrites: number }> {
  const { invocations } = await measured(story.sandbox, async () => {
    await story.editItem('SHOP-1', PEOPLE.dev.accountId, { summary: 'Another summary' });
    await story.settle(7);
  });
  const withoutJobs = invocations.filter(({ about = '' }) => !/^job |backfill/.test(about));
  const calls = invocations.flatMap(({ restCalls }) => restCalls);
  return {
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
