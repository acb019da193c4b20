import type { ProductResponse } from '../../base/ports';
import type { Instant } from '../../base/shared/brand';
import { HOUR_MS, MINUTE_MS } from '../../base/shared/durations';

/** What a response reports about the hourly quota. `until` is when the quota resets. */
export type QuotaSignal = { readonly level: 'empty' | 'low'; readonly until: Instant };

/** An entry of `RateLimit` or `RateLimit-Policy`: `q` is the quota, `r` what remains, and `t` the seconds until the reset. */
type Entry = Readonly<Partial<Record<string, number>>>;

/** Jira says `jira-quota-global-based`, and Confluence `conf-global-based`. Parameters follow a semicolon. */
const QUOTA_NAME = /^[^;]*(quota|(global|tenant)-based)/i;
const SITE_QUOTA_NAME = /^\s*"?tenant-app-quota\b/i;
/** Atlassian gives no site more than this. */
const MAX_SITE_QUOTA = 500_000;
export const LOW_SHARE = 0.2;
/** Waits are rounded up to seconds and counted from the response's arrival, so they end just after the reset. */
const OVERSHOOT_MS = 5_000;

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
  const after = (seconds = Number.NaN) => now + seconds * 1_000;
  const resets = [Date.parse(limits['x-ratelimit-reset'] ?? ''), after(usage?.t)];

  if (status === 429 && (reason ? QUOTA_NAME.test(reason) : enforced?.r === 0)) {
    return { level: 'empty', until: resetAt([after(retryAfterSeconds), ...resets], now) };
  }
  // Atlassian omits `r` while usage is well below the limit.
  const isLow = usage?.r !== undefined && usage.r < (policy?.q ?? Number.POSITIVE_INFINITY) * LOW_SHARE;
  // On a burst refusal, the `X-RateLimit` headers describe the burst limit.
  const isFlagged = status !== 429 && limits['x-ratelimit-nearlimit']?.toLowerCase() === 'true';
  return isLow || isFlagged ? { level: 'low', until: resetAt([after(usage?.t)], now) } : undefined;
}

/** The hourly points of the site's own quota, 0 if it shares one with other sites, or undefined if the response doesn't say. */
export function siteQuotaOf({ limits = {} }: ProductResponse): number | undefined {
  const policy = quotaTextIn(limits['ratelimit-policy']) ?? quotaTextIn(limits['beta-ratelimit-policy']);
  if (policy === undefined) return undefined;
  if (!SITE_QUOTA_NAME.test(policy)) return 0;
  const { q, w = HOUR_MS / 1_000 } = quotaEntryIn(policy) ?? {};
  return q && w === HOUR_MS / 1_000 ? Math.min(q, MAX_SITE_QUOTA) : undefined;
}

/** A header can list several limits, such as `"jira-burst-based";r=90;t=1, "global-app-quota";r=11000;t=600`. */
const quotaTextIn = (header: string | undefined) => header?.split(',').find((each) => QUOTA_NAME.test(each));

function quotaEntryIn(header: string | undefined): Entry | undefined {
  const entry = quotaTextIn(header);
  if (entry === undefined) return undefined;
  return Object.fromEntries([...entry.matchAll(/;\s*(\w+)=(\d+)/g)].map(([, name, value]) => [name, Number(value)]));
}

/** Returns the latest plausible reset time, as a whole minute. Defaults to the top of the UTC hour. */
function resetAt(stated: readonly Instant[], now: Instant): Instant {
  const next = (unitMs: number) => (Math.floor(now / unitMs) + 1) * unitMs;
  const plausible = stated.filter((at) => at >= now && at <= now + HOUR_MS + OVERSHOOT_MS);
  // A response in the first minute of an hour may still be about the hour before.
  if (plausible.length === 0) return next(now % HOUR_MS < MINUTE_MS ? MINUTE_MS : HOUR_MS);
  return Math.max(Math.ceil((Math.max(...plausible) - OVERSHOOT_MS) / MINUTE_MS) * MINUTE_MS, next(MINUTE_MS));
}
