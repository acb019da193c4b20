import type { NamedChoice } from '../../../../src/app/contract';
import type { Condition } from '../../../../src/site/subjects/core/condition';
import { formTexts } from '../texts/form';
import { optionsOf } from './lists';

const texts = formTexts.condition;

export type ConditionQuestion = Exclude<Condition, { of: unknown }>;
/** `none` and `not-all` are the negations of `any` and `all`. */
type GroupKind = 'all' | 'any' | 'none' | 'not-all';
export type GroupNode = { type: 'group'; kind: GroupKind; path: string; of: readonly Node[] };
export type QuestionNode = { type: 'question'; negated: boolean; path: string; question: ConditionQuestion };
/** A condition in the editor: a tree in which every `not` is a property of the node that it negates. */
export type Node = GroupNode | QuestionNode;

/** Wraps a single question in a group, so that more questions can be added. */
export function toGroup(condition: Condition, path: string): GroupNode {
  const node = toNode(condition, path, false);
  return node.type === 'group' ? node : { type: 'group', kind: 'all', path, of: [node] };
}

function toNode(condition: Condition, path: string, negated: boolean): Node {
  switch (condition.op) {
    case 'not':
      return toNode(condition.of, `${path}.of`, !negated);
    case 'all':
    case 'any': {
      const kind = negated ? NEGATED[condition.op] : condition.op;
      const of = condition.of.map((each, index) => toNode(each, `${path}.of[${index}]`, false));
      return { type: 'group', kind, path, of };
    }
    case 'is':
    case 'contains':
    case 'exists':
    case 'at-least':
    case 'above':
    case 'below':
      return { type: 'question', negated, path, question: condition };
  }
}

const NEGATED = { all: 'not-all', any: 'none' } as const;

export function toCondition(node: Node): Condition {
  if (node.type === 'question') return node.negated ? { op: 'not', of: node.question } : node.question;
  const of = node.of.map(toCondition);
  switch (node.kind) {
    case 'all':
    case 'any':
      return { op: node.kind, of };
    case 'none':
      return { op: 'not', of: { op: 'any', of } };
    case 'not-all':
      return { op: 'not', of: { op: 'all', of } };
  }
}

/** The path of a new node is empty until the condition is converted to a tree again. */
export const newQuestion = (fact = 'project'): QuestionNode => ({
  type: 'question',
  negated: false,
  path: '',
  question: { op: 'is', fact, values: [] },
});
export const newGroup = (fact?: string): GroupNode => ({
  type: 'group',
  kind: 'any',
  path: '',
  of: [newQuestion(fact)],
});
export const newCondition = (fact?: string): Condition => toCondition({ ...newGroup(fact), kind: 'all' });

/** A number that has yet to be entered. The app refuses to save it. */
export const NO_NUMBER = Number.NaN;

export type Comparison =
  'is' | 'is-not' | 'contains' | 'lacks' | 'exists' | 'is-missing' | 'at-least' | 'above' | 'below';

export function comparisonOf({ negated, question }: QuestionNode): Comparison | undefined {
  switch (question.op) {
    case 'is':
      return negated ? 'is-not' : 'is';
    case 'contains':
      return negated ? 'lacks' : 'contains';
    case 'exists':
      return negated ? 'is-missing' : 'exists';
    case 'at-least':
    case 'above':
    case 'below':
      // “Not below” differs from “at least”, because a fact without a number is neither below nor at least any value.
      return negated ? undefined : question.op;
  }
}

