import { expect, it } from 'vitest';
import { measured } from '../../../bench/usage';
import type { Strictness } from '../../../sandbox/jira/strictness';
import type { Story } from '../../support/story';
import { openStrictRequest, SIGNED_OFF, shopItem, TO_DONE } from '../../support/strict-site';

const inReview = (properties: object): Strictness => ({ statuses: { 'In review': properties } });

/** The site's address and people's profiles are read once a day, for all approvals together. */
const SHARED_BY_SITE = /serverInfo|user\/(email\/)?bulk/;

/** The points of the invocations that concern a work item. */
async function pointsOnWorkItem({ sandbox }: Story, act: () => Promise<unknown>): Promise<number> {
  const { invocations } = await measured(sandbox, act);
  return invocations
    .flatMap(({ restCalls }) => (restCalls.some(({ label }) => label.includes('/issue/{id}')) ? restCalls : []))
    .filter(({ label }) => !SHARED_BY_SITE.test(label))
    .reduce((sum, { points }) => sum + points, 0);
}

it.each<[string, Strictness, actions: readonly object[], firstPoints: number]>([
  ['the status is locked', inReview({ isEditable: false }), [SIGNED_OFF], 39],
  ['the status denies edits', inReview({ denied: ['EDIT_ISSUES'] }), [SIGNED_OFF], 41],
  ['the space denies edits', { denied: ['EDIT_ISSUES'] }, [SIGNED_OFF], 38],
  [
    'the space denies every write',
    { denied: ['EDIT_ISSUES', 'ADD_COMMENTS', 'TRANSITION_ISSUES'] },
    [SIGNED_OFF, TO_DONE],
    57,
  ],
])('spends at most 20 points a day on an approval if %s', async (_what, jira, actions, firstPoints) => {
  const story = await openStrictRequest(actions, { jira });
  const causes = async () => (await story.history('dead')).map(({ reason }) => reason);

  const first = await pointsOnWorkItem(story, async () => {
    await story.decide('ben', 'approve');
    await story.hours(12);
  });
  const firstCauses = await causes();
  const daily = await pointsOnWorkItem(story, () => story.hours(24));

  expect(daily).toBeGreaterThan(0);
  expect(daily).toBeLessThanOrEqual(20);
  expect(first).toBeLessThanOrEqual(firstPoints);
  expect(firstCauses).not.toEqual([]);
  expect(await causes()).toEqual(firstCauses);

  story.sandbox.jira.setStrictness('SHOP', {});
  await story.hours(24);
  expect(shopItem(story)?.labels).toContain(SIGNED_OFF.label);
});
