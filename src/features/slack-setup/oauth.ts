import type { Clock, Ids, Log, Store, Wait } from '../../base/ports';
import { retryWhileBusy } from '../../base/runtime/lease';
import { describeRefusal } from '../../base/runtime/tracing';
import type { AccountId, SlackTeamId } from '../../base/shared/brand';
import {
  ConflictError,
  describeError,
  PermanentError,
  TransientError,
  UnknownOutcomeError,
} from '../../base/shared/errors';
import type { PageAnswer } from '../../base/shared/html-page';
import { err, ok, type Result } from '../../base/shared/result';
import type { SlackClient } from '../../clients/slack/client';
import type { AuthorizationCode, Installation } from '../../clients/slack/oauth-access';
import { connectWorkspace } from '../../messaging/workspaces/changes';
import type { Connection, Connections } from '../../messaging/workspaces/connections';
import { type InstallationDetails, MAX_CONNECTIONS } from '../../messaging/workspaces/model';
import { scopeNames } from './app-manifest';
import type { CheckInstaller } from './installer';
import { createAttempts, type OAuthAttempt } from './oauth-attempts';
import { type InstallFailure, type InstallRefusal, PAGES, refusalText, toPage } from './oauth-pages';

export type OAuthDeps = {
  store: Store;
  clock: Clock;
  wait: Wait;
  ids: Ids;
  log: Log;
  connections: Pick<Connections, 'all' | 'change' | 'exclusively'>;
  /** Slack's consent page. */
  authorizeUrl: string;
  redirectUrl: () => Promise<string>;
  exchange: (code: AuthorizationCode) => Promise<Installation>;
  clientOf: (token: string) => Pick<SlackClient, 'whoAmI' | 'revoke'>;
  checkInstaller: CheckInstaller;
  /** Called after a workspace was stored; it must not throw. */
  connected: (team: SlackTeamId) => Promise<void>;
};

type CallbackRequest = {
  readonly method: string;
  readonly query: Readonly<Record<string, readonly string[] | undefined>>;
};

type BeginRefusal = 'not-configured' | 'too-many' | 'not-connected';
type ClaimRefusal = 'attempt-over' | 'not-ready' | 'too-many';
type StartedAttempt = {
  readonly url: string;
  readonly attempt: string;
  readonly token: string;
  readonly expiresAt: number;
};

/**
 * Connects a workspace with OAuth v2, in three steps:
 * 1. `begin` stores an attempt, and returns the URL of Slack's consent page.
 * 2. `callback` exchanges Slack's code for a token. It can't tell which Jira user is calling, so it only parks the
 *    installation: the token is stored, but the workspace isn't connected.
 * 3. `claim` connects it, when called by the admin who began the attempt, from the same browser.
 *
 * https://docs.slack.dev/authentication/installing-with-oauth
 */
