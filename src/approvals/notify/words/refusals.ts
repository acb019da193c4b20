import { splitSeen } from '../../../base/shared/attachments/seen-files';
import { FILE_CHANGED, plainChangeText } from '../../../site/subjects/core/change-text';
import { OVER_PAGE_LIMITS } from '../../../site/subjects/core/model';
import type { ApprovalRefusal } from '../../core/command';
import type { StartRefusal } from '../../core/commands/start';
import { changesSince } from '../../core/content/edit-log';
import { seenOf } from '../../core/content/seen';
import type { Approval } from '../../core/model';

export const HOW_TO_NEED_NO_APPROVAL =
  'If it needs no approval, an admin can set “Approve without asking if…” in the definition.';

/** Why a person's action was refused. */
export type RefusalReason =
  ApprovalRefusal | StartRefusal | 'out-of-scope' | 'definition-gone' | 'direct-off' | 'not-found';

/** `about` is how the text refers to the subject, such as `this page`. */
type Text = string | ((about: string) => string);

const STALE = 'Not recorded: the content changed after you opened this.';
const READ_AGAIN = 'Read the new version, then decide.';

/** Slack, the panel and the web API all use these texts. */
const REFUSALS: Record<RefusalReason, Text> = {
  inactive: 'Not recorded: your Atlassian account is deactivated.',
  'no-access': (about) =>
    `Not recorded: you no longer have access to ${about}. Ask the requester or an admin for access, then try again.`,
  'access-unknown': 'Baton can’t confirm your access.',
  'principal-without-access': (about) =>
    `Not recorded: the approver you stand in for can no longer open ${about}. An admin can reassign the approval.`,
  'principal-unconfirmed': (about) =>
    `Not recorded: Baton can’t confirm that the approver you stand in for can open ${about}. An admin can reassign the approval.`,
  'membership-unknown':
    'Not recorded: Jira doesn’t tell Baton whether you’re still an approver. Ask a Jira admin to give Baton the permission Browse users and groups, and access to this space.',
  'subject-unreadable': (about) => `Baton can’t open ${about}. Give Baton access, then try again.`,
  'subject-deleted': (about) => `Too late: ${about} was deleted.`,
  'already-saving': 'Baton is already saving your decision.',
  replaced: 'Your earlier decision wasn’t recorded, because you changed it.',
  'too-many-clicks': 'Baton is still saving other decisions. Try again in a minute.',
  'person-unknown': 'Baton doesn’t know this person’s Atlassian account. Reassign under Approvals instead.',
  'person-without-access': 'This person has no access. Choose someone else.',
  'person-unconfirmed': 'Baton can’t confirm that this person has access. Choose someone else.',
  'approval-closed': 'Too late: the approval is closed.',
  'asked-anew': 'There’s a newer request. Decide there.',
  'already-decided': 'Your decision is already recorded.',
  'not-an-approver': 'You’re not an approver here.',
  'step-not-open': 'It’s not your turn yet. Baton will ask you.',
  'step-closed': 'Too late: this step is closed.',
  'step-returned': 'Changes were requested. You’ll be asked again once they’re submitted.',
  'step-expired': 'Too late: the deadline has passed.',
  'no-longer-asked': 'You’re no longer an approver here.',
  outdated: 'The content changed, so nobody can decide now. The requester can request approval again.',
  'content-changed': `${STALE} ${READ_AGAIN}`,
  'kind-not-offered': 'Choose one of the decisions shown.',
  'comment-required': 'Enter a comment.',
  'comment-too-long': 'Shorten a comment to 2,000 characters, or a reason to 500.',
  'unknown-option': 'Choose one of the options.',
  'one-option-only': 'Choose only one option.',
  'nothing-to-withdraw': 'You have no decision to undo.',
  'too-late-to-withdraw': 'Too late to undo: the approval has moved on.',
  'started-anew': 'A newer request has replaced this one. Decide there.',
  'not-the-requester': 'Only the requester or an admin can do this.',
  'no-approver-left': (about) =>
    `No approver would be left, because they all edited ${about}. Only the requester can ask them to approve it.`,
  'not-allowed': 'You can’t do this here. Ask a Jira admin.',
  'not-the-moderator': 'Only the moderator or an admin can close this vote.',
  'tie-needs-choice': 'There’s a tie. Choose the winner.',
  'vote-tied': 'The vote is tied. It can be closed once another vote breaks the tie.',
  'votes-changed': 'The votes have changed. Check them, and decide again.',
  'no-votes': 'Nobody has voted yet.',
  'too-few-votes':
    'Too few people have voted to approve this step. Wait for more votes, or ask a Jira admin to close the vote.',
  'already-asked': 'This person is already an approver. Choose someone else.',
  'reason-required': 'Enter a reason.',
  'person-excluded': 'People can’t approve their own work here.',
  'decided-other-step': 'This step needs someone who hasn’t decided another step.',
  'delegate-in-other-step': 'You have a say in another step, so you can’t decide this one as a delegate.',
  'added-voter-awaited': 'Everyone whom an approver added has to vote first. An admin can reassign them.',
  'person-inactive':
    'This person is deactivated, or is a portal customer and can’t open work items. Choose someone else.',
  'address-needs-admin': 'Only an admin can add people without an Atlassian account.',
  'address-needs-jira-admin':
    'A Jira admin hasn’t allowed external approvers for spaces. Choose someone with an Atlassian account, or ask a Jira admin.',
  'needs-jira-admin':
    'An admin of a space can’t choose themselves or the requester here. Choose someone else, or ask a Jira admin.',
  'token-creator': 'A token can’t make its creator an approver. Choose someone else.',
  'second-step': 'This person also has a say in another step. Confirm that in the form, or choose someone else.',
  'has-objected': 'This person has rejected or requested changes, so they stay an approver.',
  'last-approver': 'One approver has to remain. Add someone first, or cancel the request.',
  'needed-for-quorum': 'The step can’t pass without this person. Reassign their place instead.',
  'no-due-date': 'No open step has a due date. Reload the page.',
  'due-date-not-later': 'Choose a date after the current due date.',
  'answer-owed': 'Everyone who could decide is waiting for your answer to a question. Answer it under Approvals.',
  'nobody-to-remind': 'No one is left to remind: every approver has decided or dropped out.',
  'no-answer-needed': 'This question no longer needs an answer.',
  'question-required': 'Enter a question.',
  'question-too-long': 'Shorten the question to 500 characters.',
  'question-to-self': 'Questions about this request go to you, so you can’t ask one.',
  'no-questions-left': 'You’ve asked your three questions. For more, contact the requester directly.',
  'reminded-recently': 'A reminder went out less than an hour ago. Try again later.',
  'too-many-people': 'An approval can have up to 100 approvers.',
  'not-closed': 'Cancel the approval first, or wait until its outcome is final.',
  unchanged: 'This is already done.',
  'not-found': (about) => `This approval does not exist on ${about}. Reload the page.`,
  'page-too-large': () =>
    `This page has ${OVER_PAGE_LIMITS}, which is more than Baton can compare. Split it into smaller pages.`,
  'no-step-applies': (about) => `No step applies to ${about}. Choose another definition. ${HOW_TO_NEED_NO_APPROVAL}`,
  'not-licensed':
    'This site has no active license for Baton, so no new approval can start. Open ones can be finished. A Jira admin can renew the license under Manage apps.',
  'outside-space': (about) => `This definition belongs to another space than ${about}. Choose another one.`,
  'owner-without-access': (about) =>
    `This definition belongs to the space, and Baton can’t confirm that its owner can open ${about}. Choose another one, or ask an admin of the space.`,
  'external-not-allowed':
    'A Jira admin hasn’t allowed external approvers in the definitions of spaces. Ask one to allow them in Baton’s settings.',
  'definition-gone': 'This approval definition no longer exists. Reload the page and choose another.',
  'direct-off': 'Direct requests are turned off on this site. Use a definition, or ask a Jira admin to turn them on.',
  'out-of-scope': (about) => `This definition is not offered on ${about}. Choose another one.`,
};

