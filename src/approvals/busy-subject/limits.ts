/**
 * A subject is busy if it has many approvals, as when a pipeline requests one for each build. An edit then reaches all
 * of them at once. The two limits differ, because they guard different things: the store's reads grow with the square
 * of the number, while Slack's limit is reached much later, and waiting for it delays people's messages.
 */

/** With more approvals than this, a subject is busy, and their relays share one read of them: see `subject-sync.ts`. */
export const BUSY_ABOVE = 10;
/** This many of a subject's approvals, the newest, announce an edit at once. The others wait: see `slots.ts`. */
export const MAX_AT_ONCE = 30;
