import type { Trial } from './trial';

/** The calls of the pages about routing, people, and the site. */
export const ADMIN_TRIALS: readonly Trial[] = [];

/** The other calls of those pages. Each makes the same few calls on any site, whatever its input. */
export const SMALL_ADMIN_CALLS: readonly string[] = [];
