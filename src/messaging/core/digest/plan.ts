import type { Instant } from '../../../base/shared/brand';
import type { WallClock } from '../../../base/time/wall-clock';
import { type Preferences, quietUntil } from '../quiet';
import { type Digest, type DigestPlan, type DigestRun, isInProgress, lastDeliveredAt } from './digest';

/** Without a plan, the digest is turned off. */
type DigestChoice = { readonly timeZone: string; readonly plan: DigestPlan | undefined };

/** The first planned time after the day of `at`. Searches from its last millisecond, to include midnight. */
export const nextDayAfter = (wallClock: WallClock, plan: DigestPlan, timeZone: string, at: Instant): Instant =>
  wallClock.nextAfter(plan, timeZone, wallClock.endOfDay(timeZone, at) - 1);

/**
 * Returns the digest's state after its owner saves a plan. A send that is in progress continues. If the owner already
 * got a digest today, the next one is scheduled for a later day.
 */
export function applyDigestPlan(
  before: Preferences | undefined,
  { timeZone, plan }: DigestChoice,
  { at, wallClock }: { at: Instant; wallClock: WallClock },
): Digest | undefined {
  const digest = before?.digest;
  const history = digest?.last === undefined ? {} : { last: digest.last };
  if (plan === undefined) return digest === undefined ? undefined : { status: 'off', ...history };

  const isSamePlan = before?.timeZone === timeZone && digest?.status === 'planned' && samePlan(digest.plan, plan);
  const run = digest?.status === 'planned' ? runAfterSave(digest.run, isSamePlan, at) : undefined;
  if (isSamePlan) return run === undefined ? digest : { ...digest, run };

  // A run that is left is being sent right now, so it counts as today's digest.
  const deliveredAt = run === undefined ? lastDeliveredAt(digest) : at;
  const nextAt = Math.max(
    wallClock.nextAfter(plan, timeZone, at),
    deliveredAt === undefined ? at : nextDayAfter(wallClock, plan, timeZone, deliveredAt),
  );
  return { status: 'planned', plan, nextAt, ...history, ...(run === undefined ? {} : { run }) };
}

/** Makes a waiting run due immediately, since the quiet hours may have changed. Drops it if the plan has changed. */
function runAfterSave(run: DigestRun | undefined, isSamePlan: boolean, at: Instant): DigestRun | undefined {
  if (run === undefined || isInProgress(run)) return run;
  return isSamePlan ? { ...run, retryAt: at } : undefined;
}

const samePlan = (one: DigestPlan, other: DigestPlan) => one.at === other.at && sameDays(one.days, other.days);
const sameDays = (one: readonly number[], other: readonly number[]) =>
  [...one].sort().join() === [...other].sort().join();

/** If quiet hours delay the digests of this plan, returns the time of day at which they end. */
export function quietEndFor(preferences: Preferences, { at: timeOfDay }: DigestPlan): string | undefined {
  const anyDate: Instant = 0;
  const isInQuietHours = quietUntil(preferences, timeOfDay, anyDate) !== undefined;
  return isInQuietHours ? preferences.quietHours?.to : undefined;
}
