import { createAlertFallback } from '../features/health/alert-fallback';
import { gather, type Services } from '../features/module';
import { byPrefix } from '../messaging/bridge/engine';
import { createWorkspaceMaintenance, type WorkspaceMaintenance } from '../messaging/bridge/workspace-maintenance';

/** Connects the maintenance of Slack workspaces to the channels, owners, and records of all modules. */
export function createModuleMaintenance(services: Services): WorkspaceMaintenance {
  const { modules, recordTypes } = services;
  const fallback = createAlertFallback({ ...services, loadSnapshot: services.delivery.loadSnapshot });
  return createWorkspaceMaintenance({
    ...services,
    listChannelUses: (connection) => gather(modules, (module) => module.channels?.(services, connection)),
    owners: () => gather(modules, (module) => module.owners?.(services)),
    prepareJiraAlert: fallback.prepareJiraAlert,
    noteStale: async (row) => byPrefix(recordTypes, row.record)?.onStaleMessage?.(services, row),
  });
}
