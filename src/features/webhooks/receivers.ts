import * as z from 'zod/mini';
import type { Store } from '../../base/ports';
import { readOrThrow } from '../../base/shared/parse';

const receiver = z._default(
  z.object({
    sentAt: z.optional(z.number()),
    failure: z.optional(z.object({ since: z.number(), lastAt: z.optional(z.number()), reason: z.string() })),
    /** When an event was last withheld because the webhook's owner couldn't open its subject. */
    withheldAt: z.optional(z.number()),
    /** The end of the backoff after a failure. It is separate from an admin's pause of the webhook. */
    pausedUntil: z.number(),
  }),
  { pausedUntil: 0 },
);

/** The outcome of a webhook's latest attempts. It is safe to lose: without it, Baton only retries sooner. */
export type Receiver = z.output<typeof receiver>;

const TTL_SECONDS = 90 * 86_400;
const keyOf = (id: string): string => `receiver:${id}`;

export const loadReceiver = async (store: Store, id: string): Promise<Receiver> =>
  readOrThrow(receiver, (await store.getMany([{ key: keyOf(id) }])).get(keyOf(id)), 'state of a webhook');

export const saveReceiver = (store: Store, id: string, value: Receiver): Promise<void> =>
  store.setMany([{ key: keyOf(id), value }], TTL_SECONDS);
