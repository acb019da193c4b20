import { createHash } from 'node:crypto';

/**
 * A record remembers the ID of each click, to recognize a repeat. It keeps those IDs after a person's erasure, so they
 * are hashes, which name neither a Slack user nor their conversation with Baton.
 */

/** `parts` are the workspace, the Slack user, and whatever tells their clicks apart. */
export const toClickId = (...parts: readonly string[]): string => hashed(['slack', ...parts].join(':'));

/** Only in format 3 and earlier, a record has the parts themselves. After an erasure, the Slack user is `former`. */
const READABLE = /slack:[A-Z0-9]+:(?:[UW][A-Z0-9]+|former):/;

export const isReadableClickId = (id: string): boolean => READABLE.test(id);

/** Converts a click's readable ID, and leaves any other command's ID as it is. */
export const withoutSlackUser = (id: string): string => (isReadableClickId(id) ? hashed(id) : id);

const hashed = (text: string): string => `slack:${createHash('sha256').update(text).digest('hex').slice(0, 32)}`;