/** Keeps the entered values when the new comparison can use them. */
export function withComparison(node: QuestionNode, comparison: Comparison): QuestionNode {
  const { question } = node;
  const { fact } = question;
  const values = 'values' in question ? question.values : [];
  switch (comparison) {
    case 'is':
    case 'is-not': {
      const kept = question.op === 'is' ? question : { values };
      return { ...node, negated: comparison === 'is-not', question: { ...kept, op: 'is', fact } };
    }
    case 'contains':
    case 'lacks':
      return { ...node, negated: comparison === 'lacks', question: { op: 'contains', fact, values } };
    case 'exists':
    case 'is-missing':
      return { ...node, negated: comparison === 'is-missing', question: { op: 'exists', fact } };
    case 'at-least':
    case 'above':
    case 'below': {
      const value = 'value' in question ? question.value : NO_NUMBER;
      return { ...node, negated: false, question: { op: comparison, fact, value } };
    }
  }
}

/** Clears the values, because they belong to the old fact. A field that holds numbers starts with a limit. */
export function withFact(node: QuestionNode, fact: string, { isNumber = false } = {}): QuestionNode {
  const { question } = node;
  if (question.fact === fact) return node;
  if (isApprovalFact(fact)) return { ...node, question: approvalQuestion(fact) };
  if (isNumber && 'values' in question) return withComparison({ ...node, question: { ...question, fact } }, 'at-least');
  if (!isNumber && 'value' in question && Number.isNaN(question.value))
    return { ...node, question: newQuestion(fact).question };
  return { ...node, question: 'values' in question ? { op: question.op, fact, values: [] } : { ...question, fact } };
}

/**
 * Drops all saved IDs when a value is removed, since they include that value's ID. The IDs are looked up again on save.
 */
export function withValues<T extends { values: readonly string[]; ids?: readonly string[] }>(
  question: T,
  values: readonly string[],
): T {
  return {
    ...question,
    values,
    ids: question.values.every((each) => values.includes(each)) ? question.ids : undefined,
  };
}

/** The built-in facts. All other properties of a work item are addressed as Jira fields. */
export const FACTS = optionsOf(texts.facts);

const APPROVAL = 'approval:';
export const factOfApproval = (definition: string) => `${APPROVAL}${definition}`;
export const isApprovalFact = (fact: string): boolean => fact.startsWith(APPROVAL);

/** An approval has only one value, so the admin chooses only between “is approved” and “isn’t approved”. */
export const approvalQuestion = (fact: string): ConditionQuestion => ({ op: 'is', fact, values: ['approved'] });

const FIELD = 'field:';
export const factOfField = (id: string) => `${FIELD}${id}`;

/** The Jira fields that have an equivalent built-in fact. */
const FIELDS_OF_FACTS = new Map([
  ['project', 'project'],
  ['type', 'issuetype'],
  ['status', 'status'],
  ['label', 'labels'],
  ['priority', 'priority'],
]);

export const fieldOfFact = (fact: string): string => FIELDS_OF_FACTS.get(fact) ?? fact.replace(FIELD, '');

/** The fields not covered by these facts, so that a condition offers each field only once. */
export function fieldsBesides(facts: readonly string[], fields: readonly NamedChoice[]): readonly NamedChoice[] {
  const covered = facts.map((fact) => FIELDS_OF_FACTS.get(fact));
  return fields.filter(({ id }) => !covered.includes(id) && !facts.includes(factOfField(id)));
}

/** `fields` may include approvals, by their fact. */
export function nameOfFact(fact: string, fields: readonly NamedChoice[]): string {
  if (isApprovalFact(fact)) return fields.find(({ id }) => id === fact)?.name ?? texts.unknownApproval;
  const id = fact.startsWith(FIELD) ? fact.slice(FIELD.length) : fact;
  return FACTS.find(({ value }) => value === fact)?.label ?? nameOfField(id, fields);
}

/**
 * Returns the ID only for a field that is gone. Jira always has fields, so a list without any is still loading, or
 * can't be loaded.
 */
export function nameOfField(id: string, fields: readonly NamedChoice[]): string {
  const isLoaded = fields.some((field) => !isApprovalFact(field.id));
  return fields.find((field) => field.id === id)?.name ?? (isLoaded ? id : texts.unnamedField);
}
