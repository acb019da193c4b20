import { entryOf } from '../../base/shared/parse';
import { CLOSING_EMAIL, ownTopicOf, type PlannedNotification } from '../../messaging/core/model';
import { failureLines } from '../../messaging/delivery/failures/failure-text';
import { questionAt } from '../core/commands/questions';
import type { Approval, Approver } from '../core/model';
import { hasLostSeat } from '../core/steps/outsiders';
import { actingRequester, isPortalRequest } from '../core/steps/stand-in';
import { isUndecided, roundOf } from '../core/steps/steps';
import { isClosableEarly } from '../core/steps/vote';
import { requesterAndPortalOwner } from '../core/turns/requester-turns';
import type { ApprovalTurn, TurnTask } from '../core/turns/turn';
import { approverIndex, eventSequence, isForwarded } from './keys';
import { askedAgain, cannotCheck, contentChanged, editWaiting, notApproved, outdated } from './messages/edit-notices';
import { actionFailed, approverNoAccess, cannotEdit, notDelivered, wrongMark } from './messages/failure';
import { say, stepFacts } from './messages/message';
import { voteClosable, voteTurn } from './messages/moderator';
import {
  answer,
  changesRequested,
  delegateNamed,
  lapsed,
  noAccess,
  oneRejection,
  outcome,
  overdue,
  question,
  questionReminder,
  rejectionReportedBy,
  renewing,
  turnsRecalledBy,
  unavailable,
  unchecked,
  withRestart,
} from './messages/notice';
import { closingEmail, seatTaken } from './messages/seat-notices';
import { deadlock } from './messages/stuck';
import { newsMessage } from './news/message';
import { obsoleteNewsReason } from './news/plan';
import {
  type AskedPeopleSelector,
  faultNoticeRules,
  forwarded,
  type NoticePredicate,
  type NoticeRenderer,
  type NoticeType,
  theRequester,
} from './notice-type';
import { isOverFor } from './planning/closing';
import { ENDS, hasFailedActionEnded, isTurnOver } from './planning/notice-ends';
import type { Topic } from './topics';
import { passedOn, passedTurnOf, turnNoticeRules } from './turn-notice';
import { howToLetIn, type NoticeOption } from './words/advice';

/**
 * Lists every type of notice: its text (`content`), whom it `asks` to act, when it needn't be sent (`isObsolete`), and
 * when a sent one changes to "No action needed" (`end`). `turnNoticeRules` supplies the last three for a notice about a turn.
 * `notice-type.ts` describes all members, `planning/` decides when a notice is created, and `notice-message.ts`
 * builds its message.
 */

const never: NoticePredicate = () => false;
const always: NoticePredicate = () => true;
const isClosed: NoticePredicate = ({ status }) => status !== 'pending';

const theOwner: AskedPeopleSelector = ({ definition }) => [definition.owner];
const requesterAndOwner: AskedPeopleSelector = (approval) => [actingRequester(approval), approval.definition.owner];

const isSubjectDeleted: NoticePredicate = (approval) =>
  approval.status !== 'pending' && approval.cancelled === 'subject-deleted';

/** Adds the name of the step below the text. */
const withStepName =
  (content: NoticeRenderer): NoticeRenderer =>
  (source, step) => ({ ...content(source, step), facts: stepFacts(source).slice(0, 1) });

const withOptions =
  (content: NoticeRenderer, ...options: readonly NoticeOption[]): NoticeRenderer =>
  (source, step) => ({ ...content(source, step), options });

/** For the definition's owner, about a public comment that Jira refused. */
const failedCommentNotice = (template: 'customer-not-told' | 'reply-not-added'): Omit<NoticeType, 'label'> => ({
  isObsolete: never,
  asks: theOwner,
  end: ENDS.failedComment,
  content: withOptions(
    (source) => ({ ...say(source, template), ...failureLines(source.row.failure) }),
    'retry-in-history',
  ),
});

