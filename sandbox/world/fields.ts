import type { ListedField, Project, World } from './world';

const TYPES = 'com.atlassian.jira.plugin.system.customfieldtypes';
const SOFTWARE = 'com.pyxis.greenhopper.jira';
const DEVELOPMENT = 'com.atlassian.jira.plugins.jira-development-integration-plugin:devsummarycf';
const LANGUAGE = 'com.atlassian.servicedesk.servicedesk-lingo-integration-plugin:sd-request-language';
const APP = 'ari:cloud:ecosystem::extension/5b0c1f6e/9d27a4c3/static/risk';

/** `shape` is a type such as `user`, or `user[]` for a list. */
const typeOf = (shape: string) =>
  shape.endsWith('[]') ? { type: 'array', items: shape.slice(0, -2) } : { type: shape };

const system = (id: string, name: string, shape: string): ListedField => ({
  id,
  name,
  schema: { ...typeOf(shape), system: id },
});

const custom = (customId: number, name: string, shape: string, type: string, space?: Project): ListedField => ({
  id: `customfield_${customId}`,
  name,
  schema: { ...typeOf(shape), custom: type, customId },
  scope: space && { type: 'PROJECT', project: { id: space.id } },
});

export const TEAM_SPACE: Project = { id: '10040', key: 'TRIP', name: 'Travel', isTeamManaged: true };

/** Types of field that real sites have, and two fields of a team-managed space whose names the site already uses. */
export const MORE_FIELDS = {
  due: system('duedate', 'Due date', 'date'),
  estimate: system('timeoriginalestimate', 'Original estimate', 'number'),
  versions: system('fixVersions', 'Fix versions', 'version[]'),
  links: system('issuelinks', 'Linked work items', 'issuelinks[]'),
  attachments: system('attachment', 'Attachment', 'attachment[]'),
  development: custom(10200, 'Development', 'any', DEVELOPMENT),
  language: custom(10201, 'Request language', 'sd-request-lang', LANGUAGE),
  sprint: custom(10202, 'Sprint', 'json[]', `${SOFTWARE}:gh-sprint`),
  rank: custom(10203, 'Rank', 'any', `${SOFTWARE}:gh-lexo-rank`),
  points: custom(10204, 'Story point estimate', 'number', `${SOFTWARE}:jsw-story-points`),
  team: custom(10205, 'Team', 'team', `${TYPES}:atlassian-team`),
  office: custom(10206, 'Office', 'option-with-child', `${TYPES}:cascadingselect`),
  start: custom(10207, 'Start date', 'date', `${TYPES}:datepicker`),
  launch: custom(10208, 'Launch time', 'datetime', `${TYPES}:datetime`),
  impact: custom(10209, 'Impact', 'option', `${TYPES}:radiobuttons`),
  markets: custom(10210, 'Markets', 'option[]', `${TYPES}:multiselect`),
  tags: custom(10211, 'Tags', 'string[]', `${TYPES}:labels`),
  testers: custom(10212, 'Testers', 'user[]', `${TYPES}:people`),
  groups: custom(10213, 'Informed groups', 'group[]', `${TYPES}:multigrouppicker`),
  quote: custom(10214, 'Quote', 'string', `${TYPES}:textfield`),
  risk: custom(10215, 'Risk matrix', 'object', APP),
  teamAmount: custom(10216, 'Amount', 'number', `${TYPES}:float`, TEAM_SPACE),
  teamApprovers: custom(10217, 'Approvers', 'user[]', `${TYPES}:people`, TEAM_SPACE),
};

export const withMoreFields = (world: World): World => ({
  ...world,
  projects: [...world.projects, TEAM_SPACE],
  fields: [...(world.fields ?? []), ...Object.values(MORE_FIELDS)],
});
