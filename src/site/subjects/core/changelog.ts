/** An entry of a changelog, as Jira sends it. Some entries have no `fieldId`. */
export type LoggedField = {
  readonly field: string;
  readonly fieldId?: string | null | undefined;
  readonly fieldtype?: string | null | undefined;
};

/** Stands for the "Flagged" field, whose ID differs from site to site. */
export const FLAG = 'flagged';

/**
 * The system fields whose changes Baton can recognize, each with the entries that Jira logs for a change. Every other
 * entry is treated as a change of any field. That includes moves and security levels, which can bring a work item into
 * a definition's scope or into Baton's view.
 */
const LOGGED_AS: Readonly<Record<string, readonly string[]>> = {
  summary: ['summary'],
  description: ['description'],
  environment: ['environment'],
  issuetype: ['issuetype'],
  priority: ['priority'],
  labels: ['labels'],
  assignee: ['assignee'],
  reporter: ['reporter'],
  duedate: ['duedate'],
  status: ['status'],
  statusCategory: ['status'],
  statuscategorychangedate: ['status'],
  resolution: ['resolution'],
  resolutiondate: ['resolution'],
  components: ['components', 'component'],
  fixVersions: ['fixversions', 'fix version'],
  versions: ['versions', 'version'],
  parent: ['parent', 'issueparentassociation'],
  attachment: ['attachment'],
  issuelinks: ['issuelinks', 'link'],
  // Links to pages and websites are in no field.
  remotelinks: ['remoteissuelink', 'remoteworkitemlink'],
  comment: ['comment'],
  worklog: ['worklog', 'worklogid', 'worklogtimespent'],
  timespent: ['timespent'],
  timeestimate: ['timeestimate'],
  timeoriginalestimate: ['timeoriginalestimate'],
};

/** Jira's built-in custom fields, keyed by their name in the changelog. */
const CUSTOM_NAMES = new Map([
  ['Flagged', FLAG],
  ['Epic Link', 'parent'],
  ['Parent Link', 'parent'],
]);

/** Only a move changes these, and a move counts as a change of any field. */
const FIXED = [FLAG, 'project', 'space', 'security', 'created', 'creator'];

export const isCustomField = (field: string): boolean => /^customfield_\d+$/.test(field);

/** False for fields that Jira derives, such as `subtasks`, `votes` or `updated`. Any edit may have changed those. */
export const isLogged = (field: string): boolean =>
  isCustomField(field) || Object.hasOwn(LOGGED_AS, field) || FIXED.includes(field);

/** The IDs of the fields in a changelog. Undefined if the changelog is missing or empty, or has an unknown entry. */
export function changedFields(entries: readonly LoggedField[] = []): readonly string[] | undefined {
  const fields = entries.map(fieldsOf);
  return fields.length === 0 || fields.some(({ length }) => length === 0) ? undefined : [...new Set(fields.flat())];
}

/** Empty for an unknown entry. */
export function fieldsOf({ field, fieldId, fieldtype }: LoggedField): readonly string[] {
  const id = fieldId || field;
  if (isCustomField(id)) return [id, CUSTOM_NAMES.get(field) ?? []].flat();
  // An admin can give a custom field any name, including that of a system field.
  if (fieldtype === 'custom') return [];
  return Object.entries(LOGGED_AS).flatMap(([each, names]) => (names.includes(id.toLowerCase()) ? [each] : []));
}
