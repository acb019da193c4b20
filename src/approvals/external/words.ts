import { closedHeadingOf } from '../../base/shared/text/closed-states';
import type { ApprovalRefusal } from '../core/command';
import { MAX_QUESTION_CHARS } from '../core/commands/questions';
import type { Approval, ApprovalOutcome, ClosedApproval, DecisionKind } from '../core/model';
import type { AwaitedTask } from '../core/turns/wait-state';
import { decidingStateOf } from '../core/verdict/closed-state';
import { AS_RECORDED } from '../core/verdict/verdict';
import { BY_RULE, voidTextOf } from '../notify/words/status';
import type { LinkState } from './link-state';

/** A page without a form: what happened, and what to do next. */
export type ExternalNotice = { readonly status: number; readonly title: string; readonly sentences: readonly string[] };

type NoticeType = Exclude<LinkState['type'], 'open' | 'used' | 'closed'> | 'no-link' | 'forged';

export const NOTICE: Record<NoticeType, ExternalNotice> = {
  'no-link': {
    status: 404,
    title: 'Link incomplete',
    sentences: ['Copy the whole link from the email.'],
  },
  forged: {
    status: 403,
    title: 'This link isn’t valid',
    sentences: ['Copy the whole link from the email.'],
  },
  'not-found': {
    status: 404,
    title: 'This approval no longer exists',
    sentences: ['It was deleted, so there is nothing left for you to do.'],
  },
  expired: {
    status: 410,
    title: 'Link expired',
    sentences: ['Ask the requester for a reminder, which has a new link, or to restart the approval.'],
  },
  superseded: {
    status: 410,
    title: 'Newer link sent',
    sentences: [
      'You were asked again after this email was sent, because something had changed.',
      'Open the link in the newest email about this approval.',
    ],
  },
  'no-longer-asked': {
    status: 403,
    title: 'No decision needed',
    sentences: ['Your approval is no longer needed.'],
  },
  excluded: {
    status: 403,
    title: 'You can’t approve this',
    sentences: ['People can’t approve their own work here.'],
  },
  'decided-for': {
    status: 200,
    title: 'Already decided',
    sentences: ['Someone has already decided for you. No action needed.'],
  },
  outdated: {
    status: 200,
    title: 'The content has changed',
    sentences: [
      'It changed after the request, so nobody can decide now.',
      'You’ll get a new email when approval is requested again.',
    ],
  },
  returned: {
    status: 200,
    title: 'Changes requested',
    sentences: [
      'Someone has asked for changes, so there is nothing to decide at the moment.',
      'You will get a new email when the changes are made.',
    ],
  },
  'not-open': {
    status: 200,
    title: 'It is not your turn yet',
    sentences: ['You will get an email when it is.'],
  },
  'step-over': {
    status: 200,
    title: 'Already decided',
    sentences: ['Others have decided this step already. No action needed.'],
  },
};

export const OUTCOME: Record<ApprovalOutcome, ExternalNotice> = {
  approved: closedNotice(200, 'was approved'),
  rejected: closedNotice(200, 'was rejected'),
  expired: closedNotice(410, 'expired before it was decided'),
  cancelled: closedNotice(410, 'was cancelled'),
};

/** Replaces "It was approved" after a vote or a rule, and while the approval doesn't count. */
export function qualifiedOutcomeOf(approval: Approval): ExternalNotice | undefined {
  const sentence = approval.status === 'approved' ? (voidTextOf(approval) ?? passedText(approval)) : undefined;
  return sentence === undefined ? undefined : { ...OUTCOME.approved, sentences: [`${sentence} No action needed.`] };
}

/** A reader from outside doesn't learn that a newer approval has replaced this one. */
function passedText(approval: ClosedApproval): string | undefined {
  const closed = decidingStateOf(approval, AS_RECORDED);
  if (closed.state === 'provisional') return `${closedHeadingOf(closed)}.`;
  if (closed.by === 'vote') return 'The vote is closed.';
  return closed.by === 'rule' ? `${BY_RULE}.` : undefined;
}

function closedNotice(status: number, verdict: string): ExternalNotice {
  return {
    status,
    title: 'This approval is closed',
    sentences: [`It ${verdict}. No action needed.`],
  };
}

const TO_DO: Record<DecisionKind, string> = {
  approve: 'to approve',
  reject: 'to reject',
  'request-changes': 'to request changes',
  abstain: 'to abstain',
  vote: 'to vote',
};

export function commentHint(needed: readonly DecisionKind[]): string {
  const limit = 'At most 2,000 characters.';
  if (needed.length === 0) return `Optional. ${limit}`;
  return `Required ${needed.map((kind) => TO_DO[kind]).join(' and ')}. ${limit}`;
}

export const STILL_OPEN = 'The approval is still open.';
export const ASKED_AGAIN_LATER = 'The approval waits for the changes. You’ll be asked again once they are made.';
const CONTENT_IS_NEW = 'The content has changed since, so the approval is outdated.';

/** What an open approval waits for. A reader from outside doesn't learn what is wrong inside the company. */
export const AWAITED: Record<AwaitedTask, string> = {
  decide: 'Others still need to decide.',
  'close-vote': 'The vote has yet to be closed.',
  resubmit: 'The approval waits for changes that were requested in another step.',
  'replace-outdated': CONTENT_IS_NEW,
  'cancel-needless': CONTENT_IS_NEW,
  answer: STILL_OPEN,
  unblock: STILL_OPEN,
  'lift-hold': STILL_OPEN,
};

/** `at` is the field where the error is shown. */
export type ExternalFormFault = { readonly at: 'comment' | 'options' | 'question' | 'form'; readonly text: string };

const CONTENT_CHANGED: ExternalFormFault = {
  at: 'form',
  text: 'The content changed while this page was open. Read the new version, then decide.',
};
export const NO_BUTTON: ExternalFormFault = {
  at: 'form',
  text: 'Select one of the buttons to decide. Nothing was recorded.',
};
export const TOO_LATE_TO_WITHDRAW: ExternalFormFault = {
  at: 'form',
  text: 'It’s too late to undo your decision.',
};

const NO_PRINCIPAL: ExternalFormFault = {
  at: 'form',
  text: 'Nothing was recorded: the person you stand in for can’t decide here now. Ask the requester.',
};

/** Faults that the person can correct in the form. Other refusals concern the approval. */
export const FAULT: Partial<Record<ApprovalRefusal, ExternalFormFault>> = {
  'comment-required': { at: 'comment', text: 'Enter a comment, then decide again.' },
  'comment-too-long': { at: 'comment', text: 'Shorten the comment to 2,000 characters. Nothing was recorded yet.' },
  'unknown-option': { at: 'options', text: 'Choose an option. Nothing was recorded yet.' },
  'one-option-only': { at: 'options', text: 'Choose one option only. Nothing was recorded yet.' },
  'content-changed': CONTENT_CHANGED,
  'kind-not-offered': NO_BUTTON,
  'principal-without-access': NO_PRINCIPAL,
  'principal-unconfirmed': NO_PRINCIPAL,
  'membership-unknown': NO_PRINCIPAL,
};

export const QUESTION_FAULT: Partial<Record<ApprovalRefusal, ExternalFormFault>> = {
  'question-required': { at: 'question', text: 'Enter a question.' },
  'question-too-long': { at: 'question', text: `Shorten the question to ${MAX_QUESTION_CHARS} characters.` },
  'not-allowed': { at: 'form', text: 'Your question wasn’t sent, because no more can be asked here.' },
};
