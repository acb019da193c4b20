import type { Instant } from './brand';
export const MINUTE_MS = 60_000;
export const HOUR_MS = 60 * MINUTE_MS;
export const DAY_MS = 24 * HOUR_MS;

/** The `maxAgeMs` with which a lookup accepts no cached answer. */
export const SKIP_CACHE = 0;

/** The longest that Forge's queues can delay a task. */
export const MAX_DELAY_SECONDS = 900;

/** The top of the UTC hour. */
export const hourOf = (at: Instant): Instant => at - (at % HOUR_MS);
