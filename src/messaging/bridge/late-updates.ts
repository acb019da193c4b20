import { queryPages, runChainStep } from '../../base/ledger/paging';
import type { Ports } from '../../base/ports';
import type { Instant, SlackTeamId } from '../../base/shared/brand';
import { inParallel } from '../../base/shared/parallel';
import { NEVER } from '../../base/time/instant';
import type { Notification } from '../core/model';
import { WHEN_CONNECTED } from '../core/progress';
import { loadDueRows, toDeliveryTasks } from '../delivery/due';
import type { NotificationStore } from '../delivery/store';
import type { ConnectionEvent } from '../workspaces/events';
import { slackTask } from './requests/tasks';

export type LateUpdateDeps = Pick<Ports, 'clock' | 'queue' | 'store'> & {
  notifications: Pick<NotificationStore, 'parse' | 'load' | 'replace'>;
  noteStale: (row: Notification) => Promise<void>;
};

type Search = Extract<ConnectionEvent, { type: 'search-late-updates' }>;

/** A step ends at either limit. With the pause, thousands of late updates don't use up the per-minute limits. */
const STEP = { rows: 300, late: 100 };
const PAUSE_SECONDS = 30;
const MAX_CONCURRENT = 4;

/** Queues the updates that failed while Slack was down or the workspace was disconnected. */
export async function queueLateUpdates({ store, queue }: LateUpdateDeps, team: SlackTeamId): Promise<void> {
  const { rows, cursor } = await loadDueRows(store, WHEN_CONNECTED, undefined, WHEN_CONNECTED);
  if (cursor !== undefined) return queue.push('commands', toTask({ type: 'search-late-updates', team, from: 0 }));
  if (rows.length > 0)
    await queue.push('commands', toTask({ type: 'updates-late', team, rows: rows.map(({ key }) => key) }));
}

/** Late updates all have the same due time, which gives a task no position. So this searches the failed rows by age. */
export const searchLateUpdates = (deps: LateUpdateDeps, search: Search): Promise<void> =>
  runChainStep(deps, { kind: 'late-updates', id: search.team, queuedAt: search.queuedAt }, async () => {
    const { keys, next } = await findPortion(deps, search);
    await resumeUpdates(deps, search.team, keys);
    if (next === undefined) return undefined;
    return { task: (queuedAt) => toTask({ ...search, from: next, queuedAt }), pauseSeconds: PAUSE_SECONDS };
  });

async function findPortion(
  { store, notifications }: LateUpdateDeps,
  { team, from }: Search,
): Promise<{ keys: readonly string[]; next?: Instant }> {
  const failed = {
    entity: 'notification',
    index: 'by-status',
    partition: ['dead'],
    range: { from, to: NEVER },
  } as const;
  const keys: string[] = [];
  let seen = 0;
  for await (const page of queryPages(store, failed)) {
    for (const row of page.map(({ key, value }) => notifications.parse(key, value))) {
      const isFull = seen >= STEP.rows || keys.length >= STEP.late;
      if (isFull && row.createdAt > from) return { keys, next: row.createdAt };
      seen += 1;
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
  const resumed = await inParallel(MAX_CONCURRENT, keys, async (key) => {
    const row = await notifications.load(key);
    if (row === undefined || !isLateIn(team, row)) return [];
    await noteStale(row);
    const due = await notifications.replace({ ...row, retryAt: clock.now() });
    return due === undefined ? [] : [due];
  });
  await queue.pushAll(
    'delivery',
    toDeliveryTasks(resumed.flat()).map((task) => ({ task })),
  );
}

const isLateIn = (team: SlackTeamId, { retryAt, slack }: Notification): boolean =>
  retryAt === WHEN_CONNECTED && slack?.team === team;

const toTask = (event: ConnectionEvent) => slackTask.of({ type: 'slack', slack: { type: 'connection', event } });
