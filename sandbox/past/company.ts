import { REQUEST_TYPE, REQUEST_TYPES } from '../jira/service-desk/catalog';
import { SERVICE_STATUSES } from '../jira/workflow';
import type { Space } from '../world/pages';
import { companyWorld, SERVICE_SPACE } from '../world/service-desk';
import { accountId, type Project, type WorkItem, type World } from '../world/world';

export const FINANCE: Project = { id: '10030', key: 'FIN', name: 'Finance' };
export const HANDBOOK: Space = { id: '40003', key: 'HAND', name: 'Handbook' };

export const PLANNING: Project = { id: '10050', key: 'PLAN', name: 'Planning' };

/** Baton can't look up request types. Unless a request shows one, each rule that names it gets a warning. */
const RESOLVED_REQUESTS: readonly WorkItem[] = [
  { id: '10004', key: 'HELP-2', summary: 'A second monitor', requestType: REQUEST_TYPES.hardware },
  { id: '10005', key: 'HELP-3', summary: 'A license for the PDF editor', requestType: REQUEST_TYPES.software },
].map(({ requestType, ...request }) => ({
  ...request,
  projectId: SERVICE_SPACE.id,
  type: 'Task',
  status: SERVICE_STATUSES.resolved.name,
  description: 'I need it for the monthly reports.',
  reporter: accountId('dev'),
  assignee: accountId('nora'),
  fields: { [REQUEST_TYPE]: requestType.id },
}));

/** The company with the spaces and requests that only its past has. */
export const pastWorld: World = {
  ...companyWorld,
  projects: [...companyWorld.projects, FINANCE, PLANNING],
  workItems: [...companyWorld.workItems, ...RESOLVED_REQUESTS],
  spaces: [...companyWorld.spaces, HANDBOOK],
};

/**
 * The people who act in the past. Ben and Cleo are missing on purpose: most stories are theirs, so their Slack must show
 * only what the visitor has caused.
 */
export type Colleague =
  'ada' | 'dev' | 'hana' | 'ines' | 'lena' | 'nora' | 'omar' | 'priya' | 'raj' | 'sam' | 'tom' | 'yuki';

/** A request that is stuck because Lena has left. */
export const STUCK_REQUEST = 'Renew the courier contract';

/** The page that Cleo has approved, and the name of its definition. */
export const TRAVEL_POLICY = { pageId: '50003', definition: 'Policy review' };

/** The work items on which chapters begin, each with the definition that its request dialog preselects. */
export const OPENINGS = {
  vote: { space: PLANNING.key, summary: 'Pick a day to launch gift cards', definition: 'Launch day' },
  away: { space: 'SHOP', summary: 'Release the new return form', definition: 'Release approval' },
  outage: { space: 'SHOP', summary: 'Release the fix for voucher codes', definition: 'Release approval' },
};

/** When the past began and ended. */
export type Period = { from: number; until: number };
