import type { Clock, Log } from '../../base/ports';
import type { AccountId, Instant, SlackTeamId } from '../../base/shared/brand';
import { DAY_MS } from '../../base/shared/durations';
import { describeError, PermanentError } from '../../base/shared/errors';
import { err, ok } from '../../base/shared/result';
import type { SlackClient } from '../../clients/slack/client';
import { classOf, needsConfirmation } from '../../clients/slack/core/codes';
import { changeWorkspace, markWorkspace, noteWorkingToken } from './changes';
import type { Connection, Connections } from './connections';
import type { ConnectionEvent } from './events';
import { type ConnectionState, isUsable, type SlackSecrets } from './model';

/** An event in which Slack reports that a token was revoked or the app was uninstalled. */
type LossEvent = Extract<ConnectionEvent, { at: number }>;
type LostState = Exclude<ConnectionState, { status: 'healthy' }>;

type Deps = {
  clock: Clock;
  log: Log;
  connections: Pick<Connections, 'all' | 'findByTeam' | 'change'>;
  /** A client without `watch`, because this module handles Slack's refusals directly. */
  clientOf: (connection: Connection) => Pick<SlackClient, 'whoAmI'>;
  /** Has the people with open requests in this workspace asked again, once it is marked. */
  queueAskingAgain: (team: SlackTeamId) => Promise<void>;
  /** The administrators to alert about a lost connection. */
  findContactAccounts: () => Promise<readonly AccountId[]>;
  /** Returns a function that alerts a contact without using this connection, or undefined if they can't be reached. */
  prepareAlert: (contact: AccountId, connection: Connection) => Promise<(() => Promise<unknown>) | undefined>;
};

const SECOND_MS = 1_000;

