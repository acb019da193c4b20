import { expect, it } from 'vitest';
import { MORE_FIELDS as F } from '../../../sandbox/world/fields';
import { atLeast, openFieldStory, order } from '../../support/field-story';
import { wordsOf } from '../../support/slack-reading';
import { accepted, PEOPLE } from '../../support/story';

const FINISH = '21';

/** An order that was too small for Finance. Its quote is a text field, and isn't watched. */
async function givenApprovedOrder(quote: string | null, terms: object = {}) {
  const story = await openFieldStory();
  const { id: definitionId } = await story.importDefinition(order(atLeast(F.quote), { terms }));
  story.sandbox.jira.setValidators({ project: 'SHOP', transition: FINISH }, [
    { module: 'approval-gate', configuration: { definitionId } },
  ]);
  await story.set(F.quote, quote);
  await story.start('Order');
  expect(await story.reachesFinance()).toBe(false);
  return { ...story, finish: () => story.move('SHOP-1', PEOPLE.ada.accountId, FINISH) };
}

it.each([
  ['50', '50,000 EUR'],
  ['50', '50.000'],
  ['50', null],
])('outdates an approved order whose quote goes from %s to %s, until the edit is undone', async (approved, edited) => {
  const story = await givenApprovedOrder(approved);

  await story.set(F.quote, edited);
  await story.hours(25);
  expect(await story.finish()).toContain('“Finance” is now needed');
  expect(wordsOf(story.message('ada'))).toContain('“Finance” became necessary');

  await story.set(F.quote, approved);
  expect(await story.finish()).toBe('Done');
});

it('blocks the transition if the event of that edit was lost, until Finance has approved a restart', async () => {
  const story = await givenApprovedOrder('50');
  story.sandbox.faults.add([{ at: 'event:avi:jira:updated:issue', kind: 'lost' }]);
  await story.set(F.quote, '50,000 EUR');
  expect(await story.finish()).toContain('“Finance” is now needed');

  accepted(await story.act('ada', { type: 'restart' }));
  expect(await story.reachesFinance()).toBe(true);
  accepted(await story.decide('cleo', 'approve'));
  expect(await story.finish()).toBe('Done');
});

it('keeps an order approved whose quote becomes another small number', async () => {
  const story = await givenApprovedOrder('50');
  await story.set(F.quote, '60');
  expect(await story.finish()).toBe('Done');
});

it('keeps an order approved whose own action writes a text into the quote', async () => {
  const story = await givenApprovedOrder('50', {
    onApproved: [{ type: 'set-field', field: F.quote.id, value: 'Paid' }],
  });
  await story.settle(11);
  expect(story.sandbox.jira.workItem('SHOP-1')?.fields[F.quote.id]).toBe('Paid');
  expect(await story.finish()).toBe('Done');
});
