import { onDemand } from '../base/shared/lazily';
import type { Services } from '../features/module';
import { createAssignments } from './store/assignments';
import { createAssignmentQueries } from './store/store';

/**
 * The shared services plus the assignment services. A click needs only the records, so the rest is loaded on demand.
 */
export function createAssignmentServices(services: Services) {
  const withRecords = {
    ...services,
    actors: services.rights,
    accountOf: services.people.trust.accountOf,
    // Pools and Team load exist only in Jira.
    pageUrl: async () => (await services.homes.homeIn('jira')).url,
    answers: services.bridge.answers,
    assignments: createAssignments(services),
    queries: createAssignmentQueries(services.store),
  };
  const deps = {
    ...withRecords,
    pools: onDemand(async () => (await import('./definition/pools')).createPools(withRecords)),
    tables: onDemand(async () => (await import('./definition/tables')).createTables(withRecords)),
    membership: onDemand(async () => (await import('./definition/membership')).createMembership(withRecords)),
    assignable: onDemand(async () => (await import('./definition/assignable')).createAssignabilityCheck(withRecords)),
    schedules: onDemand(async () => (await import('./store/schedules')).createSchedules(withRecords)),
  };

  const teams = onDemand(async () => (await import('./definition/teams')).createTeams(deps));
  const metrics = onDemand(async () => (await import('./team-load/metrics')).createMetrics(deps));
  const intake = onDemand(async () => (await import('./events/intake')).createIntake(deps));
  const commands = onDemand(async () => (await import('./router/commands')).createCommands(deps));
  const memberClicks = onDemand(async () => (await import('./slack/bundles/member-clicks')).createMemberClicks(deps));
  const router = onDemand(async () => {
    const { createRouter } = await import('./router/router');
    const { createBundles } = await import('./slack/bundles/bundles');
    return createRouter({ ...deps, teams, commands, memberClicks, bundles: createBundles(services) });
  });
  const upkeep = onDemand(async () =>
    (await import('./router/upkeep')).createRoutingUpkeep({ ...deps, intake, router }),
  );
  const batches = onDemand(async () => (await import('./unrouted/batches')).createBatches(deps));
  const forms = onDemand(async () => (await import('./slack/forms')).createWorkForms({ ...deps, teams }));

  /** Applies changes to on-call schedules. */
  const changes = onDemand(async () => (await import('./on-call/schedule-changes')).createScheduleChanges(deps));
  const userGroups = onDemand(async () =>
    (await import('./on-call/slack/user-groups')).createUserGroups({ ...deps, changes }),
  );
  const goingAway = onDemand(async () =>
    (await import('./on-call/absence/going-away')).createLeaveHandOver({ ...deps, changes, commands }),
  );
  const personReferences = onDemand(async () =>
    (await import('./definition/person-references')).createPoolReferences(deps),
  );

  return {
    ...deps,
    personReferences,
    goingAway,
    teams,
    metrics,
    intake,
    commands,
    memberClicks,
    upkeep,
    batches,
    forms,
    changes,
    userGroups,
  };
}

export type AssignmentServices = ReturnType<typeof createAssignmentServices>;
