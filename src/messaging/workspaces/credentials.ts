import type { Instant } from '../../base/shared/brand';
import { err, ok, type Result } from '../../base/shared/result';
import { type ChangeRefusal, connectWorkspace } from './changes';
import type { Connection, InstallationDetails, SlackSecrets } from './model';

/** How long a replaced signing secret stays valid. Slack likewise accepts a replaced client secret for a day. */
export const OVERLAP_MS = 24 * 3_600_000;

/** The placeholder client ID for a workspace that was connected with a pasted token. */
const UNNAMED = 'unnamed';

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
  const present = client?.id === input.clientId ? client : undefined;
  const secret = input.clientSecret ?? present?.secret;
  const signingSecret = input.signingSecret ?? (present && secrets.signingSecrets.at(-1)?.secret);
  if (secret === undefined) return err('client-secret-missing');
  if (signingSecret === undefined) return err('signing-secret-missing');

  const former = client?.id ?? (isNewest(secrets, signingSecret) ? input.clientId : UNNAMED);
  const appId = input.appId ?? present?.appId;
  const next = {
    ...secrets,
    client: present?.secret === secret ? present : { id: input.clientId, secret, changedAt: at, appId },
    unfinishedApp: undefined,
    connections: secrets.connections.map((each) => ({ ...each, clientId: each.clientId ?? former })),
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
  const isAlone = client === undefined && connections.every(({ team }) => team === installed.team);
  if (signingSecrets.length > 0 && !isAlone && !isNewest(secrets, signingSecret)) return err('other-signing-secret');
  const signed = replaceSigningSecret(secrets, signingSecret, installed.installedAt);
  return connectWorkspace(signed, { ...installed, clientId: client?.id });
}

/** Whether a workspace was connected with a different Slack app than the current one. */
export const isOfFormerApp = ({ clientId }: Connection, { client }: Pick<SlackSecrets, 'client'>): boolean =>
  client !== undefined && clientId !== undefined && clientId !== client.id;

/** The old secret stays valid for a day, so that no request is lost during the switch. */
export function replaceSigningSecret(secrets: SlackSecrets, secret: string, at: Instant): SlackSecrets {
  const present = secrets.signingSecrets.at(-1);
  if (present?.secret === secret) return secrets;
  const former = present === undefined ? [] : [{ ...present, validUntil: at + OVERLAP_MS }];
  return { ...secrets, signingSecrets: [...former, { secret, since: at }] };
}

export const endOverlap = (secrets: SlackSecrets): SlackSecrets => ({
  ...secrets,
  signingSecrets: secrets.signingSecrets.slice(-1),
});

const isNewest = ({ signingSecrets }: SlackSecrets, secret: string): boolean =>
  signingSecrets.at(-1)?.secret === secret;

export const hasApp = ({ client, connections }: SlackSecrets): boolean =>
  client !== undefined || connections.length > 0;
