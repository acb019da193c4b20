import { describe, expect, it } from 'vitest';
import { checkCondition } from '../../src/site/subjects/conditions/check-condition';
import type { Condition } from '../../src/site/subjects/core/condition';
import { holds } from '../../src/site/subjects/core/condition';
import {
  comparisonOf,
  fieldsBesides,
  type Node,
  nameOfFact,
  newGroup,
  type QuestionNode,
  toCondition,
  toGroup,
  withComparison,
  withFact,
} from '../../static/app/src/form/condition';
import { isIn } from './definition-forms';

const bug = isIn('type', 'Bug');
const big: Condition = { op: 'at-least', fact: 'field:amount', value: 5 };
const not = (of: Condition): Condition => ({ op: 'not', of });
const all = (...of: Condition[]): Condition => ({ op: 'all', of });
const any = (...of: Condition[]): Condition => ({ op: 'any', of });

const CONDITIONS = [
  ['a question', bug],
  ['a negated question', not(bug)],
  ['a negated search in a text', not({ op: 'contains', fact: 'field:summary', values: ['VPN'] })],
  ['an "any" group', any(bug, big)],
  ['a negated "any" group', not(any(bug, big))],
  ['a negated "all" group', not(all(bug, big))],
  ['a double negation', not(not(all(bug, not(not(not(big))))))],
  ['nested groups', all(bug, not(any(big, all(not(bug)))))],
] as const;

const FACTS: readonly Record<string, readonly string[]>[] = [
  {},
  { type: ['bug'] },
  { 'field:amount': ['7'] },
  { type: ['Bug'], 'field:amount': ['9'] },
];

const pathsIn = (node: Node): [string, string][] =>
  node.type === 'question' ? [[node.path, node.question.fact]] : node.of.flatMap(pathsIn);

const factAt = (condition: Condition, path: string): unknown =>
  [...path.split(/[.[\]]+/).filter((name) => name !== ''), 'fact'].reduce<unknown>(
    (value, name) => (value as Record<string, unknown> | undefined)?.[name],
    { when: condition },
  );

const question = (node: Node | undefined): QuestionNode => {
  if (node?.type !== 'question') throw new Error('not a question');
  return node;
};

describe('the condition editor', () => {
  it.each(CONDITIONS)('keeps the meaning of %s', (_name, condition) => {
    const again = toCondition(toGroup(condition, 'when'));

    for (const facts of FACTS) expect(holds(again, facts)).toBe(holds(condition, facts));
  });

  it.each(CONDITIONS)('keeps the path of each question in %s', (_name, condition) => {
    for (const [path, fact] of pathsIn(toGroup(condition, 'when'))) expect(factAt(condition, path)).toBe(fact);
  });

  it('stays within the nesting depth that the backend allows', () => {
    const deepest = { ...newGroup(), kind: 'all' as const, of: [{ ...newGroup(), of: [newGroup()] }] };

    const problems = checkCondition('when', toCondition(deepest)).map(({ problem }) => problem);

    expect(problems).toEqual(['must name at least one value']);
  });
});

describe('a question', () => {
  const first = (condition: Condition) => question(toGroup(condition, 'when').of[0]);

  it.each([
    ['is', bug],
    ['is-not', not(bug)],
    ['is-missing', not({ op: 'exists', fact: 'label' })],
    ['at-least', big],
  ] as const)('shows the comparison “%s”', (comparison, condition) => {
    expect(comparisonOf(first(condition))).toBe(comparison);
  });

  it('keeps its values when it is negated', () => {
    expect(toCondition(withComparison(first(bug), 'is-not'))).toEqual(not(bug));
  });

  it('starts with an empty limit for a number field, until another field is chosen', () => {
    const onAmount = withFact(first(bug), 'field:amount', { isNumber: true });

    expect(toCondition(onAmount)).toEqual({ op: 'at-least', fact: 'field:amount', value: Number.NaN });
    expect(toCondition(withFact(onAmount, 'status'))).toEqual(isIn('status'));
  });

  it('drops its values when its fact changes', () => {
    expect(toCondition(withFact(first(bug), 'status'))).toEqual(isIn('status'));
    expect(withFact(first(bug), 'type')).toEqual(first(bug));
  });
});

it('labels a fact with its field’s name, and with the ID only if the field is gone', () => {
  expect(nameOfFact('priority', [])).toBe('Priority');
  expect(nameOfFact('field:customfield_1', [{ id: 'customfield_1', name: 'Amount' }])).toBe('Amount');
  expect(nameOfFact('field:customfield_1', [{ id: 'summary', name: 'Summary' }])).toBe('customfield_1');
  expect(nameOfFact('field:customfield_1', [])).toBe('a Jira field');
  expect(nameOfFact('field:customfield_1', [{ id: 'approval:def-1', name: 'Purchase' }])).toBe('a Jira field');
});

it('omits Jira fields that a listed fact already covers', () => {
  const fields = ['issuetype', 'labels', 'components', 'project', 'customfield_1'].map((id) => ({ id, name: id }));

  expect(fieldsBesides(['type', 'label', 'field:components'], fields)).toEqual(fields.slice(3));
});
