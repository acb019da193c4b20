import type { Choice } from '../../../../src/app/contract';
import type { Condition } from '../../../../src/subjects/core/condition';
import { type Node, nameOfFact, type QuestionNode, toGroup } from './condition';

const OR = new Intl.ListFormat('en', { type: 'disjunction' });
const MAX_VALUES = 4;

/** A condition as part of a sentence: `Type is Bug and (Priority is High or Label is vip)`. */
export const describeCondition = (condition: Condition, fields: readonly Choice[]): string =>
  describe(toGroup(condition, ''), fields, false);

function describe(node: Node, fields: readonly Choice[], isNested: boolean): string {
  if (node.type === 'question') return `${nameOfFact(node.question.fact, fields)} ${predicateOf(node)}`;
  const { kind, of } = node;
  const hasSeveral = of.length > 1;
  const text = of
    .map((each) => describe(each, fields, hasSeveral || isNested))
    .join(kind === 'all' || kind === 'not-all' ? ' and ' : ' or ');
  if (kind === 'none' || kind === 'not-all') return `not (${text})`;
  return isNested && hasSeveral ? `(${text})` : text;
}

function predicateOf({ negated, question }: QuestionNode): string {
  const is = negated ? 'is not' : 'is';
  switch (question.op) {
    case 'is':
      return `${is} ${listValues(question.values) || '…'}`;
    case 'exists':
      return negated ? 'has no value' : 'has a value';
    case 'at-least':
      return `${is} at least ${question.value}`;
    case 'below':
      return `${is} below ${question.value}`;
  }
}

const listValues = (values: readonly string[]): string =>
  OR.format(
    values.length > MAX_VALUES + 1 ? [...values.slice(0, MAX_VALUES), `${values.length - MAX_VALUES} others`] : values,
  );
