import { APP_NAME } from '../../base/app-names';

export const RECONNECT = 'Select “Authorize again” in Baton’s settings, under Slack and email.';
/** Slack answers `invalid_auth` for a valid token too, if it is used from an address that the app doesn't list. */
export const REMOVE_IP_LIMIT = 'Remove any IP address limit under OAuth & Permissions in the Slack app';
const INVITE = `Invite ${APP_NAME} with /invite in the channel, or choose another channel.`;
const OTHER_CHANNEL = 'Choose another channel, or ask a Slack admin to let apps post in this one.';
const SLACK_ADMIN = 'Ask a Slack admin to allow Baton to do this.';
const CREDENTIALS = 'Copy the client ID and the client secret from the Slack app into Baton’s settings again.';
const START_AGAIN = 'Start connecting again: Slack’s confirmation was used already, or is older than ten minutes.';
const MANIFEST = 'Update the Slack app with the app manifest from Baton’s settings';
export const CONTENT =
  'Slack doesn’t accept the message’s content. If you reworded it, reset it under Message templates. Otherwise, contact Baton’s support.';
export const RELINK =
  'Slack has no direct message with this person. Check that their Slack user is active, and check their link in Baton’s settings, under People.';
const ALLOW_DIRECT = 'Ask a Slack admin to let Baton send direct messages to this person.';

/**
 * Instructions for fixing errors, by error code. Covers connection errors, channel errors and errors that need an
 * administrator.
 */
const REMEDIES: Readonly<Record<string, string>> = {
  token_revoked: RECONNECT,
  account_inactive: RECONNECT,
  invalid_auth: `${REMOVE_IP_LIMIT}, then select “Authorize again” in Baton’s settings, under Slack and email.`,
  not_authed: RECONNECT,
  invalid_token: RECONNECT,
  bad_token: RECONNECT,
  authorization_not_found: RECONNECT,
  token_expired: 'Token rotation can’t be turned off, so create a new Slack app without it and connect that.',
  not_allowed_token_type: 'Connect the workspace through Slack’s consent page, which gives Baton a bot token.',
  two_factor_setup_required: 'Set up two-factor authentication in Slack, then authorize Baton again.',
  enterprise_is_restricted: 'Install the Slack app in one workspace instead of the whole organization.',
  team_not_found: 'Check that the workspace still exists in Slack, and remove its connection if it does not.',

  missing_scope: `${MANIFEST}, then select “Authorize again” to grant the new scopes.`,
  no_permission: INVITE,
  accesslimited: 'Ask a Slack admin to add Atlassian’s outgoing addresses to the list of allowed networks.',
  access_denied: SLACK_ADMIN,
  app_access_restricted: `Ask a Slack admin to lift the limit on who may use the ${APP_NAME} app.`,
  ekm_access_denied: 'Ask a Slack admin to lift the suspension of these messages.',
  user_email_unverified: 'Confirm your email address in Slack, then authorize Baton again.',

  channel_not_found: `If the channel is private, invite ${APP_NAME} there with /invite; if it was deleted, choose another channel.`,
  not_in_channel: INVITE,
  is_archived: 'Restore the channel in Slack, or choose another channel.',
  is_inactive: 'Restore the channel in Slack, or choose another channel.',
  channel_is_limited_access: OTHER_CHANNEL,
  too_many_members: 'Choose another channel: this one is full.',
  method_not_supported_for_channel_type: `Invite ${APP_NAME} with /invite: an app cannot join a private channel by itself.`,
  restricted_action: OTHER_CHANNEL,
  restricted_action_read_only_channel: OTHER_CHANNEL,
  restricted_action_thread_only_channel: OTHER_CHANNEL,
  restricted_action_non_threadable_channel: 'Choose a channel that allows threads.',
  restricted_action_thread_locked: 'Ask a Slack admin to unlock the thread.',
  messages_tab_disabled: `${MANIFEST}, which turns on the Messages tab of its App Home.`,
  not_enabled: `${MANIFEST}, which turns on the Home tab of its App Home.`,

  cannot_dm_bot: RELINK,
  'direct:user_disabled': RELINK,
  'direct:user_not_found': RELINK,
  'direct:user_not_visible': RELINK,
  'direct:invalid_user_combination': RELINK,
  'direct:channel_not_found': RELINK,
  'direct:not_in_channel': RELINK,
  'direct:is_archived': RELINK,
  'direct:is_inactive': RELINK,
  'direct:too_many_members': RELINK,
  'direct:method_not_supported_for_channel_type': RELINK,
  'direct:no_permission': ALLOW_DIRECT,
  'direct:restricted_action': ALLOW_DIRECT,
  'direct:restricted_action_read_only_channel': ALLOW_DIRECT,
  'direct:restricted_action_thread_only_channel': ALLOW_DIRECT,
  'direct:restricted_action_non_threadable_channel': ALLOW_DIRECT,
  'direct:channel_is_limited_access': ALLOW_DIRECT,
  'direct:app_access_restricted': `Ask a Slack admin to let this person use the ${APP_NAME} app.`,

  invalid_blocks: CONTENT,
  invalid_blocks_format: CONTENT,
  msg_too_long: CONTENT,
  msg_blocks_too_long: CONTENT,

  bad_client_secret: CREDENTIALS,
  invalid_client_id: CREDENTIALS,
  invalid_client: CREDENTIALS,
  client_id_token_mismatch: CREDENTIALS,
  bad_redirect_uri: `${MANIFEST}, which holds the right redirect URL.`,
  invalid_code: START_AGAIN,
  invalid_grant: START_AGAIN,
  cannot_install_an_org_installed_app: 'Remove the Slack app from the organization, then install it in one workspace.',
  cannot_find_service: SLACK_ADMIN,
  plan_upgrade_required: 'Ask a Slack admin whether the plan of this workspace includes this.',
  preview_feature_not_available: 'Ask Slack’s support whether this workspace may install apps.',
};

export const remedyFor = (code: string): string | undefined =>
  Object.hasOwn(REMEDIES, code) ? REMEDIES[code] : undefined;

/** The code to look up for a direct message. Slack refuses one with the codes of a channel, whose remedies don't fit. */
export const asDirect = (code: string): string => (Object.hasOwn(REMEDIES, `direct:${code}`) ? `direct:${code}` : code);

/** The code to look up for a message. One without a `recipient` went to a channel. */
export const asSentTo = (recipient: string | undefined, code: string): string =>
  recipient === undefined ? code : asDirect(code);
