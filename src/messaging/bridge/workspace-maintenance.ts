import { createAudit } from '../../base/runtime/audit';
import type { AccountId, SlackTeamId } from '../../base/shared/brand';
import { MINUTE_MS } from '../../base/shared/durations';
import { describeError } from '../../base/shared/errors';
import { ok } from '../../base/shared/result';
import type { SlackClient } from '../../clients/slack/client';
import { classOf } from '../../clients/slack/core/codes';
import {
  type Alert,
  type AlertDeps,
  createAlerts,
  lostConnectionAlert,
  type PrepareAlert,
} from '../delivery/failures/alerts';
import { createOutages } from '../delivery/failures/outages';
import type { RefusalId } from '../delivery/failures/slack-refusals';
import { moveChannel } from '../workspaces/changes';
import { type ChannelUse, createChannelCheck } from '../workspaces/channels-in-use';
import type { Connection, Connections } from '../workspaces/connections';
import {
  type ContactDeps,
  fetchAlertReaders,
  findAdminContacts,
  findContacts,
  includesActiveAdmin,
  noteVisit,
  rememberAdmins,
} from '../workspaces/contacts';
import type { ConnectionEvent } from '../workspaces/events';
import { createConnectionHealth } from '../workspaces/health';
import { isUsable } from '../workspaces/model';
import { askAgain, type CutOffDeps, countOpenRequests, queueAskingAgain } from './cut-off-requests';
import { type LateUpdateDeps, queueLateUpdates, resumeUpdates, searchLateUpdates } from './late-updates';

type Deps = Omit<AlertDeps, 'outages'> &
  LateUpdateDeps &
  CutOffDeps &
  Omit<ContactDeps, 'audit'> & {
    connections: Connections;
    plainClientOf: (connection: Connection) => SlackClient;
    /** The channels in a workspace that definitions and pools refer to. */
    listChannelUses: (connection: Connection) => Promise<readonly ChannelUse[]>;
    /** The last resort for a person whom neither Slack nor the email service can reach. */
    prepareJiraAlert: PrepareAlert;
  };

/** Checks Slack connections, alerts administrators to lost ones, and sends missed updates once one is restored. */
export function createWorkspaceMaintenance(deps: Deps) {
  const { clock, log, store, connections, plainClientOf, listChannelUses } = deps;
  const outages = createOutages(deps, 'slack');
  const prepareAlert = createAlerts({ ...deps, outages });
  const contactDeps = { ...deps, audit: createAudit({ store }) };
  const health = createConnectionHealth({
    clock,
    log,
    connections,
    clientOf: plainClientOf,
    queueAskingAgain: (team) => queueAskingAgain(deps, team),
    findContactAccounts: () => fetchAlertReaders(contactDeps),
    prepareAlert: (contact, lost) => prepareAlert(contact, lostConnectionAlert(lost)),
  });

  /** Returns whether the alert arrived. */
  async function sendAlert(to: AccountId, alert: Alert): Promise<boolean> {
    const send = await prepareAlert(to, alert);
    return send === undefined ? false : send();
  }

  const checkChannels = createChannelCheck({ log, connections, clientOf: plainClientOf, listChannelUses });

  /** Warns about an archived channel right away. A burst of refused posts triggers only one check per minute. */
  async function checkRefusal(connection: Connection, code: string): Promise<void> {
    if (code !== 'is_archived') return health.checkRefusal(connection, code);
    const key = `channels-checked:${connection.team}:${Math.floor(clock.now() / MINUTE_MS)}`;
    if ((await store.getMany([{ key }])).has(key)) return;
    await store.setMany([{ key, value: true }], MINUTE_MS / 1_000);
    await checkChannels(connection.team);
  }

  /** Called whenever a workspace gets a token that works. Must not throw, because the workspace is already connected. */
  async function connected(team: SlackTeamId): Promise<void> {
    await health.checkNew(team);
    await forgetTokenRefusals(team);
    await checkChannels(team);
    try {
      await queueLateUpdates(deps, team);
    } catch (error) {
      log.warn('late-updates-not-queued', { team, ...describeError(error) });
    }
  }

  /** Otherwise, Health and the next alert would ask for the repair that has just been made. */
  async function forgetTokenRefusals(team: SlackTeamId): Promise<void> {
    const isRepaired = (refusal: RefusalId): boolean =>
      refusal.team === team && classOf(refusal.code) === 'permanent-for-connection';
    try {
      await outages.changeRefusals((all) => (all.some(isRepaired) ? all.filter((each) => !isRepaired(each)) : all));
    } catch (error) {
      log.warn('outage-not-noted', { service: 'slack', ...describeError(error) });
    }
  }

  async function forEachWorkspace(work: (team: SlackTeamId) => Promise<void>): Promise<void> {
    for (const { team } of (await connections.all()).connections.filter(isUsable)) await work(team);
  }

  async function daily(): Promise<void> {
    await health.checkUnchecked();
    for (const team of await health.restoreWorking()) await connected(team);
    await health.notifyAll();
    await forEachWorkspace(checkChannels);
  }

  const repairMessages = (): Promise<void> => forEachWorkspace((team) => queueLateUpdates(deps, team));

  async function handleEvent(event: ConnectionEvent): Promise<void> {
    switch (event.type) {
      case 'app-uninstalled':
      case 'tokens-revoked':
        return health.handleLoss(event);
      case 'channel-shared':
        return checkChannels(event.team);
      case 'updates-late':
        return resumeUpdates(deps, event.team, event.rows);
      case 'search-late-updates':
        return searchLateUpdates(deps, event);
      case 'workspace-gone':
        return askAgain(deps, event);
      case 'channel-moved': {
        await connections.change((present) => {
          const moved = moveChannel(present, event.team, event);
          return moved.ok ? moved : ok(present);
        });
        // Slack changes the ID of a private channel when it is shared with another company.
        return checkChannels(event.team);
      }
    }
  }

  return {
    ...health,
    checkRefusal,
    connected,
    queueAskingAgain: (team: SlackTeamId) => queueAskingAgain(deps, team),
    countOpenRequests: (team: SlackTeamId) => countOpenRequests(deps, team),
    contacts: () => findContacts(contactDeps),
    findAdminContacts: () => findAdminContacts(contactDeps),
    includesActiveAdmin: (accounts: readonly AccountId[]) => includesActiveAdmin(contactDeps, accounts),
    fetchAlertReaders: () => fetchAlertReaders(contactDeps),
    noteVisit: (admin: AccountId) => noteVisit(contactDeps, admin),
    rememberAdmins: (admin: AccountId) => rememberAdmins(contactDeps, admin),
    sendAlert,
    listChannelUses,
    checkChannels,
    daily,
    repairMessages,
    handleEvent,
  };
}

export type WorkspaceMaintenance = ReturnType<typeof createWorkspaceMaintenance>;
