import { APP_COMMAND } from '../../base/app-names';
import type { AccountId } from '../../base/shared/brand';
import { DAY_NAMES } from '../../base/shared/format';
import { taskDueText } from '../blocks/deadline';
import type { DigestOutcome, DigestPlan } from '../core/digest/digest';
import { quietEndFor } from '../core/digest/plan';
import type { OpenTask } from '../core/inbox';
import type { Reason } from '../core/model';
import type { Preferences } from '../core/quiet';
import type { Format } from '../templates/phrase';
import { type DigestContent, type DueCategory, SHOWN_IN_DIGEST } from './content';

export const DUE_HEADING: Record<DueCategory, string> = {
  overdue: 'Overdue',
  today: 'Due today',
  later: 'Due later',
  whenever: 'No deadline',
};

/** The rest of a task's line, after its link. Empty if there is nothing to add. */
export function taskText(task: OpenTask, reader: AccountId, { text, person, time }: Format, timeZone?: string): string {
  const { title, requester, inPlaceOf, instruction } = task;
  const facts = [
    text(title),
    requester !== undefined && requester !== reader && `requested by ${person(requester)}`,
    taskDueText(task, timeZone, time),
    inPlaceOf !== undefined && `for ${person(inPlaceOf)}`,
  ];
  return [facts.filter(Boolean).join(', '), instruction?.(person, text)].filter(Boolean).join('. ');
}

export function planText({ at, days }: DigestPlan): string {
  return `${daysText(days)} at ${at}`;
}

function daysText(days: readonly number[]): string {
  const listed = [...days].sort().join('');
  if (listed === '1234567') return 'Every day';
  if (listed === '12345') return 'Monday to Friday';
  return [...days]
    .sort()
    .map((day) => (DAY_NAMES[day - 1] ?? '').slice(0, days.length > 2 ? 3 : undefined))
    .join(', ');
}

/** Undefined unless quiet hours delay the digest. */
export function quietNote(preferences: Preferences, plan: DigestPlan): string | undefined {
  const until = quietEndFor(preferences, plan);
  return until === undefined ? undefined : `That’s within your quiet hours, so the digest comes at ${until}.`;
}

const OUTCOME: Record<DigestOutcome['status'], string> = {
  sent: 'Sent in Slack.',
  'fallen-back': 'Sent by email.',
  'nothing-to-tell': 'Nothing was waiting, so nothing was sent.',
  'not-seen': 'Baton got no confirmation. The digest may have arrived, so it wasn’t repeated.',
  'not-sent': 'Baton couldn’t send it.',
};

/** How the last digest ended, why, and what its owner can do about it. */
export function outcomeText({ status, reason, mail }: DigestOutcome): string {
  const why = status === 'not-seen' || reason === undefined ? [] : [reasonText(reason)];
  const noMail = mail === undefined ? [] : [mailText(mail)];
  return [OUTCOME[status], ...why, ...noMail].join(' ');
}

export const pausedText = (reason: Reason): string =>
  `Paused, because Baton can’t reach you. ${reasonText(reason)} Then save the digest again.`;

const LINK = `Type ${APP_COMMAND} link in Slack to link your account.`;
const ASK = 'Ask a Jira admin for help.';

const REASONS: Readonly<Record<Reason, string>> = {
  deactivated: 'Your Atlassian account wasn’t active.',
  'no-email': `Atlassian gave Baton no email address to find you by in Slack. ${LINK}`,
  'emails-refused': `Atlassian doesn’t give Baton email addresses. ${LINK}`,
  'no-slack-user': `No Slack user has your email address. ${LINK}`,
  'slack-deactivated': `Your Slack user is deactivated. ${LINK}`,
  'slack-bot': `The Slack user with your email address is an app. ${LINK}`,
  'slack-elsewhere': `The Slack user with your email address belongs to another company. ${LINK}`,
  'slack-guest': `The Slack user with your email address is a guest. ${LINK}`,
  'slack-user-taken': `The Slack user with your email address is linked to another account. ${ASK}`,
  'slack-email-unconfirmed': 'Slack hasn’t confirmed your email address. Confirm it there.',
  'not-connected': `Slack wasn’t connected. ${ASK}`,
  'answer-not-seen': 'Slack didn’t answer, so a message may be there too.',
  'post-failed': 'Slack wasn’t reachable.',
  'slack-stalled': 'Slack wasn’t accepting messages.',
  'no-answer-from-jira': 'Jira didn’t respond for three days.',
  'no-answer-from-confluence': 'Confluence didn’t respond for three days.',
  'no-answer-from-store': 'Forge’s storage didn’t respond for three days.',
  'too-many-attempts': 'All attempts failed.',
};

const MAIL_REASONS: Readonly<Record<Reason, string>> = {
  'answer-not-seen': 'The email wasn’t confirmed.',
  'mail-not-reached': 'The email service wasn’t reachable.',
  'jira-mail-off': 'It couldn’t go by email, because outgoing mail is turned off in Jira.',
  'no-mail-api': 'It couldn’t go by email, because no email service is set up here.',
  'no-email': 'It couldn’t go by email, because Atlassian gives no address for you.',
};

const reasonText = (reason: Reason): string =>
  Object.hasOwn(REASONS, reason) ? (REASONS[reason] ?? '') : `Slack refused it (${reason}). ${ASK}`;

const mailText = (reason: Reason): string =>
  Object.hasOwn(MAIL_REASONS, reason) ? (MAIL_REASONS[reason] ?? '') : `It couldn’t go by email (${reason}). ${ASK}`;

export const moreText = ({ tasks }: DigestContent): readonly string[] =>
  tasks.length > SHOWN_IN_DIGEST ? [`… and ${tasks.length - SHOWN_IN_DIGEST} more`] : [];
