import { isExternal, type PersonId } from '../../base/shared/brand';
import { entryOf } from '../../base/shared/parse';
import { type AdfBlock, type AdfDocument, document, lines, link, paragraph } from '../../clients/atlassian/adf';
import type { PlannedNotification } from '../../messaging/core/model';
import type { RenderContext } from '../../messaging/core/notifier';
import { renderComment } from '../../messaging/templates/comment';
import type { Phrase } from '../../messaging/templates/phrase';
import { isPassedByVote } from '../core/approval';
import { awaitsAnswer, questionAt } from '../core/commands/questions';
import { asksCustomerForChanges, isShownToCustomer } from '../core/customer';
import { type PortalReply, portalReplyIn } from '../core/customer-asks';
import type { ApprovalEvent } from '../core/event';
import type { Approval } from '../core/model';
import { hasOutsideSeat } from '../core/steps/outsiders';
import { changeRequestIn, deciderOf } from '../core/steps/steps';
import { expectedEffects, leavesApprovalInForce } from '../core/verdict/action-end';
import {
  CUSTOMER_OUTCOME,
  CUSTOMER_OUTCOME_COMMENT,
  type CustomerEventTopic,
  customerCommentKey,
  eventSequence,
} from './keys';
import { type ApprovalMessage, type MessageSource, say } from './messages/message';
import { decisiveIn, RULE_AS_DECIDER } from './messages/outcome';
import { outcomeWordOf } from './words/status';

/**
 * A customer of a service space has only the portal, so Baton talks to them through public comments on their request.
 * This file says which events cause such a comment, and what it contains.
 */

type CommentSource = MessageSource & { readonly reply?: PortalReply };

/** A public comment, which Jira emails to the request's customer. Its row is an `outcome-comment` with a topic. */
type CustomerComment = {
  /** Describes the comment in the notification history. */
  readonly label: string;
  /** Whether an unsent comment is no longer needed. */
  readonly isObsolete: (approval: Approval, row: PlannedNotification) => boolean;
  readonly content: (source: CommentSource) => ApprovalMessage;
  /** The sequence numbers of the questions, decisions, or replies to quote below the content. Only public ones. */
  readonly quotedSequences: (approval: Approval, row: PlannedNotification) => readonly number[];
  /** Set if the customer has to respond in the portal. */
  readonly needsResponse?: true;
  /** Set if the comment repeats what the customer wrote in the portal, so that the agents read it. */
  readonly isReply?: true;
};

/** Keyed by topic, which is stored. */
const CUSTOMER_COMMENTS = {
  'customer-question': {
    label: 'a question for the customer',
    isObsolete(approval, row) {
      const question = questionAt(approval, eventSequence(row));
      return !question?.isPublic || !awaitsAnswer(approval, question);
    },
    content: (source) =>
      say(source, 'customer-question', {
        approver: nameInPublic(source.approval, questionAt(source.approval, eventSequence(source.row))?.by),
      }),
    quotedSequences: (approval, row) =>
      questionAt(approval, eventSequence(row))?.isPublic ? [eventSequence(row)] : [],
    needsResponse: true,
  },
  'customer-changes': {
    label: 'changes for the customer',
    isObsolete: (approval, row) => !areChangesAwaited(approval, row),
    content(source) {
      const request = changeRequestIn(source.approval.steps[source.row.step]);
      return say(source, 'customer-changes', {
        approver: nameInPublic(source.approval, request && deciderOf(request)),
      });
    },
    quotedSequences: (approval, row) => (areChangesAwaited(approval, row) ? [eventSequence(row)] : []),
    needsResponse: true,
  },
  // Jira has emailed the request for changes, so deleting its comment wouldn't tell the customer.
  'customer-changes-undone': {
    label: 'changes that the customer no longer has to make',
    // After a newer request for changes, this would seem to withdraw that one.
    isObsolete: ({ steps }, { step }) => asksCustomerForChanges(steps[step]),
    content: (source) => say(source, 'customer-changes-undone'),
    quotedSequences: () => [],
  },
  'customer-reply': {
    label: 'the customer’s reply',
    isObsolete: () => false,
    content: (source) =>
      say(source, source.reply?.type === 'changes' ? 'customer-resubmitted' : 'customer-answered', {
        person: source.reply?.by ?? ['the customer'],
      }),
    quotedSequences: (_approval, row) => [eventSequence(row)],
    isReply: true,
  },
  [CUSTOMER_OUTCOME]: {
    label: 'for the customer',
    // Don't announce "approved" while an edit has outdated the approval.
    isObsolete: ({ status, outdatedAt }) => status === 'approved' && outdatedAt !== undefined,
    content(source) {
      const { approval } = source;
      if (approval.byRule) return say(source, 'customer-outcome', { outcome: 'approved', deciders: RULE_AS_DECIDER });
      const people = [...new Set(decisiveIn(approval).map(({ decider }) => decider))];
      const deciders = isPassedByVote(approval) ? [] : people.map((person) => nameInPublic(approval, person));
      return say(source, 'customer-outcome', { outcome: outcomeWordOf(approval), deciders });
    },
    quotedSequences: publicReasonSequences,
  },
} satisfies Record<CustomerEventTopic | typeof CUSTOMER_OUTCOME, CustomerComment>;

