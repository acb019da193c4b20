import { type DefinitionFaults, faultIf } from '../../../base/shared/faults';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import { isCustomField } from '../core/changelog';
import { type Condition, factsOf } from '../core/condition';
import { fieldOf } from '../core/fact-fields';
import { checkQuestions } from './check-condition';

const SLA = /^sd-(sla|servicelevelagreement)/;
const ASSETS = /^cmdb-object/;

/** The types of these fields are the same on every site, so they need no call. */
const SYSTEM_FIELDS = [
  ...['reporter', 'assignee', 'creator'].map((id) => ({ id, type: 'user' })),
  ...['created', 'updated', 'duedate', 'resolutiondate'].map((id) => ({ id, type: 'date' })),
];

const HOLDS_PEOPLE =
  'holds people, and Baton can’t match their names or email addresses. Use “is one of” with their account IDs';
const HOLDS_DATE = 'holds a date, which Baton can’t compare with a number. Choose another comparison';

/** Exported files can contain such a comparison, so an import only warns about it. */
export const isFutileComparison = ({ problem }: DefinitionFaults[number]): boolean =>
  problem === HOLDS_PEOPLE || problem === HOLDS_DATE;

/** Parts count too: the IDs of portal customers contain `qm:`. */
const mayBeAccountId = (value: string): boolean => /^[\w:-]+$/.test(value.trim()) && /[\d:]/.test(value);

const canMatchPeople = (question: Condition): boolean =>
  question.op === 'exists' || ('values' in question && question.values.every(mayBeAccountId));

/** Jira returns an SLA field as its name and timers, and an Assets field as internal IDs. */
const checkType = (field: string, question: Condition, type: string): DefinitionFaults => [
  ...faultIf(/^user\b/.test(type) && !canMatchPeople(question), field, HOLDS_PEOPLE),
  ...faultIf(/^date(time)?$/.test(type) && 'value' in question, field, HOLDS_DATE),
  ...faultIf(
    SLA.test(type),
    field,
    'must not be an SLA field, because conditions can’t read its time. Test the priority or the request type instead',
  ),
  ...faultIf(
    ASSETS.test(type) && question.op !== 'exists',
    field,
    'is an Assets field, so a condition can only ask whether it has a value. To test its objects, copy them to a text field with an automation rule',
  ),
];

/**
 * Refuses conditions on fields that they could never match. `conditions` are keyed by their path. Calls Jira as the
 * current person, and only if a condition tests a custom field.
 */
export async function checkFieldTypes(
  jira: Pick<Jira, 'fields'>,
  conditions: readonly (readonly [string, Condition | undefined])[],
): Promise<DefinitionFaults> {
  const facts = conditions.flatMap(([, condition]) => (condition ? factsOf(condition) : []));
  const fields = facts.some((fact) => isCustomField(fieldOf(fact) ?? '')) ? await jira.fields() : [];
  const types = new Map([...fields, ...SYSTEM_FIELDS].map(({ id, type }) => [`field:${id}`, type]));
  return conditions.flatMap(([field, condition]) =>
    checkQuestions(field, condition, (path, question) =>
      checkType(`${path}.fact`, question, types.get(question.fact) ?? ''),
    ),
  );
}
