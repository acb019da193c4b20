import { refusalText } from '../../../site/subjects/core/writes/obstacle-words';
import { isObstacle } from '../../../site/subjects/core/writes/obstacles';
import { disconnectedText } from '../../core/failures/failure';
import type { Reason } from '../../core/model';
import { mailRefusalText } from './mail-refusals';

/** The codes don't say whether the workspace was never connected, or has lost its access. */
const CONNECT = 'In Baton’s settings, under Slack and email, connect a workspace or select “Authorize again”.';

/** Baton's own codes, and product codes that an administrator can act on. */
const REASON_TEXTS: Record<string, string> = {
  'no-email': 'Jira has no email address for this person.',
  'emails-refused': 'Jira doesn’t give Baton email addresses. Import a mapping file in Baton’s settings, under People.',
  'reader-without-access': 'This person can’t open the work item, and Jira emails only people who can.',
  'confluence-guest': 'This person is a guest in Confluence, and guests can decide only in Slack.',
  'no-slack-user': 'No Slack user has this person’s email address.',
  'slack-deactivated': 'This person’s Slack user is deactivated.',
  'slack-bot': 'The Slack user with this person’s email address is an app.',
  'slack-elsewhere': 'The Slack user with this person’s email address belongs to another company.',
  'slack-guest':
    'The Slack user with this person’s email address is a guest. Link them in Baton’s settings, under People.',
  'slack-user-taken':
    'The Slack user with this person’s email address is linked to another account. If that is wrong, remove the link in Baton’s settings, under People.',
  'slack-email-unconfirmed': 'The Slack user hasn’t confirmed this person’s email address.',
  'not-connected': `No Slack workspace is connected. ${CONNECT}`,
  'workspace-gone': 'The Slack workspace in which this person was first asked was disconnected, so Baton asked again.',
  'thread-removed': 'The request’s thread is in a Slack workspace that an admin has removed.',
  'person-not-resolved': 'Baton couldn’t look this person up in Slack.',
  'answer-not-seen': 'Baton got no confirmation. The message may have arrived, so it wasn’t repeated.',
  'too-many-attempts': 'All attempts failed.',
  'waits-for-jira': 'Jira isn’t responding. Baton keeps trying for up to three days.',
  'waits-for-confluence': 'Confluence isn’t responding. Baton keeps trying for up to three days.',
  'waits-for-store': 'Forge’s storage isn’t responding. Baton keeps trying for up to three days.',
  'no-answer-from-jira': 'Jira didn’t respond for three days.',
  'no-answer-from-confluence': 'Confluence didn’t respond for three days.',
  'no-answer-from-store': 'Forge’s storage didn’t respond for three days.',
  'post-failed': 'Baton tried four times and couldn’t post in Slack.',
  'slack-stalled': 'Slack kept asking Baton to wait, and accepted no messages.',
  'list-not-posted': 'Slack didn’t confirm this list. The rows of its approvals say how they were sent.',
  'settled-before-sent': 'The matter was settled before this could be sent.',
  'settled-while-sending': 'It was settled while Baton was still trying to send this, so it may have arrived.',
  'outdated-before-sent': 'The content changed before this could be sent.',
  'decided-before-sent': 'The person had decided before this could be sent.',
  'asked-anew-before-sent': 'A newer request replaced this one before it was sent.',
  'reminded-again': 'A newer reminder replaced this one before it was sent.',
  'spared-before-sent': 'The person was away, or waiting for an answer, when this reminder was to be sent.',
  'no-longer-asked': 'The person was no longer asked when this was to be sent.',
  'nothing-to-tell': 'Nothing was waiting for this person.',
  deactivated: 'This person had no active account.',
  'only-portal': 'The requester can’t open the work item, and sees the result in the portal.',
  'access-not-confirmed':
    'Baton couldn’t confirm that this person can open the page, so it turned to the definition’s owner.',
  'quiet-hours': 'The message waits until this person’s quiet hours end, or their working hours begin.',
  list: 'The message waits a few minutes at most, so that many at once can become one list.',
  'rest-of-day': 'The message waits for the day’s other renewals or lapses, so that they can become one list.',
  'excluded-requester': 'This person is the requester, and the step excludes the requester.',
  'excluded-assignee': 'This person was the assignee, and the step excludes the assignee.',
  'excluded-reporter': 'This person was the reporter, and the step excludes the reporter.',
  'excluded-last-editor': 'This person edited the page or work item, and the step excludes its editors.',
  'excluded-earlier-deciders': 'This person decided another step, so the step asked others.',
  'excluded-reported': 'This person reported the work item, and colleagues could decide instead.',
  'excluded-wrote': 'This person created or edited the page, and colleagues could decide instead.',
  'excluded-inactive': 'This person had no active account.',
  'reminded-in-comment':
    'A comment on the page has already reminded this person. Further reminders need Slack or an email service.',
  'only-listed':
    'This work was already waiting when Baton was upgraded, so it was listed in My work without a message.',
  'told-in-channel': 'This person was asked in the channel.',
  'not-in-channel': 'Slack didn’t list this person as a member of the channel.',
  'not-mentioned': 'The message in the channel didn’t mention this person.',
  'asked-later': 'This person was asked after the message had been posted in the channel.',
  'linked-since': 'This person was linked to another Slack user afterward.',
  'subject-restricted': 'Not everyone may see it, so each person was asked directly instead of in the channel.',
  'space-closed-to-channel':
    'Not everyone in the default channel can open its space, so each person was asked directly. Choosing the channel in the definition allows it.',
  'channel-access-unknown':
    'Baton couldn’t confirm that everyone in the default channel can open its space, so each person was asked directly. Choosing the channel in the definition allows it.',
  'channel-being-checked':
    'Baton was still checking whether everyone in the default channel can open its space, so each person was asked directly.',
  'channel-not-confirmed':
    'No admin has confirmed that the channel’s members may read titles. Confirm it under Site settings, in Switches.',
  'channel-in-shadow': 'The channel was in shadow mode, so nothing was posted there.',
  'no-channel': 'No channel is chosen. Choose a default channel in Baton’s settings, under Slack and email.',
  'workspace-not-connected': `The workspace that the definition names isn’t connected. ${CONNECT}`,
  'nobody-left-to-ask': 'No one was left to ask.',
  'not-asked-in-channel': 'The channel has no request to reply to.',
  'message-not-known': 'Baton doesn’t know where the message is in Slack.',
  message_not_found: 'Someone deleted the message in Slack.',
  cant_update_message: 'Slack doesn’t let Baton change the message any more.',
  edit_window_closed: 'Slack doesn’t let Baton change the message any more.',
  overruled: 'A rejection in another approval has overruled this one.',
  'outcome-ended': 'By the time of the action, its outcome no longer counted.',
  'already-made': 'Baton’s attempt failed, but the change has been made since.',
  'outcome-taken-back': 'The outcome was undone before this could happen.',

  'hears-anyway': 'This person made the closing decision, or hears of the outcome in another message.',
  'channel-hears-anyway': 'The approval was requested in this channel, which hears of its outcome anyway.',
  'not-in-force': 'The approval was outdated, overruled, or no longer valid before this could be sent.',
  'verdict-changed': 'The approval had ended, or a newer one had replaced it, before this could be sent.',
  'removed-before-sent': 'The approval was archived or deleted, or its work item or page was deleted.',
  'reader-cannot-open': 'This person couldn’t open the work item or page.',
  'reader-access-unknown': 'Baton couldn’t confirm that this person can open the work item or page.',
  'not-for-channel': 'The work item or page was restricted, or Baton couldn’t confirm that a channel may see it.',
  'subject-moved': 'The work item or page had left the space in which its approval started.',
  'email-site': 'This site sends its messages by email, so nothing is posted in channels.',
  'channel-pace': 'The message waits for others, so that Baton stays within Slack’s limit for a channel.',

  'no-email-copy': 'This person got the message in Slack. The site had no email service for a copy.',
  'no-mail-api':
    'Outside Slack, people without an account need an email service. Choose one in Baton’s settings, under Slack and email.',
  'needs-mail-api':
    'Jira sends email only about a work item. Choose an email service in Baton’s settings, under Slack and email.',
  'mail-key-refused':
    'The email service doesn’t accept its key. Check the key and its limits there, or enter a new one in Baton’s settings, under Slack and email.',
  'mail-plan-used': 'The plan of your email service is used up. Upgrade it there; Baton tries again every four hours.',
  'mail-rate-limited': 'The email service asked Baton to slow down.',
  'mail-unanswered': 'The email service didn’t answer, so the email wasn’t sent a second time.',
  'jira-mail-unanswered': 'Jira didn’t confirm the email. It may have arrived, so it wasn’t repeated.',
  'jira-mail-off':
    'Outgoing mail is turned off in Jira. A Jira admin can turn it on. Without it, Baton needs an email service, and this person’s address.',
  'mail-not-reached': 'The email service couldn’t be reached.',

  'subject-closed': 'The work item or page was closed after the approval started.',
  'outside-space': 'The definition belongs to a space, and the work item or page has left that space.',
  'owner-without-access':
    'The definition belongs to a space, and Baton couldn’t confirm that its owner can open the work item or page.',
  'external-not-allowed':
    'A Jira admin hasn’t allowed external approvers in the definitions of spaces. Reassign the request, or ask one to allow them.',

  'jira-400': 'Jira refused it.',
  'jira-403': 'Jira doesn’t allow Baton to do this. Check the permissions of the space.',
  'jira-404': 'The work item no longer exists, or Baton may not see it.',
  'confluence-400': 'Confluence refused it.',
  'confluence-403':
    'Confluence doesn’t allow Baton to do this. Check the page’s restrictions and the permissions of the space.',
  'confluence-404': 'The page no longer exists, or Baton may not see it.',
};

/** Explains a reason code to an administrator. `remedyFor` covers Slack's codes; an unknown code is shown as it is. */
export const createReasonText =
  (remedyFor: (code: string) => string | undefined) =>
  (reason: Reason): string => {
    if (isObstacle(reason)) return refusalText(reason);
    const remedy = REASON_TEXTS[reason] ?? mailRefusalText(reason) ?? disconnectedText(reason) ?? remedyFor(reason);
    return remedy === undefined ? `It was refused: ${reason}.` : remedy;
  };
