import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type Condition, factsOf, holds } from '../../../../src/site/subjects/core/condition';
import type { SubjectFacts } from '../../../../src/site/subjects/core/model';

const FACTS: SubjectFacts = {
  project: ['OPS'],
  type: ['Change'],
  status: [' In Progress '],
  label: ['risky', 'Night'],
  priority: [' '],
  'field:customfield_1': ['about', '', '12.5', '99'],
  'field:summary': ['The VPN\u00a0 is down in Mu\u0308nchen', 'ΟΔΟΣΑ'],
  'field:customfield_2': ['-3'],
  'field:customfield_3': ['Infinity', 'NaN'],
};

const is = (fact: string, ...values: readonly string[]): Condition => ({ op: 'is', fact, values });
const contains = (fact: string, ...values: readonly string[]): Condition => ({ op: 'contains', fact, values });
const exists = (fact: string): Condition => ({ op: 'exists', fact });
const atLeast = (fact: string, value: number): Condition => ({ op: 'at-least', fact, value });
const above = (fact: string, value: number): Condition => ({ op: 'above', fact, value });
const below = (fact: string, value: number): Condition => ({ op: 'below', fact, value });
const all = (...of: readonly Condition[]): Condition => ({ op: 'all', of });
const any = (...of: readonly Condition[]): Condition => ({ op: 'any', of });
const not = (of: Condition): Condition => ({ op: 'not', of });

const YES = is('project', 'OPS');
const NO = is('project', 'SHOP');

describe('a condition', () => {
  it.each<[string, Condition, boolean]>([
    ['with "is" is true for the same value', is('project', 'OPS'), true],
    ['with "is" is false for another value', is('project', 'SHOP'), false],
    ['with "is" is true if one of several listed values matches', is('project', 'SHOP', 'OPS'), true],
    ['with "is" is true if one of the fact’s values matches', is('label', 'night'), true],
    ['with "is" ignores case', is('type', 'cHANGE'), true],
    ['with "is" ignores surrounding spaces', is('status', 'in progress'), true],
    ['with "is" treats non-breaking spaces as spaces', is('status', 'In\u00a0Progress'), true],
    ['with "contains" finds part of a text, ignoring case', contains('field:summary', 'printer', 'vpn'), true],
    ['with "contains" ignores the form of spaces and umlauts', contains('field:summary', 'VPN is down in MÜN'), true],
    ['with "contains" finds a Greek word that ends in sigma inside another', contains('field:summary', 'ΟΔΟΣ'), true],
    ['with "contains" reads no pattern into a value', contains('field:summary', 'V.N', '*'), false],
    ['with "contains" is false for an invisible value', contains('field:summary', '\u200b'), false],
    ['with "contains" is false for a missing fact', contains('field:description', 'VPN'), false],
    ['with "is" is false for a partial match', is('type', 'Chan'), false],
    ['with "is" is false for a missing fact', is('space', 'DOCS'), false],
    ['with "is" is false for an inherited property', is('constructor', 'x'), false],
    ['with "is" is false for a blank value', is('priority', ' '), false],

    ['with "exists" is true for a fact that has a value', exists('label'), true],
    ['with "exists" is false for a missing fact', exists('space'), false],
    ['with "exists" is false for a blank fact', exists('priority'), false],
    ['with "exists" is false for an inherited property', exists('toString'), false],

    ['with "at-least" is true for a larger number', atLeast('field:customfield_1', 12), true],
    ['with "at-least" is true for an equal number', atLeast('field:customfield_1', 12.5), true],
    ['with "at-least" is false for a smaller number', atLeast('field:customfield_1', 100), false],
    ['with "at-least" is true if one of several numbers is large enough', atLeast('field:customfield_1', 13), true],
    ['with "at-least" is false for a non-numeric fact', atLeast('type', 0), false],
    ['with "at-least" is false for a missing fact', atLeast('space', -1), false],
    ['with "at-least" is false for infinity', atLeast('field:customfield_3', 1), false],
    ['with "at-least" does not treat a blank as zero', atLeast('priority', 0), false],
    ['with "above" is true for a larger number', above('field:customfield_1', 98.5), true],
    ['with "above" is false for an equal number', above('field:customfield_1', 99), false],
    ['with "above" does not treat a blank as zero', above('priority', -1), false],
    ['with "below" is true for a smaller number', below('field:customfield_2', 0), true],
    ['with "below" is false for an equal number', below('field:customfield_1', 12.5), false],
    ['with "below" is false for a non-numeric fact', below('type', 1), false],
    ['with "below" does not treat a blank as zero', below('priority', 1), false],

    ['with "all" is true if every part is true', all(YES, YES), true],
    ['with "all" is false if one part is false', all(YES, NO), false],
    ['with "all" is true for an empty list', all(), true],
    ['with "any" is true if one part is true', any(NO, YES), true],
    ['with "any" is false if no part is true', any(NO, NO), false],
    ['with "any" is false for an empty list', any(), false],
    ['with "not" is true for a false condition', not(NO), true],
    ['with "not" is false for a true condition', not(YES), false],
    ['with "not" is true for a comparison on a non-numeric fact', not(below('type', 1)), true],
    ['can be nested', all(YES, any(NO, not(all(YES, NO)))), true],
  ])('%s', (_title, condition, expected) => {
    expect(holds(condition, FACTS)).toBe(expected);
  });
});

it('lists each fact that a condition uses only once', () => {
  const condition = all(YES, not(any(exists('label'), NO)), atLeast('field:customfield_1', 1), below('label', 2));

  expect(factsOf(condition)).toEqual(['project', 'label', 'field:customfield_1']);
});

const someFact = fc.constantFrom(...Object.keys(FACTS), 'space');
const someLeaf: fc.Arbitrary<Condition> = fc.oneof(
  fc.tuple(someFact, fc.constantFrom('ops', 'Change', '12.5', 'x')).map(([fact, value]) => is(fact, value)),
  someFact.map(exists),
  fc.tuple(someFact, fc.integer({ min: -5, max: 20 })).map(([fact, value]) => atLeast(fact, value)),
);
const { tree: someCondition } = fc.letrec<{ tree: Condition }>((tie) => ({
  tree: fc.oneof(
    { maxDepth: 3 },
    someLeaf,
    fc.array(tie('tree'), { maxLength: 3 }).map((of) => all(...of)),
    fc.array(tie('tree'), { maxLength: 3 }).map((of) => any(...of)),
    tie('tree').map(not),
  ),
}));

describe('every condition', () => {
  it('ignores facts that it does not name', async () => {
    await fc.assert(
      fc.property(someCondition, (condition) => {
        const asked = Object.fromEntries(Object.entries(FACTS).filter(([fact]) => factsOf(condition).includes(fact)));
        expect(holds(condition, asked)).toBe(holds(condition, FACTS));
      }),
    );
  });

  it('with "all" is false if and only if one of its parts is false', async () => {
    await fc.assert(
      fc.property(fc.array(someCondition, { maxLength: 4 }), (parts) => {
        expect(holds(not(all(...parts)), FACTS)).toBe(holds(any(...parts.map(not)), FACTS));
      }),
    );
  });
});
