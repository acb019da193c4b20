import { APP_COMMAND } from '../../base/app-names';
import { plural } from '../../base/shared/format';
import type { CodeRefusal } from './core/identity';
import { type FileRefusal, MAX_LINES, type MappingFault, type MappingRow } from './core/mapping';

const FAULTS: Record<Exclude<MappingFault, 'unknown-workspace'>, string> = {
  'too-many-cells': 'This line has more cells than the titles. Put quotation marks around text that has a separator.',
  'unreadable-text': 'Some characters were lost when this file was saved. Save it as “CSV UTF-8”.',
  'not-an-account-id':
    'This isn’t an account ID. An account ID looks like 712020:5b10…; put email addresses under “email”.',
  'not-a-slack-id': 'This isn’t a Slack user ID. It looks like U0123456789; put email addresses under “slackEmail”.',
  'not-an-email': 'This isn’t an email address.',
  incomplete: 'Name an account (accountId or email) and a Slack user (slackUserId or slackEmail).',
  'unknown-account': 'Jira has no account with this ID.',
  'unknown-email':
    'Jira finds no account for this email address. If the profile hides it, put the account ID under “accountId”.',
  'too-many-addresses': 'Only 100 accounts are looked up by address in one file. Give account ids, or split the file.',
  'unknown-slack-user': 'No connected workspace has this Slack user.',
  'slack-deactivated': 'This Slack user is deactivated.',
  'slack-bot': 'This is an app, not a person.',
  'slack-elsewhere': 'This Slack user belongs to another company.',
  'slack-guest': 'This Slack user is a guest.',
  'slack-email-unconfirmed': 'This Slack user has not confirmed their address.',
  duplicate: 'Duplicate of an earlier line.',
  'slack-user-taken': 'Another account is linked to this Slack user. Remove that link first.',
  'account-linked': 'This account is linked to another Slack user. Remove that link first.',
};

const CODES: Record<CodeRefusal, string> = {
  'no-such-code': `This code is wrong, was used, or is older than ten minutes. Type ${APP_COMMAND} link in Slack for a new one.`,
  'too-many-tries': `You entered five wrong codes. Wait ten minutes, then type ${APP_COMMAND} link in Slack for a new one.`,
  'slack-user-taken': 'Another account is linked to this Slack user. Remove the link there, or ask an admin to do it.',
  'account-linked': `Your account is linked to another Slack user. Remove that link, then type ${APP_COMMAND} link in Slack for a new code.`,
};

export const mappingProblem = (fault: MappingFault, { team }: MappingRow): string =>
  fault === 'unknown-workspace' ? `No connected workspace has the name or ID “${team}”.` : FAULTS[fault];
export const codeProblem = (refusal: CodeRefusal): string => CODES[refusal];

export function fileProblem(refusal: FileRefusal): string {
  switch (refusal.type) {
    case 'too-long':
      return `A file can have ${MAX_LINES} lines. Split it, and import one part after the other.`;
    case 'wrong-encoding':
      return 'The file is in an encoding that Baton can’t read. Save it as “CSV UTF-8”.';
    case 'no-columns':
      return 'The first line must name the columns: accountId or email, slackUserId or slackEmail, and optionally team.';
    case 'no-rows':
      return 'The file has column titles, but no people.';
    case 'repeated-column':
      return `The titles ${refusal.titles.map((title) => `“${title}”`).join(' and ')} mean the same. Keep one of them.`;
    case 'unreadable':
      return `The file cannot be read as CSV from line ${refusal.line}. Look for a quotation mark that isn’t closed, or that stands inside a cell.`;
  }
}

export const OWNER_UNKNOWN = 'Slack did not say whose code this is, so nothing was linked. Try again in a minute.';
export const NOT_LINKED = 'This link no longer exists. Reload the page.';
export const slackRateLimitText = (seconds: number): string =>
  `Slack asks to wait. Try again in ${plural(seconds, '# second', '# seconds')}; nothing was changed since.`;
