import { onDemand } from '../base/shared/lazily';
import type { Section } from '../features/site-file/section';
import type { SlackCalls } from '../features/slack-setup/calls';
import { createDeliveryTargets } from '../messaging/workspaces/delivery-targets';
import { createRights } from './definition/rights';
import { createReconciliationCalls } from './events/reconcile/calls';
import { createLeaveCalls } from './on-call/absence/calls';
import { createPanelCalls } from './panel/panel';
import type { AssignmentServices } from './services';
import type { SettingsDeps } from './settings/deps';
import { createScheduleCalls } from './settings/on-call/calls';
import { shiftSections } from './settings/on-call/shift-sections';
import { scheduleSection } from './settings/on-call/site-file';
import { createPoolChannelCalls } from './settings/pool-channels';
import { poolSection } from './settings/pool-section';
import { createPoolCalls } from './settings/pools';
import { createSetupCalls } from './settings/setup/calls';
import { createSwitchCalls } from './settings/switches';
import { tableSection } from './settings/table-section';
import { createTableCalls } from './settings/tables';
import { createTeamLoadCalls } from './team-load/calls';
import { createUnroutedCalls } from './unrouted/calls';
import { createHeldBackCall } from './unrouted/held-back';

/** The calls behind the panel and the pages for pools, routing rules, on-call schedules and team load. */
export function createAssignmentCalls(services: AssignmentServices, slack: SlackCalls) {
  const { jira, connections, assignments, changes, delegationsChanged } = services;
  const deps = {
    ...services,
    slack,
    deliveryTargets: createDeliveryTargets({ connections, clientOf: services.plainClientOf }),
    routingRights: createRights(jira, services.pools),
  };
  const settings = {
    ...deps,
    warnings: onDemand(async () => (await import('./definition/check/warnings')).createWarnings(deps)),
    async poolChanged(pool: string) {
      await assignments.queueReview({ pool });
      await changes.refresh(pool);
    },
    async absenceChanged(...[pool, absence]: Parameters<SettingsDeps['absenceChanged']>) {
      await changes.reportAbsence(pool, absence);
      await delegationsChanged(absence.who);
    },
  };
  return {
    panel: createPanelCalls(services),
    leaves: createLeaveCalls(services),
    pools: createPoolCalls(settings),
    poolChannels: createPoolChannelCalls(settings),
    tables: createTableCalls(settings),
    setup: createSetupCalls(settings),
    switches: createSwitchCalls(services),
    schedules: createScheduleCalls(deps),
    teamLoad: createTeamLoadCalls(settings),
    unrouted: createUnroutedCalls(settings),
    heldBack: createHeldBackCall(services),
    reconciliation: createReconciliationCalls(services),
  };
}

type AssignmentCalls = ReturnType<typeof createAssignmentCalls>;

export const sectionsOf = (services: AssignmentServices, calls: AssignmentCalls): readonly Section[] => [
  poolSection(services, calls.pools, calls.switches),
  scheduleSection(services, calls.schedules),
  ...shiftSections(services),
  tableSection(services, services.vocabulary, calls.tables),
];
