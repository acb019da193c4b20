import type { ConfluenceOperation, JiraOperation, ProductOperation } from '../../../clients/atlassian/operations';
import type { SiteCheckId } from '../contract';

/** A call that Baton makes as itself, or with `:user` in a person's name. */
export type CallKey = ProductOperation | `${ProductOperation}:user` | 'realtime';

export const LOSSES = {
  workItems: 'Approvals and routing of work items can’t start or go on.',
  changes: 'Approvers may not see what changed, or who changed it.',
  actions: 'Actions after an approval can fail.',
  comments: 'Decisions aren’t recorded in comments.',
  states: 'Searches and filters can show the wrong state.',
  missedEdits: 'Edits can go unnoticed, so changed content can still look approved.',
  lists: 'Baton’s lists and searches can be incomplete.',
  links: 'Messages that link to this site can’t be sent.',
  conditions: 'Conditions can’t be edited or checked reliably.',
  routing: 'Work may not be assigned.',
  members: 'Steps and pools that name a group or role can find nobody.',
  people: 'Baton may not find or reach approvers and assignees.',
  access: 'Approvers may get no buttons in Slack.',
  admins: 'Baton can’t tell who may manage approvals.',
  email: 'People who aren’t in Slack may get no message.',
  portal: 'Customers may not see Approvals in the portal.',
  pages: 'Approvals of pages can’t start or go on.',
  labels: 'Pages can have the wrong approval label.',
  liveUpdates: 'Baton’s open pages show changes up to 5 minutes late.',
};

type Words = {
  readonly row: SiteCheckId;
  /** Completes "Jira doesn’t let Baton …". */
  readonly action: string;
  readonly loss: keyof typeof LOSSES;
  /** What helps if the app lacks a permission of its own. */
  readonly remedy?: string;
};
export type CallWords = Words & { readonly service: 'Jira' | 'Confluence' | 'Atlassian' };

const BROWSE_USERS = 'Give Baton the “Browse users and groups” permission.';
const EDIT_PAGES = 'Let Baton edit and comment on the pages that need approval.';
const inJiraSpaces = (permission: string): string =>
  `Give the role “atlassian-addons-project-access” the “${permission}” permission.`;

const JIRA: Record<JiraOperation, Words> = {
  'work-item': { row: 'jira-reads', action: 'read a work item', loss: 'workItems' },
  'work-items': { row: 'jira-reads', action: 'read several work items at once', loss: 'workItems' },
  changelog: { row: 'jira-reads', action: 'read a work item’s history', loss: 'changes' },
  transitions: { row: 'jira-reads', action: 'list a work item’s transitions', loss: 'actions' },
  'edit-screen': { row: 'jira-reads', action: 'list a work item’s editable fields', loss: 'actions' },
  comments: { row: 'jira-reads', action: 'read a work item’s comments', loss: 'comments' },
  'property-keys': { row: 'jira-reads', action: 'list a work item’s properties', loss: 'states' },
  property: { row: 'jira-reads', action: 'read a work item’s properties', loss: 'states' },
  search: { row: 'jira-reads', action: 'search for work items', loss: 'lists' },
  count: { row: 'jira-reads', action: 'count work items', loss: 'lists' },
  'query-check': { row: 'jira-reads', action: 'validate a JQL query', loss: 'conditions' },
  site: { row: 'jira-reads', action: 'read the site’s address', loss: 'links' },
  fields: { row: 'jira-reads', action: 'list fields', loss: 'conditions' },
  'work-types': { row: 'jira-reads', action: 'list work types', loss: 'conditions' },
  statuses: { row: 'jira-reads', action: 'list statuses', loss: 'conditions' },
  resolutions: { row: 'jira-reads', action: 'list resolutions', loss: 'conditions' },
  priorities: { row: 'jira-reads', action: 'list priorities', loss: 'conditions' },
  projects: { row: 'jira-reads', action: 'list spaces', loss: 'lists' },
  project: { row: 'jira-reads', action: 'read a space’s details', loss: 'routing' },
  'project-statuses': { row: 'jira-reads', action: 'list a space’s statuses', loss: 'routing' },
  'permission-scheme': { row: 'jira-reads', action: 'read a permission scheme', loss: 'lists' },
  'own-account': { row: 'jira-reads', action: 'read the current account', loss: 'workItems' },

  roles: {
    row: 'people',
    action: 'list a space’s roles',
    loss: 'members',
    remedy: inJiraSpaces('Administer projects'),
  },
  'role-members': {
    row: 'people',
    action: 'list a role’s members',
    loss: 'members',
    remedy: inJiraSpaces('Administer projects'),
  },
  'own-permissions': { row: 'people', action: 'check its own permissions', loss: 'people' },
  'admin-check': { row: 'people', action: 'check who is an admin', loss: 'admins' },
  account: { row: 'people', action: 'read a person’s license and language', loss: 'people', remedy: BROWSE_USERS },
  profiles: { row: 'people', action: 'read people’s profiles', loss: 'people', remedy: BROWSE_USERS },
  addresses: { row: 'people', action: 'read email addresses', loss: 'people' },
  'people-search': { row: 'people', action: 'search for people', loss: 'people', remedy: BROWSE_USERS },
  viewers: { row: 'people', action: 'check who can open a work item', loss: 'access', remedy: BROWSE_USERS },
  assignees: { row: 'people', action: 'check who can be assigned', loss: 'routing', remedy: BROWSE_USERS },
  memberships: { row: 'people', action: 'list a person’s groups', loss: 'access', remedy: BROWSE_USERS },
  groups: { row: 'people', action: 'search for groups', loss: 'members', remedy: BROWSE_USERS },
  'group-members': { row: 'people', action: 'list a group’s members', loss: 'members', remedy: BROWSE_USERS },

  'state-search': { row: 'optional-calls', action: 'search by batonState', loss: 'missedEdits' },

  'add-comment': {
    row: 'writes',
    action: 'comment on a work item',
    loss: 'comments',
    remedy: inJiraSpaces('Add comments'),
  },
  'edit-comment': {
    row: 'writes',
    action: 'update its comment on a work item',
    loss: 'comments',
    remedy: inJiraSpaces('Edit own comments'),
  },
  'set-property': {
    row: 'writes',
    action: 'set a work item’s property',
    loss: 'states',
    remedy: inJiraSpaces('Edit work items'),
  },
  assign: {
    row: 'writes',
    action: 'assign a work item',
    loss: 'routing',
    remedy: `${inJiraSpaces('Assign work items')} If it has that, check whether a status denies it.`,
  },
  transition: {
    row: 'writes',
    action: 'transition a work item',
    loss: 'actions',
    remedy: inJiraSpaces('Transition work items'),
  },
  edit: {
    row: 'writes',
    action: 'edit a work item’s fields or labels',
    loss: 'actions',
    remedy: inJiraSpaces('Edit work items'),
  },
  notify: {
    row: 'writes',
    action: 'send email through Jira',
    loss: 'email',
    remedy:
      'Turn on outgoing mail in Jira. Until then, Baton uses the email service, if one is set up under Slack and email.',
  },
  'set-app-field': { row: 'writes', action: 'set the field “Baton approval”', loss: 'states' },
  'set-app-property': { row: 'writes', action: 'show Approvals in the portal', loss: 'portal' },
};

