import * as z from 'zod/mini';
import { toAccountId, toSlackTeamId } from '../../base/shared/brand';
import { normalizeUnicode } from '../../base/shared/names';
import type { DeepReadonly } from '../../base/shared/parse';
import { calendar } from '../../base/time/calendar-schema';

const account = z.pipe(z.string(), z.transform(toAccountId));
const named = z.strictObject({ id: z.string(), name: z.string() });

const person = z.strictObject({
  id: account,
  skills: z._default(z.array(z.string()), []),
  /** The person's own capacity and hours override the pool's. */
  capacity: z.optional(z.number()),
  hours: z.optional(calendar),
  /** Scales the capacity: 50 for half-time. */
  sharePercent: z._default(z.number(), 100),
  /** The entry only holds settings for a group member, who leaves the pool when they leave the group. */
  viaGroup: z.optional(z.literal(true)),
});

/** The editable form of a pool. */
export const poolDraft = z.strictObject({
  name: z.string().check(z.overwrite<string>(normalizeUnicode)),
  lead: account,
  people: z._default(z.array(person), []),
  groups: z._default(z.array(named), []),
  /** Open work items per person, counted over all pools. */
  capacity: z._default(z.number(), 10),
  /** Without hours, members can be asked at any time. */
  hours: z.optional(calendar),
  /** The summaries that the lead gets. By default, they get both the daily and the weekly one. */
  summaries: z.optional(z.enum(['daily', 'weekly', 'off'])),
  /** Offers are posted in this channel with a mention, instead of being sent to each person directly. */
  channel: z.optional(z.strictObject({ ...named.shape, workspace: z.pipe(z.string(), z.transform(toSlackTeamId)) })),
});

export const pool = z.object({
  ...poolDraft.shape,
  id: z.string(),
  /** The ID of the space that owns the pool. It never changes, and a pool of the site has none. */
  space: z.optional(z.string()),
  /** The lead of a space's pool chose themselves as an admin, so they can edit it only while they are one. */
  isLeadSelfNamed: z.optional(z.literal(true)),
  /** The named people and group members, as last looked up. `joinedAt` is 0 for the original members. */
  members: z.array(
    z.object({
      id: account,
      joinedAt: z.number(),
      /** A lead can add anyone, so this member's personal absences are hidden from the lead. Always set in a space's pool. */
      isAddedByLead: z.optional(z.literal(true)),
    }),
  ),
});

export type PoolDraft = DeepReadonly<z.output<typeof poolDraft>>;
export type Pool = DeepReadonly<z.output<typeof pool>>;

/** `own` is the member's entry in `people`, if they have one. */
export const capacityOf = ({ capacity }: PoolDraft, own: PoolDraft['people'][number] | undefined): number =>
  Math.ceil(((own?.capacity ?? capacity) * (own?.sharePercent ?? 100)) / 100);

export const poolId = z.string().check(z.regex(/^[\w-]{1,100}$/, 'must be the ID of a pool'));
