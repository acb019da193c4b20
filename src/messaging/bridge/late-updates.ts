import type { Ports } from '../../base/ports';
import { runChainStep } from '../../base/runtime/background/chain';
import { queryPages } from '../../base/runtime/paging';
import type { Instant, SlackTeamId } from '../../base/shared/brand';
import { inParallel } from '../../base/shared/parallel';
import { NEVER } from '../../base/time/instant';
import { hasOnlyOldMessage, restoreOldMessage } from '../core/cut-off';
import type { Notification } from '../core/model';
import { WHEN_CONNECTED } from '../core/progress';
import { loadDueRows, toDeliveryTasks } from '../delivery/due';
import type { NotificationStore } from '../delivery/store';
import type { ConnectionEvent } from '../workspaces/events';
import { connectionTask } from './requests/tasks';

/**
 * A late update is a change to a Slack message that failed while Slack was down, or the workspace was disconnected or
 * refused Baton. Its notification waits with `retryAt` set to `WHEN_CONNECTED`, a time that never comes. This file
 * finds those notifications and makes them due again.
 */

export type LateUpdateDeps = Pick<Ports, 'clock' | 'queue' | 'store' | 'log'> & {
  notifications: Pick<NotificationStore, 'parseListed' | 'load' | 'replace'>;
  /** Tells the row's record that its message is out of date. */
  noteStale: (row: Notification) => Promise<void>;
};

type Search = Extract<ConnectionEvent, { type: 'search-late-updates' }>;

/** Each task of a search ends at either limit. */
const MAX_ROWS_READ = 300;
const MAX_UPDATES_FOUND = 100;
/** The pause between those tasks keeps thousands of late updates from using up the per-minute limits. */
const PAUSE_SECONDS = 30;

/** Queues one task if all late updates fit into one page of results, and otherwise starts a search. */
export async function queueLateUpdates({ store, queue }: LateUpdateDeps, team: SlackTeamId): Promise<void> {
  const { rows, cursor } = await loadDueRows(store, WHEN_CONNECTED, undefined, WHEN_CONNECTED);
  const hasMorePages = cursor !== undefined;
  if (hasMorePages) return queue.push('commands', connectionTask({ type: 'search-late-updates', team, from: 0 }));
  if (rows.length > 0)
    await queue.push('commands', connectionTask({ type: 'updates-late', team, rows: rows.map(({ key }) => key) }));
}

/**
 * Runs one task of the search, which reads the failed notifications by creation time. It can't go by due time: that is
 * the same for all late updates, so it wouldn't tell the next task where to continue.
 */
export const searchLateUpdates = (deps: LateUpdateDeps, search: Search): Promise<void> =>
  runChainStep(deps, { kind: 'late-updates', id: search.team, queuedAt: search.queuedAt }, async () => {
    const { keys, next } = await findNextUpdates(deps, search);
    await resumeUpdates(deps, search.team, keys);
    if (next === undefined && search.isAmongEmailed) return undefined;
    const rest = next === undefined ? ({ from: 0, isAmongEmailed: true } as const) : { from: next };
    return { task: (queuedAt) => connectionTask({ ...search, ...rest, queuedAt }), pauseSeconds: PAUSE_SECONDS };
  });

async function findNextUpdates(
  { store, notifications }: LateUpdateDeps,
  { team, from, isAmongEmailed }: Search,
): Promise<{ keys: readonly string[]; next?: Instant }> {
  const failedRows = {
    entity: 'notification',
    index: 'by-status',
    partition: [isAmongEmailed ? 'fallen-back' : 'dead'],
    range: { from, to: NEVER },
  } as const;
  const keys: string[] = [];
  let rowsRead = 0;
  for await (const page of queryPages(store, failedRows)) {
    for (const row of notifications.parseListed(page)) {
      const isFull = rowsRead >= MAX_ROWS_READ || keys.length >= MAX_UPDATES_FOUND;
      // The next task must start later than this one did, or it would read the same rows forever.
      if (isFull && row.createdAt > from) return { keys, next: row.createdAt };
      rowsRead += 1;
      if (isLateIn(team, row)) keys.push(row.key);
    }
  }
  return { keys };
}

export async function resumeUpdates(
  { clock, queue, notifications, noteStale }: LateUpdateDeps,
  team: SlackTeamId,
  keys: readonly string[],
): Promise<void> {
  const resumed = await inParallel(keys, async (key) => {
    const row = await notifications.load(key);
    if (row === undefined || !isLateIn(team, row)) return [];
    await noteStale(row);
    // Its reader had no way to answer until now, so the time to object begins here.
    const posted = hasOnlyOldMessage(row) ? { ...restoreOldMessage(row, 'sent'), revealedAt: clock.now() } : row;
    const due = await notifications.replace({ ...posted, retryAt: clock.now() });
    return due === undefined ? [] : [due];
  });
  await queue.pushAll(
    'delivery',
    toDeliveryTasks(resumed.flat()).map((task) => ({ task })),
  );
}

const isLateIn = (team: SlackTeamId, row: Notification): boolean =>
  hasOnlyOldMessage(row)
    ? row.stranded?.slack.team === team
    : row.retryAt === WHEN_CONNECTED && row.slack?.team === team;
