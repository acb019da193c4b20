import { checkEach, type DefinitionFaults, faultIf } from '../../base/shared/faults';
import { stepLabel } from '../../base/shared/steps/step-names';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { DefinitionDraft } from '../schema/definition-draft';

type Draft = Omit<DefinitionDraft, 'id'>;

export const PEOPLE_FIELD_TYPES: ReadonlySet<string> = new Set(['user', 'user[]', 'group', 'group[]']);
/** These hold a person on every site, so they need no call. */
const SYSTEM_FIELDS = ['assignee', 'reporter', 'creator'];
const HOLDS_NO_APPROVERS = 'must hold people, groups, or one line of text with an email address';

/** Checks the fields that steps take their approvers from. A one-line text field holds an approver's email address. */
export async function checkApproverFields(jira: Pick<Jira, 'fetchFields'>, draft: Draft): Promise<DefinitionFaults> {
  const fieldIdsByStep = draft.steps.map(({ asks }) => (asks.type === 'field' ? asks.field.id : undefined));
  const needsLookup = fieldIdsByStep.some((id) => id !== undefined && !SYSTEM_FIELDS.includes(id));
  const siteFields = needsLookup ? await jira.fetchFields() : [];
  const fieldsByStep = fieldIdsByStep.map((id) => siteFields.find((field) => field.id === id));
  return checkEach('steps', fieldsByStep, (path, field) =>
    faultIf(
      field !== undefined && !field.isOneLine && !PEOPLE_FIELD_TYPES.has(field.type),
      `${path}.asks.field`,
      HOLDS_NO_APPROVERS,
    ),
  );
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
