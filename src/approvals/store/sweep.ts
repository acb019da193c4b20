import { LOST_RELAY_MS, type SweepSource, searchIndex } from '../../base/runtime/sweep';
import { taskBody } from '../../base/runtime/task';
import type { upkeepTask } from './tasks';

/**
 * What the sweep looks for: approvals whose clicks or events still wait because their relay was lost, and approvals
 * with something due, such as a reminder.
 */
export const approvalSweep: readonly SweepSource[] = [
  {
    name: 'owed-events',
    queue: 'relay',
    graceMs: LOST_RELAY_MS,
    find: searchIndex({ entity: 'approval', index: 'by-owed' }, (id) => ({ id })),
  },
  {
    name: 'due-approvals',
    queue: 'commands',
    find: searchIndex({ entity: 'approval', index: 'by-due' }, (upkeep) =>
      taskBody<typeof upkeepTask>({ type: 'upkeep', upkeep }),
    ),
  },
];
