import { type SweepSource, searchIndex } from '../../base/runtime/sweep';
import { taskBody } from '../../base/runtime/task';
import type { digestsTask } from './tasks';

export const digestSweep: SweepSource = {
  name: 'due-digests',
  queue: 'commands',
  find: searchIndex({ entity: 'preference', index: 'by-digest', from: 0 }, (digests) =>
    taskBody<typeof digestsTask>({ type: 'digests', digests }),
  ),
};
