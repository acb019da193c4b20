import { allows, type FieldType, type FieldUse, SLA_TYPE, STATE_FIELD_TYPE } from '../../../base/shared/fields';
import { textKey } from '../../../base/shared/names';
import { howToWriteNumber, isWritableNumber, parseTypedNumber } from '../../../base/shared/text/numbers';
import type { Condition, FactCondition } from '../core/condition';
import { fieldOf } from '../core/fact-fields';

/** A place where a definition or a rule names a field. `other` covers approvers and actions. */
export type UsedField = {
  readonly path: string;
  readonly id: string;
  readonly use: FieldUse | 'other';
  /** The name of the step, rule, or definition whose condition names the field. */
  readonly conditionOf?: string;
  /** The comparison that tests the field, such as "is one of A, B". */
  readonly question?: FactCondition;
  /** The value that an action writes. */
  readonly written?: string;
  /** The whole condition, if it belongs to a step. */
  readonly stepCondition?: Condition;
};

/** `problem` follows the field's name in a sentence. A problem that isn't refused is only a warning. */
export type FieldProblem = Pick<UsedField, 'path' | 'id' | 'conditionOf'> & {
  readonly name: string;
  readonly problem: string;
  readonly isRefused: boolean;
};

export function fieldsInCondition(path: string, condition: Condition | undefined, use: FieldUse): readonly UsedField[] {
  if (condition === undefined) return [];
  if (condition.op === 'not') return fieldsInCondition(`${path}.of`, condition.of, use);
  if ('of' in condition)
    return condition.of.flatMap((part, index) => fieldsInCondition(`${path}.of[${index}]`, part, use));
  const id = fieldOf(condition.fact);
  return id === undefined ? [] : [{ path: `${path}.fact`, id, use, question: condition }];
}

export const problemText = ({ conditionOf, name, problem }: FieldProblem): string =>
  `${conditionOf ? `A condition of “${conditionOf}” doesn’t work. Its` : 'The'} field “${name}” ${problem}.`;

/**
 * Keeps every problem in a condition, and any other only if it is the first for its field. The editor adds the fields
 * that conditions test to those watched for edits, so one mistake would otherwise be reported twice.
 */
export function withoutRepeatedProblems(problems: readonly FieldProblem[]): readonly FieldProblem[] {
  const isFirstForField = (problem: FieldProblem): boolean => problems.find(({ id }) => id === problem.id) === problem;
  return problems.filter((problem) => problem.conditionOf !== undefined || isFirstForField(problem));
}

const HOLDS_PEOPLE =
  'holds people, and Baton can’t match their names or email addresses. Use “is one of” with their account IDs';
const HOLDS_DATE = 'holds a date, which Baton can’t compare with a number. Choose another comparison';
const IS_SLA = 'is an SLA field, and Baton can’t read its time. Use the priority or the request type instead';
const IS_STATE = 'only shows the state of approvals, so Baton can’t watch, test, or set it. Choose another field';
const IS_ASSETS =
  'is an Assets field, so a condition can only ask whether it has a value. To test its objects, copy them to a text field with an automation rule';
const ONLY_PRESENCE = 'holds only a summary, so a condition can only ask whether it has a value';
const UNREADABLE =
  'has a type that Baton can’t read. Choose another field, or copy its value to a text field with an automation rule';

/** Also accepts a part of an ID, because "contains `qm:`" is a way to test for portal customers. */
const mayBeAccountId = (value: string): boolean => /^[\w:-]+$/.test(value.trim()) && /[\d:]/.test(value);

/** Why a field of this type can't be used in this way. */
export function problemWithType({ use, question, written = '' }: UsedField, type: FieldType): string | undefined {
  // The check of the approvers' fields refuses a table's wrong type, also in an import.
  if (use === 'table') return undefined;
  if (type === STATE_FIELD_TYPE) return IS_STATE;
  if (use === 'other') return problemWithWrite(written, type);
  if (!allows(type, 'test')) return type === SLA_TYPE ? IS_SLA : UNREADABLE;
  return question === undefined || question.op === 'exists' ? undefined : problemWithComparison(question, type);
}

function problemWithComparison(question: FactCondition, type: FieldType): string | undefined {
  if (type.tested === 'presence') return type.format === 'assets' ? IS_ASSETS : ONLY_PRESENCE;
  const comparesWithNumber = 'value' in question;
  if (type.tested === 'date') return comparesWithNumber ? HOLDS_DATE : undefined;
  const namesAccounts = 'values' in question && question.values.every(mayBeAccountId);
  if (type.tested === 'accounts' && !namesAccounts) return HOLDS_PEOPLE;
  return question.op === 'is' ? problemWithNumbers(question.values, type) : undefined;
}

export const HOLDS_NUMBER = 'holds a number';

const typedNumbersIn = (values: readonly string[], { label }: FieldType): readonly string[] =>
  label === 'number' ? values.filter((value) => /\p{Nd}/u.test(value)) : [];

function problemWithWrite(written: string, type: FieldType): string | undefined {
  const isClear = typedNumbersIn([written], type).every(isWritableNumber);
  return isClear ? undefined : `${HOLDS_NUMBER}. ${howToWriteNumber(written)}`;
}

/** "Is one of" compares text, so it needs a number as Jira spells it: 1500.50 would never match. */
function problemWithNumbers(values: readonly string[], type: FieldType): string | undefined {
  const unclear = typedNumbersIn(values, type).find((value) => String(parseTypedNumber(value)) !== textKey(value));
  return (
    unclear && `${HOLDS_NUMBER}, which “${unclear}” may not match. Write it as 50000 or 1500.5, or use “is at least”`
  );
}
