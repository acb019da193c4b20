import { type SweepSource, searchIndex } from '../../base/ledger/sweep';
import { taskBody } from '../../base/ledger/task';
import type { digestsTask } from './tasks';

export const digestSweep: SweepSource = {
  name: 'due-digests',
  queue: 'commands',
  find: searchIndex({ entity: 'preference', index: 'by-digest', from: 0 }, (digests) =>
    taskBody<typeof digestsTask>({ type: 'digests', digests }),
  ),
};
