import { afterEach, beforeEach, expect, it } from 'vitest';
import { JIRA_DOWN, JIRA_MOSTLY_DOWN } from '../../support/jira-outage';
import { accepted, RETURN_POLICY, step } from '../../support/story';
import { openWorkStory, type WorkStory } from '../../support/work-story';

let story: WorkStory;
beforeEach(async () => {
  story = await openWorkStory();
  await story.define('Launch', [step(['ben', 'cleo'])]);
});
afterEach(() => story.sandbox.close());

const products = async () => accepted(await story.admin('health/products'));
const JIRA = { product: 'jira', state: 'working', delayed: [] };
const CONFLUENCE = { ...JIRA, product: 'confluence' };

it.each([5, 200])('counts what has waited for Jira for %i minutes, until it is done', async (minutes) => {
  await story.start('Launch');
  story.sandbox.faults.add(JIRA_MOSTLY_DOWN);
  const { at } = await story.press('ben', 'approve');
  await story.press('cleo', 'approve');
  await story.report(3);
  await story.settle(minutes);

  const delayed = [
    { kind: 'decision', count: 2, since: at, isCut: false },
    { kind: 'routing', count: 3, since: expect.any(Number), isCut: false },
  ];
  expect(await products()).toEqual([{ ...JIRA, state: 'down', delayed }, CONFLUENCE]);

  story.sandbox.faults.clear();
  expect(await products()).toEqual([{ ...JIRA, delayed }, CONFLUENCE]);
  await story.settle(65);
  expect(await products()).toEqual([JIRA, CONFLUENCE]);
});

it('counts a decision on a page as waiting for Confluence', async () => {
  await story.start('Launch', { place: RETURN_POLICY });
  story.sandbox.faults.add([{ ...JIRA_DOWN, at: 'confluence:*' }]);
  await story.press('ben', 'approve');
  await story.settle(1);

  expect(await products()).toMatchObject([JIRA, { state: 'down', delayed: [{ kind: 'decision', count: 1 }] }]);
});

it('answers nobody whose rights Jira can’t confirm, even if it just did', async () => {
  await products();
  story.sandbox.faults.add([JIRA_DOWN]);

  for (const call of ['health/products', 'notifications/view'] as const) {
    expect(await story.admin(call)).toEqual({
      ok: false,
      failed: true,
      error: expect.stringMatching(/^Jira isn’t responding/),
    });
  }
});
