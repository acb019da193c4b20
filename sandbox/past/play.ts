import { setImmediate } from 'node:timers/promises';
import type { Sandbox } from '../model';
import type { Parts } from '../parts';
import { planApprovals } from './approvals';
import { planLena } from './lena';
import { DAY, workingHoursBefore } from './office-time';
import { planOpenings } from './openings';
import { planPurchases } from './purchases';
import { createStage, type Moment } from './stage';
import { planTravelPolicy } from './travel-policy';
import { planWork } from './work';

/*
 * The past may add at most 5 seconds to `npm start`, and runs only one sweep, so don't count on reminders. Send nothing
 * to Ben or Cleo, because the chapters need their Slack to be empty.
 */

/** Leaves time to deliver what the schedules send. */
const CATCH_UP_MS = 60_000;

/**
 * Lets the company use the app until `today`. The clock must stand still, at the beginning of the past.
 *
 * Each event adds to the time that `npm start` takes, and playing every sweep would take minutes. So to the app, Forge
 * has dropped all scheduled runs except for one sweep on the last morning. The schedules catch up in the last minute.
 * If they did so afterward, the page would show their messages as the visitor's doing.
 */
export async function playPast(sandbox: Sandbox, host: Parts['host'], today: number): Promise<void> {
  const { clock } = sandbox;
  const stage = createStage(sandbox);
  // The first daily run would do this. Later, Baton would take the past for a backlog, and warn about it in Health.
  await stage.asAdmin('retention/get', {});
  const lastSweep: Moment = { ago: DAY, act: () => host.schedules.runNow('sweep') };
  const moments = [
    ...(await planApprovals(stage)),
    ...planWork(stage),
    ...planLena(stage),
    planTravelPolicy(stage),
    planOpenings(stage),
    planPurchases(stage),
    lastSweep,
  ];

  /** Runs the queued work that is due by `end`, each piece at its time. */
  async function runQueues(end: number): Promise<void> {
    let dueAt: number | undefined = clock.now();
    while (dueAt !== undefined && dueAt <= end) {
      clock.advance(Math.max(1, dueAt - clock.now()));
      host.schedules.skipDue();
      dueAt = (await sandbox.drain()).nextDueAt;
    }
  }

  async function travelTo(at: number): Promise<void> {
    await runQueues(at);
    clock.advance(Math.max(0, at - clock.now()));
  }

  for (const { ago, act } of moments.sort((one, other) => other.ago - one.ago)) {
    await travelTo(workingHoursBefore(today, ago));
    await act();
    // Without a turn of the event loop, the server would drop open connections as idle.
    await setImmediate();
  }
  await travelTo(today - CATCH_UP_MS);
  await host.schedules.catchUp();
  await runQueues(today);
}
