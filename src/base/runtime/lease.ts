import * as z from 'zod/mini';
import type { Clock, Log, Store, Wait } from '../ports';
import type { Instant } from '../shared/brand';
import { ConflictError, describeError } from '../shared/errors';
import { readOrThrow } from '../shared/parse';
import { withTimeLimit } from './time-left';

type LeaseGuard = {
  /** Throws if the lease could expire during a write that starts now. */
  assertHeld(): void;
};

export const LEASE_MS = 30_000;
/** The longest time a write may take. */
const MARGIN_MS = 10_000;
const ENTITY = 'lease';
/** The `until` of a lease that its holder has released. One that merely expired keeps its deadline. */
const RELEASED = 0;

export const ROUTER_LEASE = 'route';
/** Outlasts the router's function, so that it has all of the function's 55 seconds for calls to a slow Jira. */
export const ROUTER_LEASE_MS = 60_000;

/** The waits add up to only ten seconds, because a person is waiting for the page to load. */
const RETRY_WAITS_MS = [500, 1_000, 2_000, 3_000, 3_500];

type Deps = { store: Pick<Store, 'getEntity' | 'createEntity' | 'commit'>; clock: Clock; log: Log };

const leaseRow = z.lazy(() => {
  const last = z.optional(z.object({ at: z.number(), ms: z.number() }));
  return z.object({ version: z.number(), data: z.object({ v: z.literal(1), until: z.number(), last }) });
});

/**
 * For the site check: when the lease was last released, and how long it was held. Omitted if that holder overran or
 * crashed.
 */
type LastHold = z.output<typeof leaseRow>['data']['last'];

export const leaseRef = (name: string) => ({ entity: ENTITY, key: name }) as const;
export const lastHoldIn = (value: unknown): LastHold => leaseRow.safeParse(value).data?.data.last;

/**
 * A lock across invocations, for work that must not overlap, such as a run of the router or the write of a secret,
 * which can't be conditional. If the holder crashes, others are blocked only until the deadline. The deadline is stored
 * in the row, because an expired key can stay readable for days.
 */
export function createLease({ store, clock, log }: Deps, leaseMs = LEASE_MS) {
  const toValue = (version: number, until: Instant, last?: LastHold) => ({ version, data: { v: 1, until, last } });

  /** Returns the version under which the lease is held. */
  async function take(name: string, until: Instant): Promise<number> {
    const value = await store.getEntity(ENTITY, name);
    if (value === undefined) {
      if ((await store.createEntity(ENTITY, name, toValue(1, until))) === 'created') return 1;
      throw new ConflictError(`lease ${name} was taken in the meantime`);
    }
    const stored = readOrThrow(leaseRow, value, 'lease');
    if (clock.now() < stored.data.until) throw new ConflictError(`lease ${name} is held`);

    const version = stored.version + 1;
    const last = stored.data.until === RELEASED ? stored.data.last : undefined;
    const write = {
      entity: ENTITY,
      key: name,
      value: toValue(version, until, last),
      ifVersion: stored.version,
    } as const;
    if ((await store.commit([write])) === 'committed') return version;
    throw new ConflictError(`lease ${name} was taken in the meantime`);
  }

  /** Does nothing if another invocation has taken over the lease. If the release fails, the lease expires by itself. */
  async function release(name: string, version: number, until: Instant): Promise<void> {
    const at = clock.now();
    const takenAt = until - leaseMs;
    const last = at <= until ? { at, ms: at - takenAt } : undefined;
    try {
      await store.commit([
        { entity: ENTITY, key: name, value: toValue(version + 1, RELEASED, last), ifVersion: version },
      ]);
    } catch (error) {
      log.warn('lease-release-failed', { name, ...describeError(error) });
    }
  }

  /**
   * Runs `work` with the lease, which also limits its calls to Jira and Confluence. Doesn't wait for another holder, but
   * throws `ConflictError`.
   */
  return async function hold<T>(name: string, work: (held: LeaseGuard) => Promise<T>): Promise<T> {
    const startedAt = clock.now();
    const until = startedAt + leaseMs;
    const version = await take(name, until);
    function assertHeld(): void {
      if (clock.now() >= until - MARGIN_MS) throw new ConflictError(`lease ${name} is about to end`);
    }
    try {
      return await withTimeLimit({ startedAt, endsAt: until }, () => work({ assertHeld }));
    } finally {
      await release(name, version, until);
    }
  };
}

/** Retries `work` while another change holds the lease, for a step that must not fail for that reason. */
export async function retryWhileBusy<T>(wait: Wait, work: () => Promise<T>): Promise<T> {
  for (const waitMs of RETRY_WAITS_MS) {
    try {
      return await work();
    } catch (error) {
      if (!(error instanceof ConflictError)) throw error;
      await wait(waitMs);
    }
  }
  return work();
}
