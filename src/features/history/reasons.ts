import { APP_NAME } from '../../base/app-names';
import { entryOf } from '../../base/shared/parse';
import { CONTENT, RECONNECT, RELINK, remedyFor } from '../../clients/slack/remedies';
import { isSlackCode } from '../../messaging/core/explanation';
import { createReasonText } from '../../messaging/delivery/failures/words';
import { webhookReason } from '../webhooks/words';
import type { ReasonTexts } from './view';

/** Explains the reason code of any notification. */
export const REASONS: ReasonTexts = {
  reason: createReasonText((code) => webhookReason(code) ?? remedyFor(code) ?? unknownSlackRefusal(code)),
};

const NOT_CONNECTED = 'Slack wasn’t connected at the time.';
const ARCHIVED = 'The channel was archived at the time.';
const IN_SETTINGS = 'in Baton’s settings, under Slack and email';

const AT_THE_TIME: Readonly<Record<string, string>> = {
  'not-connected': NOT_CONNECTED,
  'workspace-not-connected': 'The workspace that the definition names wasn’t connected at the time.',
  is_archived: ARCHIVED,
  is_inactive: ARCHIVED,
  not_in_channel: `Baton wasn’t in the channel at the time. If that is still so, invite ${APP_NAME} there with /invite.`,
  channel_not_found: `Baton couldn’t find the channel at the time. It was deleted, or private without ${APP_NAME} in it.`,
  'channel-not-confirmed':
    'No admin had confirmed that the channel’s members may read titles. That is done under Site settings, in Switches.',
  'no-channel': `No channel was chosen at the time. The default channel is ${IN_SETTINGS}.`,
  'no-mail-api': `Outside Slack, people without an account need an email service, and the site had none at the time. It is set up ${IN_SETTINGS}.`,
  'needs-mail-api': `Jira sends email only about a work item, and the site had no email service at the time. It is set up ${IN_SETTINGS}.`,
  'mail-key-refused': `The email service didn’t accept its key at the time. If it still doesn’t, check the key and its limits there, or enter a new one ${IN_SETTINGS}.`,
};

/** For records of past messages, which are still read after the repair. Until then, Health says what to do. */
export const PAST_REASONS: ReasonTexts = {
  reason: (code) => entryOf(AT_THE_TIME, code) ?? pastSlackRefusal(code) ?? REASONS.reason(code),
};

function pastSlackRefusal(code: string): string | undefined {
  const remedy = remedyFor(code);
  if (remedy === RECONNECT) return NOT_CONNECTED;
  // These remedies begin with their cause.
  if (remedy === undefined || remedy === CONTENT || remedy === RELINK) return remedy;
  return `Slack refused the message at the time. If it still does: ${remedy}`;
}

/** Slack adds codes without notice. The code stays in the text, because Slack's support needs it. */
function unknownSlackRefusal(code: string): string | undefined {
  if (!isSlackCode(code)) return undefined;
  return `Slack refused the message for a reason that Baton doesn’t know (${code}). If it happens again, ask a Slack admin.`;
}
