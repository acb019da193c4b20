import { type LoadersFor, lazyServices } from '../base/shared/lazily';
import type { Services } from '../features/module';
import { createAssignments } from './store/assignments';
import { createAssignmentQueries } from './store/store';

const LAZY_SERVICES = {
  // Pools and rules
  pools: async () => (await import('./definition/pools')).createPools,
  tables: async () => (await import('./definition/tables')).createTables,
  membership: async () => (await import('./definition/membership')).createMembership,
  assignable: async () => (await import('./definition/assignable')).createAssignabilityCheck,
  teams: async () => (await import('./definition/teams')).createTeams,
  personReferences: async () => (await import('./definition/person-references')).createPoolReferences,

  // Routing
  intake: async () => (await import('./events/intake')).createIntake,
  commands: async () => (await import('./router/commands')).createCommands,
  router: async () => (await import('./router/router')).createRouter,
  upkeep: async () => (await import('./router/reviews/upkeep')).createRoutingUpkeep,
  batches: async () => (await import('./unrouted/batches')).createBatches,
  metrics: async () => (await import('./team-load/metrics')).createMetrics,

  // Slack
  forms: async () => (await import('./slack/forms')).createWorkForms,
  memberClicks: async () => (await import('./slack/bundles/member-clicks')).createMemberClicks,

  // On call
  schedules: async () => (await import('./store/schedules')).createSchedules,
  changes: async () => (await import('./on-call/schedule-changes')).createScheduleChanges,
  userGroups: async () => (await import('./on-call/slack/user-groups')).createUserGroups,
  goingAway: async () => (await import('./on-call/absence/going-away')).createLeaveHandOver,
};

/**
 * The shared services plus the assignment services. A click needs only the records, so the rest is loaded on demand.
 */
export function createAssignmentServices(shared: Services) {
  const services = {
    ...shared,
    ...lazyServices(LAZY_SERVICES, (): object => services),
    assignments: createAssignments(shared),
    queries: createAssignmentQueries(shared.store),
    answers: shared.bridge.answers,
    // Pools and Team load exist only in Jira.
    pageUrl: async () => (await shared.homes.resolveProductHome('jira')).url,
  };
  LAZY_SERVICES satisfies LoadersFor<typeof services>;
  return services;
}

export type AssignmentServices = ReturnType<typeof createAssignmentServices>;
