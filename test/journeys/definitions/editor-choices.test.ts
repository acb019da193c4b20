import { afterAll, beforeAll, expect, it } from 'vitest';
import { accepted, openStory, type Story, step } from '../../support/story';

let story: Story;
beforeAll(async () => {
  story = await openStory();
});
afterAll(() => story.sandbox.close());

it('lists no roles for a space that the admin can’t open', async () => {
  expect(accepted(await story.admin('choices/roles', { project: 'HIDDEN' }))).toEqual([]);
});

it('says which fields hold numbers, and refuses a condition whose number was left empty', async () => {
  const amount = accepted(await story.admin('choices/fields')).find(({ name }) => name === 'Amount');
  const when = { op: 'all', of: [{ op: 'at-least', fact: `field:${amount?.id}`, value: null }] };
  const definition = { name: 'Order', steps: [step(['ben'], { when })] };

  expect(amount?.isNumber).toBe(true);
  expect(await story.admin('definitions/save', { definition })).toMatchObject({
    faults: [{ field: 'steps[0].when.of[0].value', problem: 'must be a number' }],
  });
});
