import { type Clock, type Log, type Store, WRITES_PER_COMMIT } from '../../base/ports';
import { type AuditEntry, toAuditWrite } from '../../base/runtime/audit';
import { createLease } from '../../base/runtime/lease';
import type { AccountId, Instant, SlackTeamId } from '../../base/shared/brand';
import { describeError, PermanentError } from '../../base/shared/errors';
import { lazily } from '../../base/shared/lazily';
import type { Result } from '../../base/shared/result';
import { loadEarlierEmailChoice } from './email-only';
import {
  type Connection,
  defaultConnectionOf,
  isUsable,
  parseSecrets,
  type SlackSecrets,
  toStoredSecrets,
} from './model';

/** Reads and changes the one Forge secret that holds the site's Slack credentials, workspaces, and message settings. */

export type { Connection, SlackSecrets } from './model';

const KEY = 'slack';
const LEASE = 'slack-connections';
const RECORD = 'slack-settings';

type Deps = { store: Store; clock: Clock; log: Log; correlation: string };

/**
 * Reads the secret once. Each invocation needs its own instance, so that no tenant data outlives the invocation.
 * A cache in storage would cost the same read as the secret, and would keep a revoked token in use.
 */
export function createConnections({ store, clock, log, correlation }: Deps) {
  const withLease = createLease({ store, clock, log });
  const read = async (): Promise<SlackSecrets> =>
    loadEarlierEmailChoice(store, parseSecrets(await store.getSecret(KEY)));
  let loadCached = lazily(read);

  const all = (): Promise<SlackSecrets> => loadCached();

  /** For a call that waits for another one's change. */
  function reload(): Promise<SlackSecrets> {
    loadCached = lazily(read);
    return loadCached();
  }

  /** The default workspace. */
  const loadDefault = async (): Promise<Connection | undefined> => defaultConnectionOf((await all()).connections);

  /** `enterprise` is compared only if both sides have one. */
  async function findByTeam(team: SlackTeamId, enterprise?: string): Promise<Connection | undefined> {
    const found = (await all()).connections.find((connection) => connection.team === team);
    const canCompare = enterprise !== undefined && found?.enterprise !== undefined;
    return canCompare && found.enterprise !== enterprise ? undefined : found;
  }

  /**
   * All writes go through this function. Secrets have no conditional write, so it reads and writes under a lease, and
   * throws ConflictError while another change is in progress. Changes by administrators go to the audit log.
   */
  function change<R>(
    decide: (secrets: SlackSecrets, at: Instant) => Result<SlackSecrets, R>,
    by?: AccountId,
  ): Promise<Result<SlackSecrets, R>> {
    return withLease(LEASE, async (lease) => {
      const secrets = await read();
      const at = clock.now();
      const before = withoutExpired(secrets, at);
      const decided = decide(before, at);
      if (!decided.ok) return decided;
      const trail = await buildNextTrail(before, decided.value, { at, by });
      lease.assertHeld();
      const next = trail === undefined ? decided.value : { ...decided.value, trail };
      await store.setSecret(KEY, toStoredSecrets(next));
      loadCached = async () => next;
      if (trail !== before.trail) await writeAuditEntries([...(before.trail?.last ?? []), ...(trail?.last ?? [])]);
      return { ...decided, value: next };
    });
  }

  /**
   * The trail is a copy of the latest audit entries, stored inside the secret so that a failed write to the audit log
   * can be repeated. Returns the same trail if this change has nothing to audit.
   */
  async function buildNextTrail(
    before: SlackSecrets,
    after: SlackSecrets,
    { at, by }: { at: Instant; by: AccountId | undefined },
  ): Promise<SlackSecrets['trail']> {
    // Import lazily: every request from Slack loads this file, and few requests change anything.
    const { changesBetween } = await import('./trail');
    const changes = changesBetween(before, after);
    if (changes.length === 0) return before.trail;
    const sequence = before.trail?.sequence ?? 0;
    const last = changes.map((event, index) => ({
      record: RECORD,
      sequence: sequence + index + 1,
      at,
      actor: by ?? 'system',
      list: 'settings' as const,
      correlation,
      event,
    }));
    return { sequence: sequence + changes.length, last };
  }

  /** A secret and an audit entry cannot be written atomically. If an entry fails here, the next change retries it. */
  async function writeAuditEntries(entries: readonly AuditEntry[]): Promise<void> {
    try {
      await store.commit(entries.slice(-WRITES_PER_COMMIT).map(toAuditWrite));
    } catch (error) {
      log.warn('slack-change-not-recorded', describeError(error));
    }
  }

  return {
    all,
    reload,
    loadDefault,
    findByTeam,
    change,
    key: KEY,
    /** Runs `work` while blocking all changes. `work` must not call `change`. */
    exclusively: (work: () => Promise<void>): Promise<void> => withLease(LEASE, work),
  };
}

export type Connections = ReturnType<typeof createConnections>;

/** Drops expired signing secrets. An unconfirmed installation stays until it is revoked in Slack. */
const withoutExpired = (secrets: SlackSecrets, at: Instant): SlackSecrets => ({
  ...secrets,
  signingSecrets: secrets.signingSecrets.filter(({ validUntil }) => validUntil === undefined || at < validUntil),
});

/** Creates a function that returns a workspace's client, or throws if the workspace is not connected. */
export function createClientLoader<Client>({
  connections,
  clientOf,
}: {
  connections: Pick<Connections, 'findByTeam'>;
  clientOf: (connection: Connection) => Client;
}) {
  return async function loadClient(team: SlackTeamId): Promise<Client> {
    const connection = await connections.findByTeam(team);
    if (connection === undefined || !isUsable(connection)) throw new PermanentError('not-connected');
    return clientOf(connection);
  };
}
