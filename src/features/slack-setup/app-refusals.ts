import { type RefusedAnswer, refused } from '../../base/shared/answer';
import { TransientError } from '../../base/shared/errors';
import { codeOfRefusal } from './refusals';

export const APP_EXISTS = refused('This site already has a Slack app. Update that one instead.');
export const JUST_REQUESTED = refused(
  'Baton has just asked Slack to create the app. Wait a minute before you try again.',
);
export const UNCONFIRMED = refused('Baton didn’t get the new app’s credentials. Look at your apps in Slack first.');
export const APP_UNKNOWN = refused('Connect a workspace first, so that Baton knows which Slack app to update.');

const REFRESH_TOKEN = 'This is the refresh token. Copy the access token beside it, which starts with xoxe.xoxp-.';
const OTHER_TOKEN = 'This isn’t a configuration token. Copy the access token that starts with xoxe.xoxp-.';

/** Tells other tokens by their prefix, so that they are never sent to Slack. */
export function refuseOtherToken(token: string): RefusedAnswer | undefined {
  if (token.startsWith('xoxe.xoxp-')) return undefined;
  return refused(token.startsWith('xoxe-') ? REFRESH_TOKEN : OTHER_TOKEN, 'token');
}

const NOT_RESPONDING = refused('Slack isn’t responding. Try again in a minute.');
const RATE_LIMITED = refused('Slack allows this only about once a minute. Wait a minute, then try again.');

const BY_CODE: Readonly<Record<string, RefusedAnswer>> = {
  token_expired: refused('This token has expired. Tokens last 12 hours, so generate a new one in Slack.', 'token'),
  token_revoked: refused('This token was revoked. Generate a new one in Slack.', 'token'),
  invalid_auth: refused('Slack doesn’t know this token. Copy the whole access token again.', 'token'),
  not_allowed_token_type: refused(OTHER_TOKEN, 'token'),
  enterprise_is_restricted: refused('Generate the token for one workspace, not for the whole organization.', 'token'),
  no_permission: refused(
    'This token’s owner may not manage the app. Ask a Slack admin, or a collaborator of the app, for a token.',
    'token',
  ),
  app_not_found: refused(
    'Slack can’t find the app. Use a token for the workspace in which it was created. If it was deleted, set up a new one by hand.',
  ),
  failed_creating_app: refused('Slack couldn’t create the app. Try again in a minute, or set it up by hand.'),
  invalid_manifest: refused(
    'Slack doesn’t accept the app’s manifest. Try another name or command, or set the app up by hand, where Slack shows the reason.',
  ),
};

/** Explains why a call with a configuration token failed. Rethrows any other error. */
export function toAppRefusal(error: unknown): RefusedAnswer {
  if (error instanceof TransientError) return error.retryAfterMs === undefined ? NOT_RESPONDING : RATE_LIMITED;
  const code = codeOfRefusal(error);
  return BY_CODE[code] ?? refused(`Slack refused (${code}). Ask a Slack admin, or set the app up by hand.`);
}
