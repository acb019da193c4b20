/** The types of Jira field that Baton understands, and what it can do with each. Editors offer only these. */

/** Jira's description of a field. `custom` is the key of a custom field's type. */
export type FieldSchema = { readonly type: string; readonly items?: string; readonly custom?: string };

export type FieldType = {
  /** Tells apart fields that share a name. */
  readonly label: string;
  /** What a condition can compare. `presence` is only whether there is a value. */
  readonly tested: 'text' | 'accounts' | 'date' | 'presence' | false;
  /** How Jira encodes the value, unless it is text, a number, or an object with a name. */
  readonly format?: 'seconds' | 'language' | 'development' | 'assets' | 'parent-link';
  /** False for a value that Jira updates by itself, because each update would cause a decision to be refused. */
  readonly isShown: boolean;
  /** Running approvals hash the watched system fields, so for those this must never change. */
  readonly isWatched: boolean;
  /** Where a changelog entry has the old value (`reading/work-item-history.ts`). False if no entry has it. */
  readonly logged: LogFormat | false;
  /** The value can name comments or other work items that a reader of the subject isn't allowed to see. */
  readonly isRestricted?: true;
};

export type LogFormat =
  | 'text'
  | 'markup'
  | 'number'
  | 'key'
  | 'ids'
  | 'words'
  | 'names'
  | 'names-and-ids'
  | 'cascade'
  | 'each-name'
  | 'each-id';

const type = (label: string, logged: FieldType['logged'], more: Partial<FieldType> = {}): FieldType => ({
  label,
  tested: 'text',
  isShown: true,
  isWatched: true,
  logged,
  ...more,
});

const AUTOMATIC = { isShown: false, isWatched: false };
const RESTRICTED = { isShown: false, isRestricted: true } as const;

export const UNKNOWN_TYPE = type('other', false, { ...AUTOMATIC, tested: false });
export const SLA_TYPE: FieldType = { ...UNKNOWN_TYPE, label: 'SLA' };

/** Each type with what identifies it: a system field's ID, `:` and the end of a custom type's key, or `=` and a schema's type. */
const TYPES: readonly (readonly [FieldType, string])[] = [
  [type('text', 'text'), 'summary =string'],
  [type('paragraph', 'markup'), 'description environment :textarea'],
  [type('number', 'number'), '=number :boolean :rating :slider'],
  [type('date', 'ids', { tested: 'date' }), 'duedate =date =datetime'],
  [type('labels', 'words'), 'labels =string[]'],
  [type('choice', 'text'), 'issuetype priority security =option =option2 =sd-customerrequesttype =project'],
  [type('choices', 'names'), '=option[] =sd-customerorganization[]'],
  [type('cascading choice', 'cascade'), '=option-with-child'],
  [type('person', 'ids', { tested: 'accounts' }), 'assignee reporter =user'],
  [type('people', 'ids', { tested: 'accounts' }), '=user[]'],
  [type('group', 'names-and-ids'), '=group =group[]'],
  [type('team', 'text'), '=team :rm-teams-custom-field-team'],
  [type('sprint', 'names'), ':gh-sprint'],
  [type('version', 'names'), '=version =version[]'],
  [type('list', 'each-name'), 'components fixVersions versions attachment'],
  [type('work item', 'key'), 'parent :gh-epic-link'],
  [type('work item', 'key', { format: 'parent-link' }), ':jpo-custom-field-parent'],
  [type('links', 'each-id', RESTRICTED), 'issuelinks'],
  [type('duration', 'number', { format: 'seconds' }), 'timeoriginalestimate'],
  [type('language', 'names-and-ids', { format: 'language' }), '=sd-request-lang'],
  [type('Assets', 'each-id', { format: 'assets', tested: 'presence' }), '=cmdb-object-field[] :cmdb-object-cftype'],

  // Set by the workflow, by a move, or by logging work
  [type('status', 'text', { isWatched: false }), 'status resolution'],
  [type('space', 'text', AUTOMATIC), 'project'],
  [type('person', 'ids', { ...AUTOMATIC, tested: 'accounts' }), 'creator'],
  [type('date', 'ids', { ...AUTOMATIC, tested: 'date' }), 'created resolutiondate'],
  [type('duration', 'number', { ...AUTOMATIC, format: 'seconds' }), 'timespent timeestimate'],

  // Calculated, and so missing from the changelog
  [type('development', false, { format: 'development', tested: 'presence' }), ':devsummarycf'],
  [type('links', false, RESTRICTED), 'subtasks'],
  [type('duration', false, { format: 'seconds' }), 'aggregatetimeoriginalestimate'],
  [type('duration', false, { ...AUTOMATIC, format: 'seconds' }), 'aggregatetimespent aggregatetimeestimate'],
  [type('date', false, { ...AUTOMATIC, tested: 'date' }), 'updated lastViewed statuscategorychangedate'],
  [type('date', false, { tested: 'date' }), ':firstresponsedate :sd-request-feedback-date'],
  [type('calculated', false, AUTOMATIC), 'statusCategory workratio'],
  [
    type('calculated', false),
    `=sd-feedback =sd-sentiment[] :read-only-number-issue-field :read-only-string-issue-field
     :forms-open-field-cftype :forms-submitted-field-cftype :forms-locked-field-cftype :forms-total-field-cftype`,
  ],

  // Not understood, whatever their schema says
  [SLA_TYPE, '=sd-servicelevelagreement :sd-sla-field'],
  [{ ...UNKNOWN_TYPE, ...RESTRICTED }, 'comment worklog'],
  [UNKNOWN_TYPE, 'votes watches progress aggregateprogress timetracking'],
  [UNKNOWN_TYPE, ':gh-epic-color :jsw-issue-color :responders-entity-field-cftype'],
];

const BY_NAME = new Map(TYPES.flatMap(([each, names]) => names.split(/\s+/).map((name) => [name, each] as const)));

/** Jira Product Discovery declares formulas, date ranges, and references as plain numbers and text. */
const DISCOVERY = 'jira.polaris:';

/** A list is written as the type of its items with brackets, such as `user[]`. */
export const schemaName = (schema: FieldSchema): string =>
  schema.type === 'array' ? `${schema.items}[]` : schema.type;

/** Undefined if it takes a schema to tell, and there is none. */
export function fieldTypeOf(field: string, schema?: FieldSchema): FieldType | undefined {
  if (BY_NAME.has(field) || schema === undefined) return BY_NAME.get(field);
  const { custom = '' } = schema;
  const declared = custom.startsWith(DISCOVERY) ? undefined : BY_NAME.get(`=${schemaName(schema)}`);
  return BY_NAME.get(`:${custom.split(':').at(-1)}`) ?? declared ?? UNKNOWN_TYPE;
}

export const FIELD_USES = ['start', 'test', 'show', 'watch'] as const;
export type FieldUse = (typeof FIELD_USES)[number];

export const allows = ({ tested, logged, isShown, isWatched }: FieldType, use: FieldUse): boolean =>
  ({ start: tested !== false && logged !== false, test: tested !== false, show: isShown, watch: isWatched })[use];

/** False for the system fields that change without changing what is being approved. */
export const isContentField = (field: string): boolean => fieldTypeOf(field)?.isWatched !== false;

export const isShowable = (field: string): boolean => fieldTypeOf(field)?.isShown !== false;

export const isRestrictedField = (field: string): boolean => fieldTypeOf(field)?.isRestricted === true;

/** Slack shows at most 10 fields in one section. */
export const MAX_DETAILS = 10;