export function createOAuth(deps: OAuthDeps) {
  const { clock, log, wait, connections, authorizeUrl, redirectUrl, exchange, clientOf, connected } = deps;
  const attempts = createAttempts(deps);

  async function begin(account: AccountId, team?: SlackTeamId): Promise<Result<StartedAttempt, BeginRefusal>> {
    const { client, connections: workspaces } = await connections.all();
    if (client === undefined) return err('not-configured');
    if (team !== undefined && !workspaces.some((connection) => connection.team === team)) return err('not-connected');
    if (team === undefined && workspaces.length >= MAX_CONNECTIONS) return err('too-many');

    const { attempt, state, token } = await attempts.begin(account, team);
    const url = new URL(authorizeUrl);
    const query = { client_id: client.id, scope: scopeNames().join(','), redirect_uri: await redirectUrl(), state };
    for (const [name, value] of Object.entries(query)) url.searchParams.set(name, value);
    if (team !== undefined) url.searchParams.set('team', team);
    return ok({ url: url.href, attempt: attempt.id, token, expiresAt: attempt.expiresAt });
  }

  async function callback({ method, query }: CallbackRequest): Promise<PageAnswer> {
    // Link scanners send HEAD, which must not use up the state.
    if (method === 'HEAD') return { ...toPage(200, PAGES.ready), body: '' };
    if (method !== 'GET') return toPage(405, PAGES.method);
    try {
      return await handleRedirect(query);
    } catch (error) {
      if (error instanceof ConflictError) return toPage(503, PAGES.busy);
      log.error('slack-callback-failed', describeError(error));
      return toPage(500, PAGES.failed);
    }
  }

  async function handleRedirect(query: CallbackRequest['query']): Promise<PageAnswer> {
    const state = onlyValue(query.state);
    if (state === undefined || state === '') return toPage(400, PAGES['no-state']);
    const attempt = await redeemState(state);
    if (attempt === 'unknown' || attempt === 'used') {
      log.warn('request-refused', describeRefusal('slack-oauth', `state-${attempt}`, state));
      return toPage(400, PAGES[attempt]);
    }

    const installed = await install(attempt, query);
    if (installed.ok) return toPage(200, PAGES.ready);
    const [title, ...sentences] = refusalText(installed.error);
    await attempts.put({ ...attempt, progress: { type: 'refused', title, text: sentences.join(' ') } });
    log.warn('slack-not-connected', { ...installed.error });
    return toPage(installed.error.reason === 'access-denied' ? 200 : 400, [title, ...sentences]);
  }

  /** Marks the OAuth state as used while holding the connections lease, so that two callbacks can't both use it. */
  async function redeemState(state: string): Promise<OAuthAttempt | 'unknown' | 'used'> {
    let redeemed: OAuthAttempt | 'unknown' | 'used' = 'unknown';
    await retryWhileBusy(wait, () =>
      connections.exclusively(async () => {
        const found = await attempts.loadByState(state);
        if (found === undefined) return;
        redeemed = found.progress.type === 'begun' ? { ...found, progress: { type: 'called-back' } } : 'used';
        if (redeemed !== 'used') await attempts.put(redeemed);
      }),
    );
    return redeemed;
  }

  async function install(
    attempt: OAuthAttempt,
    query: CallbackRequest['query'],
  ): Promise<Result<true, InstallFailure>> {
    const refusal = onlyValue(query.error);
    if (refusal === 'access_denied') return err({ reason: 'access-denied' });
    const code = onlyValue(query.code);
    if (code === undefined || code === '') return err({ reason: 'slack-refused', code: safeErrorCode(refusal) });

    const { client } = await connections.all();
    if (client === undefined) return err({ reason: 'not-configured' });
    const { id: clientId, secret: clientSecret } = client;
    const redirectUri = await redirectUrl();
    const exchanged = await tryInstallCall(() => exchange({ clientId, clientSecret, code, redirectUri }));
    return exchanged.ok ? parkOrRevoke(attempt, exchanged.value, clientId) : exchanged;
  }

  async function parkOrRevoke(
    attempt: OAuthAttempt,
    installation: Installation,
    clientId: string,
  ): Promise<Result<true, InstallFailure>> {
    const installed = await verifyInstallation(attempt, installation, clientId);
    const parked = installed.ok ? await park(attempt, installed.value) : installed;
    const { connections: workspaces } = await connections.all();
    // Slack may have returned the token of a working connection, which must not be revoked.
    const isConnected = workspaces.some(({ team }) => team === installation.team?.id);
    if (!parked.ok && !isConnected) await revoke(installation.botToken);
    return parked;
  }

  async function verifyInstallation(
    { team: expected, account }: OAuthAttempt,
    installation: Installation,
    clientId: string,
  ): Promise<Result<InstallationDetails, InstallFailure>> {
    const reason = refusalOf(installation, expected, (await connections.all()).connections);
    if (reason !== undefined) return err({ reason });
    const { botToken, botUser, scopes, team, enterprise, installedBy: authorizedBy } = installation;
    const identity = await tryInstallCall(() => clientOf(botToken).whoAmI());
    if (!identity.ok) return identity;
    const details = { botToken, scopes, enterprise: enterprise?.id, authorizedBy, clientId };
    const installed = toInstalled(identity.value, { ...details, installedAt: clock.now(), installedBy: account });
    if (!installed.ok) return err({ reason: installed.error });
    const matchesExchange = installed.value.team === team?.id && installed.value.botUser === botUser;
    return matchesExchange ? installed : err({ reason: 'slack-refused' });
  }

  /** Keeps the installation until the administrator confirms it. */
  async function park(attempt: OAuthAttempt, installed: InstallationDetails): Promise<Result<true, InstallFailure>> {
    const parked = { attempt: attempt.id, until: attempt.expiresAt, installed };
    try {
      await retryWhileBusy(wait, () =>
        connections.change((secrets) => ok({ ...secrets, parked: [...secrets.parked, parked] })),
      );
    } catch (error) {
      log.error('slack-installation-not-parked', describeError(error));
      return err({ reason: error instanceof ConflictError ? 'busy' : 'not-kept' });
    }
    const again = (await connections.all()).connections.some(({ team }) => team === installed.team);
    const unverified = await deps.checkInstaller(installed, attempt.account);
    await attempts.put({ ...attempt, progress: { type: 'ready', teamName: installed.teamName, again, unverified } });
    return ok(true);
  }

  /** Connects the parked installation. Repeating the call returns the same result. */
  async function claim(id: string, account: AccountId, token: string): Promise<Result<true, ClaimRefusal>> {
    const attempt = await attempts.loadOwn(id, account, token);
    if (attempt === undefined) return err('attempt-over');
    if (attempt.progress.type === 'connected') return ok(true);
    if (attempt.progress.type !== 'ready') return err('not-ready');

    let team: SlackTeamId | undefined;
    const changed = await connections.change<ClaimRefusal>((secrets) => {
      const parked = secrets.parked.find((entry) => entry.attempt === id);
      if (parked === undefined) return err('attempt-over');
      team = parked.installed.team;
      const joined = connectWorkspace(secrets, parked.installed);
      if (!joined.ok) return err('too-many');
      return ok({ ...joined.value, parked: secrets.parked.filter((entry) => entry !== parked) });
    }, account);
    if (!changed.ok) return changed;
    await attempts.put({ ...attempt, progress: { type: 'connected', teamName: attempt.progress.teamName } });
    if (team !== undefined) await connected(team);
    return ok(true);
  }

  /** Returns true if the token is no longer usable: it was revoked, or Slack refuses it permanently. */
  async function revoke(token: string): Promise<boolean> {
    try {
      await clientOf(token).revoke();
      return true;
    } catch (error) {
      log.warn('slack-token-not-revoked', describeError(error));
      return error instanceof PermanentError;
    }
  }

  /**
   * Revokes installations that weren't confirmed in time, and then deletes them. A token stays valid if a connected or
   * parked workspace uses it too.
   */
  async function revokeExpired(): Promise<void> {
    const at = clock.now();
    const { connections: workspaces, parked } = await connections.all();
    const claimable = parked.filter(({ until }) => at < until);
    const expired = parked.filter(({ until }) => at >= until);
    const inUse = [...workspaces, ...claimable.map(({ installed }) => installed)];
    const finishedAttempts: string[] = [];
    for (const { attempt, installed } of expired) {
      const isInUse = inUse.some(({ team }) => team === installed.team);
      if (isInUse || (await revoke(installed.botToken))) finishedAttempts.push(attempt);
    }
    if (finishedAttempts.length > 0) await forgetParked(finishedAttempts);
  }

  async function forgetParked(finishedAttempts: readonly string[]): Promise<void> {
    try {
      await connections.change((secrets) =>
        ok({ ...secrets, parked: secrets.parked.filter(({ attempt }) => !finishedAttempts.includes(attempt)) }),
      );
    } catch (error) {
      // Ignore a conflict: the next run deletes the expired installations.
      if (!(error instanceof ConflictError)) throw error;
    }
  }

  return { begin, callback, loadAttempt: attempts.loadOwn, claim, revokeExpired };
}

