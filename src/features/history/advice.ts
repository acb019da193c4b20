import { APP_NAME } from '../../base/app-names';
import { asSentTo } from '../../clients/slack/remedies';
import type { DeliveryRoute } from '../../messaging/core/mechanism';
import type { Notification, Reason } from '../../messaging/core/model';
import { isShownInSlack } from '../../messaging/core/model';
import { NOT_SEEN, startsWithEmail } from '../../messaging/core/next-action';
import { isAfterSlackFailure, type MissingPost } from '../../messaging/core/replay';

export const LINK_ADVICE = 'Link this person to their Slack user under People.';
const FOUND_ADVICE = 'Select Send to Slack to ask them there too.';
const ASK_ADVICE =
  'Ask the reader whether it arrived. They also find open requests under Baton’s My work, in Jira or Confluence.';
const EXCLUSION_ADVICE =
  'If the step needs another approver, add one on the work item or page. Exclusions are set under Approval definitions.';

/** Advice for failure reasons whose description doesn't already suggest a remedy. */
const ADVICE: Readonly<Record<Reason, string>> = {
  'no-email': LINK_ADVICE,
  'no-slack-user': LINK_ADVICE,
  'slack-deactivated': LINK_ADVICE,
  'slack-bot': LINK_ADVICE,
  'slack-email-unconfirmed': LINK_ADVICE,
  'reader-without-access': 'Give this person access to the work item, or choose someone else.',
  'excluded-inactive': 'To have someone else asked, replace this person under People.',
  'answer-not-seen': ASK_ADVICE,
  'too-many-attempts': 'Check Slack and the email service under Health.',
  'mail-not-reached': 'Check the email service under Health.',
  'post-failed': 'Check Slack under Health.',
  'slack-stalled': 'Check Slack under Health.',
  'webhook-withheld':
    'To send it, give that admin access, or have one with access save the webhook. Then select Resend.',
  channel_not_found: `If the channel still exists, invite ${APP_NAME} there with /invite. Otherwise, choose another channel.`,
  'channel-in-shadow':
    'To post there, turn the channel on under Site settings, in Switches. Restricted work items and pages never go to a channel.',
  'told-in-channel': 'Under What happened, select Related messages to see the message in the channel.',
};

const ROUTE_EXPLANATIONS: Record<DeliveryRoute, string> = {
  email: 'The site allows only email. Change that under Slack and email.',
  'email-first': 'Email was chosen for this person, by them in My settings or by the site’s default.',
  both: 'This person gets both Slack and email.',
};

/**
 * Whether a request was emailed because its reader wasn't found in Slack, and they are found now. `missingPost` is set
 * only for an emailed request that can be sent to Slack.
 */
const isNowFoundInSlack = (row: Notification, missingPost?: MissingPost): boolean =>
  missingPost !== undefined && !isAfterSlackFailure(row);

/** Takes the place of a reason that is no longer true. */
export const pastReasonOf = (row: Notification, missingPost?: MissingPost): { reason: string } | undefined =>
  isNowFoundInSlack(row, missingPost)
    ? { reason: 'Baton couldn’t find this person in Slack then, but it can now.' }
    : undefined;

/** `isOutdated` means that the reader no longer needs the message, so nothing is left to fix. */
type Circumstances = { readonly missingPost?: MissingPost; readonly isOutdated?: boolean };

/** Returns advice for an admin about a notification that wasn't delivered the usual way. */
export function adviceFor(row: Notification, { missingPost, isOutdated }: Circumstances = {}): string | undefined {
  if (isOutdated) return undefined;
  const { progress, route, isCopy } = row;
  if (!('reason' in progress)) {
    // Nothing went wrong, so only the choice of email may need explaining.
    if (isCopy) return ROUTE_EXPLANATIONS.both;
    return route === undefined ? undefined : ROUTE_EXPLANATIONS[route];
  }
  if (isNowFoundInSlack(row, missingPost)) return FOUND_ADVICE;

  // An emailed message needs no advice if its post to Slack is unconfirmed, on its way, or there.
  const mayBeInSlack = progress.reason === NOT_SEEN || row.isOwedInSlack || isShownInSlack(row);
  if (progress.status === 'fallen-back' && mayBeInSlack) return undefined;
  const reason = asSentTo(row.recipient, progress.reason);
  return ADVICE[reason] ?? (reason.startsWith('excluded-') ? EXCLUSION_ADVICE : undefined);
}

const CHECK_SPAM = 'If the email never came, have them check their spam folder.';
const REMIND = 'To email the request again, select Remind in the approval.';
const FIND_BOUNCE =
  'Baton doesn’t see a bounce. Look for one in your email service’s log or, if Jira sent the email, ask Atlassian Support.';

/** An email counts as sent once a service has accepted it, so it can still be lost. Only an approval has Remind. */
export function lostEmailAdviceFor(row: Notification, { isApproval }: { isApproval: boolean }): string | undefined {
  const { progress, recipient, sent, asks } = row;
  const isSent = progress.status === 'sent' || progress.status === 'updated';
  const wasEmailed = progress.status === 'fallen-back' || (isSent && startsWithEmail(row));
  if (!wasEmailed || recipient === undefined || row.kind === 'list' || sent?.isMention) return undefined;
  return (asks && isApproval ? [CHECK_SPAM, REMIND, FIND_BOUNCE] : [CHECK_SPAM, FIND_BOUNCE]).join(' ');
}
