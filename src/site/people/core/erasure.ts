import { type AccountId, toAccountId, toFormerId } from '../../../base/shared/brand';

/**
 * Erasing a closed account replaces its ID in Baton's records with `former:` and a random code. Jira and Confluence
 * keep returning the real ID, so whatever Baton reads from them afterward has to be masked too.
 */

/**
 * Matches an account ID in a JSON string or a mention, in any of Atlassian's formats: 24 hex digits, a number and a
 * UUID, or `qm` and two UUIDs.
 */
const ACCOUNT =
  /(?:"|~accountid:)([0-9a-f]{24}|(?:\d{1,8}|qm|ug)(?::[a-z0-9]{1,16}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}){1,2})["\]]/g;

/**
 * Finds account IDs by their format, in both values and keys, so that engines don't have to list where they store them.
 */
export function accountsIn(stored: unknown): readonly AccountId[] {
  const ids = [...JSON.stringify(stored ?? null).matchAll(ACCOUNT)].map(([, id = '']) => toAccountId(id));
  return [...new Set(ids)];
}

/**
 * Returns a copy in which these accounts are `former:0`, `former:1`, and so on. They are numbered because the code that
 * an account has in the records can no longer be looked up.
 */
export function withoutErased<T extends object | string>(value: T, erased: readonly AccountId[] = []): T {
  if (erased.length === 0) return value;
  const json = JSON.stringify(value);
  return JSON.parse(erased.reduce((text, account, index) => text.replaceAll(account, toFormerId(`${index}`)), json));
}

/**
 * Use this to compare texts: the same erased person can appear as a code in a record and as a number in a later read.
 */
export const withoutCodes = (text: string): string => text.replace(/former:[\w-]+/g, 'former');
