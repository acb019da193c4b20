/** Why a command was refused. The audit log stores these codes. */
export const REFUSALS = [
  /** The actor is deactivated, can't open the subject, or couldn't be checked. */
  'inactive',
  'no-access',
  'access-unknown',
  /** Like the access refusals above, but about the approver for whom a delegate acts. */
  'principal-without-access',
  'principal-unconfirmed',
  /** Jira doesn't let Baton see who is in the group or role. */
  'membership-unknown',
  'subject-unreadable',
  'subject-deleted',
  /** An identical click is already waiting to be checked. */
  'already-saving',
  /** A later click by the same person replaced this one. */
  'replaced',
  /** The record has no room for another click until the waiting ones are checked. */
  'too-many-clicks',
  /** These three are about the person who would get a seat. `unconfirmed` means that their access is unknown. */
  'person-unknown',
  'person-without-access',
  'person-unconfirmed',
  'approval-closed',
  'not-an-approver',
  'step-not-open',
  'step-closed',
  'step-returned',
  'step-expired',
  'already-decided',
  /** The answer belongs to an earlier round. */
  'asked-anew',
  'no-longer-asked',
  'outdated',
  /** The content has changed since the person saw it. */
  'content-changed',
  /** The step doesn't allow this kind of decision, such as abstaining. */
  'kind-not-offered',
  'comment-required',
  'comment-too-long',
  'unknown-option',
  'one-option-only',
  'nothing-to-withdraw',
  'too-late-to-withdraw',
  /** Only in format 2 and earlier, and in the audit entries of that time. */
  'started-anew',
  'not-the-requester',
  /** Editors would count as requesters, and they are a step's only approvers. */
  'no-approver-left',
  'not-allowed',
  'not-the-moderator',
  'tie-needs-choice',
  /** The vote is tied, and its tie rule lets no one close it. */
  'vote-tied',
  /** The votes aren't those that the person who closes the vote was shown. */
  'votes-changed',
  'no-votes',
  /** The quorum has yet to vote, and the caller may not approve without it. */
  'too-few-votes',
  'already-asked',
  'reason-required',
  'person-excluded',
  'decided-other-step',
  /** The person has a say in another step, so they can't decide this one as a delegate. */
  'delegate-in-other-step',
  /** The vote can't close until everyone whom an approver added has voted. */
  'added-voter-awaited',
  'person-inactive',
  'address-needs-admin',
  /** Limits on space admins: adding an email address, and giving a seat to themselves or the requester. */
  'address-needs-jira-admin',
  'needs-jira-admin',
  /** A script's token can't make its own creator an approver. */
  'token-creator',
  /** The new approver has a say in another step, and the form has yet to confirm that. */
  'second-step',
  /** These three say why an approver can't be removed. */
  'has-objected',
  'last-approver',
  'needed-for-quorum',
  'no-due-date',
  'due-date-not-later',
  'reminded-recently',
  'nobody-to-remind',
  'answer-owed',
  'no-answer-needed',
  'question-required',
  'question-too-long',
  /** The asker is one of those who would get the question. */
  'question-to-self',
  'no-questions-left',
  'too-many-people',
  'not-closed',
  /** Nothing would change. */
  'unchanged',
] as const;

export type ApprovalRefusal = (typeof REFUSALS)[number];
