import type { Trial } from './trial';

/** Jobs, tasks, and the routes of the web API. */
export const BACKGROUND_TRIALS: readonly Trial[] = [];

/** The other tasks and routes. Each makes the same few calls on any site, whatever its input. */
export const SMALL_BACKGROUND_WORK: readonly string[] = [];
