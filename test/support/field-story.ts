import { onTestFinished } from 'vitest';
import { withMoreFields } from '../../sandbox/world/fields';
import { defaultWorld, type World } from '../../sandbox/world/world';
import { wordsOf } from './slack-reading';
import { accepted, openStory, PEOPLE, SHOP_1, step } from './story';

type Field = { id: string };

export const is = ({ id }: Field, ...values: string[]) => ({ op: 'is', fact: `field:${id}`, values });
export const exists = ({ id }: Field) => ({ op: 'exists', fact: `field:${id}` });
export const atLeast = ({ id }: Field, value = 1_000) => ({ op: 'at-least', fact: `field:${id}`, value });
export const not = (of: object) => ({ op: 'not', of });

/** Ben approves every order, and then Cleo of Finance if the condition holds. */
export const order = (when: object, more: object = {}) => ({
  name: 'Order',
  scope: { type: 'chosen', projects: ['SHOP'] },
  steps: [step(['ben']), step(['cleo'], { name: 'Finance', when })],
  ...more,
});

/** Opens a story with real types of field, for the current test. */
export async function openFieldStory(world: World = defaultWorld) {
  const story = await openStory({ world: withMoreFields(world) });
  onTestFinished(() => story.sandbox.close());
  await story.settle(1);
  return {
    ...story,
    /** Edits the work item that begins as SHOP-1. */
    async set({ id }: Field, value: unknown) {
      await story.editItem(SHOP_1.id, PEOPLE.dev.accountId, { [id]: value });
      await story.settle(5);
    },
    async importDefinition(definition: object) {
      const saved = accepted(await story.admin('definitions/save', { definition, isImport: true }));
      await story.settle(1);
      return saved;
    },
    /** Approves as Ben, and returns whether Cleo is asked next. */
    async reachesFinance(place = SHOP_1) {
      const before = (await story.inbox('cleo')).length;
      accepted(await story.decide('ben', 'approve', { place }));
      await story.settle(1);
      return (await story.inbox('cleo')).length > before;
    },
    ownerNotices: () =>
      story
        .messages('ada')
        .map(wordsOf)
        .filter((text) => text.includes('Condition not checked')),
  };
}
