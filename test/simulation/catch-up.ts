import { MINUTE_MS } from '../../src/base/shared/durations';
import { deliver } from './actions/world';
import type { Day } from './day-log';
import type { PlannedDeadline } from './plan';

/** The event, the router and the relay run one after another, each after a short delay. */
const ROUNDS = 3;
const MAX_TASKS = 12;

/** Waits a few seconds while the app works. Faults are still injected. */
export async function catchUp(day: Day): Promise<void> {
  const { stage } = day;
  for (let round = 0; round < ROUNDS; round += 1) {
    for (let tasks = 0; tasks <= MAX_TASKS; tasks += 1) {
      await finishOperations(day);
      if (tasks === MAX_TASKS || !deliver.isPossible(day)) break;
      await deliver.run(day);
    }
    await stage.jump(2_000);
  }
}

/** Jumps to `until`, but stops at the step's reminders and its last call. To jump over them would be an outage. */
export async function liveUntil(day: Day, until: number, dueAt: number, deadline?: PlannedDeadline): Promise<void> {
  const { stage } = day;
  const { dueInMinutes = 0, remindBeforeMinutes = [] } = deadline ?? {};
  const stops = [...remindBeforeMinutes, Math.min(60, dueInMinutes / 2)].map((minutes) => dueAt - minutes * MINUTE_MS);
  for (const at of stops.sort((a, b) => a - b)) {
    if (at <= stage.now() || at >= until) continue;
    await stage.jump(at - stage.now());
    await catchUp(day);
  }
  await stage.jump(Math.max(1, until - stage.now()));
}

export async function finishOperations({ stage }: Day): Promise<void> {
  while (stage.scheduler.waiting() > 0) await stage.release();
}
