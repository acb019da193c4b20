import { APP_COMMAND } from '../../base/app-names';
import type { SenderRefusal } from './clicks/senders';
import type { RefusedClick } from './engine';

/** Why the bridge itself refuses a click, regardless of the engine. */
export type SlackRefusal =
  | SenderRefusal
  | 'not-your-message'
  | 'message-unknown'
  | 'message-replaced'
  | 'not-linked'
  | 'address-not-trusted'
  | 'still-looking'
  | 'log-in-to-decide';

/** In mrkdwn. The reader may be asked by their address, and have no account to link. */
export const NO_LIST_WITHOUT_LINK = `Requests may be waiting for you, but Baton can’t list them here. Find them in this app’s *Messages* tab, or in your email.
If you have an Atlassian account, type \`${APP_COMMAND} link\` in any channel to link it, and Baton lists them. If you have none, you don’t need one to decide.`;

/** For a reader who may have no Atlassian account, such as an external approver. */
const DECIDE_OUTSIDE_SLACK = 'Decide in Jira or Confluence, or use the link in Baton’s email if you got one.';

const REFUSED: Record<SlackRefusal, string> = {
  'not-your-message':
    'These buttons belong to someone else, so nothing was changed. Use the message that Baton sent to you, or open the work item or page.',
  'message-unknown':
    'Baton does not know this message, so nothing was changed. Open the work item or page to decide there.',
  'message-replaced': 'There’s a newer message from Baton about this. Decide there.',
  'not-linked': `Baton does not know which Atlassian account is yours, so nothing was changed. Type \`${APP_COMMAND} link\` in any channel to link it.`,
  'still-looking': 'Baton is still looking up your account, so nothing was changed. Try again in a minute.',
  'log-in-to-decide':
    'Decisions are made in Jira and Confluence here. Open the work item or page to decide. If you have no account there, use the link in your email.',
  'not-connected': `Baton is no longer connected to this workspace, so nothing was changed. ${DECIDE_OUTSIDE_SLACK} A Jira admin can authorize Baton again.`,
  'from-elsewhere': `Only members of Baton’s own workspace can use it in Slack, so nothing was changed. ${DECIDE_OUTSIDE_SLACK}`,
  'is-bot': 'Apps cannot decide, so nothing was changed. Use your own Slack account, or decide in Jira or Confluence.',
  deactivated: `This Slack account is deactivated, so nothing was changed. ${DECIDE_OUTSIDE_SLACK}`,
  'linked-elsewhere': `This message was meant for someone else, so nothing was changed. Type \`${APP_COMMAND} link\` in any channel to link your own account, or decide in Jira or Confluence.`,
  'linked-twice':
    'Your Slack user is linked to two Atlassian accounts, so nothing was changed. Ask a Jira admin to remove one link under People, or decide in Jira or Confluence.',
  'address-not-trusted':
    'Baton can’t accept your decision from this Slack account, so nothing was changed. Use the link in your email.',
  'link-not-trusted': `Only people with a linked account can act from Slack, so nothing was changed. Type \`${APP_COMMAND} link\` in any channel to link yours, or decide in Jira or Confluence.`,
};

export const UNREADABLE =
  'Baton cannot read this at the moment, so nothing was changed. Tell a Jira admin, and decide later.';
export const FAILED = 'Something went wrong. Try again in a minute. Your decision can’t count twice.';
export const NOT_SAVED_YET =
  'Baton hasn’t saved your decision yet, and keeps trying. If you get no confirmation, try again. It can’t count twice.';
export const REPLACED = 'Your earlier decision wasn’t recorded, because you changed it.';
export const CLICK_AGAIN = 'Slack did not open the form in time, so nothing was changed. Try again.';
export const SAVING = 'Saving your decision… You can close this. The request will show the result.';
export const SAVING_LATER =
  'Baton can’t check your decision yet, and keeps trying. You can close this. The request will show the result.';
export const CANNOT_SHOW =
  'Baton can’t show this in Slack. Open the work item or page to read it in Jira or Confluence.';
export const CANNOT_SHOW_SETTINGS = 'Baton can’t show this in Slack. Change your settings in Jira or Confluence.';
export const NO_FORM = 'Couldn’t load the form. Close it and try again.';

export const refusedText = (refusal: SlackRefusal): string => REFUSED[refusal];

/** Converts one of the bridge's refusals to the format that engines use. */
export const refusedBy = (code: SlackRefusal): RefusedClick => ({
  code,
  text: () => REFUSED[code],
  forEveryone: code === 'log-in-to-decide',
});

export const CHECKING_ACCESS =
  'Baton is checking whether you can open it. If the message stays as it is, ask for access first.';
