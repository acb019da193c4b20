import type { EngineRecordType } from '../features/engine';
import type { Services } from '../features/module';
import { assignmentButtons, bundleButtons } from './notify/slack/actions';
import { scheduleButtons } from './notify/slack/schedule-buttons';
import { SUMMARY_PREFIX } from './team-load/summaries/id';

export const openAssignments = async (services: Services) =>
  services.once((await import('./services')).createAssignmentServices);

async function withDelivery(services: Services) {
  const { notify } = services.delivery;
  return { ...(await openAssignments(services)), notify };
}

const openBundles = async (services: Services) =>
  (await import('./slack/bundles/notifier')).createBundleNotifier(await withDelivery(services));

export const openSummaries = async (services: Services) =>
  (await import('./team-load/summaries/summaries')).createSummaries(await withDelivery(services));

const assignment: EngineRecordType = {
  prefix: assignmentButtons.prefix,
  entity: 'assignment',
  slack: {
    buttons: assignmentButtons,
    clicks: async (services) =>
      (await import('./slack/engine')).createAssignmentClicks(await openAssignments(services)),
  },
  async notifier(services) {
    const { openAssignmentNotifier } = await import('./relay');
    return openAssignmentNotifier({ ...(await withDelivery(services)), bundles: await services.once(openBundles) });
  },
  history: async () => (await import('./history/notifications')).assignmentHistory,
  auditWords: async (services) =>
    (await import('./history/audit')).assignmentAuditWords(await openAssignments(services)),
  closedAt: async (services, id) => (await import('./history/closed-at')).loadAssignmentsCloseTime(services, [id]),
  onStaleMessage: async (services, row) => (await openAssignments(services)).assignments.noteStaleMessage(row),
};

/** One message that asks a person about many work items. */
const bundle: EngineRecordType = {
  prefix: bundleButtons.prefix,
  entity: 'assignment',
  slack: {
    buttons: bundleButtons,
    clicks: async (services) =>
      (await import('./slack/bundles/clicks')).createBundleClicks(await openAssignments(services)),
  },
  notifier: (services) => services.once(openBundles),
  history: async () => (await import('./history/notifications')).bundleHistory,
  auditWords: null,
  closedAt: async (services, id) => (await import('./history/closed-at')).loadBundleCloseTime(services, id),
  onStaleMessage: null,
};

/** The on-call schedule of a pool. */
const schedule: EngineRecordType = {
  prefix: scheduleButtons.prefix,
  entity: 'schedule',
  slack: {
    buttons: scheduleButtons,
    clicks: async (services) =>
      (await import('./on-call/slack/engine')).createScheduleClicks(await openAssignments(services)),
  },
  async notifier(services) {
    const { createScheduleNotifier } = await import('./on-call/notify/notifier');
    return createScheduleNotifier({ ...(await openAssignments(services)), notify: services.delivery.notify });
  },
  history: async (services) =>
    (await import('./on-call/history')).createScheduleHistory(await openAssignments(services)),
  auditWords: async () => async () => (await import('./on-call/history')).describeScheduleEntry,
  closedAt: async (services, id) => (await import('./history/closed-at')).loadScheduleCloseTime(services, id),
  onStaleMessage: null,
};

/** A lead's daily summary of a pool. */
const summary: EngineRecordType = {
  prefix: SUMMARY_PREFIX,
  entity: null,
  slack: null,
  notifier: openSummaries,
  history: async (services) =>
    (await import('./history/notifications')).createSummaryHistory(await openAssignments(services)),
  auditWords: null,
  closedAt: async () => 0,
  onStaleMessage: null,
};

export const RECORD_TYPES: readonly EngineRecordType[] = [assignment, bundle, schedule, summary];
