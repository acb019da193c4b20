import { beforeEach, expect, it } from 'vitest';
import { wordsOf } from '../../support/slack-reading';
import { accepted, openStory, RETURN_POLICY as place, type Story } from '../../support/story';

let story: Story;
beforeEach(async () => {
  story = await openStory();
  for (const permission of ['administer-space', 'create-page']) {
    await story.define(permission, [
      { name: 'Review', asks: { type: 'space-permission', permission }, quorum: { type: 'any' } },
    ]);
  }
  return () => story.sandbox.close();
});

const start = (name = 'administer-space') => story.start(name, { place, by: 'cleo' });

async function pointsOf(act: () => Promise<unknown>): Promise<number> {
  const known = new Set(story.sandbox.invocations());
  await act();
  return story.sandbox.invocations().reduce((sum, each) => sum + (known.has(each) ? 0 : each.restPoints), 0);
}

it('reads a space once for a start, a refused decision, and a step with another permission', async () => {
  expect(await pointsOf(start)).toBeGreaterThan(960);

  const refused = async () => expect(await story.decide('dev', 'approve', { place })).toMatchObject({ ok: false });
  expect(await pointsOf(refused)).toBeLessThan(50);
  expect(await pointsOf(() => start('create-page'))).toBeLessThan(150);
});

it('does not read the permissions for a visit, but does for a later decision', async () => {
  await start();
  await story.hours(2);

  expect(await pointsOf(() => story.approval('dev', place))).toBeLessThan(20);
  expect(await pointsOf(async () => accepted(await story.decide('ada', 'approve', { place })))).toBeGreaterThan(960);
});

it('reads role assignments on a site that has them', async () => {
  story.sandbox.confluence.setRoles(true);

  expect(await pointsOf(start)).toBeLessThan(120);
  accepted(await story.decide('ada', 'approve', { place }));
});

it('reads the single permissions for one that no role names', async () => {
  story.sandbox.confluence.setRoles(true);
  await start();
  await story.cancel('cleo', place);

  await start('create-page');

  expect(accepted(await story.decide('ada', 'approve', { place })).state).toBe('approved');
});

it('stops at the limit, asks no one from a cut list, and tells the requester', async () => {
  story.sandbox.confluence.setPermissionRows('POL', 2_010);

  expect(await pointsOf(start)).toBeLessThan(4_100);
  expect(await story.decide('ada', 'approve', { place })).toMatchObject({ ok: false });
  expect(story.messages('cleo').map(wordsOf).join()).toContain('more permissions than Baton can read');
});
