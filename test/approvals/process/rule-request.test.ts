import { expect, it } from 'vitest';
import { awaitsRuleRequest } from '../../../src/approvals/process/outcome/rule-request';
import { approvedByRule, order } from '../../support/rules';

const automatic = approvedByRule({ automatic: true });
const outdated = { ...automatic, missingSteps: [0], outdatedAt: 1 };
const UNRELAYED = [{ event: { type: 'steps.missing', steps: [0] } }];

it.each([
  ['waits if this edit outdates an automatic approval by rule', automatic, [], 20_000, true],
  ['waits until that has been relayed', outdated, UNRELAYED, 20_000, true],
  ['goes ahead after that', outdated, [], 20_000, false],
  ['goes ahead while the rule is met', automatic, [], 400, false],
  ['goes ahead if a person had asked', approvedByRule(), [], 20_000, false],
])('an automatic start %s', (_, state, outbox, amount, expected) => {
  expect(awaitsRuleRequest({ state, outbox }, order(amount))).toBe(expected);
});
