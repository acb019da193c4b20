import type { Jira } from '../atlassian/jira';
import type { Log } from '../ports';
import { describeError } from '../shared/errors';

/** By field ID. */
export type FieldNames = Readonly<Record<string, string>>;

/** Other values, such as people and groups, are stored by ID, which tells a reader nothing. */
const READABLE = /^(string|number|date|option|option-with-child|version|component|issuetype)(\[\])?$/;

/** The fields whose values a message can quote. None if Jira doesn't answer, so that the message goes out anyway. */
export async function readableFields(jira: Pick<Jira, 'fieldsAsApp'>, log: Log): Promise<FieldNames> {
  try {
    const readable = (await jira.fieldsAsApp()).filter(({ type }) => READABLE.test(type));
    return Object.fromEntries(readable.map(({ id, name }) => [id, name]));
  } catch (error) {
    log.warn('field-names-unknown', describeError(error));
    return {};
  }
}
