import type { Services } from '../module';
import type { ShareView } from './contract';
import type { EngineWithHealthChecks } from './engine';

const MAX_COUNTED = 5_000;

/**
 * All sites draw on one hourly quota of REST points, and each has a share of it. Counts the automatic starts and the
 * routing that wait for this site's share. Returns undefined if nothing has to wait.
 */
export async function buildShareView(
  services: Services,
  engines: readonly EngineWithHealthChecks[],
): Promise<ShareView | undefined> {
  const { clock, quota } = services;
  const counts = await Promise.all(
    engines.flatMap((engine) => engine.countWaitingForShare?.(services, MAX_COUNTED) ?? []),
  );
  const { starts = 0, routing = 0 } = counts.reduce((all, engineCounts) => Object.assign(all, engineCounts), {});
  const until = await quota.bulkWaitsUntil();
  const jobsWaitUntil = until > clock.now() ? until : undefined;
  const doneBy = starts + routing > 0 ? await quota.estimateDoneAt({ starts, routing }) : undefined;
  if (doneBy === undefined && jobsWaitUntil === undefined) return undefined;
  return { starts, routing, isCut: Math.max(starts, routing) >= MAX_COUNTED, doneBy, jobsWaitUntil };
}
