import { ADMIN_TRIALS, SMALL_ADMIN_CALLS } from './admin-trials';
import { APPROVAL_TRIALS, SMALL_APPROVAL_CALLS } from './approval-trials';
import { BACKGROUND_TRIALS, SMALL_BACKGROUND_WORK } from './background/trials';
import type { Trial } from './trial';

export const TRIALS: readonly Trial[] = [...APPROVAL_TRIALS, ...ADMIN_TRIALS, ...BACKGROUND_TRIALS];

/** The calls, tasks, and routes whose work can't grow, so that they need no trial. */
export const SMALL_WORK: readonly string[] = [...SMALL_APPROVAL_CALLS, ...SMALL_ADMIN_CALLS, ...SMALL_BACKGROUND_WORK];
