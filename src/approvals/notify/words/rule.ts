import { list } from '../../../base/shared/format';
import { type Condition, comparisonsIn, type FactCondition } from '../../../site/subjects/core/condition';
import { peopleIn, personToken } from '../../../site/subjects/core/person-token';
import { nameOf, toSingleLine } from '../../core/fields/field-text';
import { readValues } from '../../core/fields/field-values';
import { type FieldSource, partOf } from '../../core/fields/fields';
import type { Approval, FieldValue } from '../../core/model';
import { evidenceFor } from '../../core/rule/evidence';
import type { RuleObstacle } from '../../core/rule/obstacles';
import { BY_RULE } from './status';
import { conditionText, singularNameOf } from './step-condition';

/**
 * Words for "Approve without asking if…". The condition tells what the subject's fields hold, so it is only for people
 * who can open the subject. The texts can contain a `personToken`.
 */

/** "Approved by rule: Amount is below 500". A view that may not have the condition gets only the first three words. */
export function byRuleText({ terms: { approveWhen }, fields }: Approval): string {
  return approveWhen === undefined ? BY_RULE : `${BY_RULE}: ${ruleText(approveWhen, valuesAtOutcome(fields))}`;
}

const valuesAtOutcome = (fields: Approval['fields']): readonly FieldValue[] =>
  fields?.atClose ?? fields?.changed?.values ?? fields?.atStart ?? [];

/** What a request would come to: approved by rule, or the reason why it goes to people. */
export type RuleResult = 'applies' | 'not-met' | RuleObstacle;

export const NO_ONE_ASKED = 'No one will be asked.';

const OBSTACLES: Record<RuleObstacle, string> = {
  objection: 'an earlier request was rejected or sent back, and people haven’t approved one since',
  'request-open': 'another request is still open',
};

/** For the request form and the editor's test. */
export function rulePreviewText(rule: Condition, result: RuleResult, source: FieldSource): string {
  const comparisons = comparisonsIn(rule);
  const facts = comparisons.map(({ fact }) => fact);
  const condition = ruleText(rule, readValues(facts, source));
  if (result === 'applies') return `${BY_RULE}: ${condition}. ${NO_ONE_ASKED}`;
  const findings = [...new Set(comparisons.map((comparison) => findingAbout(comparison, source)))];
  const reason = result === 'not-met' ? list(findings) : OBSTACLES[result];
  return `No approval is needed if ${condition}. That doesn’t apply here, because ${reason}.`;
}

function findingAbout(comparison: FactCondition, source: FieldSource): string {
  const [field = { part: comparison.fact, text: '' }] = readValues([comparison.fact], source);
  if (field.text === '') return `${singularNameOf(field)} is empty`;
  const finding = `${singularNameOf(field)} is ${toSingleLine(field.text)}`;
  if (evidenceFor(comparison, source.facts) !== undefined) return finding;
  const hasSeveralValues = field.text.includes('\n');
  return hasSeveralValues ? `${finding} (all values must agree)` : `Baton can’t be sure about ${nameOf(field)}`;
}

function ruleText(rule: Condition, fields: readonly FieldValue[]): string {
  const fieldFor = (fact: string): FieldValue =>
    fields.find(({ part }) => part === partOf(fact)) ?? { part: partOf(fact), text: '' };
  const holdsPeople = (fact: string): boolean => peopleIn(fieldFor(fact).text).length > 0;

  function withPeople(condition: Condition): Condition {
    if (condition.op === 'not') return { ...condition, of: withPeople(condition.of) };
    if ('of' in condition) return { ...condition, of: condition.of.map(withPeople) };
    if (condition.op !== 'is' || !holdsPeople(condition.fact)) return condition;
    return { ...condition, values: condition.values.map(personToken) };
  }

  return conditionText(withPeople(rule), (fact) => singularNameOf(fieldFor(fact)));
}
