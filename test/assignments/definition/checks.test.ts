import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { compileMatcher } from '../../../src/assignments/core/choose/match';
import { endlessWaits, unreachableRules } from '../../../src/assignments/definition/check/conditions';
import { parsePoolDraft, parseTableDraft } from '../../../src/assignments/definition/check/drafts';
import { type RoutingRule, rule } from '../../../src/assignments/schema/table-schema';
import { loadWorkingTime } from '../../../src/base/time/calendar';
import type { Condition } from '../../../src/site/subjects/core/condition';

const RULE = rule.parse({ name: 'Rule', pool: 'pool-1', strategy: 'round-robin' });
const rulesOf = (conditions: readonly Condition[]): RoutingRule[] => conditions.map((when) => ({ ...RULE, when }));
const is = (fact: string, ...values: string[]): Condition => ({ op: 'is', fact, values });
const has = (...values: string[]): Condition => ({ op: 'contains', fact: 'field:summary', values });
const all = (...of: Condition[]): Condition => ({ op: 'all', of });
const any = (...of: Condition[]): Condition => ({ op: 'any', of });
const not = (of: Condition): Condition => ({ op: 'not', of });
const cost = (op: 'at-least' | 'below', value: number): Condition => ({ op, fact: 'field:cost', value });
const times = <T>(length: number, make: (n: number) => T): T[] => Array.from({ length }, (_, n) => make(n));
const BUG = is('type', 'Bug');

describe('the check for unreachable rules', () => {
  it.each<[string, Condition[], number | undefined]>([
    [
      'a rule that is narrower than an earlier one',
      [is('label', 'x'), BUG, all(is('type', 'bug'), is('priority', 'High'))],
      1,
    ],
    ['a rule with a higher threshold than an earlier one', [cost('at-least', 10), cost('at-least', 20)], 0],
    ['a rule that two others cover together', [BUG, is('type', 'Task'), is('type', 'Bug', 'Task')], undefined],
    ['a rule that requires two work types at once', [all(BUG, is('type', 'Task'))], undefined],
    ['a rule with an empty range', [all(cost('at-least', 5), cost('below', 5))], undefined],
    ['a rule whose text has an earlier rule’s text in it', [has('vpn'), has('VPN is down')], 0],
    ['a rule for another space', [is('project', 'WARE')], undefined],
  ])('reports %s', (_, conditions, hiddenBy) => {
    const field = `rules[${conditions.length - 1}].when`;
    expect(unreachableRules(rulesOf(conditions), 'SHOP')).toEqual([{ field, text: expect.any(String), hiddenBy }]);
  });

  it('ignores a rule that is off', () => {
    expect(unreachableRules([{ ...RULE, mode: 'off' }, RULE], 'SHOP')).toEqual([]);
  });

  it('gives up on a condition with millions of cases', () => {
    const choices = times(23, (n) => any(is('label', `a${n}`), is('label', `b${n}`)));
    expect(unreachableRules(rulesOf([all(...choices, any(all(BUG, not(BUG))))]), 'SHOP')).toEqual([]);
  });

  it('never reports a rule that a work item reaches', async () => {
    const values = ['1', '2', '3'];
    const fact = fc.constantFrom('type', 'label');
    const question: fc.Arbitrary<Condition> = fc.oneof(
      fc.record({ op: fc.constantFrom('is', 'contains'), fact, values: fc.subarray(values, { minLength: 1 }) }),
      fc.record({ op: fc.constant('exists'), fact }),
      fc.record({ op: fc.constantFrom('at-least', 'below'), fact, value: fc.nat(4) }),
    );
    const nest = (part: fc.Arbitrary<Condition>): fc.Arbitrary<Condition> =>
      fc.oneof(part, part.map(not), fc.record({ op: fc.constantFrom('all', 'any'), of: fc.tuple(part, part) }));
    const item = fc.record({ type: fc.subarray(values, { maxLength: 1 }), label: fc.shuffledSubarray(values) });
    await fc.assert(
      fc.property(
        fc.array(nest(nest(question)), { maxLength: 5 }),
        fc.array(item, { minLength: 20 }),
        (conditions, items) => {
          const rules = [...rulesOf(conditions), RULE];
          const reached = items.map(compileMatcher(rules)).map(([first]) => `rules[${first}].when`);
          expect(unreachableRules(rules, 'SHOP').filter(({ field }) => reached.includes(field))).toEqual([]);
        },
      ),
      { numRuns: 500 },
    );
  });
});

