import type { Product, ProductRequest, ProductResponse } from '../../base/ports';
import { isTransient } from './calls';

type OperationSpec = {
  /** The method, and the path without the API's prefix. The first `*` is the work item, page, or space. */
  readonly route: string;
  /** Marks a variant that a site can refuse by itself, by its query or body. It stands before the plain operation. */
  readonly variant?: RegExp;
  readonly isWrite?: true;
  /** An admin's definition or rule says what is written, so a healthy site can refuse even the first attempts. */
  readonly isConfigured?: true;
  /** Statuses that only say that there is nothing to show or remove. */
  readonly emptyOn?: readonly number[];
  /** Statuses that healthy sites return too, and after which Baton gets its answer in another way. */
  readonly fallbackOn?: readonly number[];
};

const JIRA = {
  'work-item': { route: 'GET issue/*' },
  'work-items': { route: 'POST issue/bulkfetch' },
  changelog: { route: 'GET issue/*/changelog' },
  transitions: { route: 'GET issue/*/transitions' },
  'edit-screen': { route: 'GET issue/*/editmeta' },
  comments: { route: 'GET issue/*/comment' },
  'property-keys': { route: 'GET issue/*/properties', emptyOn: [404] },
  property: { route: 'GET issue/*/properties/*', emptyOn: [404] },
  'state-search': { route: 'POST search/jql', variant: /\bbaton(State|Work)/ },
  search: { route: 'POST search/jql' },
  count: { route: 'POST search/approximate-count' },
  'query-check': { route: 'POST jql/parse' },
  site: { route: 'GET serverInfo' },
  fields: { route: 'GET field' },
  'work-types': { route: 'GET issuetype' },
  statuses: { route: 'GET status' },
  resolutions: { route: 'GET resolution/search' },
  priorities: { route: 'GET priority', fallbackOn: [403, 404, 410] },
  projects: { route: 'GET project/search' },
  project: { route: 'GET project/*' },
  'project-statuses': { route: 'GET project/*/statuses' },
  'permission-scheme': { route: 'GET project/*/permissionscheme', fallbackOn: [401, 403, 404] },
  roles: { route: 'GET project/*/role' },
  'role-members': { route: 'GET project/*/role/*' },
  'own-account': { route: 'GET myself' },
  'own-permissions': { route: 'GET mypermissions' },
  'admin-check': { route: 'POST permissions/check' },
  account: { route: 'GET user' },
  profiles: { route: 'GET user/bulk' },
  addresses: { route: 'GET user/email/bulk' },
  'people-search': { route: 'GET user/search' },
  viewers: { route: 'GET user/viewissue/search' },
  assignees: { route: 'GET user/assignable/search' },
  memberships: { route: 'GET user/groups' },
  groups: { route: 'GET groups/picker' },
  'group-members': { route: 'GET group/member' },
  'add-comment': { route: 'POST issue/*/comment', isWrite: true },
  'edit-comment': { route: 'PUT issue/*/comment/*', isWrite: true },
  'set-property': { route: 'PUT issue/*/properties/*', isWrite: true },
  assign: { route: 'PUT issue/*/assignee', isWrite: true, isConfigured: true },
  transition: { route: 'POST issue/*/transitions', isWrite: true, isConfigured: true },
  edit: { route: 'PUT issue/*', isWrite: true, isConfigured: true },
  notify: { route: 'POST issue/*/notify', isWrite: true },
  'set-app-field': { route: 'PUT app/field/*/value', isWrite: true },
  'set-app-property': { route: 'PUT app/properties/*', isWrite: true },
} satisfies Record<string, OperationSpec>;