export function refusalText(refusal: RefusalReason, about: string): string {
  const text = REFUSALS[refusal];
  return typeof text === 'string' ? text : text(about);
}

const MAX_CHANGES = 3;

/** Describes the changes since the person last saw the content. Only for people who can open the subject. */
export function changesText(approval: Approval, seen: string): string {
  const { content, files } = splitSeen(seen);
  if (files !== '' && content === seenOf(approval)) return FILE_CHANGED;
  const changes = changesSince(approval, content);
  return [
    ...changes.slice(0, MAX_CHANGES).map(plainChangeText),
    ...(changes.length > MAX_CHANGES ? ['There are more changes.'] : []),
  ].join(' ');
}

export const staleText = (approval: Approval, seen: string): string =>
  [STALE, changesText(approval, seen), READ_AGAIN].filter((each) => each !== '').join(' ');

const REASONS: Partial<Record<ApprovalRefusal, string>> = {
  inactive: 'their account was deactivated',
  'no-access': 'they couldn’t open the work item or page',
  'access-unknown': 'Baton couldn’t confirm their access',
  'principal-without-access': 'the approver they stood in for had no access',
  'principal-unconfirmed': 'Baton couldn’t confirm the access of the approver they stood in for',
  'membership-unknown': 'Baton couldn’t confirm that they were still an approver',
  'not-an-approver': 'they weren’t an approver',
  'no-longer-asked': 'they were no longer an approver',
  'content-changed': 'the content had changed',
  outdated: 'the content had changed',
  'asked-anew': 'there was a newer request',
  'approval-closed': 'the approval had closed',
  'step-closed': 'the step had closed',
  'step-returned': 'changes had been requested',
  'already-decided': 'a decision was already recorded',
  replaced: 'they changed it before it was saved',
};

/** The reason in the third person, for the history. */
export const refusalReason = (refusal: ApprovalRefusal): string =>
  REASONS[refusal] ?? `Baton answered “${refusalText(refusal, 'this item')}”`;
