import { MINUTE_MS } from '../../../src/base/shared/durations';
import { recordsIn, waitsForReader } from '../records';
import type { Stage } from '../stage';

/** The sweep finds what is due within five minutes, and a scheduled message then waits a minute for a list. */
const DELIVERY_MS = 8 * MINUTE_MS;

/** Jumps to this time, unless it has passed, and lets what is due then arrive. */
export async function deliverAt({ sandbox, now }: Stage, at: number): Promise<void> {
  sandbox.clock.advance(Math.max(0, at - now()));
  await sandbox.travel(DELIVERY_MS);
}

/** Lets time pass until each message that now waits for its reader's working hours has had them. */
export async function passWaits(stage: Stage): Promise<void> {
  const times = recordsIn(stage.sandbox).rows.flatMap((row) => (waitsForReader(row) ? [row.dueAt] : []));
  for (const at of [...new Set(times)].sort((a, b) => a - b)) await deliverAt(stage, at);
}