const CONFLUENCE = {
  pages: { route: 'GET pages' },
  'earlier-page-text': { route: 'GET pages/*', variant: /"version"/ },
  'page-text': { route: 'GET pages/*', variant: /"body-format"/ },
  page: { route: 'GET pages/*' },
  'page-versions': { route: 'GET pages/*/versions' },
  'page-writers': { route: 'GET pages/*/versions/*' },
  'page-attachments': { route: 'GET pages/*/attachments' },
  'page-labels': { route: 'GET pages/*/labels' },
  'page-comments': { route: 'GET pages/*/footer-comments' },
  'page-property': { route: 'GET pages/*/properties' },
  'page-ancestors': { route: 'GET pages/*/ancestors' },
  'page-restrictions': { route: 'GET content/*/restriction' },
  'page-viewers': { route: 'POST content/*/permission/check' },
  'page-state-search': { route: 'GET search', variant: /batonPageState/ },
  'page-search': { route: 'GET search' },
  spaces: { route: 'GET spaces' },
  space: { route: 'GET spaces/*' },
  'space-pages': { route: 'GET spaces/*/pages' },
  'space-admin-check': { route: 'GET spaces/*/operations' },
  'space-permissions': { route: 'GET spaces/*/permissions' },
  'space-role-mode': { route: 'GET space-role-mode', fallbackOn: [400, 403, 404] },
  'space-roles': { route: 'GET space-roles' },
  'space-role-members': { route: 'GET spaces/*/role-assignments' },
  'confluence-people-search': { route: 'GET search/user' },
  'confluence-license': { route: 'GET user' },
  'confluence-admin-check': { route: 'GET user/current' },
  'add-page-comment': { route: 'POST footer-comments', isWrite: true },
  'edit-page-comment': { route: 'PUT footer-comments/*', isWrite: true },
  'add-page-property': { route: 'POST pages/*/properties', isWrite: true },
  'edit-page-property': { route: 'PUT pages/*/properties/*', isWrite: true },
  'add-page-label': { route: 'POST content/*/label', isWrite: true, isConfigured: true },
  'remove-page-label': { route: 'DELETE content/*/label', isWrite: true, isConfigured: true, emptyOn: [404] },
} satisfies Record<string, OperationSpec>;

export type JiraOperation = keyof typeof JIRA;
export type ConfluenceOperation = keyof typeof CONFLUENCE;
export type ProductOperation = JiraOperation | ConfluenceOperation;

/**
 * Every REST operation of the clients. Their names are stored. For a new one:
 * - Parse its lists with `base/outside-lists.ts`, and add each to `test/clients/odd-entries.test.ts`.
 * - If the stand-in in `sandbox/jira/` or `sandbox/confluence/` lacks it, list it with its scopes in `operations.ts`
 *   there, and add its answer, with its `points` if it costs more than one.
 * - Add it to `jiraCalls` or `confluenceCalls` in `test/manifest.test.ts`, which then asks for its scope, and for its
 *   price in `points.ts`.
 * - Let the site check try a read in `features/site-check/reads/table.ts`, or give a reason in
 *   `test/journeys/admin/site-calls.test.ts`.
 */
export const OPERATIONS: Readonly<Record<ProductOperation, OperationSpec>> = { ...JIRA, ...CONFLUENCE };

/** Every API's path starts with three segments, such as `rest/api/3` or `wiki/api/v2`. */
export const API_SEGMENTS = 3;

export function operationOf(product: Product, request: ProductRequest): ProductOperation | undefined {
  const segments = [request.method, ...request.path.slice(API_SEGMENTS)];
  const names = Object.keys(product === 'jira' ? JIRA : CONFLUENCE) as ProductOperation[];
  return names.find((name) => {
    const { route, variant } = OPERATIONS[name];
    const parts = route.split(/[ /]/);
    if (parts.length !== segments.length) return false;
    if (!parts.every((part, index) => part === '*' || part === segments[index])) return false;
    return variant === undefined || variant.test(JSON.stringify([request.query, request.body]));
  });
}

export function isWrite(product: Product, request: ProductRequest): boolean {
  const operation = operationOf(product, request);
  return operation !== undefined && OPERATIONS[operation].isWrite === true;
}

export type ResponseKind = 'accepted' | 'empty' | 'fallback' | 'outage' | 'refused';

/** What the site really answered, whatever a client makes of it. */
export function kindOfResponse(operation: ProductOperation, response: ProductResponse): ResponseKind {
  const { status } = response;
  if (status < 300) return 'accepted';
  if (status === 429 || isTransient(response)) return 'outage';
  if (OPERATIONS[operation].emptyOn?.includes(status)) return 'empty';
  return OPERATIONS[operation].fallbackOn?.includes(status) ? 'fallback' : 'refused';
}
