import { describe, expect, it } from 'vitest';
import { meetsRule } from '../../../../src/approvals/core/rule/evidence';
import { toFormerId } from '../../../../src/base/shared/brand';
import { condition } from '../../../../src/site/subjects/conditions/condition-schema';
import { terms } from '../../../support/builders';

const fact = 'field:x';
const not = (of) => ({ op: 'not', of });
const meets = (approveWhen, facts, more = {}) => meetsRule(terms({ approveWhen, ...more }), facts);
const operators = [...condition._zod.innerType._zod.propValues.op].filter((op) => !['all', 'any', 'not'].includes(op));

/** Two values that meet the comparison, and two that don't. A new operator fails here until it has a line. */
const EXAMPLES = {
  is: { comparison: { values: ['A', 'B'] }, yes: ['A', 'B'], no: ['C', 'D'] },
  contains: { comparison: { values: ['pen'] }, yes: ['Red pen', 'Pencil'], no: ['Car', 'Boat'] },
  exists: { comparison: {}, yes: ['A', 'B'], no: [] },
  'at-least': { comparison: { value: 500 }, yes: ['500', '900'], no: ['1', '499'] },
  above: { comparison: { value: 500 }, yes: ['501', '900'], no: ['1', '500'] },
  below: { comparison: { value: 500 }, yes: ['1', '499'], no: ['500', '900'] },
};

describe.each(operators)('a rule with "%s"', (op) => {
  const { yes, no } = EXAMPLES[op];
  const rule = { op, fact, ...EXAMPLES[op].comparison };
  const bothWays = (facts) => [meets(rule, facts), meets(not(rule), facts)];

  it('follows values that agree', () => {
    expect(bothWays({ [fact]: yes.slice(0, 1) })).toEqual([true, false]);
    expect(bothWays({ [fact]: yes })).toEqual([true, false]);
    expect(bothWays({ [fact]: no })).toEqual([false, no.length > 0]);
  });

  it.each([
    ['no value', {}],
    ['a blank value', { [fact]: [' '] }],
    ['a field that the work item can’t have', { [`missing:${fact}`]: ['true'] }],
    ['a match that Baton can’t read in full', { [fact]: yes, [`unknown:${fact}`]: ['value'] }],
    ['a mismatch that Baton can’t read in full', { [fact]: no, [`unknown:${fact}`]: ['value'] }],
    ...(no.length > 0 ? [['values that disagree', { [fact]: [yes[0], no[0]] }]] : []),
  ])('is not met by %s, and neither is its opposite', (_, facts) => {
    expect(bothWays(facts)).toEqual([false, false]);
    expect(meets(not(not(rule)), facts)).toBe(false);
    expect(meets(not({ op: 'all', of: [rule] }), facts)).toBe(false);
  });

  it('needs only one proven part of "any", and every part of "all"', () => {
    const of = [rule, not({ op: 'exists', fact: 'field:empty' })];
    expect(['any', 'all'].map((joint) => meets({ op: joint, of }, { [fact]: yes }))).toEqual([true, false]);
  });
});

describe('a rule', () => {
  const isA = { op: 'is', fact, values: ['A'] };

  it.each([
    ['text in place of a number', { op: 'below', fact, value: 500 }, { [fact]: ['50', 'a lot'] }],
    ['a value that is gone', not(isA), { [fact]: ['B'], [`gone:${fact}`]: ['A'] }],
    ['a value that may be mistyped', not({ ...isA, unconfirmed: ['A'] }), { [fact]: ['B'] }],
    ['another erased person', { ...isA, values: [toFormerId('one')] }, { [fact]: [toFormerId('other')] }],
  ])('takes %s for no evidence', (_, rule, facts) => {
    expect(meets(rule, facts)).toBe(false);
  });

  it('knows each of several values by its ID after a rename', () => {
    const rule = { ...isA, values: ['A', 'B'], valueIds: [{ name: 'A', id: '1' }] };
    expect(meets(rule, { [fact]: ['Renamed', 'B'], [`id:${fact}`]: ['1', '2'] })).toBe(true);
    expect(meets(rule, { [fact]: ['Renamed', 'C'], [`id:${fact}`]: ['1', '3'] })).toBe(false);
  });

  it('doesn’t count another spelling as a second value', () => {
    expect(meets(isA, { [fact]: ['A', 'id-1'], [`alias:${fact}`]: ['id-1'] })).toBe(true);
  });

  it('ignores the label that its own action adds', () => {
    const onApproved = [{ type: 'add-label', label: 'approved' }];
    const hasLabel = (label) => ({ op: 'is', fact: 'label', values: [label] });
    expect(meets(hasLabel('minor'), { label: ['minor', 'approved'] }, { onApproved })).toBe(true);
    expect(meets(hasLabel('approved'), { label: ['approved'] }, { onApproved })).toBe(false);
  });
});