/** Detects connections that no longer work. A broken one is marked, and not used until it has a token that works. */
export function createConnectionHealth(deps: Deps) {
  const { clock, log, connections, clientOf, queueAskingAgain, findContactAccounts, prepareAlert } = deps;

  /**
   * Handles an event from Slack, which may be late, repeated or out of order. Ignores events about earlier
   * installations.
   */
  async function handleLoss(event: LossEvent): Promise<void> {
    const connection = await connections.findByTeam(event.team);
    if (connection === undefined) return;
    if (event.type === 'tokens-revoked' && !event.bots.includes(connection.botUser)) return;
    if (!(await isCurrent(connection, event))) return log.info('slack-event-outlived', { team: event.team });

    const status = event.type === 'tokens-revoked' ? 'revoked' : 'uninstalled';
    await markLost(connection, { status, since: event.at });
  }

  /**
   * Whether the event is about the current installation. Event times are only accurate to a second, and uninstalling a
   * former app looks the same as uninstalling the current one. When in doubt, checks with Slack whether the token still
   * works.
   */
  async function isCurrent(connection: Connection, { type, at }: LossEvent): Promise<boolean> {
    const installedSecond = Math.floor(connection.installedAt / SECOND_MS) * SECOND_MS;
    if (at < installedSecond) return false;
    const isCertain = type === 'tokens-revoked' && at >= installedSecond + SECOND_MS;
    return isCertain || (await checkToken(connection)) !== undefined;
  }

  /** Slack may report a dead token by mistake, so uncertain codes are confirmed first. */
  async function checkRefusal(connection: Connection, code: string): Promise<void> {
    if (classOf(code) !== 'permanent-for-connection' || !isUsable(connection)) return;
    const confirmedCode = needsConfirmation(code) ? await checkToken(connection) : code;
    if (confirmedCode === undefined) return log.warn('slack-refusal-passed', { team: connection.team, code });
    await markLost(connection, { status: 'broken', code: confirmedCode, since: clock.now() });
  }

  /** Returns Slack's error code, or undefined if the token works. Throws if Slack does not respond. */
  async function checkToken(connection: Connection): Promise<string | undefined> {
    try {
      await clientOf(connection).whoAmI();
      return undefined;
    } catch (error) {
      if (!(error instanceof PermanentError)) throw error;
      return classOf(error.code) === 'permanent-for-connection' ? error.code : undefined;
    }
  }

  /** Checks a newly stored installation, because events that arrived before it was stored were ignored. */
  async function checkNew(team: SlackTeamId): Promise<void> {
    const connection = await connections.findByTeam(team);
    if (connection === undefined || !isUsable(connection)) return;
    try {
      const code = await checkToken(connection);
      if (code !== undefined) await markLost(connection, { status: 'broken', code, since: clock.now() });
      else if (connection.isUnchecked) await noteUnchecked(team, undefined);
    } catch (error) {
      log.warn('slack-connection-not-looked-at', { team, ...describeError(error) });
      await noteUnchecked(team, true);
    }
  }

  /** Must not throw, because the workspace is connected either way. */
  async function noteUnchecked(team: SlackTeamId, isUnchecked: true | undefined): Promise<void> {
    try {
      await connections.change((secrets) => changeWorkspace(secrets, team, { isUnchecked }));
    } catch (error) {
      log.warn('slack-connection-not-marked', { team, ...describeError(error) });
    }
  }

  async function checkUnchecked(): Promise<void> {
    for (const { team, isUnchecked } of (await connections.all()).connections) if (isUnchecked) await checkNew(team);
  }

  /** Checks the broken connections whose token may still be valid. Returns the workspaces that work again. */
  async function restoreWorking(): Promise<readonly SlackTeamId[]> {
    const restored: SlackTeamId[] = [];
    for (const connection of (await connections.all()).connections.filter(mayWorkAgain))
      if (await restoreIfWorking(connection)) restored.push(connection.team);
    return restored;
  }

  async function restoreIfWorking(connection: Connection): Promise<boolean> {
    const { team, botToken: token } = connection;
    try {
      const { scopes } = await clientOf(connection).whoAmI();
      const changed = await connections.change((secrets) => {
        // Slack may have reported meanwhile that the token is revoked.
        const isStillBroken = secrets.connections.some((each) => each.team === team && mayWorkAgain(each));
        return isStillBroken ? ok(noteWorkingToken(secrets, { team, token, scopes })) : err('changed');
      });
      return changed.ok;
    } catch (error) {
      if (!(error instanceof PermanentError))
        log.warn('slack-connection-not-looked-at', { team, ...describeError(error) });
      return false;
    }
  }

  async function markLost(connection: Connection, state: LostState): Promise<void> {
    const { team, botToken: token } = connection;
    if (isUsable(connection)) await queueAskingAgain(team);
    const changed = await connections.change((secrets) => ok(markWorkspace(secrets, { team, token, state })));
    const marked = changed.ok ? changed.value.connections.find((each) => each.team === team) : undefined;
    if (marked === undefined || isUsable(marked)) return;
    log.error('slack-connection-lost', { team, status: marked.state.status });
    await notifyContacts(marked);
  }

  /**
   * The alert is recorded before it is sent, because a day's delay is better than a duplicate. If no contact can be
   * reached, nothing is recorded.
   */
  async function notifyContacts(connection: Connection): Promise<void> {
    const { team } = connection;
    if (!isNotificationDue(connection, clock.now())) return;
    try {
      const prepared = await Promise.all(
        (await findContactAccounts()).map((contact) => prepareAlert(contact, connection)),
      );
      const notifications = prepared.filter((send) => send !== undefined);
      if (notifications.length === 0) return log.warn('slack-contacts-not-told', { team, error: 'no-way' });
      if ((await claimNotification(team)) === undefined) return;
      for (const notify of notifications) await notifySafely(team, notify);
    } catch (error) {
      log.warn('slack-contacts-not-told', { team, ...describeError(error) });
    }
  }

  /** A failure for one contact must not prevent the alerts to the others. */
  async function notifySafely(team: SlackTeamId, notify: () => Promise<unknown>): Promise<void> {
    try {
      await notify();
    } catch (error) {
      log.warn('slack-contacts-not-told', { team, ...describeError(error) });
    }
  }

  /** Records today's alert. Returns undefined if none is due any more, such as when another invocation came first. */
  async function claimNotification(team: SlackTeamId): Promise<Connection | undefined> {
    let due: Connection | undefined;
    await connections.change<never>((secrets: SlackSecrets, at: Instant) => {
      due = secrets.connections.find((connection) => connection.team === team && isNotificationDue(connection, at));
      if (due === undefined) return ok(secrets);
      const noted = changeWorkspace(secrets, team, { lastToldAt: at });
      return noted.ok ? noted : ok(secrets);
    });
    return due;
  }

  /** Runs daily and notifies the contacts of each connection that is still broken. */
  async function notifyAll(): Promise<void> {
    const { connections: workspaces } = await connections.all();
    for (const connection of workspaces) await notifyContacts(connection);
  }

  return { handleLoss, checkRefusal, checkNew, checkUnchecked, restoreWorking, notifyAll };
}

const mayWorkAgain = ({ state }: Connection): boolean => state.status === 'broken' && needsConfirmation(state.code);

const isNotificationDue = (connection: Connection, at: Instant): boolean =>
  !isUsable(connection) && (connection.lastToldAt === undefined || at - connection.lastToldAt >= DAY_MS);
