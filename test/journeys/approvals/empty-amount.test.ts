import { expect, it } from 'vitest';
import { atLeast, is, openFieldStory, order } from '../../support/field-story';
import { wordsOf } from '../../support/slack-reading';
import { accepted, SHOP_1, type Story } from '../../support/story';

const OFFER = 'https://files.example/d/q3_offer?tab=2';
const findAmount = async (story: Story) =>
  accepted(await story.admin('choices/fields', { projects: ['SHOP'] })).find(({ name }) => name === 'Amount');
const linksIn = ({ blocks }) => JSON.stringify(blocks).match(/"type":"link","url":"https:..files[^}]*/g);

it('tells the requester and the manager that an empty amount asks Finance, and links the offer', async () => {
  const story = await openFieldStory();
  const { id: definitionId } = await story.importDefinition(order(atLeast(await findAmount(story), 5_000)));
  const preview = accepted(await story.at(SHOP_1, 'approvals/preview', 'ada', { definitionId }));
  const note = `The offer is at ${OFFER}.`;
  accepted(await story.at(SHOP_1, 'approvals/start', 'ada', { definitionId, note, requestId: 'request-order' }));
  await story.settle(1);

  const lists = [await story.approval('ben'), await story.inbox('ben'), wordsOf(await story.openHome('ben'))];
  expect(JSON.stringify(preview)).toContain('Asked anyway, because “Amount” is empty.');
  for (const shown of lists) expect(JSON.stringify(shown)).toContain('Amount: empty, so Finance is asked');
  expect(wordsOf(story.message('ben'))).toContain('empty, so Finance is asked');
  expect(linksIn(story.message('ben'))).toEqual([`"type":"link","url":"${OFFER}","text":"${OFFER}"`]);
  expect(JSON.stringify(story.home('ben'))).toContain(`<${OFFER}>`);

  const { questions } = accepted(await story.act('ben', { type: 'ask', step: 0, comment: `Is it ${OFFER}?` }));
  await story.settle(1);
  await story.press('ada', 'answer-question');
  expect(linksIn(story.modal('ada'))).toHaveLength(1);
  accepted(
    await story.act('ada', { type: 'answer', question: questions[0].id, comment: 'See https://files.example/sum' }),
  );
  await story.settle(1);
  expect(linksIn(story.message('ben'))).toContainEqual(expect.stringContaining('/sum'));
});

it('finds a full-width title in All approvals', async () => {
  const story = await openFieldStory();
  await story.set({ id: 'summary' }, 'ＶＰＮの申請');
  await story.importDefinition(order(atLeast(await findAmount(story))));
  await story.start('Order');
  await story.settle(1);

  const { rows } = accepted(await story.own('all/approvals', 'ada', { search: 'vpn' }));

  expect(rows.map(({ subject }) => subject.title)).toEqual(['ＶＰＮの申請']);
});

it('refuses an amount that can be read in two ways, in an action and in a list of values', async () => {
  const story = await openFieldStory();
  const amount = await findAmount(story);
  const terms = { onApproved: [{ type: 'set-field', field: amount.id, value: '1.500' }] };

  const { faults } = await story.admin('definitions/save', {
    definition: order(is(amount, '1500.5', '500.00'), { terms }),
  });

  expect(faults.map(({ problem }) => problem)).toEqual([
    expect.stringContaining('“500.00” may not match'),
    'holds a number. 1.500 can be read in two ways. Write 1500 or 1.5',
  ]);

  await story.importDefinition(order(atLeast(amount), { terms }));
  expect(JSON.stringify(await story.admin('health/names'))).toContain('1.500 can be read in two ways');
});
