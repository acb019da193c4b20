/**
 * The types of Jira field that Baton understands, and what it can do with each: test it in a condition, show it to
 * approvers, watch it for edits, and read its old value from the changelog. Editors offer only what this table allows,
 * and a type that isn't in it allows nothing.
 */

/** Jira's description of a field. `custom` is the key of a custom field's type. */
export type FieldSchema = { readonly type: string; readonly items?: string; readonly custom?: string };

export type FieldType = {
  /** Tells apart fields that share a name. */
  readonly label: string;
  /** What a condition can compare. `presence` is only whether there is a value. */
  readonly tested: 'text' | 'accounts' | 'date' | 'presence' | false;
  /** How Jira encodes the value, unless it is text, a number, or an object with a name. */
  readonly format?: 'seconds' | 'language' | 'development' | 'assets' | 'parent-link';
  /**
   * Whether a request can show the field. False for a value that Jira updates by itself, because a decision is refused
   * if a shown value has changed.
   */
  readonly isShown: boolean;
  /**
   * Whether a change of the field can count as an edit of what is being approved. Never change this for a system field:
   * running approvals have stored a hash of the watched ones.
   */
  readonly isWatched: boolean;
  /** Where a changelog entry has the old value (`reading/work-item-history.ts`). False if no entry has it. */
  readonly logged: LogFormat | false;
  /** Set if the values come from a list that admins manage. Jira's translated lists have their own: see `naming.ts`. */
  readonly list?: ListKind;
  /** Set if people choose the values from one flat list, so that a table of approvers can have a row for each. */
  readonly isChoice?: true;
  /** Set for a number or a date. An empty one isn't "none", but a value that no one has entered yet. */
  readonly isQuantity?: true;
  /** The value can name comments or other work items that a reader of the subject isn't allowed to see. */
  readonly isRestricted?: true;
};

/**
 * `searchable`: JQL knows the values by the names that work items show, so Jira can say whether one exists. `shown`:
 * Baton knows a value only from the work items that have it. `groups`: Jira's picker lists them.
 */
export const LIST_KINDS = ['searchable', 'shown', 'groups'] as const;
export type ListKind = (typeof LIST_KINDS)[number];

/**
 * How a changelog entry writes a value. `markup` is wiki markup, `key` a work item's key, and `cascade` a parent and a
 * child option. `words` are separated by spaces, `ids` and `names` by commas. With `each-name` and `each-id`, every
 * added or removed value has an entry of its own.
 */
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

const define = (label: string, logged: FieldType['logged'], overrides: Partial<FieldType> = {}): FieldType => ({
  label,
  tested: 'text',
  isShown: true,
  isWatched: true,
  logged,
  ...overrides,
});

const NOT_LOGGED = false;
const SET_BY_JIRA = { isShown: false, isWatched: false };
const SEARCHABLE = { list: 'searchable' } as const;
const SHOWN = { list: 'shown' } as const;
const CHOICE = { isChoice: true } as const;
const QUANTITY = { isQuantity: true } as const;
const DATE = { ...QUANTITY, tested: 'date' } as const;
const DURATION = { ...QUANTITY, format: 'seconds' } as const;
const RESTRICTED = { isShown: false, isRestricted: true } as const;

export const UNKNOWN_TYPE = define('other', NOT_LOGGED, { ...SET_BY_JIRA, tested: false });
export const SLA_TYPE: FieldType = { ...UNKNOWN_TYPE, label: 'SLA' };

/** The module key of Baton's own field, "Baton approval". */
export const STATE_FIELD_KEY = 'approval-state-field';
export const STATE_FIELD_TYPE: FieldType = { ...UNKNOWN_TYPE, label: 'Baton' };

/**
 * Each type with its selectors, separated by spaces. A field is looked up by three kinds of selector, in this order:
 * - `summary` is the ID of a system field.
 * - `:textarea` is the end of a custom field type's key.
 * - `=string` or `=user[]` is the type in the field's schema.
 */
