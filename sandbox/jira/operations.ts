import type { RestOperation } from '../atlassian/rest';

const read = { scopes: ['read:jira-work'] };
const write = { scopes: ['write:jira-work'] };
const user = { scopes: ['read:jira-user'] };
const configuration = { scopes: ['manage:jira-configuration'] };
const email = { scopes: ['read:email-address:jira'] };

/** All emulated operations, with their classic scopes: https://developer.atlassian.com/cloud/jira/platform/rest/v3/ */
export const JIRA_OPERATIONS = {
  'POST /rest/api/3/issue': write,
  'POST /rest/api/3/issue/bulkfetch': read,
  'GET /rest/api/3/issue/{issueIdOrKey}': { ...read, perSecond: 150 },
  'PUT /rest/api/3/issue/{issueIdOrKey}': write,
  'DELETE /rest/api/3/issue/{issueIdOrKey}': write,
  'PUT /rest/api/3/issue/{issueIdOrKey}/assignee': write,
  'GET /rest/api/3/issue/{issueIdOrKey}/transitions': read,
  'POST /rest/api/3/issue/{issueIdOrKey}/transitions': write,
  'GET /rest/api/3/issue/{issueIdOrKey}/comment': read,
  'POST /rest/api/3/issue/{issueIdOrKey}/comment': write,
  'GET /rest/api/3/issue/{issueIdOrKey}/comment/{id}': read,
  'PUT /rest/api/3/issue/{issueIdOrKey}/comment/{id}': write,
  'GET /rest/api/3/comment/{commentId}/properties': read,
  'GET /rest/api/3/comment/{commentId}/properties/{propertyKey}': read,
  'GET /rest/api/3/issue/{issueIdOrKey}/properties': read,
  'GET /rest/api/3/issue/{issueIdOrKey}/properties/{propertyKey}': read,
  'PUT /rest/api/3/issue/{issueIdOrKey}/properties/{propertyKey}': write,
  'DELETE /rest/api/3/issue/{issueIdOrKey}/properties/{propertyKey}': write,
  'POST /rest/api/3/issue/{issueIdOrKey}/notify': write,
  'GET /rest/api/3/user': { ...user, perSecond: 150 },
  'GET /rest/api/3/user/bulk': user,
  'GET /rest/api/3/user/search': user,
  'GET /rest/api/3/user/viewissue/search': user,
  'GET /rest/api/3/user/assignable/search': user,
  'GET /rest/api/3/user/email': { ...email, perSecond: 200 },
  'GET /rest/api/3/user/email/bulk': email,
  'GET /rest/api/3/user/groups': user,
  'GET /rest/api/3/group/member': {
    ...configuration,
    granular: ['read:group:jira', 'read:user:jira', 'read:avatar:jira'],
  },
  'GET /rest/api/3/group/bulk': user,
  'GET /rest/api/3/groups/picker': user,
  'GET /rest/api/3/myself': user,
  'GET /rest/api/3/mypermissions': read,
  // The API reference lists no classic scope here yet, but a deprecation notice says this scope will be required.
  'POST /rest/api/3/permissions/check': read,
  'GET /rest/api/3/serverInfo': { scopes: [], anonymous: true },
  // Must come before the single-project route, which would also match this path.
  'GET /rest/api/3/project/search': read,
  'GET /rest/api/3/project/{projectIdOrKey}': read,
  'GET /rest/api/3/project/{projectIdOrKey}/statuses': read,
  'GET /rest/api/3/project/{projectIdOrKey}/role': read,
  'GET /rest/api/3/project/{projectIdOrKey}/role/{id}': read,
  'GET /rest/api/3/project/{projectIdOrKey}/permissionscheme': read,
  'GET /rest/api/3/field': read,
  'GET /rest/api/3/priority': read,
  'GET /rest/api/3/issuetype': read,
  'GET /rest/api/3/status': read,
  'GET /rest/api/3/resolution': read,
  'GET /rest/api/3/resolution/search': read,
  'GET /rest/api/3/issue/{issueIdOrKey}/editmeta': read,
  'GET /rest/api/3/issue/{issueIdOrKey}/changelog': read,
  'POST /rest/api/3/jql/parse': read,
  'POST /rest/api/3/search/jql': read,
  'POST /rest/api/3/search/approximate-count': { ...read, perSecond: 150 },
  // Atlassian doesn't require this scope yet, but has announced that it will.
  'PUT /rest/forge/1/app/properties/{propertyKey}': { scopes: ['write:app-data:jira'] },
  'PUT /rest/api/3/app/field/{fieldIdOrKey}/value': { scopes: [] },
  // Removed in 2025; old code gets the real error response.
  'GET /rest/api/3/search': read,
  'POST /rest/api/3/search': read,
} as const satisfies Record<string, RestOperation>;

export type JiraOperation = keyof typeof JIRA_OPERATIONS;
