import { expect, it } from 'vitest';
import { stepConditionText, stepConditionWithoutValues } from '../../../src/approvals/notify/words/step-condition';
import type { Condition } from '../../../src/site/subjects/core/condition';
import { subjectState } from '../../support/builders';

const state = subjectState({
  facts: { 'field:amount': ['4800'] },
  content: { parts: { amount: '4,800' }, names: { amount: 'Amount' } },
});
const LARGE: Condition = { op: 'at-least', fact: 'field:amount', value: 5_000 };
const LEFT_OUT = { name: 'Legal', status: 'left-out' } as const;
const LEGAL: Condition = { op: 'is', fact: 'label', values: ['legal', 'gdpr'] };

it.each<[Condition, string]>([
  [LARGE, 'Amount is at least 5,000'],
  [{ ...LARGE, op: 'above' }, 'Amount is above 5,000'],
  [{ op: 'not', of: { op: 'exists', fact: 'field:amount' } }, 'Amount is empty'],
  [{ op: 'not', of: { op: 'any', of: [LARGE, LEGAL] } }, 'Amount isn’t at least 5,000 and Label isn’t legal or gdpr'],
  [
    { op: 'all', of: [LARGE, { op: 'any', of: [LEGAL, LARGE] }] },
    'Amount is at least 5,000 and (Label is legal or gdpr or Amount is at least 5,000)',
  ],
])('describes the condition %j in words', (condition, text) => {
  expect(stepConditionText(condition, state, { name: 'Legal', status: 'waiting' })).toBe(`Only if ${text}.`);
});

it('lists the values that cause a step to be skipped', () => {
  expect(stepConditionText({ op: 'all', of: [LARGE, LEGAL] }, state, LEFT_OUT)).toContain(
    'Skipped for now: Amount is 4,800 and Label is empty.',
  );
});

it('gives no values for a field that the subject can’t have', () => {
  expect(stepConditionText({ op: 'is', fact: 'space', values: ['HR'] }, state, LEFT_OUT)).toBe(
    'Only if Space is HR. Skipped.',
  );
});

it.each([
  ['left-out', 'Depends on Amount and Label. Skipped for now.'],
  ['waiting', 'Depends on Amount and Label.'],
])('names only the fields of a %s step for a site that keeps values out of Slack', (status, text) => {
  expect(stepConditionWithoutValues({ op: 'all', of: [LARGE, LEGAL, LARGE] }, state, { status })).toBe(text);
});
