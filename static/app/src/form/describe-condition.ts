import type { NamedChoice } from '../../../../src/app/contract';
import type { Condition } from '../../../../src/site/subjects/core/condition';
import { formTexts } from '../texts/form';
import { formatNumber } from '../ui/locale';
import { isApprovalFact, type Node, nameOfFact, type QuestionNode, toGroup } from './condition';

const texts = formTexts.sentence;

const MAX_VALUES = 4;

/** `isWhole` lists all values of a comparison, however many it has. */
type Wording = { quote: (name: string) => string; isWhole?: boolean };

/** Describes a condition as part of a sentence: `Work type is “Bug” and (Priority is “High” or Label is “vip”)`. */
export const describeCondition = (
  condition: Condition,
  fields: readonly NamedChoice[],
  wording: Partial<Wording> = {},
): string => describe(toGroup(condition, ''), fields, { quote: texts.quoted, ...wording }, false);

function describe(node: Node, fields: readonly NamedChoice[], wording: Wording, isNested: boolean): string {
  if (node.type === 'question') return describeQuestion(node, subjectOf(node.question.fact, fields), wording);
  const { kind, of } = node;
  const hasSeveral = of.length > 1;
  const text = of
    .map((each) => describe(each, fields, wording, hasSeveral || isNested))
    .join(kind === 'all' || kind === 'not-all' ? texts.and : texts.or);
  if (kind === 'none' || kind === 'not-all') return texts.not(text);
  return isNested && hasSeveral ? `(${text})` : text;
}

/** A sentence tests one label at a time. An example leaves its fields to be chosen. */
const subjectOf = (fact: string, fields: readonly NamedChoice[]): string =>
  fact === 'label' ? texts.label : nameOfFact(fact, fields) || '…';

function describeQuestion({ negated, question }: QuestionNode, fact: string, { quote, isWhole }: Wording): string {
  const listValues = (values: readonly string[]): string => texts.either(isWhole ? values : shortened(values));
  if (isApprovalFact(question.fact))
    return texts.approved(fact === formTexts.condition.unknownApproval ? fact : quote(fact), negated);
  switch (question.op) {
    case 'is':
      return texts.is(fact, negated, listValues(question.values.map(quote)) || '…');
    case 'contains':
      return texts.contains(fact, negated, listValues(question.values.map(texts.quoted)) || '…');
    case 'exists':
      return texts.exists(fact, negated);
    case 'at-least':
    case 'above':
    case 'below':
      return texts[question.op](fact, negated, numberWords(question.value));
  }
}

/** Without separators, as it has to be typed. */
const numberWords = (value: number): string =>
  Number.isNaN(value) ? '…' : formatNumber(value, { maximumFractionDigits: 20, useGrouping: false });

const shortened = (values: readonly string[]): readonly string[] =>
  values.length > MAX_VALUES + 1 ? [...values.slice(0, MAX_VALUES), texts.others(values.length - MAX_VALUES)] : values;
