import { checkCount, checkEach, checkText, type DefinitionFaults, faultIf } from '../../../base/shared/faults';
import { normalizeText } from '../../../base/shared/names';
import { isFieldId } from '../../../base/shared/shapes';
import { APPROVED, definitionOf } from '../core/approval-fact';
import type { Condition } from '../core/condition';
import { fieldOf } from '../core/fact-fields';
import { isTranslated } from '../core/naming';
import { MAX_DEPTH } from './condition-schema';

/** A condition is a tree of `all`, `any`, and `not`. Its leaves are questions about one fact, such as the status. */
type Question = Extract<Condition, { readonly fact: string }>;

const MAX_LEAVES = 50;
const MAX_VALUES = 50;
const MAX_VALUE_CHARS = 255;
const FACTS = new Set(['project', 'type', 'status', 'label', 'priority', 'space']);

/**
 * Validates a condition that an admin wrote. `field` is its path in the input, which each fault names. Only routing
 * rules set `allowsApprovals`, which lets a question ask whether the work item is approved.
 */
export function checkCondition(
  field: string,
  condition: Condition,
  { allowsApprovals = false } = {},
): DefinitionFaults {
  return [
    ...faultIf(depthOf(condition) > MAX_DEPTH, field, `must be nested at most ${MAX_DEPTH} deep`),
    ...faultIf(countLeaves(condition) > MAX_LEAVES, field, `must ask at most ${MAX_LEAVES} questions`),
    ...checkGroups(field, condition),
    ...checkQuestions(field, condition, (path, question) =>
      allowsApprovals && definitionOf(question.fact) !== undefined
        ? checkApproval(path, question)
        : [...checkFact(`${path}.fact`, question.fact), ...checkComparison(path, question)],
    ),
  ];
}

function checkGroups(field: string, condition: Condition): DefinitionFaults {
  if (!('of' in condition)) return [];
  if (condition.op === 'not') return checkGroups(`${field}.of`, condition.of);
  return [
    ...faultIf(condition.op === 'any' && condition.of.length === 0, `${field}.of`, 'must have at least one condition'),
    ...checkEach(`${field}.of`, condition.of, checkGroups),
  ];
}

/** Runs `check` on each question of the condition, with the question's path. */
export function checkQuestions(
  field: string,
  condition: Condition | undefined,
  check: (field: string, question: Question) => DefinitionFaults,
): DefinitionFaults {
  if (condition === undefined) return [];
  if (!('of' in condition)) return check(field, condition);
  return condition.op === 'not'
    ? checkQuestions(`${field}.of`, condition.of, check)
    : checkEach(`${field}.of`, condition.of, (path, part) => checkQuestions(path, part, check));
}

function checkComparison(field: string, question: Question): DefinitionFaults {
  switch (question.op) {
    case 'is':
      return checkValues(`${field}.values`, question.values);
    case 'contains':
      return [
        ...faultIf(
          isTranslated(fieldOf(question.fact)),
          `${field}.op`,
          'must be “is one of” or “is none of”, because Jira translates the names in this field',
        ),
        // A value with only invisible characters would match any text, so it counts as empty.
        ...checkValues(
          `${field}.values`,
          question.values.map((value) => (normalizeText(value) === '' ? '' : value)),
        ),
      ];
    case 'exists':
      return [];
    case 'at-least':
    case 'above':
    case 'below':
      return faultIf(!Number.isFinite(question.value), `${field}.value`, 'must be a number');
  }
}

function checkApproval(field: string, question: Question): DefinitionFaults {
  const asksIfApproved = question.op === 'is' && question.values.join() === APPROVED;
  const wrongMember = question.op === 'is' ? 'values' : 'op';
  return faultIf(
    !asksIfApproved,
    `${field}.${wrongMember}`,
    `must ask whether the approval is “${APPROVED}”. All other states count as not approved`,
  );
}

export function checkFact(field: string, fact: string): DefinitionFaults {
  const namesJiraField = fact.startsWith('field:') && isFieldId(fact.slice('field:'.length));
  return faultIf(
    !FACTS.has(fact) && !namesJiraField,
    field,
    `must be one of ${[...FACTS].join(', ')}, or field: and the id of a field`,
  );
}

export const checkValues = (field: string, values: readonly string[]): DefinitionFaults => [
  ...checkCount(field, values, { min: 1, max: MAX_VALUES, one: 'value', many: 'values' }),
  ...checkEach(field, values, (path, value) => checkText(path, value, MAX_VALUE_CHARS)),
];

function depthOf(condition: Condition): number {
  return 1 + Math.max(0, ...partsOf(condition).map(depthOf));
}

function countLeaves(condition: Condition): number {
  const parts = partsOf(condition);
  return 'of' in condition ? parts.reduce((sum, part) => sum + countLeaves(part), 0) : 1;
}

function partsOf(condition: Condition): readonly Condition[] {
  if (!('of' in condition)) return [];
  return condition.op === 'not' ? [condition.of] : condition.of;
}
