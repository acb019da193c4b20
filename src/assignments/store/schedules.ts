import type { Ports } from '../../base/ports';
import { createRecords } from '../../base/runtime/record';
import { loadZones } from '../../base/time/zone';
import { scheduleId } from '../core/on-call/id';
import { hasShifts, type Rota, toRota } from '../core/on-call/rotation';
import { scheduleCodec } from './schedule-store';

export type Schedules = {
  /** Undefined for a pool without a schedule. */
  loadRota(poolId: string): Promise<Rota | undefined>;
};

/** Gives routing read access to schedules. */
export function createSchedules({ store, clock }: Pick<Ports, 'store' | 'clock'>): Schedules {
  const records = createRecords({ store, clock, codec: scheduleCodec });
  return {
    async loadRota(poolId) {
      const schedule = (await records.load(scheduleId(poolId)))?.state;
      if (schedule === undefined || !hasShifts(schedule)) return undefined;
      return toRota(schedule, (await loadZones())(schedule.timeZone));
    },
  };
}
