import type { Snapshot } from '../engine';
import type { Cause, Notification } from './model';

/** Events that are relayed together share their rows, which name the first of them. */
export const causedBy = ([first]: readonly Cause[], snapshot: Snapshot): Snapshot => ({
...snapshot, cause: first && { at: first.at, correlation: first.correlation } });

/** Adds to what Health counts. Zeros are not stored. */
export const withSetbacks = (row: Notification, retries: number, rateLimits = 0): Notification => ({
...row, retries: (row.retries ?? 0) + retries || undefined, rateLimits: (row.rateLimits ?? 0) + rateLimits || undefined });