/** Returns the approver that an access notice is about, or undefined if the notice covers the whole step. */
function approverIn({ steps }: Approval, notice: PlannedNotification): Approver | undefined {
  const index = approverIndex(notice);
  return index === undefined ? undefined : steps[notice.step]?.approvers[index];
}

const isApproverDone: NoticePredicate = (approval, notice) => {
  const approver = approverIn(approval, notice);
  return approval.steps[notice.step]?.status !== 'open' || (approver !== undefined && !isUndecided(approver));
};

/** A fault that holds up a step is on its reader's list until it is resolved. */
const HOLDS_UP_STEP: Pick<NoticeType, 'holdsUpStep' | 'isAwaited'> = {
  holdsUpStep: true,
  isAwaited: (_approval, { isResolved }) => !isResolved,
};

/** Keyed by topic. Topics are stored with the notification, so they must never change. */
const NOTICES = {
  outcome: {
    label: 'the outcome',
    isObsolete: (approval, notice) => eventSequence(notice) < (approval.reopenedIn ?? 0),
    isStale: ({ status }) => status === 'pending',
    isOutOfReach: isSubjectDeleted,
    asks: (approval) =>
      approval.status === 'expired' && isPortalRequest(approval) ? requesterAndPortalOwner(approval) : [],
    end: ENDS.outcome,
    content: (source) => (source.approval.status === 'expired' ? withRestart(outcome)(source) : outcome(source)),
  },
  [CLOSING_EMAIL]: {
    label: 'request closed',
    isObsolete: (approval, { recipient }) => recipient === undefined || !isOverFor(approval, recipient),
    isOutOfReach: isSubjectDeleted,
    end: 'never',
    content: closingEmail,
  },
  'changes-requested': {
    label: 'requested changes',
    ...turnNoticeRules('resubmit'),
    quotes: 'decisions',
    content: withStepName(changesRequested),
  },
  'one-rejection': {
    label: 'a rejection that didn’t end the approval',
    // The outcome lists every rejection.
    isObsolete: (approval, notice) => isClosed(approval, notice) || rejectionReportedBy(approval, notice) === undefined,
    end: (approval) => (notice) => rejectionReportedBy(approval, notice) === undefined,
    quotes: 'decisions',
    content: withStepName(oneRejection),
  },
  'vote-closable': {
    label: 'a vote that its moderator can close',
    isObsolete(approval, { step: index, recipient, round }) {
      const step = approval.steps[index];
      if (step === undefined || step.vote?.moderator !== recipient || roundOf(step) !== round) return true;
      return !isClosableEarly(approval, step);
    },
    end: 'own-words',
    hasDeadline: true,
    content: withStepName(voteClosable),
  },
  'vote-turn': {
    label: 'a vote that waits for its moderator',
    ...turnNoticeRules('close-vote'),
    end: 'own-words',
    hasDeadline: true,
    content: withStepName(voteTurn),
  },
  question: {
    label: 'a question',
    ...turnNoticeRules('answer'),
    end: 'own-words',
    // Send an unanswered question even if its step has closed: it gets no second message if the step reopens.
    isObsolete: (approval, notice) => questionAt(approval, eventSequence(notice))?.answer !== undefined,
    quotes: 'questions',
    content: withStepName(question),
  },
  'question-reminder': {
    label: 'a reminder of open questions',
    isObsolete: (approval, notice) => turnsRecalledBy(approval, notice).length === 0,
    end: (approval) => (notice) => turnsRecalledBy(approval, notice).length === 0,
    hasDeadline: true,
    quotes: 'open-questions',
    content: questionReminder,
  },
  answer: {
    label: 'the answer to a question',
    isObsolete(approval, notice) {
      // A colleague reads by their access, and a person from outside only by their seat.
      if (questionAt(approval, eventSequence(notice))?.isInternal) return false;
      return notice.recipient !== undefined && hasLostSeat(approval, notice.recipient);
    },
    end: 'own-words',
    quotes: 'questions',
    content: withStepName(answer),
  },
  deadlock: {
    label: 'a stuck step',
    ...turnNoticeRules('unblock'),
    quotes: 'open-questions',
    content: withStepName(deadlock),
  },
  overdue: {
    label: 'an overdue step',
    ...turnNoticeRules('chase'),
    quotes: 'open-questions',
    content: withStepName(overdue),
  },
  unavailable: {
    label: 'an approver who isn’t available',
    ...turnNoticeRules('cover-absence'),
    hasDeadline: true,
    quotes: 'open-questions',
    content: withStepName(unavailable),
  },
  'no-access': {
    label: 'a work item or page that Baton can’t open',
    ...turnNoticeRules('lift-hold'),
    isOutOfReach: always,
    content: noAccess,
  },
  'cannot-check': {
    label: 'an approved work item or page that Baton can’t open',
    ...turnNoticeRules('allow-check'),
    isOutOfReach: always,
    content: cannotCheck,
  },
  'not-delivered': {
    label: 'a warning about an undelivered request',
    isObsolete: isApproverDone,
    // Never resend this notice: the request itself may be resent, which would make the notice wrong.
    isStale: always,
    hasDeadline: true,
    ...faultNoticeRules(theRequester, ENDS.undelivered),
    ...HOLDS_UP_STEP,
    content: withStepName((source) => notDelivered(source, approverIn(source.approval, source.row)?.id)),
  },
  'moderator-not-reached': {
    label: 'a warning that a moderator wasn’t reached',
    isObsolete: ({ steps }, { step }) => steps[step]?.status !== 'open',
    isStale: always,
    hasDeadline: true,
    ...faultNoticeRules(theRequester, ENDS.moderatorMissed),
    ...HOLDS_UP_STEP,
    content: withStepName((source) => ({
      ...say(source, 'moderator-not-reached', { moderator: source.row.failure?.recipient }),
      ...failureLines(source.row.failure),
      options: ['close-vote'],
    })),
  },
  'action-failed': {
    label: 'a warning about a failed action',
    isObsolete: hasFailedActionEnded,
    ...faultNoticeRules(requesterAndOwner, ENDS.failedAction),
    content: actionFailed,
  },
  'customer-not-told': {
    label: 'a warning that a comment didn’t reach the customer',
    ...failedCommentNotice('customer-not-told'),
  },
  'reply-not-added': {
    label: 'a warning that a customer’s reply didn’t become a comment',
    ...failedCommentNotice('reply-not-added'),
  },
  'cannot-edit': {
    label: 'a page that Baton may not edit',
    isObsolete: never,
    ...faultNoticeRules(theRequester, ENDS.refusedEdit),
    content: cannotEdit,
  },
  'wrong-mark': {
    label: 'a label or value that wrongly says approved',
    isObsolete: never,
    ...faultNoticeRules(requesterAndOwner, ENDS.wrongMark),
    content: wrongMark,
  },
  'approver-no-access': {
    label: 'an approver who can’t open the work item or page',
    isObsolete: isApproverDone,
    ...faultNoticeRules(theRequester, ENDS.withoutAccess),
    ...HOLDS_UP_STEP,
    content: withStepName((source, step) =>
      approverNoAccess(source, step, approverIn(source.approval, source.row)?.id),
    ),
  },
  'moderator-no-access': {
    label: 'a moderator who can’t open the work item or page',
    isObsolete: (approval, notice) => isTurnOver(approval, { ...notice, recipient: notice.failure?.recipient }),
    hasDeadline: true,
    ...faultNoticeRules(theRequester, ENDS.moderatorWithoutAccess),
    ...HOLDS_UP_STEP,
    content: withStepName((source) => ({
      ...say(source, 'moderator-no-access', { moderator: source.row.failure?.recipient }),
      advice: [[`${howToLetIn()}.`]],
      options: ['close-vote'],
    })),
  },
  // The reader's decision was refused, and Baton has no way to reply to the click.
  'decision-removed': {
    label: 'a decision that doesn’t count',
    isObsolete: never,
    isStale: isClosed,
    end: ENDS.removedDecision,
    content: (source) => say(source, 'decision-removed'),
  },
  'content-changed': {
    label: 'a change of the content',
    isObsolete: never,
    end: 'own-words',
    content: contentChanged,
  },
  'edit-waiting': {
    label: 'an edit that needs approval',
    ...turnNoticeRules('renew'),
    content: withRestart(editWaiting),
  },
  outdated: {
    label: 'an outdated approval',
    ...turnNoticeRules('replace-outdated'),
    content: withRestart(outdated),
  },
  'still-open': {
    label: 'an outdated request that is no longer needed',
    ...turnNoticeRules('cancel-needless'),
    content: withOptions((source) => say(source, 'still-open'), 'cancel'),
  },
  'not-approved': {
    label: 'an edit that wasn’t approved',
    ...turnNoticeRules('revise'),
    content: withRestart(notApproved),
  },
  'asked-again': {
    label: 'being asked again after a change',
    // An approver may edit and approve before this is sent.
    isObsolete: ({ status, editNews }) => status !== 'pending' && editNews?.approvers === undefined,
    end: 'own-words',
    content: askedAgain,
  },
  renewing: {
    label: 'an approval that ends soon',
    ...turnNoticeRules('replace-ending'),
    content: renewing,
  },
  lapsed: {
    label: 'an approval that is no longer valid',
    ...turnNoticeRules('replace-lapsed'),
    content: withRestart(lapsed),
  },
  'loop-stopped': {
    label: 'an approval that would start again and again',
    isObsolete: never,
    asks: theOwner,
    end: 'never',
    content: (source) => say(source, 'loop-stopped'),
  },
  unchecked: {
    label: 'a condition that Baton can’t check',
    isObsolete: never,
    asks: theOwner,
    end: 'never',
    content: unchecked,
  },
  // The reader delegated to an email address that no admin has named in this approval.
  'address-ignored': {
    label: 'a delegation to an email address',
    isObsolete: never,
    end: 'never',
    content: (source) => say(source, 'address-ignored'),
  },
  'delegate-named': {
    label: 'a delegate whom an admin named',
    isObsolete: never,
    end: 'never',
    content: delegateNamed,
  },
  'place-taken': {
    label: 'being replaced or removed as an approver',
    isObsolete: ({ steps }, { step, recipient }) =>
      !steps[step]?.approvers.some(({ id, left }) => id === recipient && left !== undefined),
    end: 'never',
    content: withStepName(seatTaken),
  },
  news: {
    label: 'the news that it was approved',
    isObsolete: (approval, notice) => obsoleteNewsReason(approval, notice) !== undefined,
    end: 'own-words',
    content: newsMessage,
  },
} satisfies Record<Topic, NoticeType>;

