import { observeRefusal, type RefusedCallDeps } from '../../../base/ledger/observations';
import { describeError } from '../../../base/shared/errors';
import { fieldTypeOf, UNKNOWN_TYPE } from '../../../base/shared/fields';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import type { Field } from '../../../clients/atlassian/jira/pickers';

/** Field names by field ID. */
export type FieldNames = Readonly<Record<string, string>>;

/** The text schemes store people and groups by ID, and encoded values as they come, which mean nothing to a reader. */
function isReadable({ id, schema }: Field): boolean {
  const { isShown, format, tested, logged } = fieldTypeOf(id, schema) ?? UNKNOWN_TYPE;
  return isShown && format === undefined && tested !== 'accounts' && logged !== 'names-and-ids';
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
