import type { EntityPage, Ports } from '../../base/ports';
import { runChainStep } from '../../base/runtime/background/chain';
import { queueKeptTask } from '../../base/runtime/background/kept-tasks';
import { isHeld } from '../../base/runtime/claim';
import { queryPages } from '../../base/runtime/paging';
import { isTimeUp } from '../../base/runtime/time-left';
import type { Instant, SlackTeamId } from '../../base/shared/brand';
import { skipUnreadable } from '../../base/shared/errors';
import { inParallel } from '../../base/shared/parallel';
import { NEVER } from '../../base/time/instant';
import { isCutOff, markCutOff, mayHaveEmailCopy } from '../core/cut-off';
import { emailCopyKey } from '../core/keys';
import type { Notification } from '../core/model';
import { settleExpiredClaim } from '../core/progress';
import { toDeliveryTasks } from '../delivery/due';
import { type NotificationStore, notificationKey } from '../delivery/store';
import type { Connections } from '../workspaces/connections';
import type { ConnectionEvent } from '../workspaces/events';
import { isUsable } from '../workspaces/model';
import { connectionTask } from './requests/tasks';

/**
 * Finds the open requests and offers in a workspace that is gone, and hands them back to delivery: see
 * `core/cut-off.ts`. No index has them, so a chain of tasks reads all notifications. It begins with the newest, which
 * include the pages about urgent work.
 */

export type CutOffDeps = Pick<Ports, 'clock' | 'queue' | 'store' | 'log'> & {
  notifications: Pick<NotificationStore, 'parseListed' | 'load' | 'loadListed' | 'replace'>;
  connections: Pick<Connections, 'findByTeam'>;
};

/** `isCut` means that there may be more. */
export type OpenRequestCount = { count: number; isCut: boolean };

type Step = Extract<ConnectionEvent, { type: 'workspace-gone' }>;
type Limits = { readonly read: number; readonly found: number };

/** With the pause, a chain uses less than a quarter of the store's limit for reads, and sends 150 messages a minute. */
const PER_STEP: Limits = { read: 1_000, found: 50 };
const PAUSE_SECONDS = 20;
const PER_COUNT: Limits = { read: 3_000, found: Number.POSITIVE_INFINITY };
/** By then, the workspace has been removed or marked, and the index has the last messages that it accepted. */
const FIRST_DELAY_SECONDS = 30;

/** Call this before the workspace is removed or marked, so that no crash comes in between. If it stays, nothing happens. */
export const queueAskingAgain = (deps: CutOffDeps, team: SlackTeamId): Promise<void> =>
  queueKeptTask(
    deps,
    connectionTask({ type: 'workspace-gone', team, since: deps.clock.now(), to: NEVER }),
    FIRST_DELAY_SECONDS,
  );

/** How many messages would be sent again if the workspace went away now. */
export async function countOpenRequests(deps: CutOffDeps, team: SlackTeamId): Promise<OpenRequestCount> {
  const { keys, next } = await findOpenRequests(deps, { team, to: NEVER }, PER_COUNT);
  return { count: keys.length, isCut: next !== undefined };
}

export function askAgain(deps: CutOffDeps, step: Step): Promise<void> {
  const { team, since, queuedAt } = step;
  return runChainStep(deps, { kind: 'workspace-gone', id: `${team}:${since}`, queuedAt, isStored: true }, async () => {
    const connection = await deps.connections.findByTeam(team);
    if (connection !== undefined && isUsable(connection)) return undefined;

    const { keys, next } = await findOpenRequests(deps, step, PER_STEP);
    const results = await inParallel(keys, (key) => cutOff(deps, team, key));
    // These rows are due now, so the sweep covers a lost task.
    const tasks = toDeliveryTasks(results.filter((result) => typeof result === 'object'));
    await deps.queue.pushAll(
      'delivery',
      tasks.map((task) => ({ task })),
    );
    const to = results.includes('busy') ? step.to : next;
    if (to === undefined) return undefined;
    return { task: (now) => connectionTask({ ...step, to, queuedAt: now }), pauseSeconds: PAUSE_SECONDS };
  });
}

/** `next` is when the newest row that is left was created. */
async function findOpenRequests(
  deps: CutOffDeps,
  { team, to }: Pick<Step, 'team' | 'to'>,
  limits: Limits,
): Promise<{ keys: readonly string[]; next?: Instant }> {
  const newestFirst = { entity: 'notification', index: 'by-time', range: { from: 0, to }, descending: true } as const;
  const keys: string[] = [];
  let rowsRead = 0;
  for await (const page of queryPages(deps.store, newestFirst)) {
    const rows = parseReadable(deps, page);
    const open = await dropEmailed(
      deps,
      rows.filter((row) => isOpenIn(team, row)),
    );
    for (const row of rows) {
      // Rows that were found aren't found again. The others would be read forever, unless the next step starts earlier.
      const hasReadEnough = (rowsRead >= limits.read || isTimeUp(deps.clock)) && row.createdAt < to;
      if (hasReadEnough || keys.length >= limits.found) return { keys, next: row.createdAt };
      rowsRead += 1;
      if (open.includes(row)) keys.push(row.key);
    }
  }
  return { keys };
}

/** A reader whose email copy has arrived still has a way to answer. */
async function dropEmailed(
  { notifications }: CutOffDeps,
  rows: readonly Notification[],
): Promise<readonly Notification[]> {
  const copyKeyOf = (row: Notification): string => notificationKey(row.record, emailCopyKey(row));
  const keys = rows.filter(mayHaveEmailCopy).map(copyKeyOf);
  if (keys.length === 0) return rows;
  const copies = await notifications.loadListed(keys);
  const arrived = new Set(copies.filter(({ progress }) => progress.status === 'sent').map(({ key }) => key));
  return rows.filter((row) => !arrived.has(copyKeyOf(row)));
}

/** One unreadable row must not keep everyone else from being asked. */
const parseReadable = ({ notifications }: CutOffDeps, page: EntityPage['rows']): readonly Notification[] =>
  page.flatMap((stored) => skipUnreadable(() => notifications.parseListed([stored])).flat());

/** Reads the row again, because the index can lag. It is `busy` if another invocation is working on it. */
async function cutOff(
  { clock, notifications }: CutOffDeps,
  team: SlackTeamId,
  key: string,
): Promise<Notification | 'busy' | undefined> {
  const stored = await notifications.load(key);
  if (stored === undefined) return undefined;
  const row = settleExpiredClaim(stored, clock.now());
  if (!isOpenIn(team, row)) return undefined;
  if (isHeld(row.claim, clock.now())) return 'busy';
  return (await notifications.replace(markCutOff(row, clock.now()))) ?? 'busy';
}

const isOpenIn = (team: SlackTeamId, row: Notification): boolean => isCutOff(row, (other) => other === team);
