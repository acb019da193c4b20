import { type RefusedAnswer, refused } from '../../base/shared/answer';
import { ConflictError, PermanentError, TransientError, UnknownOutcomeError } from '../../base/shared/errors';
import { remedyFor } from '../../clients/slack/remedies';
import { MAX_CONNECTIONS } from '../../messaging/workspaces/model';
import { call } from '../call';

/** Like `call`, but returns a readable refusal when Slack refuses or can't be reached. */
export const slackCall: typeof call = (declaration) =>
  call({ ...declaration, run: (input, caller) => declaration.run(input, caller).catch(toRefused) });

export function codeOfRefusal(error: unknown): string {
  if (error instanceof PermanentError) return error.code;
  throw error;
}

export type ConnectRefusal = keyof typeof REFUSALS;
const REFUSALS = {
  'too-many': [`Baton can have ${MAX_CONNECTIONS} workspaces. Remove one first.`],
  'not-connected': ['This workspace is not connected any more. Reload the page.'],
  'name-taken': ['Another workspace has this name. Enter a different one.', 'name'],
  'not-configured': ['Enter the client ID and the client secret of your Slack app first.', 'clientId'],
  'attempt-over': [
    'This attempt has expired. Select “Connect a workspace” again. If a Slack admin has to approve the app, wait for that first.',
  ],
  'not-ready': ['Slack has not confirmed yet. Finish on Slack’s page first.'],
  'client-secret-missing': ['Enter the client secret that belongs to this client ID.', 'clientSecret'],
  'signing-secret-missing': ['Enter the signing secret that belongs to this client ID.', 'signingSecret'],
  'other-signing-secret': [
    'This is not the signing secret that Baton has. Changing it here would break the buttons in connected workspaces. Use the token of the same Slack app; if the app or its secret is new, enter that under Credentials first.',
    'signingSecret',
  ],
  'no-default-channel': ['Choose a default channel for the default workspace first, under Delivery.', 'delivery'],
  'channel-needed': [
    'People are asked in this channel by default. Choose another one, or have people asked in direct messages first, under Delivery mode.',
    'channel',
  ],
  'default-needs-channel': [
    'People are asked in a channel by default, and this workspace has none. Choose its default channel first.',
  ],
  'org-wide': [
    'This token belongs to a whole organization. Install the Slack app in one workspace, and enter that workspace’s token.',
    'botToken',
  ],
  busy: ['Another admin is changing the Slack settings. Try again in half a minute.'],
  'slack-busy': ['Baton can’t reach Slack, so nothing changed. Try again in a minute.'],
} as const satisfies Record<string, readonly [error: string, field?: string]>;

export function connectRefusal(refusal: ConnectRefusal): RefusedAnswer {
  const [error, field]: readonly string[] = REFUSALS[refusal];
  return refused(error ?? '', field);
}

function toRefused(error: unknown): RefusedAnswer {
  if (error instanceof ConflictError) return connectRefusal('busy');
  if (error instanceof TransientError || error instanceof UnknownOutcomeError) return connectRefusal('slack-busy');
  const code = codeOfRefusal(error);
  const remedy = remedyFor(code);
  return refused(`Slack refused (${code}).${remedy === undefined ? '' : ` ${remedy}`}`);
}
