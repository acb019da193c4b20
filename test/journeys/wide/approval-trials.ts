import type { Trial } from './trial';

/** The calls of the pages about approvals and their definitions. */
export const APPROVAL_TRIALS: readonly Trial[] = [];

/** The other calls of those pages. Each makes the same few calls on any site, whatever its input. */
export const SMALL_APPROVAL_CALLS: readonly string[] = [];