const TYPES: readonly (readonly [FieldType, string])[] = [
  [define('text', 'text'), 'summary =string'],
  [define('paragraph', 'markup'), 'description environment :textarea'],
  [define('number', 'number', QUANTITY), '=number :rating :slider'],
  [define('number', 'number'), ':boolean'],
  [define('date', 'ids', DATE), 'duedate =date =datetime'],
  [define('labels', 'words'), 'labels =string[]'],
  [define('choice', 'text', CHOICE), 'issuetype priority'],
  [define('choice', 'text', { ...SEARCHABLE, ...CHOICE }), '=option'],
  [define('choice', 'text', { ...SHOWN, ...CHOICE }), 'security =option2 =sd-customerrequesttype =project'],
  [define('choices', 'names', { ...SEARCHABLE, ...CHOICE }), '=option[]'],
  [define('choices', 'names', { ...SHOWN, ...CHOICE }), '=sd-customerorganization[]'],
  [define('cascading choice', 'cascade', SEARCHABLE), '=option-with-child'],
  [define('person', 'ids', { tested: 'accounts' }), 'assignee reporter =user'],
  [define('people', 'ids', { tested: 'accounts' }), '=user[]'],
  [define('group', 'names-and-ids', { list: 'groups' }), '=group =group[]'],
  [define('team', 'text', SHOWN), '=team :rm-teams-custom-field-team'],
  [define('sprint', 'names', SHOWN), ':gh-sprint'],
  [define('version', 'names', SEARCHABLE), '=version =version[]'],
  [define('list', 'each-name', { ...SEARCHABLE, ...CHOICE }), 'components'],
  [define('list', 'each-name', SEARCHABLE), 'fixVersions versions'],
  [define('list', 'each-name'), 'attachment'],
  [define('work item', 'key'), 'parent :gh-epic-link'],
  [define('work item', 'key', { format: 'parent-link' }), ':jpo-custom-field-parent'],
  [define('links', 'each-id', RESTRICTED), 'issuelinks'],
  [define('duration', 'number', DURATION), 'timeoriginalestimate'],
  [define('language', 'names-and-ids', { format: 'language' }), '=sd-request-lang'],
  [define('Assets', 'each-id', { format: 'assets', tested: 'presence' }), '=cmdb-object-field[] :cmdb-object-cftype'],

  // Set by the workflow, by a move, or by logging work
  [define('status', 'text', { isWatched: false }), 'status resolution'],
  [define('space', 'text', SET_BY_JIRA), 'project'],
  [define('person', 'ids', { ...SET_BY_JIRA, tested: 'accounts' }), 'creator'],
  [define('date', 'ids', { ...SET_BY_JIRA, tested: 'date' }), 'created resolutiondate'],
  [define('duration', 'number', { ...SET_BY_JIRA, format: 'seconds' }), 'timespent timeestimate'],

  // Calculated, and so missing from the changelog
  [define('development', NOT_LOGGED, { format: 'development', tested: 'presence' }), ':devsummarycf'],
  [define('links', NOT_LOGGED, RESTRICTED), 'subtasks'],
  [define('duration', NOT_LOGGED, DURATION), 'aggregatetimeoriginalestimate'],
  [define('duration', NOT_LOGGED, { ...SET_BY_JIRA, format: 'seconds' }), 'aggregatetimespent aggregatetimeestimate'],
  [define('date', NOT_LOGGED, { ...SET_BY_JIRA, tested: 'date' }), 'updated lastViewed statuscategorychangedate'],
  [define('date', NOT_LOGGED, { tested: 'date' }), ':firstresponsedate :sd-request-feedback-date'],
  [define('calculated', NOT_LOGGED, SET_BY_JIRA), 'statusCategory workratio'],
  [
    define('calculated', NOT_LOGGED),
    `=sd-feedback =sd-sentiment[] :read-only-number-issue-field :read-only-string-issue-field
     :forms-open-field-cftype :forms-submitted-field-cftype :forms-locked-field-cftype :forms-total-field-cftype`,
  ],

  // Not understood, whatever their schema says
  [SLA_TYPE, '=sd-servicelevelagreement :sd-sla-field'],
  [{ ...UNKNOWN_TYPE, ...RESTRICTED }, 'comment worklog'],
  [UNKNOWN_TYPE, 'votes watches progress aggregateprogress timetracking'],
  [UNKNOWN_TYPE, ':gh-epic-color :jsw-issue-color :responders-entity-field-cftype'],
];

const TYPE_BY_SELECTOR = new Map(
  TYPES.flatMap(([type, selectors]) => selectors.split(/\s+/).map((selector) => [selector, type] as const)),
);

/** Jira Product Discovery declares formulas, date ranges, and references as plain numbers and text. */
const DISCOVERY_PREFIX = 'jira.polaris:';

/** A list is written as the type of its items with brackets, such as `user[]`. */
export const schemaName = (schema: FieldSchema): string =>
  schema.type === 'array' ? `${schema.items}[]` : schema.type;

/** Without a schema, only the system fields in the table have a type. For any other, this returns undefined. */
export function fieldTypeOf(field: string, schema?: FieldSchema): FieldType | undefined {
  const systemType = TYPE_BY_SELECTOR.get(field);
  if (systemType !== undefined) return systemType;
  if (schema === undefined) return undefined;

  const { custom: customKey = '' } = schema;
  if (customKey.endsWith(`/static/${STATE_FIELD_KEY}`)) return STATE_FIELD_TYPE;
  const customType = TYPE_BY_SELECTOR.get(`:${customKey.split(':').at(-1)}`);
  if (customType !== undefined) return customType;

  if (customKey.startsWith(DISCOVERY_PREFIX)) return UNKNOWN_TYPE;
  return TYPE_BY_SELECTOR.get(`=${schemaName(schema)}`) ?? UNKNOWN_TYPE;
}

/**
 * `test` is use in a condition. `start` is use in the condition of an automatic start, which needs the changelog too.
 * `table` is use as the field of a table of approvers.
 */
export const FIELD_USES = ['start', 'test', 'show', 'watch', 'table'] as const;
export type FieldUse = (typeof FIELD_USES)[number];

export function allows({ tested, logged, isShown, isWatched, isChoice }: FieldType, use: FieldUse): boolean {
  const isTestable = tested !== false;
  const isAllowedFor = {
    start: isTestable && logged !== NOT_LOGGED,
    test: isTestable,
    show: isShown,
    watch: isWatched,
    table: isChoice === true,
  };
  return isAllowedFor[use];
}

/** False for the system fields that change without changing what is being approved. */
export const isContentField = (field: string): boolean => fieldTypeOf(field)?.isWatched !== false;

export const isShowable = (field: string): boolean => fieldTypeOf(field)?.isShown !== false;

export const isRestrictedField = (field: string): boolean => fieldTypeOf(field)?.isRestricted === true;

/** Slack shows at most 10 fields in one section. */
export const MAX_DETAILS = 10;
