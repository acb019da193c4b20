import type * as z from 'zod/mini';
import type { Clock, Store } from '../ports';
import { asRecord } from '../shared/parse';

/*
 * What refreshes each copy of an outside fact, whether it is in a cache or in a record:
 * - An approval's title, space, details, and fields: Every read of the subject. Status, resolution, and what its own
 *   actions write are frozen once it is approved.
 * - The fingerprint of the content: Compared at every read, and replaced when people are asked again.
 * - Whether Baton can read the subject: Every read, a visit to the panel, and retries from five minutes to a day apart.
 * - An open step's approvers and delegates: Commands, edits that concern the approval, changed delegations, the
 *   deadline, and daily.
 * - The requester's manager, and the account for an address: Daily, and a new address.
 * - Labels that Baton wrote: A read before each write, and label events of pages.
 * - An assignment's fields and assignee: Events, commands, new rules, the hourly search, and the daily comparison.
 * - The approvals that a work item waits for: Each change of the approval, every read of the work item, and accepting
 *   an offer.
 * - Members of a pool: Daily, Refresh members, and when a command shows that someone has left. After an hour while the
 *   pool is in use, as `assignments/router/group-checks.ts` explains.
 * - Who can be assigned in a space, and browse it: After a week for a yes, and a day for a no. For holders, the daily
 *   comparison, at two calls for each person and space.
 * - Keys of spaces, and IDs in start conditions and of SLA fields: Each save, and daily.
 * - Types, statuses, priorities, and the site's address: After a day.
 * - The language of Baton's reads: Nothing, because saved names and stored fingerprints depend on it.
 * - Members of groups and roles: After five minutes for a command, a step that opens, or one that counts silence as
 *   approval, and before any refusal. After a day for routine lookups.
 * - Holders of a space's permissions: After an hour, and never sooner. After a day for routine lookups.
 * - Whether the default channel's members can open a space: Before a message there, after a day for each 50 members, up to
 *   a week. A space that they can't open: daily too.
 * - Whether an awaited approver can open the subject: Each message to them, and weekly. Daily once they can't.
 * - A person's groups: After ten minutes, or five for a command, and before any refusal.
 * - An account's name, time zone, and status: A denial, and the daily check of routed work. An actor's rights are never
 *   cached.
 *
 * An approval reads its subject at an event that concerns it, before any command except canceling and archiving, at a
 * deadline, and when its outcome becomes final. Reminders and routine lookups read it only if they would close a step.
 */

type Deps = { readonly store: Pick<Store, 'getMany' | 'setMany'>; readonly clock: Clock };

/** The store accepts values up to 240 KiB. A larger one is read from its source each time. */
const MAX_BYTES = 240_000;

/**
 * Caches external data for `keepMs`; callers can ask for a fresher copy. Each entry stores its own expiry, because the
 * store can return an expired key for two more days. An entry that doesn't match the schema is a miss.
 */
export function createCache<T extends object>({ store, clock }: Deps, schema: z.ZodMiniType<T>, keepMs: number) {
  /** Returns the value of an entry that has already been read, such as with other keys, or undefined for a miss. */
  function valueIn(entry: unknown, maxAgeMs = keepMs): T | undefined {
    const { v, expiresAt } = asRecord(entry);
    if (v !== 1 || typeof expiresAt !== 'number') return undefined;
    const storedAt = expiresAt - keepMs;
    const isFresh = clock.now() < storedAt + Math.min(maxAgeMs, keepMs);
    return isFresh ? schema.safeParse(entry).data : undefined;
  }

  /** Returns the values in the order of their keys, with undefined for each miss. */
  async function get(keys: readonly string[], maxAgeMs?: number): Promise<readonly (T | undefined)[]> {
    const entries = await store.getMany(keys.map((key) => ({ key })));
    return keys.map((key) => valueIn(entries.get(key), maxAgeMs));
  }

  async function put(values: readonly (readonly [key: string, value: T])[]): Promise<void> {
    const expiresAt = clock.now() + keepMs;
    const entries = values
      .map(([key, value]) => ({ key, value: { v: 1, ...value, expiresAt } }))
      .filter(({ value }) => Buffer.byteLength(JSON.stringify(value)) <= MAX_BYTES);
    if (entries.length > 0) await store.setMany(entries, keepMs / 1_000);
  }

  /** Returns the cached value, or reads and caches a new one. */
  async function getOrLoad(key: string, read: () => Promise<T>, maxAgeMs?: number): Promise<T> {
    const [cached] = await get([key], maxAgeMs);
    if (cached !== undefined) return cached;
    const value = await read();
    await put([[key, value]]);
    return value;
  }

  return { getOrLoad, get, put, valueIn };
}
