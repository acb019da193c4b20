import { LOST_RELAY_MS, type SweepSource, searchIndex } from '../../base/runtime/sweep';
import { taskBody } from '../../base/runtime/task';
import type { routingTask } from './tasks';

/**
 * What the sweep looks for, in case a queued task was lost: records with events in their outbox (`by-owed`), and
 * records that are due (`by-due`).
 */

const SWEEP_INTERVAL_MS = 5 * 60_000;

export const assignmentSweep: readonly SweepSource[] = [
  {
    name: 'owed-assignments',
    queue: 'relay',
    graceMs: LOST_RELAY_MS,
    find: searchIndex({ entity: 'assignment', index: 'by-owed' }, (id) => ({ id })),
  },
  {
    name: 'due-assignments',
    queue: 'commands',
    // A negative grace looks ahead, to include work that becomes due before the next sweep.
    graceMs: -SWEEP_INTERVAL_MS,
    // One task is enough: the router finds the other assignments, and sets an alarm for those that aren't due yet.
    async find(store, to, cursor) {
      const page = await store.query({
        entity: 'assignment',
        index: 'by-due',
        range: { from: 1, to },
        limit: 1,
        cursor,
      });
      if (page.rows.length === 0) return { tasks: [], cursor: page.cursor };
      return { tasks: [taskBody<typeof routingTask>({ type: 'route' })] };
    },
  },
];

export const scheduleSweep: readonly SweepSource[] = [
  {
    name: 'due-schedules',
    queue: 'relay',
    find: searchIndex({ entity: 'schedule', index: 'by-due' }, (id) => ({ id })),
  },
  {
    name: 'owed-schedules',
    queue: 'relay',
    graceMs: LOST_RELAY_MS,
    find: searchIndex({ entity: 'schedule', index: 'by-owed' }, (id) => ({ id })),
  },
];
