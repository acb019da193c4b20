import { unlessRefused } from '../../../base/shared/errors';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import { jqlNameOf } from '../core/jql';

/** No site has this field, so its error shows how Jira words "does not exist" in the caller's language. */
const CONTROL_FIELD = 'customfield_999999999';

/**
 * Jira's list leaves out a field that is on no screen, although it still works. So an unlisted custom field counts as
 * deleted only if JQL doesn't know it either. Neither can tell a deleted field from one that is hidden from the caller.
 */
export async function confirmDeletedFields(
  jira: Pick<Jira, 'fetchQueryErrors'>,
  unlistedIds: readonly string[],
  as: 'asApp' | 'asUser',
): Promise<readonly string[]> {
  if (unlistedIds.length === 0) return [];
  const ids = [...new Set(unlistedIds)];
  const queries = [CONTROL_FIELD, ...ids].map((id) => `${jqlNameOf(id)} is EMPTY`);
  const errors = (await unlessRefused(jira.fetchQueryErrors(queries, as))) ?? [];
  const [doesNotExist, ...wordings] = errors.map((texts) => texts.join().replace(/\d/g, ''));
  return doesNotExist ? ids.filter((_, index) => wordings[index] === doesNotExist) : [];
}
