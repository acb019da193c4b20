import { checkEach, type DefinitionFaults, faultIf } from '../../base/shared/faults';
import { stepLabel } from '../../base/shared/steps/step-names';
import type { Jira } from '../../clients/atlassian/jira/jira';
import { watchedParts } from '../../site/subjects/core/watched';
import { MAX_PARTS } from '../definition/check/terms';
import type { DefinitionDraft } from '../schema/definition-draft';

type Draft = Omit<DefinitionDraft, 'id'>;

export const PEOPLE_FIELD_TYPES: ReadonlySet<string> = new Set(['user', 'user[]', 'group', 'group[]']);
/** These hold a person on every site, so they need no call. */
const SYSTEM_FIELDS = ['assignee', 'reporter', 'creator'];
const HOLDS_NO_APPROVERS = 'must hold people, groups, or one line of text with an email address';
const NO_ROOM = `must have at most ${MAX_PARTS} parts, including each field with an approver’s address`;

/**
 * Checks the fields that steps take their approvers from. A one-line text field holds an approver's email address. The
 * returned draft adds such fields to its watched parts, so that editing the address counts as a change of the content.
 */
export async function readApproverFields(
  jira: Pick<Jira, 'fetchFields'>,
  draft: Draft,
): Promise<{ readonly draft: Draft; readonly faults: DefinitionFaults }> {
  const fieldIdsByStep = draft.steps.map(({ asks }) => (asks.type === 'field' ? asks.field.id : undefined));
  const needsLookup = fieldIdsByStep.some((id) => id !== undefined && !SYSTEM_FIELDS.includes(id));
  const siteFields = needsLookup ? await jira.fetchFields() : [];
  const fieldsByStep = fieldIdsByStep.map((id) => siteFields.find((field) => field.id === id));
  const faults = checkEach('steps', fieldsByStep, (path, field) =>
    faultIf(
      field !== undefined && !field.isOneLine && !PEOPLE_FIELD_TYPES.has(field.type),
      `${path}.asks.field`,
      HOLDS_NO_APPROVERS,
    ),
  );
  const addressFieldIds = fieldsByStep.flatMap((field) => (field?.isOneLine ? [field.id] : []));
  if (addressFieldIds.length === 0) return { draft, faults };
  const { terms } = draft;
  const parts = [...new Set([...watchedParts(terms.changes.parts), ...addressFieldIds])];
  const tooMany = faultIf(parts.length > MAX_PARTS, 'terms.changes.parts', NO_ROOM);
  return {
    draft: { ...draft, terms: { ...terms, changes: { ...terms.changes, parts } } },
    faults: [...faults, ...tooMany],
  };
}

/** Exported files can name a field that holds no approvers, so an import only warns about that fault. */
export const faultsThatStopImport = (faults: DefinitionFaults): DefinitionFaults =>
  faults.filter(({ problem }) => problem !== HOLDS_NO_APPROVERS);

/** Turns the faults of `readApproverFields` into warnings, each with its field's ID. */
export const approverWarnings = ({ steps }: Draft, faults: DefinitionFaults): readonly (readonly [string, string])[] =>
  steps.flatMap(({ name, asks }, index) =>
    asks.type === 'field' && faults.some(({ field }) => field === `steps[${index}].asks.field`)
      ? [[`Step ${stepLabel(name)} will be stuck: its field ${HOLDS_NO_APPROVERS}.`, asks.field.id] as const]
      : [],
  );
