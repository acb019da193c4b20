import type { ProductResponse } from '../../base/ports';
import type { Instant } from '../../base/shared/brand';
import { HOUR_MS, MINUTE_MS } from '../../base/shared/durations';

/** What a response reports about the hourly quota. `until` is when the quota resets. */
export type QuotaSignal = { readonly level: 'empty' | 'low'; readonly until: Instant };

/** The hourly quota's entry in a `RateLimit` or `RateLimit-Policy` header. */
type QuotaEntry = {
  readonly quota?: number;
  readonly windowSeconds?: number;
  readonly remaining?: number;
  readonly secondsToReset?: number;
};

/** Jira says `jira-quota-global-based`, and Confluence `conf-global-based`. Parameters follow a semicolon. */
const QUOTA_NAME = /^[^;]*(quota|(global|tenant)-based)/i;
const SITE_QUOTA_NAME = /^\s*"?tenant-app-quota\b/i;
/** Atlassian gives no site more than this. */
const MAX_SITE_QUOTA = 500_000;
/** The quota is low when less than this part of it remains. */
export const LOW_SHARE = 0.2;
/**
 * How far a stated reset can lie after the real one, because waits are rounded up to seconds and counted from the
 * response's arrival.
 */
const OVERSHOOT_MS = 5_000;
const HOUR_SECONDS = HOUR_MS / 1_000;

/**
 * Returns undefined while enough points are left, and for burst limits, which concern only one endpoint or work item.
 * https://developer.atlassian.com/cloud/jira/platform/rate-limiting/
 */
export function quotaSignalOf(response: ProductResponse, now: Instant): QuotaSignal | undefined {
  const { status, retryAfterSeconds, limits = {} } = response;
  const enforced = quotaEntryIn(limits.ratelimit);
  const usage = enforced ?? quotaEntryIn(limits['beta-ratelimit']);
  const policy = quotaEntryIn(limits['ratelimit-policy']) ?? quotaEntryIn(limits['beta-ratelimit-policy']);
  const reason = limits['ratelimit-reason'];
  // A missing time becomes NaN, which `resetAt` ignores.
  const inSeconds = (seconds = Number.NaN): Instant => now + seconds * 1_000;
  const usageReset = inSeconds(usage?.secondsToReset);

  const blamesQuota = reason ? QUOTA_NAME.test(reason) : enforced?.remaining === 0;
  if (status === 429 && blamesQuota) {
    const statedResets = [inSeconds(retryAfterSeconds), Date.parse(limits['x-ratelimit-reset'] ?? ''), usageReset];
    return { level: 'empty', until: resetAt(statedResets, now) };
  }
  // Atlassian omits what remains while usage is well below the limit. So without a policy, any number counts as low.
  const lowBelow = (policy?.quota ?? Number.POSITIVE_INFINITY) * LOW_SHARE;
  const isLow = usage?.remaining !== undefined && usage.remaining < lowBelow;
  // On a burst refusal, the `X-RateLimit` headers describe the burst limit.
  const isNearLimit = status !== 429 && limits['x-ratelimit-nearlimit']?.toLowerCase() === 'true';
  return isLow || isNearLimit ? { level: 'low', until: resetAt([usageReset], now) } : undefined;
}

/** The hourly points of the site's own quota, 0 if it shares one with other sites, or undefined if the response doesn't say. */
export function siteQuotaOf({ limits = {} }: ProductResponse): number | undefined {
  const policy = quotaTextIn(limits['ratelimit-policy']) ?? quotaTextIn(limits['beta-ratelimit-policy']);
  if (policy === undefined) return undefined;
  if (!SITE_QUOTA_NAME.test(policy)) return 0;
  const { quota, windowSeconds = HOUR_SECONDS } = quotaEntryIn(policy) ?? {};
  if (!quota || windowSeconds !== HOUR_SECONDS) return undefined;
  return Math.min(quota, MAX_SITE_QUOTA);
}

/** A header can list several limits, such as `"jira-burst-based";r=90;t=1, "global-app-quota";r=11000;t=600`. */
const quotaTextIn = (header: string | undefined) => header?.split(',').find((entry) => QUOTA_NAME.test(entry));

function quotaEntryIn(header: string | undefined): QuotaEntry | undefined {
  const entry = quotaTextIn(header);
  if (entry === undefined) return undefined;
  const parameters = new Map([...entry.matchAll(/;\s*(\w+)=(\d+)/g)].map(([, name, value]) => [name, Number(value)]));
  return {
    quota: parameters.get('q'),
    windowSeconds: parameters.get('w'),
    remaining: parameters.get('r'),
    secondsToReset: parameters.get('t'),
  };
}

/** Returns the latest plausible reset time, as a whole minute. Defaults to the top of the UTC hour. */
function resetAt(statedResets: readonly Instant[], now: Instant): Instant {
  const startOfNext = (unitMs: number): Instant => (Math.floor(now / unitMs) + 1) * unitMs;
  const plausible = statedResets.filter((at) => at >= now && at <= now + HOUR_MS + OVERSHOOT_MS);
  if (plausible.length === 0) {
    // A response in the first minute of an hour may still be about the hour before.
    const isFirstMinute = now % HOUR_MS < MINUTE_MS;
    return startOfNext(isFirstMinute ? MINUTE_MS : HOUR_MS);
  }
  // For example, 11:00:03 becomes 11:00, and 11:00:20 becomes 11:01.
  const wholeMinute = Math.ceil((Math.max(...plausible) - OVERSHOOT_MS) / MINUTE_MS) * MINUTE_MS;
  return Math.max(wholeMinute, startOfNext(MINUTE_MS));
}
