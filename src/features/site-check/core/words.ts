import { APP_COMMAND, APP_NAME } from '../../../base/app-names';
import type { RemedyLink } from '../contract';
import type { Gap, SiteFault } from '../state';

const GLOBAL_PERMISSIONS = { label: 'Open global permissions', url: '/secure/admin/GlobalPermissions!default.jspa' };
const STATUS_PAGE = { label: 'Open Atlassian’s status page', url: 'https://status.atlassian.com' };
export const SEND_REPORT = 'Copy the report and send it to Baton’s support.';
const PLATFORM = {
  remedy: 'If Atlassian reports no incident and this lasts, copy the report and send it to Baton’s support.',
  link: STATUS_PAGE,
};

export const FAULTS: Record<
  Exclude<SiteFault, 'calls-refused'>,
  { effect: string; remedy: string; link?: RemedyLink }
> = {
  'users-hidden': {
    effect: 'Approvers get no buttons in Slack, and nobody is offered work.',
    remedy: 'Give Baton the “Browse users and groups” permission.',
    link: GLOBAL_PERMISSIONS,
  },
  'groups-hidden': {
    effect: 'Steps and pools that name a group find nobody.',
    remedy: 'Give Baton the “Browse users and groups” permission, and accept any pending update of the app.',
    link: GLOBAL_PERMISSIONS,
  },
  'roles-hidden': {
    effect: 'Steps and pools that name a role find nobody.',
    remedy: 'Give the role “atlassian-addons-project-access” the “Administer projects” permission.',
    link: { label: 'Open permission schemes', url: '/secure/admin/ViewPermissionSchemes.jspa' },
  },
  'addresses-refused': {
    effect: 'Baton can’t find people in Slack by their email address.',
    remedy: `Accept any pending update of the app, which needs the “read:email-address:jira” permission. Until then, people can type ${APP_COMMAND} link in Slack.`,
  },
  'address-missing': {
    effect: 'Jira didn’t give Baton the email address of the admin who ran this check, so others may be missing too.',
    remedy: `People whom Baton can’t find in Slack can type ${APP_COMMAND} link there.`,
  },
  'names-differ': {
    effect: 'Conditions that were saved by the name of a status, type, or priority may not match.',
    remedy: 'Give Baton and your admins the same language in Jira, then save those definitions and rules again.',
  },
  'field-unlisted': {
    effect: 'Approvals work, but Jira doesn’t list this field, so its column in searches may stay empty.',
    remedy:
      'Add the field to a screen, and to your spaces’ field schemes. In a team-managed space, add it to the work types. Then run the site check again.',
    link: { label: 'Open Jira’s fields', url: '/secure/admin/ViewCustomFields.jspa' },
  },
  'checks-refused': {
    effect:
      'Baton has to work out access from lists of members. Approvers who aren’t on those lists must decide in Confluence instead of Slack.',
    remedy: 'Give Baton the “Confluence administrator” permission.',
    link: { label: 'Open Confluence’s global permissions', url: '/wiki/admin/permissions/global' },
  },
  'checks-wrong': {
    effect: 'Confluence says that an admin can’t open a page that they can open. Approvers may be refused by mistake.',
    remedy: SEND_REPORT,
  },
  'folders-hidden': {
    effect: 'For pages in folders, messages may hide the title, and approvers may have to decide in Confluence.',
    remedy: 'Let Baton view the folders, or move pages that need approval out of them.',
  },
  'edits-missing': {
    effect: 'An edit on a transition’s screen could pass the rule “Approved in Baton” without a new approval.',
    remedy:
      'If the last transition had no screen, try one that has. If this stays, remove the approved fields from those screens.',
  },
  'jira-events-missing': {
    effect: 'Approvals don’t start automatically, and routing and outdated approvals are noticed late.',
    remedy:
      'Edit any work item, and look here again in 3 minutes. If this stays, copy the report and send it to Baton’s support.',
    link: STATUS_PAGE,
  },
  'confluence-events-missing': {
    effect: 'Approvals of pages don’t start automatically, and edits are noticed late.',
    remedy:
      'Edit any page, and look here again in 3 minutes. If this stays, copy the report and send it to Baton’s support.',
    link: STATUS_PAGE,
  },
  'index-slow': {
    effect: 'New records take more than 3 seconds to appear in lists, and routing can be up to 5 minutes late.',
    ...PLATFORM,
  },
  'tasks-lost': { effect: 'Messages, decisions from Slack, and routing wait until tasks run again.', ...PLATFORM },
  'tasks-slow': { effect: 'Messages, decisions from Slack, and routing are more than 2 minutes late.', ...PLATFORM },
  'daily-check-missing': {
    effect: 'The daily check hasn’t run for two days, so reminders and other scheduled work may have stopped too.',
    ...PLATFORM,
  },
  'router-slow': {
    effect: 'Forge may end a routing run before it has finished, so offers and assignees can be late.',
    ...PLATFORM,
  },
  'slack-slow': {
    effect: 'People see an error in Slack even if their decision was saved, and forms may not open.',
    remedy:
      'Send a test message under Slack and email, and select its button. If this stays, ask people to decide in Jira or Confluence.',
    link: STATUS_PAGE,
  },
  'blocks-refused': {
    effect: 'People get email instead of a message that Slack refuses, and a refused form doesn’t open.',
    remedy:
      'If you reworded the message, reset it under Message templates. Otherwise, send this text to Baton’s support.',
  },
  'form-changed': {
    effect: 'External approvers can’t send their decisions.',
    remedy: 'Try the test link in another browser. If this stays, copy the report and send it to Baton’s support.',
  },
  'authorization-dropped': {
    effect: 'The Authorization header doesn’t reach Baton, so the API refuses every call.',
    remedy: 'Run the test call without a proxy. If this stays, copy the report and send it to Baton’s support.',
  },
  'body-changed': {
    effect: 'Requests are changed on their way to Baton, which can also break Slack’s signatures.',
    remedy:
      'Run the test call unchanged in Bash or zsh. If this stays, copy the report and send it to Baton’s support.',
  },
};

