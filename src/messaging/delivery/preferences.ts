import * as z from 'zod/mini';
import type { EntityWrite, Store, StoreRef } from '../../base/ports';
import { retryOnConflict, writeNext } from '../../base/runtime/document';
import type { AccountId, Instant, PersonId } from '../../base/shared/brand';
import { readOrThrow } from '../../base/shared/parse';
import { NEVER, timeOfDay } from '../../base/time/instant';
import { digestDueOf } from '../core/digest/digest';
import { MECHANISMS } from '../core/mechanism';
import { type Preferences, quietUntil } from '../core/quiet';

const digestOutcome = z.object({
  at: z.number(),
  status: z.enum(['sent', 'fallen-back', 'nothing-to-tell', 'not-seen', 'not-sent']),
  reason: z.optional(z.string()),
  mail: z.optional(z.string()),
});
const digestPlan = z.object({ at: z.string(), days: z.array(z.number()) });
/** The delivery of a digest that is under way. */
const digestRun = z.object({
  since: z.number(),
  attempts: z.number(),
  waitsFor: z.optional(z.string()),
  retryAt: z.number(),
  route: z.optional(z.enum(['email', 'email-first'])),
  mail: z.optional(z.string()),
  fallback: z.optional(z.string()),
  claim: z.optional(z.object({ doing: z.enum(['post', 'email']), until: z.number() })),
});
const digest = z.discriminatedUnion('status', [
  z.object({ status: z.literal('off'), last: z.optional(digestOutcome) }),
  z.object({
    status: z.literal('planned'),
    plan: digestPlan,
    nextAt: z.number(),
    run: z.optional(digestRun),
    last: z.optional(digestOutcome),
  }),
  z.object({ status: z.literal('suspended'), plan: digestPlan, reason: z.string(), last: z.optional(digestOutcome) }),
]);
const rowSchema = z.object({
  version: z.number(),
  data: z.object({
    v: z.literal(1),
    timeZone: z.string(),
    quietHours: z.optional(z.object({ from: z.string(), to: z.string() })),
    digest: z.optional(digest),
    mechanism: z.optional(z.enum(MECHANISMS)),
  }),
});

const ref = (account: PersonId) => ({ entity: 'preference', key: account }) as const;

export type StoredPreferences = { readonly version: number; readonly preferences: Preferences };

/** Each person's own settings, with the state of their digest. */
export function createPreferences({ store }: { store: Store }) {
  function parse(value: unknown): StoredPreferences {
    const { version, data } = readOrThrow(rowSchema, value, 'stored preferences');
    const { v: _, ...preferences } = data;
    return { version, preferences };
  }

  async function loadVersioned(account: AccountId): Promise<StoredPreferences | undefined> {
    const value = await store.getEntity('preference', account);
    return value === undefined ? undefined : parse(value);
  }

  /**
   * Returns undefined if another write came first. If the preferences already exist, the writes in `along` are
   * committed with them.
   */
  async function replace(
    account: AccountId,
    { version, preferences }: StoredPreferences,
    along?: readonly EntityWrite[],
  ): Promise<StoredPreferences | undefined> {
    const isWritten = await writeNext(store, { ...ref(account), version }, toValue(preferences), along);
    return isWritten ? { version: version + 1, preferences } : undefined;
  }

  return {
    load: async (account: AccountId): Promise<Preferences | undefined> => (await loadVersioned(account))?.preferences,
    loadVersioned,
    replace,

    /** If another write comes first, `change` runs again on the new state. */
    change: (account: AccountId, change: (current: Preferences | undefined) => Preferences): Promise<Preferences> =>
      retryOnConflict('preferences', async () => {
        const current = await loadVersioned(account);
        const preferences = change(current?.preferences);
        return (await replace(account, { version: current?.version ?? 0, preferences }))?.preferences;
      }),

    refs: (people: readonly AccountId[]): readonly StoreRef[] => people.map(ref),

    /** Reads a person's preferences from values that were loaded with `refs`. */
    of(account: AccountId, values: ReadonlyMap<string, unknown>): Preferences | undefined {
      const value = values.get(account);
      return value === undefined ? undefined : parse(value).preferences;
    },
  };
}

export type PreferenceStore = ReturnType<typeof createPreferences>;

/** When the current quiet hours end; undefined outside of them. */
export const quietHoursEnd = (preferences: Preferences, at: Instant): Instant | undefined =>
  preferences.quietHours === undefined ? undefined : quietUntil(preferences, timeOfDay(preferences.timeZone, at), at);

function toValue(preferences: Preferences) {
  const digestAt = digestDueOf(preferences.digest) ?? NEVER;
  return { digestAt, data: { v: 1, ...preferences } };
}
