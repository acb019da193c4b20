import { createHash, timingSafeEqual } from 'node:crypto';
import * as z from 'zod/mini';
import type { Clock, Ids, Store } from '../../base/ports';
import { type AccountId, type SlackTeamId, toAccountId, toSlackTeamId } from '../../base/shared/brand';

const progress = z.discriminatedUnion('type', [
  z.object({ type: z.literal('begun') }),
  z.object({ type: z.literal('called-back') }),
  z.object({ type: z.literal('refused'), title: z.string(), text: z.string() }),
  /** The installation is stored with the secrets until the administrator confirms it. */
  z.object({
    type: z.literal('ready'),
    teamName: z.string(),
    again: z.boolean(),
    /** The Slack user who approved the installation. Set if that user may be someone other than the admin. */
    unverified: z.optional(z.object({ name: z.optional(z.string()) })),
  }),
  z.object({ type: z.literal('connected'), teamName: z.string() }),
]);
const stored = z.object({
  v: z.literal(1),
  expiresAt: z.number(),
  account: z.pipe(z.string(), z.transform(toAccountId)),
  /** The hash of a token that only the admin's browser has. */
  browser: z.string(),
  /** Set when an already connected workspace is being reauthorized. */
  team: z.optional(z.pipe(z.string(), z.transform(toSlackTeamId))),
  progress,
});

export type OAuthProgress = z.output<typeof progress>;

/** One visit to Slack's consent page. */
export type OAuthAttempt = Omit<z.output<typeof stored>, 'v'> & { readonly id: string };

/** An attempt lasts as long as Slack accepts an OAuth code. */
const TTL_MS = 10 * 60_000;

/**
 * Attempts are stored under the hash of their OAuth state, so a stored key can't be used as a state. Expiry is checked
 * against `expiresAt`, because the store can still return an expired key.
 */
export function createAttempts({ store, clock, ids }: { store: Store; clock: Clock; ids: Ids }) {
  /** Two IDs provide 244 random bits. Hashing them hides their format. */
  const randomText = () => sha256Of(ids.next('oauth') + ids.next('oauth')).toString('base64url');

  async function begin(account: AccountId, team: SlackTeamId | undefined) {
    // The state travels through Slack to the callback. The token stays in the admin's browser.
    const state = randomText();
    const token = randomText();
    const attempt: OAuthAttempt = {
      id: idOf(state),
      expiresAt: clock.now() + TTL_MS,
      account,
      browser: idOf(token),
      team,
      progress: { type: 'begun' },
    };
    await put(attempt);
    return { attempt, state, token };
  }

  async function put({ id, ...attempt }: OAuthAttempt): Promise<void> {
    const ttlSeconds = Math.max(Math.ceil((attempt.expiresAt - clock.now()) / 1_000), 60);
    await store.setMany([{ key: keyOf(id), value: { v: 1, ...attempt } }], ttlSeconds);
  }

  /** Undefined for an unknown, unreadable, or expired attempt, which the admin begins again. */
  async function load(id: string): Promise<OAuthAttempt | undefined> {
    const { data } = stored.safeParse((await store.getMany([{ key: keyOf(id) }])).get(keyOf(id)));
    if (data === undefined) return undefined;
    const { v: _, ...attempt } = data;
    return clock.now() < attempt.expiresAt ? { id, ...attempt } : undefined;
  }

  /** Returns the attempt only if the request comes from the admin who began it, in the same browser. */
  async function loadOwn(id: string, account: AccountId, token: string): Promise<OAuthAttempt | undefined> {
    const attempt = await load(id);
    const expected = Buffer.from(attempt?.browser ?? '');
    const received = Buffer.from(idOf(token));
    if (attempt?.account !== account) return undefined;
    const isSameBrowser = expected.length === received.length && timingSafeEqual(expected, received);
    return isSameBrowser ? attempt : undefined;
  }

  return { begin, put, loadOwn, loadByState: (state: string) => load(idOf(state)) };
}

const sha256Of = (text: string): Buffer => createHash('sha256').update(text).digest();
const idOf = (secret: string): string => sha256Of(secret).toString('hex');
const keyOf = (id: string): string => `slack-oauth:${id}`;
