/**
 * The time limit for a call, including reading the response body. Modals get less time, because their trigger expires
 * after three seconds.
 */
export const TIMEOUT_MS = { modal: 2_500, usual: 10_000 } as const;
