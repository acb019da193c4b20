import type { Codec, Stored } from '../../ledger/record';
import { readOrThrow } from '../../shared/parse';
import { type Schedule, type ScheduleEvent, scheduleRecord } from './schedule-schema';
import { scheduleButtons } from './slack/buttons';

export type StoredSchedule = Stored<Schedule, ScheduleEvent>;

export const scheduleId = (poolId: string): string => `${scheduleButtons.prefix}${poolId}`;

export const scheduleCodec: Codec<Schedule, ScheduleEvent> = {
  entity: 'schedule',

  parse(value) {
    const { version, data } = readOrThrow(scheduleRecord, value, 'stored schedule');
    const { schedule, sequence, owed, commands } = data;
    return { id: scheduleId(schedule.pool), version, sequence, state: schedule, owed, commands };
  },

  write: ({ state, sequence, owed, commands }) => ({
    dueAt: state.reviewAt,
    owedSince: owed[0]?.at ?? 0,
    data: { v: 1, sequence, schedule: state, owed, commands },
  }),
};

export const poolIdOf = (record: string): string => record.slice(scheduleButtons.prefix.length);
