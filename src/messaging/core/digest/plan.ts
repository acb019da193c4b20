import type { Instant } from '../../../base/shared/brand';
import type { WallClock } from '../../../base/time/wall-clock';
import { type Preferences, quietUntil } from '../quiet';
import { type Digest, type DigestPlan, type DigestRun, isInProgress, lastDeliveredAt } from './digest';

type DigestChoice = { readonly timeZone: string; readonly plan: DigestPlan | undefined };

/** The first planned time after the day of `at`. */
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
  const last = digest?.last === undefined ? {} : { last: digest.last };
  if (plan === undefined) return digest === undefined ? undefined : { status: 'off', ...last };

  const isSame = before?.timeZone === timeZone && digest?.status === 'planned' && samePlan(digest.plan, plan);
  const run = digest?.status === 'planned' ? keepRun(digest.run, isSame, at) : undefined;
  if (isSame) return run === undefined ? digest : { ...digest, run };

  const deliveredAt = run === undefined ? lastDeliveredAt(digest) : at;
  const nextAt = Math.max(
    wallClock.nextAfter(plan, timeZone, at),
    deliveredAt === undefined ? at : nextDayAfter(wallClock, plan, timeZone, deliveredAt),
  );
  return { status: 'planned', plan, nextAt, ...last, ...(run === undefined ? {} : { run }) };
}

/** Makes a waiting run due immediately, since the quiet hours may have changed. Drops it if the plan has changed. */
function keepRun(run: DigestRun | undefined, isSame: boolean, at: Instant): DigestRun | undefined {
  if (run === undefined || isInProgress(run)) return run;
  return isSame ? { ...run, retryAt: at } : undefined;
}

const samePlan = (one: DigestPlan, other: DigestPlan) => one.at === other.at && sameDays(one.days, other.days);
const sameDays = (one: readonly number[], other: readonly number[]) =>
  [...one].sort().join() === [...other].sort().join();

/** If quiet hours delay the digests of this plan, returns the time of day at which they end. */
export const quietEndFor = (preferences: Preferences, { at }: DigestPlan): string | undefined =>
  quietUntil(preferences, at, 0) === undefined ? undefined : preferences.quietHours?.to;