export const GAPS: Record<Gap, string> = {
  'not-run': 'Select Check this site.',
  'needs-admin': 'This check needs an admin’s account. Select Check this site.',
  'no-answer': 'Atlassian didn’t answer. Check again later.',
  error: 'Baton couldn’t finish this check. Check again, and if this stays, send the report to Baton’s support.',
  'no-space': 'Create a Jira space and a group that Baton can see, then check again.',
  'no-work-item': 'Create a work item that you and Baton can open, then check again.',
  'no-confluence': 'Confluence isn’t connected. To approve pages, connect it to Baton in Atlassian Administration.',
  'no-page': 'Edit a Confluence page that you and Baton can open, then check again.',
  'no-transition': 'Use a transition that has the rule “Approved in Baton”, then check again.',
  'no-jira-event': 'Edit any work item, then check again. Changes can take 3 minutes to arrive.',
  'no-confluence-event': 'Edit any page, then check again. Changes can take 3 minutes to arrive.',
  'task-waiting': 'Waiting for a test task. This can take 2 minutes.',
  'no-routing': 'Create a work item in a space that has routing turned on, then check again.',
  'no-slack':
    'Slack isn’t connected. To use it, connect a workspace or select “Authorize again” under Slack and email.',
  'no-click': 'Send a test message under Slack and email, and select its button.',
  'no-slack-answer': 'Slack didn’t check the messages. Check again later.',
  'no-slack-event': `Open ${APP_NAME}’s Home tab in Slack. If this stays, turn on Event Subscriptions in the Slack app, and verify its request URL.`,
  'no-test-link': 'Open the test link and send its form.',
  'no-test-call': 'Run the test call in a terminal.',
  'no-earlier-version': 'Edit any page, then check again.',
  'no-confluence-access': 'Confluence doesn’t accept your account. Ask an admin who can use it to run this check.',
  'cut-short': 'The check ran out of time. Select Check this site to try the rest.',
  blocked: 'Fix the checks that failed, then check again.',
  'not-used': 'Each kind of change is checked when Baton first makes it.',
  'refused-lately': 'A recent refusal may be an exception. This check fails if the refusals go on.',
};
