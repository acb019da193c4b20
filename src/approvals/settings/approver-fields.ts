import { checkEach, type DefinitionFaults, faultIf } from '../../base/shared/faults';
import { allows, fieldTypeOf } from '../../base/shared/fields';
import { stepLabel } from '../../base/shared/steps/step-names';
import { NO_TABLE_FACT } from '../../base/shared/steps/table-facts';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { Field } from '../../clients/atlassian/jira/pickers';
import { isCustomField } from '../../site/subjects/core/changelog';
import { fieldOf } from '../../site/subjects/core/fact-fields';
import type { StepDefinition } from '../core/definition';
import type { DefinitionDraft } from '../schema/definition-draft';

type Draft = Omit<DefinitionDraft, 'id'>;

export const PEOPLE_FIELD_TYPES: ReadonlySet<string> = new Set(['user', 'user[]', 'group', 'group[]']);
/** These hold a person on every site, so they need no call. */
const SYSTEM_FIELDS = ['assignee', 'reporter', 'creator'];
const HOLDS_NO_APPROVERS = 'must hold people, groups, or one line of text with an email address';

/** Checks the fields that steps take their approvers from, or whose value chooses the row of a table. */
export async function checkApproverFields(jira: Pick<Jira, 'fetchFields'>, draft: Draft): Promise<DefinitionFaults> {
  const fieldIdsByStep = draft.steps.map(fieldToLookUp);
  const siteFields = fieldIdsByStep.some((id) => id !== undefined) ? await jira.fetchFields() : [];
  return checkEach('steps', draft.steps, (path, { asks }, index) => {
    const field = siteFields.find(({ id }) => id === fieldIdsByStep[index]);
    if (field === undefined) return [];
    return asks.type === 'table'
      ? faultIf(!canCarryTable(field), `${path}.asks.fact`, NO_TABLE_FACT)
      : faultIf(!holdsApprovers(field), `${path}.asks.field`, HOLDS_NO_APPROVERS);
  });
}

function fieldToLookUp({ asks }: StepDefinition): string | undefined {
  if (asks.type === 'field') return SYSTEM_FIELDS.includes(asks.field.id) ? undefined : asks.field.id;
  const id = asks.type === 'table' ? fieldOf(asks.fact) : undefined;
  return id !== undefined && isCustomField(id) ? id : undefined;
}

/** A one-line text field holds an approver's email address. */
const holdsApprovers = ({ isOneLine, type }: Field): boolean => Boolean(isOneLine) || PEOPLE_FIELD_TYPES.has(type);

function canCarryTable({ id, schema }: Field): boolean {
  const type = fieldTypeOf(id, schema);
  return type !== undefined && allows(type, 'table');
}

/** Exported files can name a field that holds no approvers, so an import only warns about that fault. */
export const faultsThatStopImport = (faults: DefinitionFaults): DefinitionFaults =>
  faults.filter(({ problem }) => problem !== HOLDS_NO_APPROVERS);

/** Turns the faults of `checkApproverFields` into warnings, each with its field's ID. */
export const approverWarnings = ({ steps }: Draft, faults: DefinitionFaults): readonly (readonly [string, string])[] =>
  steps.flatMap(({ name, asks }, index) =>
    asks.type === 'field' && faults.some(({ field }) => field === `steps[${index}].asks.field`)
      ? [[`Step ${stepLabel(name)} will be stuck: its field ${HOLDS_NO_APPROVERS}.`, asks.field.id] as const]
      : [],
  );
