import { expect, it, onTestFinished } from 'vitest';
import { emailEditors, POINTS_BY_EDITORS } from '../../../bench/emails';
import { measured } from '../../../bench/usage';
import { defaultWorld, person } from '../../../sandbox/world/world';
import { withSeed } from '../../simulation/repeatable';
import { openStory, PEOPLE, step } from '../../support/story';

it.each(POINTS_BY_EDITORS)('emails %i editors within %i points, despite a rate limit', async (editors, budget) => {
  const { points, emails, readers } = await withSeed(1, () => emailEditors(editors));

  expect([emails, readers]).toEqual([editors - 1, editors - 1]);
  expect(points).toBeLessThanOrEqual(budget);
});

it('spreads the lists of many readers, because each attempt checks the access to all their lines', () =>
  withSeed(1, async () => {
    const readers = Array.from({ length: 12 }, (_, nth) => person(`reader${nth}`, `Reader ${nth}`));
    const story = await openStory({ world: { ...defaultWorld, people: [...defaultWorld.people, ...readers] } });
    onTestFinished(() => story.sandbox.close());
    await story.define('Go', [step([], { asks: { type: 'user', people: readers.map(({ accountId }) => accountId) } })]);
    for (let nth = 0; nth < 7; nth += 1) {
      const id = await story.createItem(PEOPLE.ada.accountId, { summary: `Order ${nth}` });
      await story.start('Go', { place: { kind: 'work-item', id } });
    }

    const { invocations } = await measured(story.sandbox, () => story.settle(15));

    const lists = story.sandbox.mail.all().filter(({ subject }) => subject.includes('approvals need your decision'));
    expect(lists).toHaveLength(readers.length);
    expect(invocations.flatMap(({ rateLimited }) => rateLimited).length).toBeLessThan(1.5 * readers.length);
  }));
