import { expect, it } from 'vitest';
import type { Approval } from '../../../../src/approvals/core/model';
import { countListed } from '../../../../src/approvals/overview/all/counts';
import type { Subject } from '../../../../src/site/subjects/core/model';
import { fakeClock } from '../../../support/fake-ports';
import { APPROVED, givenLists, numbered, PENDING } from '../search/given-lists';

/** The viewer can't open the page of every `hidden`th approval. */
async function countOpen(total: number, hidden: number, exact: readonly Approval[] = []) {
  const lists = givenLists();
  for (let n = 1; n <= total; n += 1) await lists.save(numbered(n, PENDING, `${n}`));
  let queries = 0;
  const store = lists.store.through(async (_call, effect) => {
    queries += 1;
    return effect();
  });
  const countShown = async (groups: readonly (readonly Subject[])[]) =>
    groups.map((group) => ({ count: group.filter(({ id }) => Number(id) % hidden !== 0).length, isComplete: true }));
  return {
    ...(await countListed({ clock: fakeClock(), store, visibility: { countShown } }, undefined, exact)),
    queries,
  };
}

it.each([
  [0, 10, { value: 0, isCut: false }, 0],
  [110, 10, { value: 99, isCut: false }, 0],
  [200, 10, { value: 100, isCut: true }, 0],
  [180, 2, { value: 90, isCut: false }, 1],
  [400, 1, { value: 0, isCut: true }, 2],
])('counts %i approvals when one in %i is hidden', async (total, hidden, open, furtherQueries) => {
  const { queries } = await countOpen(0, 1);

  expect(await countOpen(total, hidden)).toMatchObject({ open, queries: queries + furtherQueries });
});

it('counts an approval under its current state, even if the index is stale', async () => {
  expect(await countOpen(3, 10, [numbered(1, APPROVED, '1')])).toMatchObject({
    open: { value: 2 },
    closed: { value: 1 },
  });
});
