import { expect, it } from 'vitest';
import { measured } from '../../../../bench/usage';
import { ANA, BERT, EVA, givenDesk } from '../../router/given-desk';

const RAISE = { priority: { name: 'Highest' } };
const SHOWN = 20;

/** Ana has one list of offers. Work with the priority Highest goes to Bert. */
async function givenList(count: number) {
  const desk = await givenDesk({ pool: { people: [{ id: ANA }], capacity: 100 } });
  const incidents = await desk.pool({ name: 'Incidents', people: [{ id: BERT }], capacity: 100 });
  await desk.rules([
    { when: { op: 'is', fact: 'priority', values: ['Highest'] }, pool: incidents },
    { pool: desk.poolId },
  ]);
  // The router offers the first work item before the others arrive, in a message of its own.
  const [, ...ids] = await desk.reportMany(count + 1);
  await desk.story.settle(4);

  return {
    ...desk,
    ids,
    /** Edits the work items at once, and counts the access checks that were made for messages. */
    async checksFor(edited: readonly string[]) {
      const { invocations } = await measured(desk.sandbox, async () => {
        for (const id of edited) await desk.jira.edit(id, { fields: RAISE }, EVA);
        await desk.story.settle(2);
      });
      const calls = invocations.filter(({ module }) => module === 'relay-consumer').flatMap((each) => each.restCalls);
      return calls.filter(({ label }) => label.includes('viewissue')).length;
    },
    listed: () => JSON.stringify(desk.messages('ana').at(-1)?.blocks).match(/browse\/SHOP-\d+/g)?.length ?? 0,
  };
}

// The first edit is routed before the others arrive, so one more work item moves up if that one was shown.
it.each([
  ['all of them', 0, 50, SHOWN + 1],
  ['the first 45, so that 5 move up', 0, 45, SHOWN + 6],
  ['the last 30, which weren’t shown', 20, 50, SHOWN],
])(
  'checks access once for each item shown in a list of 50 when a bulk change removes %s',
  async (_which, from, to, checks) => {
    const desk = await givenList(50);

    expect(await desk.checksFor(desk.ids.slice(from, to))).toBe(checks);
    expect([desk.load('bert'), desk.listed()]).toEqual([to - from, 50 - (to - from)]);
  },
);

it('hides work items that move up the list from a reader who has lost access', async () => {
  const desk = await givenList(30);
  desk.jira.hideProject('SHOP', [ANA]);

  await desk.checksFor(desk.ids.slice(0, 22));

  expect(desk.listed()).toBe(0);
});
