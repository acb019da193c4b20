/**
 * The time limit for a call, including reading the response body. Modals get less time, because their trigger expires
 * after three seconds. There is no separate limit for connecting, because Forge's proxy opens the connection.
 */
export const TIMEOUT_MS = { modal: 2_500, usual: 10_000 } as const;
