import type { RestCall } from '../atlassian/rest';
import { NotEmulatedError } from '../twin';
import { readPage, refuse } from './errors';
import { ISSUE_TYPES } from './fields/catalog';
import { findProject, type JiraHandlers, type JiraSite } from './site';
import type { ProjectRecord } from './store';
import { workflowOf } from './workflow';

const MAX_PROJECTS = 100;
const MAX_IDS = 50;
const SEARCH_PARAMETERS = ['startAt', 'maxResults', 'id', 'keys', 'query', 'action', 'status'];

/** Only a project's own answers have these members. A work item's `project` field lacks them. */
const archiveOf = ({ archivedAt }: ProjectRecord) =>
  archivedAt === undefined ? {} : { archived: true, archivedDate: new Date(archivedAt).toISOString() };

export function projectHandlers(site: JiraSite) {
  const { store, access, beans, siteUrl, clock } = site;

  /** Returns the matching projects sorted by key, which is Jira's default order. */
  function found({ actor, query }: RestCall) {
    const [ids, keys, text] = [query.getAll('id'), query.getAll('keys'), query.get('query')?.toLowerCase() ?? ''];
    const statuses = query.has('status') ? query.getAll('status') : ['live'];
    return store
      .projects()
      .filter(({ archivedAt }) => statuses.includes(archivedAt === undefined ? 'live' : 'archived'))
      .filter(({ id }) => access.canBrowse(actor, id))
      .filter(({ id }) => query.get('action') !== 'edit' || actor.admin || access.isProjectAdmin(actor, id))
      .filter(({ id, key }) => (ids.length === 0 || ids.includes(id)) && (keys.length === 0 || keys.includes(key)))
      .filter(({ key, name }) => [key, name].some((each) => each.toLowerCase().includes(text)))
      .sort((a, b) => a.key.localeCompare(b.key));
  }

  return {
    'GET /rest/api/3/project/search': (call) => {
      const unsupported = [...call.query.keys()].find((name) => !SEARCH_PARAMETERS.includes(name));
      if (unsupported !== undefined) throw new NotEmulatedError(`jira project search by ${unsupported}`);
      if (call.query.getAll('id').length > MAX_IDS) throw refuse(400, `Up to ${MAX_IDS} project IDs can be provided.`);
      if (call.query.getAll('keys').length > MAX_IDS)
        throw refuse(400, `Up to ${MAX_IDS} project keys can be provided.`);
      const { found: shown, page } = readPage(call, MAX_PROJECTS).of(found(call), `${beans.api}/project/search`);
      if (shown.length === 0 && store.siteStrictness().refusesEmptyProjectSearch)
        throw refuse(404, 'No projects match the search criteria.');
      const values = shown.map((each) => ({
        ...beans.project(each.id),
        ...archiveOf(each),
        style: 'classic',
        isPrivate: false,
      }));
      return { status: 200, body: { ...page, values }, points: 1 + shown.length };
    },
    'GET /rest/api/3/project/{projectIdOrKey}': (call) => {
      const project = findProject(site, call.actor, call.param('projectIdOrKey'));
      const { id, defaultAssignee } = project;
      const assigneeType = defaultAssignee === undefined ? 'UNASSIGNED' : 'PROJECT_LEAD';
      const types = ISSUE_TYPES.map(({ name }) => beans.issueType(name));
      const more = { description: '', issueTypes: types, style: 'classic', isPrivate: false, properties: {} };
      return { status: 200, body: { ...beans.project(id), ...more, ...archiveOf(project), assigneeType }, points: 2 };
    },
    'GET /rest/api/3/project/{projectIdOrKey}/statuses': (call) => {
      const project = findProject(site, call.actor, call.param('projectIdOrKey'));
      const statuses = workflowOf(project).statuses.map(({ name }) => beans.status(name));
      const types = ISSUE_TYPES.map(({ name }) => beans.issueType(name));
      const body = types.map(({ self, id, name, subtask }) => ({ self, id, name, subtask, statuses }));
      return { status: 200, body, points: 1 + body.length };
    },
    'GET /rest/api/3/serverInfo': () => ({
      status: 200,
      body: {
        baseUrl: siteUrl,
        displayUrl: siteUrl,
        version: '1001.0.0-SNAPSHOT',
        versionNumbers: [1001, 0, 0],
        deploymentType: 'Cloud',
        buildNumber: 100300,
        serverTime: new Date(clock.now()).toISOString().replace('Z', '+0000'),
        serverTitle: 'Jira',
        defaultLocale: { locale: site.languages.ofSite() },
      },
    }),
  } satisfies Partial<JiraHandlers>;
}
