import { expect, it } from 'vitest';
import { earlierApprovals } from '../../../../src/approvals/core/verdict/earlier-approvals';
import { ADA, BEN, changePolicy, decision, definition, subjectState, terms, userStep } from '../../../support/builders';
import { oneApproval } from '../../../support/one-approval';

const costing = (amount: string) => {
  const state = subjectState();
  return { ...state, facts: { ...state.facts, 'field:customfield_1': [amount] } };
};
const showsCost = definition({
  steps: [userStep([ADA, BEN])],
  terms: terms({ details: ['customfield_1'], changes: changePolicy({ onChange: 'tell' }) }),
});

it.each([
  ['no baseline after decisions on different values', '1', 0],
  ['a baseline after decisions on the same value', '2', 1],
])('is %s, whatever the field holds later', async (_what, seenByAda, expected) => {
  const story = await oneApproval(showsCost, costing('1')).lookUp([ADA, BEN]);
  story.read(costing(seenByAda)).at(1).do(decision(ADA)).at(2).read(costing('2')).at(3).do(decision(BEN));

  const baselines = ['2', '3', '1'].map((amount) => {
    story.at(9).read(costing(amount));
    return earlierApprovals(story.approval(), [story.approval()]).length;
  });

  expect(baselines).toEqual([expected, expected, expected]);
});
