import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import { ENTITY_TTL_SECONDS, type Ports } from '../../base/ports';
import { retryOnConflict, writeNext } from '../../base/runtime/document';
import { ConflictError, describeError } from '../../base/shared/errors';
import { readOrThrow } from '../../base/shared/parse';
import { err, ok, type Result } from '../../base/shared/result';
import { type ApiReply, fail, toReply } from './outcome';

const row = z.object({
  version: z.number(),
  data: z.object({
    v: z.literal(1),
    /** A hash of the request's content, which tells a repeat from another request with the same key. */
    fingerprint: z.string(),
    commandId: z.string(),
    /** Checked on every read, because the store may keep expired values for two days. */
    expiresAt: z.number(),
    /** Until then, one invocation is running the write, and repeats wait for it. 0 once it has finished. */
    leasedUntil: z.number(),
    reply: z.optional(z.object({ status: z.number(), body: z.record(z.string(), z.unknown()) })),
  }),
});
type Row = z.output<typeof row>;

type Write = {
  readonly tokenId: string;
  /** The token's creator. If set, the same key and content also count as a repeat from another of their tokens. */
  readonly owner?: string;
  readonly key: string;
  /** The part of the request that must be identical when the request is repeated. */
  readonly content: unknown;
};
type Work = (commandId: string) => Promise<ApiReply>;
export type IdempotentRunner = (write: Write, work: Work) => Promise<ApiReply>;

export const KEY_HEADER = 'Idempotency-Key';
export const KEY_FORMAT = /^[ -~]{1,200}$/;

const entity = 'request';
/** Outlasts an invocation, because Forge ends a web trigger after 55 seconds. */
const LEASE_MS = 60_000;
const PAUSE_MS = 800;
/** The version of a row that doesn't exist yet. */
const NO_VERSION = 0;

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

  /** Reserves the key for this invocation. Returns undefined if another one wrote the row first. */
  async function tryLease(key: string, version: number, request: Row['data']): Promise<Result<Row, never> | undefined> {
    const data = { ...request, leasedUntil: clock.now() + LEASE_MS };
    const isSaved = await writeNext(store, { entity, key, version }, { data });
    return isSaved ? ok({ version: version + 1, data }) : undefined;
  }

  /** Handles a key that was used before. Returns undefined while another invocation holds the lease. */
  async function leaseUsedKey(key: string, newRequest: Row['data']): Promise<Result<Row, ApiReply> | undefined> {
    const value = await store.getEntity(entity, key);
    if (value === undefined) return tryLease(key, NO_VERSION, newRequest);
    const { version, data } = readOrThrow(row, value, 'stored request');
    if (data.expiresAt <= clock.now()) return tryLease(key, version, newRequest);
    if (data.fingerprint !== newRequest.fingerprint) return err(REUSED);
    if (data.reply !== undefined) return err(asRepeat(data.reply));
    return data.leasedUntil <= clock.now() ? tryLease(key, version, data) : undefined;
  }

  /** Returns the leased row, or the reply if there is nothing to run. A new key needs no store read. */
  async function begin(key: string, newRequest: Row['data']): Promise<Result<Row, ApiReply>> {
    const pause = (): Promise<void> => wait(PAUSE_MS);
    try {
      const leased = await tryLease(key, NO_VERSION, newRequest);
      if (leased !== undefined) return leased;
      return await retryOnConflict(entity, () => leaseUsedKey(key, newRequest), { pause });
    } catch (error) {
      if (error instanceof ConflictError) return err(RUNNING);
      throw error;
    }
  }

  /** If storing the reply fails, the caller still gets it, and the lease expires by itself. */
  async function releaseLease(key: string, { version, data }: Row, changes: Partial<Row['data']>): Promise<void> {
    try {
      await writeNext(store, { entity, key, version }, { data: { ...data, leasedUntil: 0, ...changes } });
    } catch (error) {
      log.warn('api-reply-not-stored', describeError(error));
    }
  }

  /** `commandId` is used unless an earlier run has stored one under this key. */
  async function runOnce(key: string, content: unknown, commandId: string, work: Work): Promise<ApiReply> {
    const expiresAt = clock.now() + ENTITY_TTL_SECONDS.request * 1_000;
    const begun = await begin(key, {
      v: 1,
      fingerprint: sha256Of(content),
      commandId,
      expiresAt,
      leasedUntil: 0,
    });
    if (!begun.ok) return begun.error;

    const originalCommandId = begun.value.data.commandId;
    const isFirstRun = originalCommandId === commandId;
    let changes: Partial<Row['data']> = {};
    try {
      const reply = await work(originalCommandId);
      if (reply.status >= 400) {
        // A refusal frees the key by expiring its row. But if an earlier run died, that run may have changed something,
        // so the row has to stay for its command ID.
        if (isFirstRun) changes = { expiresAt: 0 };
        return reply;
      }
      changes = { reply };
      return isFirstRun ? reply : asRepeat(reply);
    } finally {
      await releaseLease(key, begun.value, changes);
    }
  }

  return ({ tokenId, owner, key, content }, work) =>
    runOnce(sha256Of([tokenId, key]), content, ids.next('req'), (commandId) =>
      // This row's key includes the content, so two scripts of one admin can use the same key for different requests.
      owner === undefined ? work(commandId) : runOnce(sha256Of([owner, key, content]), content, commandId, work),
    );
}

const asRepeat = ({ status, body }: ApiReply): ApiReply => ({ status, body: { ...body, repeated: true } });
const sha256Of = (value: unknown): string => createHash('sha256').update(JSON.stringify(value)).digest('hex');