describe('the check of rules that say "not yet"', () => {
  const APPROVED = is('approval:def-1', 'approved');
  const notYet = (when: Condition): RoutingRule => rule.parse({ name: 'Wait', notYet: true, when });

  it.each<[string, RoutingRule[], string[]]>([
    ['accepts a wait for an approval', [notYet(all(BUG, not(APPROVED))), RULE], []],
    ['reports a rule that holds only approved work', [notYet(all(BUG, APPROVED)), RULE], ['rules[0].when']],
    [
      'reports a table that has no pool to end the wait',
      [notYet(BUG), { ...RULE, mode: 'off' }],
      ['rules[0].strategy'],
    ],
  ])('%s', (_, rules, fields) => {
    expect(endlessWaits(rules).map(({ field }) => field)).toEqual(fields);
  });
});

describe('a routing table', () => {
  it.each<[string, object[], string, string]>([
    ['no rules', [], 'rules', 'everything else'],
    ['no catch-all rule', rulesOf([BUG]), 'rules', 'everything else'],
    ['201 rules', times(201, () => RULE), 'rules', 'at most 200'],
    [
      'more than 200 KiB',
      rulesOf(times(9, () => is('label', ...times(50, () => 'ä'.repeat(250))))),
      'rules',
      '200 KiB',
    ],
    ['an unknown pool', [{ ...RULE, pool: 'pool-2' }], 'rules[0].pool', 'active pool'],
    ['a fallback to the same pool', [{ ...RULE, fallbackPool: 'pool-1' }], 'rules[0].fallbackPool', 'differ'],
    ['zero minutes to accept', [{ ...RULE, acceptMinutes: 0 }], 'rules[0].acceptMinutes', 'from 1'],
    ['zero minutes to start', [{ ...RULE, startMinutes: 0 }], 'rules[0].startMinutes', 'from 1'],
    ['more than a week to start', [{ ...RULE, startMinutes: 10_081 }], 'rules[0].startMinutes', 'from 1'],
    ['a wait of more than ten minutes', [{ ...RULE, waitSeconds: 601 }], 'rules[0].waitSeconds', '600'],
    ['a negative wait', [{ ...RULE, waitSeconds: -1 }], 'rules[0].waitSeconds', 'from 0'],
    ['an unknown fact', [...rulesOf([is('color', 'red')]), RULE], 'rules[0].when.fact', 'one of'],
    ['an unknown property', [{ ...RULE, weight: 2 }], 'rules[0].weight', 'not known'],
  ])('is refused with %s', (_, rules, field, problem) => {
    expect(parseTableDraft({ rules }, ['pool-1'])).toMatchObject({
      error: [{ field, problem: expect.stringContaining(problem) }],
    });
  });
});

describe('a pool', () => {
  it.each<[string, object, string]>([
    ['an invisible name', { name: '\u200b' }, 'name'],
    ['201 people', { people: times(201, (n) => ({ id: `p${n}` })) }, 'people'],
    ['the same person listed twice', { people: [{ id: 'sam' }, { id: 'sam' }] }, 'people[1]'],
    ['a share of 0 percent', { people: [{ id: 'sam', sharePercent: 0 }] }, 'people[0].sharePercent'],
    ['a fractional capacity', { capacity: 1.5 }, 'capacity'],
    [
      'an unknown time zone',
      { hours: { timeZone: 'Mars/Base', hours: [{ day: 1, from: '09:00', to: '17:00' }] } },
      'hours.timeZone',
    ],
  ])('is refused with %s', async (_, changes, field) => {
    expect(parsePoolDraft({ name: 'Checkout', lead: 'ada', ...changes }, await loadWorkingTime())).toMatchObject({
      error: [{ field }],
    });
  });
});
