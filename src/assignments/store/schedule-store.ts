import { type Codec, oldestPendingAt, type StoredRecord } from '../../base/runtime/record';
import { readOrThrow } from '../../base/shared/parse';
import { scheduleId } from '../core/on-call/id';
import { type Schedule, type ScheduleEvent, type SwapAnswer, scheduleRecord } from '../schema/schedule-schema';

export type StoredSchedule = StoredRecord<Schedule, ScheduleEvent, SwapAnswer>;

export const scheduleCodec: Codec<Schedule, ScheduleEvent, SwapAnswer> = {
  entity: 'schedule',

  parse(value) {
    const { version, data } = readOrThrow(scheduleRecord, value, 'stored schedule');
    const { schedule, sequence, owed: outbox, submitted, pausedUntil, commands } = data;
    return {
      id: scheduleId(schedule.pool),
      version,
      sequence,
      state: schedule,
      outbox,
      submitted,
      pausedUntil,
      commands,
    };
  },

  write(stored) {
    const { state, sequence, outbox, submitted, pausedUntil, commands } = stored;
    return {
      dueAt: state.reviewAt,
      owedSince: oldestPendingAt(stored),
      data: { v: 2, sequence, schedule: state, owed: outbox, submitted, pausedUntil, commands },
    };
  },
};