const CONFLUENCE: Record<ConfluenceOperation, Words> = {
  pages: { row: 'confluence-reads', action: 'list pages', loss: 'lists' },
  'earlier-page-text': { row: 'confluence-reads', action: 'read an earlier version of a page', loss: 'changes' },
  'page-text': { row: 'confluence-reads', action: 'read a page’s text', loss: 'pages' },
  page: { row: 'confluence-reads', action: 'read a page’s title', loss: 'pages' },
  'page-versions': { row: 'confluence-reads', action: 'list a page’s versions', loss: 'changes' },
  'page-writers': { row: 'confluence-reads', action: 'read who wrote a version', loss: 'changes' },
  'page-attachments': { row: 'confluence-reads', action: 'list a page’s attachments', loss: 'pages' },
  'page-labels': { row: 'confluence-reads', action: 'list a page’s labels', loss: 'pages' },
  'page-comments': { row: 'confluence-reads', action: 'read a page’s comments', loss: 'comments' },
  'page-property': { row: 'confluence-reads', action: 'read a page’s properties', loss: 'states' },
  'page-search': { row: 'confluence-reads', action: 'search for pages', loss: 'lists' },
  spaces: { row: 'confluence-reads', action: 'list spaces', loss: 'lists' },
  space: { row: 'confluence-reads', action: 'read a space’s details', loss: 'pages' },
  'space-pages': { row: 'confluence-reads', action: 'list a space’s pages', loss: 'lists' },
  'space-admin-check': { row: 'confluence-reads', action: 'check who administers a space', loss: 'admins' },
  'confluence-people-search': { row: 'confluence-reads', action: 'search for people', loss: 'people' },
  'confluence-admin-check': { row: 'confluence-reads', action: 'check who is an admin', loss: 'admins' },

  'page-ancestors': { row: 'page-access', action: 'list a page’s parents', loss: 'access' },
  'page-restrictions': { row: 'page-access', action: 'read a page’s restrictions', loss: 'access' },
  'page-viewers': { row: 'page-access', action: 'check who can open a page', loss: 'access' },
  'space-permissions': { row: 'page-access', action: 'read a space’s permissions', loss: 'access' },
  'space-role-mode': { row: 'page-access', action: 'check whether spaces use roles', loss: 'access' },
  'space-roles': { row: 'page-access', action: 'list a space’s roles', loss: 'access' },
  'space-role-members': { row: 'page-access', action: 'list a role’s members', loss: 'access' },
  'confluence-license': { row: 'page-access', action: 'read a person’s license', loss: 'access' },

  'page-state-search': { row: 'optional-calls', action: 'search by batonPageState', loss: 'missedEdits' },

  'add-page-comment': { row: 'writes', action: 'comment on a page', loss: 'comments', remedy: EDIT_PAGES },
  'edit-page-comment': { row: 'writes', action: 'update its comment on a page', loss: 'comments', remedy: EDIT_PAGES },
  'add-page-property': { row: 'writes', action: 'add a page’s property', loss: 'states', remedy: EDIT_PAGES },
  'edit-page-property': { row: 'writes', action: 'update a page’s property', loss: 'states', remedy: EDIT_PAGES },
  'add-page-label': { row: 'writes', action: 'add a label to a page', loss: 'labels', remedy: EDIT_PAGES },
  'remove-page-label': { row: 'writes', action: 'remove a label from a page', loss: 'labels', remedy: EDIT_PAGES },
};

export const CALL_WORDS: ReadonlyMap<string, CallWords> = new Map<string, CallWords>([
  ...Object.entries(JIRA).map(([name, words]) => [name, { ...words, service: 'Jira' }] as const),
  ...Object.entries(CONFLUENCE).map(([name, words]) => [name, { ...words, service: 'Confluence' }] as const),
  ['realtime', { service: 'Atlassian', row: 'optional-calls', action: 'send live updates', loss: 'liveUpdates' }],
]);

export const isAsUser = (call: string): boolean => call.endsWith(':user');

/** Undefined for a stored call that Baton no longer makes. */
export const wordsOfCall = (call: string): CallWords | undefined => CALL_WORDS.get(call.replace(/:user$/, ''));
