import type { Fault } from '../../sandbox/faults';

export const JIRA_DOWN: Fault = { at: 'jira:*', kind: 'server-error', status: 503, times: 9_999 };

/** Jira still says who is an admin, and fails on everything else. The first matching fault decides. */
export const JIRA_MOSTLY_DOWN: readonly Fault[] = [
  { at: 'jira:GET /rest/api/3/mypermissions', kind: 'server-error', skip: 9_999 },
  JIRA_DOWN,
];
