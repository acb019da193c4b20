import { observeRefusal, type RefusedCallDeps } from '../../../base/runtime/observations';
import { describeError } from '../../../base/shared/errors';
import { fieldTypeOf, UNKNOWN_TYPE } from '../../../base/shared/fields';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import type { Field } from '../../../clients/atlassian/jira/pickers';

/** Field names by field ID. */
export type FieldNames = Readonly<Record<string, string>>;

/**
 * Whether a field's stored text means something to a reader. Approvals that hash their content as plain text store
 * people and groups by ID, and encoded values as they come, such as 14400 for four hours.
 */
function isReadable({ id, schema }: Field): boolean {
  const { isShown, format, tested, logged } = fieldTypeOf(id, schema) ?? UNKNOWN_TYPE;
  const isEncoded = format !== undefined;
  const holdsPeople = tested === 'accounts';
  const holdsGroupsOrLanguage = logged === 'names-and-ids';
  return isShown && !isEncoded && !holdsPeople && !holdsGroupsOrLanguage;
}

/**
 * Returns the fields whose values a message can quote. Returns none if Jira doesn't answer, so that the message is
 * still sent.
 */
export async function fetchReadableFields(
  deps: RefusedCallDeps & { jira: Pick<Jira, 'fetchFieldsAsApp'> },
): Promise<FieldNames> {
  try {
    const readable = (await deps.jira.fetchFieldsAsApp()).filter(isReadable);
    return Object.fromEntries(readable.map(({ id, name }) => [id, name]));
  } catch (error) {
    deps.log.warn('field-names-unknown', describeError(error));
    await observeRefusal(deps, 'field-names', error);
    return {};
  }
}