export const OUTCOME_NOTICE: NoticeType = NOTICES.outcome;

/** Undefined for a turn that a request announces. */
export const topicOfTask = (task: TurnTask): Topic | undefined =>
  (Object.keys(NOTICES) as Topic[]).find((topic) => taskOfNotice({ topic }) === task);

/** Undefined for notifications that are not notices of an approval. */
export function noticeTypeOf(row: Pick<PlannedNotification, 'topic'>): NoticeType | undefined {
  const type = entryOf<NoticeType>(NOTICES, ownTopicOf(row));
  if (type === undefined || !isForwarded(row)) return type;
  const task = taskOfNotice(row);
  return task === undefined ? forwarded(type) : passedOn(type, task);
}

/** The kind of turn that a notice can stand for. For an expiry, that notice is the outcome. */
export const taskOfNotice = (row: Pick<PlannedNotification, 'topic'>): TurnTask | undefined =>
  ownTopicOf(row) === 'outcome' ? 'replace-expired' : entryOf<NoticeType>(NOTICES, ownTopicOf(row))?.task;

/** Undefined unless the notice stands for an open turn that has passed to its reader. */
export function turnPassedBy(approval: Approval, notice: PlannedNotification): ApprovalTurn | undefined {
  const task = noticeTypeOf(notice)?.passedTask;
  return task && passedTurnOf(approval, task, notice);
}
