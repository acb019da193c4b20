import type { Instant } from '../../base/shared/brand';
import { err, ok, type Result } from '../../base/shared/result';
import { type ChangeRefusal, connectWorkspace } from './changes';
import type { Connection, InstallationDetails, SlackSecrets } from './model';

/** How long a replaced signing secret stays valid. Slack likewise accepts a replaced client secret for a day. */
export const OVERLAP_MS = 24 * 3_600_000;

/** The client ID for a workspace whose pasted token belongs to another app, whose real ID was never entered. */
const UNKNOWN_CLIENT_ID = 'unnamed';

type AppInput = {
  clientId: string;
  clientSecret: string | undefined;
  signingSecret: string | undefined;
  appId?: string;
};

/**
 * Secrets that are undefined keep their stored value. A different client ID means a different app, which needs its own
 * secrets. Workspaces that are already connected still belong to the former app.
 */
export function applyAppCredentials(
  secrets: SlackSecrets,
  input: AppInput,
  at: Instant,
): Result<SlackSecrets, 'client-secret-missing' | 'signing-secret-missing'> {
  const { client } = secrets;
  const sameClient = client?.id === input.clientId ? client : undefined;
  const secret = input.clientSecret ?? sameClient?.secret;
  const signingSecret = input.signingSecret ?? (sameClient && secrets.signingSecrets.at(-1)?.secret);
  if (secret === undefined) return err('client-secret-missing');
  if (signingSecret === undefined) return err('signing-secret-missing');

  // Workspaces connected with a pasted token may have no client ID yet, and get the stored one. If none is stored, the
  // signing secret tells whether they belong to the app that is being entered.
  const fallbackClientId =
    client?.id ?? (isCurrentSigningSecret(secrets, signingSecret) ? input.clientId : UNKNOWN_CLIENT_ID);
  const appId = input.appId ?? sameClient?.appId;
  const next = {
    ...secrets,
    client: sameClient?.secret === secret ? sameClient : { id: input.clientId, secret, changedAt: at, appId },
    unfinishedApp: undefined,
    connections: secrets.connections.map((connection) => ({
      ...connection,
      clientId: connection.clientId ?? fallbackClientId,
    })),
  };
  return ok(replaceSigningSecret(next, signingSecret, at));
}

/**
 * Connects a workspace with a pasted token. All workspaces share one app, so a different signing secret would break the
 * other workspaces a day later. The secret has to be replaced in a separate step first.
 */
export function connectByToken(
  secrets: SlackSecrets,
  installed: Omit<InstallationDetails, 'clientId'>,
  signingSecret: string,
): Result<SlackSecrets, ChangeRefusal | 'other-signing-secret'> {
  const { client, connections, signingSecrets } = secrets;
  const isSecretShared = client !== undefined || connections.some(({ team }) => team !== installed.team);
  const changesSecret = signingSecrets.length > 0 && !isCurrentSigningSecret(secrets, signingSecret);
  if (changesSecret && isSecretShared) return err('other-signing-secret');
  const signed = replaceSigningSecret(secrets, signingSecret, installed.installedAt);
  return connectWorkspace(signed, { ...installed, clientId: client?.id });
}

/** Whether a workspace was connected with a different Slack app than the current one. */
export const isOfFormerApp = ({ clientId }: Connection, { client }: Pick<SlackSecrets, 'client'>): boolean =>
  client !== undefined && clientId !== undefined && clientId !== client.id;

/** The old secret stays valid for a day, so that no request is lost during the switch. */
export function replaceSigningSecret(secrets: SlackSecrets, secret: string, at: Instant): SlackSecrets {
  const current = secrets.signingSecrets.at(-1);
  if (current?.secret === secret) return secrets;
  const former = current === undefined ? [] : [{ ...current, validUntil: at + OVERLAP_MS }];
  return { ...secrets, signingSecrets: [...former, { secret, since: at }] };
}

export const endOverlap = (secrets: SlackSecrets): SlackSecrets => ({
  ...secrets,
  signingSecrets: secrets.signingSecrets.slice(-1),
});

const isCurrentSigningSecret = ({ signingSecrets }: SlackSecrets, secret: string): boolean =>
  signingSecrets.at(-1)?.secret === secret;

export const hasApp = ({ client, connections }: SlackSecrets): boolean =>
  client !== undefined || connections.length > 0;
