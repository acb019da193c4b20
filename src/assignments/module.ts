import type { Engine } from '../features/engine';
import type { Services } from '../features/module';
import { openSlackSetup } from '../features/slack-setup/module';
import { assignmentButtons } from './notify/slack/actions';
import { openAssignments, openSummaries, RECORD_TYPES } from './records';
import { ASSIGNMENT_SCOPES } from './web-api/scopes';

async function openCalls(services: Services) {
  const { createAssignmentCalls } = await import('./calls');
  return createAssignmentCalls(await openAssignments(services), (await openSlackSetup(services)).calls);
}

/** The automation action, which runs as a Forge function of its own. */
export const openRouteAction = async (services: Services) =>
  (await import('./web-api/action')).createRouteAction(await openAssignments(services));

export const assignments = {
  records: RECORD_TYPES,
  usageCause: 'routing',
  callPrefixes: [
    'absence/',
    'assignments/',
    'load/',
    'pools/',
    'reconciliation/',
    'routing/',
    'schedule/',
    'switches/',
    'unrouted/',
  ],
  calls: async (services) => Object.values(await services.once(openCalls)),
  firstViews: async (services) => ({
    ...(await import('./panel/watch')).createWatch(await openAssignments(services)),
    inbox: async (viewer) => (await services.once(openCalls)).panel['assignments/offers'](viewer, {}),
  }),
  subjectShownBy: ({ entity, key }) =>
    entity === 'assignment' && key.startsWith(assignmentButtons.prefix)
      ? { kind: 'work-item', id: key.slice(assignmentButtons.prefix.length) }
      : undefined,
  webApi: {
    scopes: ASSIGNMENT_SCOPES,
    routes: async (services) => (await import('./web-api/routes')).createRoutes(await openAssignments(services)),
  },

  tasks: async (services) => (await import('./background')).handleTasks(await openAssignments(services)),
  jobs: [
    {
      name: 'find-missed-work',
      when: 'hourly',
      isAwaited: true,
      async run(services) {
        const { upkeep, batches } = await openAssignments(services);
        await upkeep.runHourly();
        await batches.resume();
      },
    },
    {
      name: 'team-summaries',
      when: 'hourly',
      isAwaited: true,
      run: async (services) => (await openSummaries(services)).queueDue(),
    },
    {
      name: 'routing-metrics',
      when: 'hourly',
      run: async (services) => (await openAssignments(services)).metrics.update(),
    },
    {
      name: 'reconcile-routing',
      when: 'daily',
      run: async (services) => (await openAssignments(services)).upkeep.runDaily(),
    },
  ],
  productEvents: async (services) => (await import('./background')).listenToJira(() => openAssignments(services)),
  approvalFacts: null,
  approvalChanges: async (services) =>
    (await import('./events/approval-changes')).listenToApprovals(() => openAssignments(services)),
  async onSpaceArchiveChanged(services, { kind, id }) {
    if (kind === 'work-item') await (await openAssignments(services)).assignments.queueReview({ space: id });
  },
  onDelegationsChanged: async (services, person) =>
    (await openAssignments(services)).assignments.queueReview({ person }),
  onAddressErased: null,

  inbox: async (services, account) =>
    (await import('./slack/inbox')).loadInboxEntries(await openAssignments(services), account),
  templates: async () => ({
    Assignments: (await import('./notify/catalog')).workCatalog,
    'On call': (await import('./on-call/notify/catalog')).onCallCatalog,
  }),
  slackExamples: async () => [
    ...(await import('./slack/forms')).exampleForms(),
    (await import('./on-call/absence/clicks')).exampleCoverForm(),
  ],
  webhookEvents: async () => (await import('./notify/webhook-events')).ASSIGNMENT_EVENTS,

  audit: async (services) => (await import('./history/audit')).createAssignmentAudit(await openAssignments(services)),
  versionComparer: null,
  changeWords: async () => [
    (await import('./definition/changes')).routingChangeWords,
    (await import('./on-call/history')).scheduleChangeWords,
  ],
  loadTrail: async (services, subject, person) =>
    (await import('./history/trail')).loadTrail(await openAssignments(services), subject, person),

  sections: async (services) =>
    (await import('./calls')).sectionsOf(await openAssignments(services), await services.once(openCalls)),
  replacers: async (services) =>
    (await import('./people/replacers')).createAssignmentReplacers(await openAssignments(services)),
  // Leads aren't listed as owners, because they may lack the admin rights needed to fix an outage.
  owners: async () => [],
  channels: async (services, connection) =>
    (await import('./definition/usage')).listChannels(await openAssignments(services), connection),
  personReferences: async (services) =>
    (await import('./people/person-page')).createPersonPage(await openAssignments(services)),
  countWaitingForShare: async (services, most) => ({
    routing: await (await import('./router/share')).countWaiting(services, most),
  }),
  listDelayedWork: async (services) => (await import('./store/delayed')).listDelayedRouting(services),
  listNeedingMail: async () => [],
  unmatchedNames: async (services) =>
    (await import('./definition/usage')).findUnmatchedNames(await openAssignments(services)),
  listNameRefreshes: async (services) =>
    (await import('./definition/usage')).listNameRefreshes(await openAssignments(services)),
} satisfies Engine;