export type OAuth = ReturnType<typeof createOAuth>;

/**
 * Decides whether to refuse an installation. Uses only the result of the code exchange, so a refused installation's
 * token is never tried.
 */
function refusalOf(
  { team, orgWide, rotating }: Installation,
  expected: SlackTeamId | undefined,
  connections: readonly Connection[],
): InstallRefusal | undefined {
  if (orgWide || team === undefined) return 'org-wide';
  if (rotating) return 'token-rotation';
  if (expected !== undefined && team.id !== expected) return 'other-workspace';
  const isKnown = connections.some((connection) => connection.team === team.id);
  return isKnown || connections.length < MAX_CONNECTIONS ? undefined : 'too-many';
}

/** Describes the workspace that a token belongs to, whether the token came from the consent page or was pasted. */
export function toInstalled(
  { orgWide, team, teamName, botUser, botId, enterprise, scopes }: Awaited<ReturnType<SlackClient['whoAmI']>>,
  details: Omit<InstallationDetails, 'team' | 'teamName' | 'botUser' | 'botId'>,
): Result<InstallationDetails, 'org-wide'> {
  if (orgWide) return err('org-wide');
  return ok({
    ...details,
    enterprise: enterprise ?? details.enterprise,
    scopes: scopes.length > 0 ? scopes : details.scopes,
    team,
    teamName,
    botUser,
    botId,
  });
}

const onlyValue = (values: readonly string[] = []): string | undefined => (values.length === 1 ? values[0] : undefined);

/** Anyone can craft the callback URL, so only text that looks like a Slack error code is shown. */
const safeErrorCode = (code = ''): string | undefined => (/^\w{1,80}$/.test(code) ? code : undefined);

const REASONS: Readonly<Record<string, InstallRefusal>> = {
  bad_client_secret: 'client-refused',
  invalid_client_id: 'client-refused',
  invalid_code: 'code-refused',
  code_already_used: 'code-refused',
  code_expired: 'code-refused',
};

async function tryInstallCall<T>(call: () => Promise<T>): Promise<Result<T, InstallFailure>> {
  try {
    return ok(await call());
  } catch (error) {
    if (error instanceof PermanentError)
      return err({ reason: REASONS[error.code] ?? 'slack-refused', code: error.code });
    if (error instanceof TransientError || error instanceof UnknownOutcomeError) return err({ reason: 'unanswered' });
    throw error;
  }
}
