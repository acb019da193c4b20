import { createAudit } from '../../base/ledger/audit';
import type { Ports } from '../../base/ports';
import type { AccountId, SlackTeamId } from '../../base/shared/brand';
import { MAX_DELAY_SECONDS, MINUTE_MS } from '../../base/shared/durations';
import { describeError } from '../../base/shared/errors';
import { inChunks, inParallel } from '../../base/shared/parallel';
import { ok } from '../../base/shared/result';
import type { SlackClient } from '../../clients/slack/client';
import type { Profiles } from '../../site/people/profiles';
import type { Notification } from '../core/model';
import { WHEN_CONNECTED } from '../core/progress';
import { dueRows, toDeliveryTasks } from '../delivery/due';
import { type AlertDeps, createAlerts, lostConnectionAlert } from '../delivery/failures/alerts';
import { createOutages } from '../delivery/failures/outages';
import type { NotificationStore } from '../delivery/store';
import { moveChannel } from '../workspaces/changes';
import { type ChannelUse, createChannelCheck } from '../workspaces/channels-in-use';
import type { Connection, Connections } from '../workspaces/connections';
import { type Contacts, findContacts } from '../workspaces/contacts';
import type { ConnectionEvent } from '../workspaces/events';
import { createConnectionHealth } from '../workspaces/health';
import { isUsable } from '../workspaces/model';
import type { SlackTask } from './requests/tasks';
import { slackTask } from './requests/tasks';

type Deps = Omit<AlertDeps, 'outages'> &
  Pick<Ports, 'log' | 'queue' | 'store'> & {
    connections: Connections;
    plainClientOf: (connection: Connection) => SlackClient;
    /** The channels in a workspace that definitions and pools refer to. */
    channelsOf: (connection: Connection) => Promise<readonly ChannelUse[]>;
    owners: () => Promise<readonly AccountId[]>;
    profiles: Pick<Profiles, 'activeOf'>;
    rows: Pick<NotificationStore, 'load' | 'replace'>;
    noteStale: (row: Notification) => Promise<void>;
  };

const ROWS_PER_TASK = 100;
/** Spreads out thousands of delayed updates, so that they don't use up the per-minute limits. */
const PAUSE_SECONDS = 30;
const MAX_CONCURRENT = 4;

/** Checks Slack connections, alerts administrators to lost ones, and sends missed updates once one is restored. */
export function createWorkspaceMaintenance(deps: Deps) {
  const { clock, log, queue, store, connections, plainClientOf, profiles, rows, channelsOf, owners, noteStale } = deps;
  const prepareAlert = createAlerts({ ...deps, outages: createOutages(deps, 'slack') });
  const audit = createAudit({ store });
  const health = createConnectionHealth({
    clock,
    log,
    connections,
    clientOf: plainClientOf,
    contactsOf: async () => (await contacts()).accounts,
    prepareAlert: (contact, lost) => prepareAlert(contact, lostConnectionAlert(lost)),
  });

  function contacts(): Promise<Contacts> {
    return findContacts({ connections, audit, profiles, owners });
  }

  const checkChannels = createChannelCheck({ log, connections, clientOf: plainClientOf, channelsOf });

  /** Warns about an archived channel right away. A burst of refused posts triggers only one check per minute. */
  async function checkRefusal(connection: Connection, code: string): Promise<void> {
    if (code !== 'is_archived') return health.checkRefusal(connection, code);
    const key = `channels-checked:${connection.team}:${Math.floor(clock.now() / MINUTE_MS)}`;
    if ((await store.getMany([{ key }])).has(key)) return;
    await store.setMany([{ key, value: true }], MINUTE_MS / 1_000);
    await checkChannels(connection.team);
  }

  /** Called after every authorization. Must not throw, because the workspace is already connected. */
  async function connected(team: SlackTeamId): Promise<void> {
    await health.checkNew(team);
    await checkChannels(team);
    try {
      await findLateUpdates(team);
    } catch (error) {
      log.warn('late-updates-not-queued', { team, ...describeError(error) });
    }
  }

  /** Finds the messages that could not be updated while Slack was down or their workspace was disconnected. */
  async function findLateUpdates(team: SlackTeamId): Promise<void> {
    const late: string[] = [];
    for (let cursor: string | undefined, more = true; more; more = cursor !== undefined) {
      const page = await dueRows(store, WHEN_CONNECTED, cursor, WHEN_CONNECTED);
      late.push(...page.rows.map(({ key }) => key));
      cursor = page.cursor;
    }
    const tasks = inChunks(ROWS_PER_TASK, late).map((keys, nth) => {
      const slack: SlackTask = { type: 'connection', event: { type: 'updates-late', team, rows: [...keys] } };
      return {
        task: slackTask.of({ type: 'slack', slack }),
        delaySeconds: Math.min(nth * PAUSE_SECONDS, MAX_DELAY_SECONDS),
      };
    });
    await queue.pushAll('commands', tasks);
  }

  async function resumeUpdates(team: SlackTeamId, keys: readonly string[]): Promise<void> {
    const resumed = await inParallel(MAX_CONCURRENT, keys, async (key) => {
      const row = await rows.load(key);
      if (row?.retryAt !== WHEN_CONNECTED || row.slack?.team !== team) return [];
      await noteStale(row);
      const due = await rows.replace({ ...row, retryAt: clock.now() });
      return due === undefined ? [] : [due];
    });
    await queue.pushAll(
      'delivery',
      toDeliveryTasks(resumed.flat()).map((task) => ({ task })),
    );
  }

  async function forEachWorkspace(work: (team: SlackTeamId) => Promise<void>): Promise<void> {
    for (const { team } of (await connections.all()).connections.filter(isUsable)) await work(team);
  }

  async function daily(): Promise<void> {
    await health.checkUnchecked();
    await health.notifyAll();
    await forEachWorkspace(checkChannels);
  }

  const repairMessages = (): Promise<void> => forEachWorkspace(findLateUpdates);

  async function handleEvent(event: ConnectionEvent): Promise<void> {
    switch (event.type) {
      case 'app-uninstalled':
      case 'tokens-revoked':
        return health.handleLoss(event);
      case 'channel-shared':
        return checkChannels(event.team);
      case 'updates-late':
        return resumeUpdates(event.team, event.rows);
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
    contacts,
    channelsOf,
    checkChannels,
    daily,
    repairMessages,
    handleEvent,
  };
}

export type WorkspaceMaintenance = ReturnType<typeof createWorkspaceMaintenance>;
