import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import { retryOnConflict, writeNext } from '../../base/ledger/document';
import { ENTITY_TTL_SECONDS, type Ports } from '../../base/ports';
import { ConflictError, describeError } from '../../base/shared/errors';
import { readOrThrow } from '../../base/shared/parse';
import { err, ok, type Result } from '../../base/shared/result';
import { type ApiReply, fail, toReply } from './outcome';

const row = z.object({
  version: z.number(),
  data: z.object({
    v: z.literal(1),
    fingerprint: z.string(),
    commandId: z.string(),
    /** Checked on every read, because the store may keep expired values for two days. */
    expiresAt: z.number(),
    leasedUntil: z.number(),
    reply: z.optional(z.object({ status: z.number(), body: z.record(z.string(), z.unknown()) })),
  }),
});
type Row = z.output<typeof row>;

/** `content` is the part of the request that must be identical when the request is repeated. */
type Write = { readonly tokenId: string; readonly key: string; readonly content: unknown };
export type IdempotentRunner = (write: Write, work: (commandId: string) => Promise<ApiReply>) => Promise<ApiReply>;

export const KEY_HEADER = 'Idempotency-Key';
export const KEY_FORMAT = /^[ -~]{1,200}$/;

const entity = 'request';
/** Outlasts an invocation, because Forge ends a web trigger after 55 seconds. */
const LEASE_MS = 60_000;
const PAUSE_MS = 800;

const REUSED = toReply(fail(422, 'key-reused', 'This key was used for another request. Send a new key.', KEY_HEADER));
const RUNNING = toReply(
  fail(409, 'still-running', 'The first request with this key hasn’t finished. Send the same request again.'),
  { 'retry-after': '5' },
);

/**
 * Runs a write once per idempotency key, and answers repeats with the stored reply. If a run ends without storing a
 * reply, the next repeat runs the write again under the same command ID, which the record recognizes. A refusal
 * changes nothing, so it isn't stored, and frees the key.
 */
export function createIdempotentRunner(
  ports: Pick<Ports, 'store' | 'clock' | 'ids' | 'wait' | 'log'>,
): IdempotentRunner {
  const { store, clock, ids, wait, log } = ports;

  async function lease(key: string, version: number, given: Row['data']): Promise<Result<Row, never> | undefined> {
    const data = { ...given, leasedUntil: clock.now() + LEASE_MS };
    return (await writeNext(store, { entity, key, version }, { data }))
      ? ok({ version: version + 1, data })
      : undefined;
  }

  /** Returns undefined while another invocation holds the lease. */
  async function takeOver(key: string, fresh: Row['data']): Promise<Result<Row, ApiReply> | undefined> {
    const value = await store.getEntity(entity, key);
    if (value === undefined) return lease(key, 0, fresh);
    const { version, data } = readOrThrow(row, value, 'stored request');
    if (data.expiresAt <= clock.now()) return lease(key, version, fresh);
    if (data.fingerprint !== fresh.fingerprint) return err(REUSED);
    if (data.reply !== undefined) return err(asRepeat(data.reply));
    return data.leasedUntil <= clock.now() ? lease(key, version, data) : undefined;
  }

  /** Returns the leased row, or the reply if there is nothing to run. A new key needs no store read. */
  async function begin(key: string, fresh: Row['data']): Promise<Result<Row, ApiReply>> {
    const pause = (): Promise<void> => wait(PAUSE_MS);
    try {
      return (await lease(key, 0, fresh)) ?? (await retryOnConflict(entity, () => takeOver(key, fresh), { pause }));
    } catch (error) {
      if (error instanceof ConflictError) return err(RUNNING);
      throw error;
    }
  }

  /** If storing the reply fails, the caller still gets it, and the lease expires by itself. */
  async function finish(key: string, { version, data }: Row, result: Partial<Row['data']>): Promise<void> {
    try {
      await writeNext(store, { entity, key, version }, { data: { ...data, leasedUntil: 0, ...result } });
    } catch (error) {
      log.warn('api-reply-not-stored', describeError(error));
    }
  }

  return async (write, work) => {
    const key = sha256Of([write.tokenId, write.key]);
    const [commandId, expiresAt] = [ids.next('req'), clock.now() + ENTITY_TTL_SECONDS.request * 1_000];
    const begun = await begin(key, {
      v: 1,
      fingerprint: sha256Of(write.content),
      commandId,
      expiresAt,
      leasedUntil: 0,
    });
    if (!begun.ok) return begun.error;

    const first = begun.value.data.commandId;
    let result: Partial<Row['data']> = {};
    try {
      const reply = await work(first);
      if (reply.status >= 400) {
        // An earlier run that died may have changed something, so its command ID has to stay.
        if (first === commandId) result = { expiresAt: 0 };
        return reply;
      }
      result = { reply };
      return first === commandId ? reply : asRepeat(reply);
    } finally {
      await finish(key, begun.value, result);
    }
  };
}

const asRepeat = ({ status, body }: ApiReply): ApiReply => ({ status, body: { ...body, repeated: true } });
const sha256Of = (value: unknown): string => createHash('sha256').update(JSON.stringify(value)).digest('hex');