export const customerCommentOf = ({
  kind,
  topic,
}: Pick<PlannedNotification, 'kind' | 'topic'>): CustomerComment | undefined =>
  kind === 'outcome-comment' ? entryOf<CustomerComment>(CUSTOMER_COMMENTS, topic) : undefined;

/** Whether the step still waits for the very request for changes that the row is about. */
const areChangesAwaited = ({ steps }: Approval, row: PlannedNotification): boolean =>
  asksCustomerForChanges(steps[row.step]) && changeRequestIn(steps[row.step])?.decision.sequence === eventSequence(row);

function publicReasonSequences(approval: Approval): readonly number[] {
  return decisiveIn(approval).flatMap(({ decision }) => (decision.isPublic ? [decision.sequence] : []));
}

/** Names colleagues, including outsiders (who decide without access). Hides the address of an external approver. */
function nameInPublic(approval: Approval, person: PersonId | undefined): Phrase {
  if (person === undefined) return ['an approver'];
  return isExternal(person) && !hasOutsideSeat(approval, person) ? ['an external approver'] : [{ person }];
}

export function customerCommentsFor(
  approval: Approval,
  { sequence, event }: { readonly sequence: number; readonly event: ApprovalEvent },
): readonly PlannedNotification[] {
  if (!isShownToCustomer(approval) || approval.subjectDeleted) return [];
  if (event.type === 'approval.settled') return needsOutcomeComment(approval) ? [CUSTOMER_OUTCOME_COMMENT] : [];
  if (event.type === 'question.asked')
    return questionAt(approval, sequence)?.isPublic
      ? [customerCommentKey('customer-question', { step: event.step, sequence })]
      : [];
  const reply = portalReplyIn(event);
  if (reply !== undefined) return [customerCommentKey('customer-reply', { step: reply.step, sequence })];
  return commentsOnChanges(approval, event, sequence);
}

function commentsOnChanges(approval: Approval, event: ApprovalEvent, sequence: number): readonly PlannedNotification[] {
  if (event.type === 'decision.withdrawn' && event.hadAskedCustomer)
    return [customerCommentKey('customer-changes-undone', { step: event.step, sequence })];
  if (event.type !== 'decision.made') return [];
  const changes = customerCommentKey('customer-changes', { step: event.step, sequence });
  return areChangesAwaited(approval, changes) ? [changes] : [];
}

/**
 * The customer is told the outcome, unless one of the definition's actions already posts a public comment and there is
 * no public reason to add. A cancellation is only reported if a person made it: after a restart or an overruling,
 * another approval has the last word. So it has after a deadline rejects its renewal.
 */
function needsOutcomeComment(approval: Approval): boolean {
  if (approval.status === 'pending' || leavesApprovalInForce(approval)) return false;
  if (approval.status === 'cancelled')
    return approval.cancelled === 'by-requester' || approval.cancelled === 'by-admin';
  const hasPublicCommentAction = expectedEffects(approval).some((effect) => effect.type === 'comment' && effect.public);
  return !hasPublicCommentAction || publicReasonSequences(approval).length > 0;
}

/** Quotes are added as plain text below the template, so that an edited template can't cut them or quote others. */
export function renderCustomerComment(
  { content, quotedSequences, needsResponse }: CustomerComment,
  { approval, comments, reply }: Pick<CommentSource, 'approval' | 'comments' | 'reply'>,
  context: RenderContext,
): AdfDocument {
  const { row } = context;
  const lead = renderComment({ ...content({ approval, row, reply }), facts: [] }, context);
  const quotes = quotedSequences(approval, row).flatMap((sequence): readonly AdfBlock[] => {
    const words = lines(comments?.get(sequence) ?? '');
    return words.length === 0 ? [] : [{ type: 'blockquote', content: words }];
  });
  return document(...lead.content, ...quotes, ...(needsResponse ? [portalLink(approval)] : []));
}

/** A request's own address has the ID of its portal, which Baton doesn't know. The list of requests needs none. */
function portalLink({ subject: { url, key } }: Approval): AdfBlock {
  const { href } = new URL(`/servicedesk/customer/user/requests?filter=${encodeURIComponent(key)}`, url);
  return paragraph(link(`Open ${key} in the portal`, href));
}
