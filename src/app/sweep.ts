import { approvalSweep } from '../approvals/store/sweep';
import { assignmentSweep, scheduleSweep } from '../assignments/store/sweep';
import type { RecordEntity } from '../base/ports';
import type { SweepSource } from '../base/runtime/sweep';
import { webhookSweep } from '../features/webhooks/sweep';
import { notificationSweep } from '../messaging/delivery/sweep';
import { digestSweep } from '../messaging/digest/sweep';

/** Every entity that stores records must be swept, or a lost task would leave its records waiting forever. */
const SOURCES_BY_ENTITY: Record<RecordEntity, readonly SweepSource[]> = {
  approval: approvalSweep,
  assignment: assignmentSweep,
  schedule: scheduleSweep,
};

/**
 * Listed separately from the modules, so that the sweep loads no schemas when it has nothing to do. It runs every five
 * minutes on every site.
 */
export const SWEEP_SOURCES: readonly SweepSource[] = [
  ...Object.values(SOURCES_BY_ENTITY).flat(),
  notificationSweep,
  webhookSweep,
  digestSweep,
];
