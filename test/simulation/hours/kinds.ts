import type { Topic } from '../../../src/approvals/notify/topics';
import type { AssignmentTopic } from '../../../src/assignments/notify/keys';
import { type Kind, NOT_ASKED } from '../../../src/messaging/core/model';
import type { StoredRow } from '../records';

/**
 * When each kind of message may arrive. The keys are the app's, so a new kind needs a line here. The values follow
 * "Working hours" in docs/reference/messages.md, and are never taken from the app.
 */
type Timing =
  /** It comes from a schedule, and waits for its reader's working hours. */
  | 'scheduled'
  /** It waits if a schedule has caused it, and not if it is the first of its turn, or a person has sent it. */
  | 'reminder'
  /** It asks for a decision, or reports an event or a fault. */
  | 'at once'
  /** Its time follows from a pool's hours, a shift, or the reader's own choice. */
  | 'own time'
  /** It is written to a subject or a system, or only stands for other rows. */
  | 'no reader';

export const KIND_TIMINGS: Record<Kind, Timing | 'by topic'> = {
  request: 'at once',
  'channel-request': 'at once',
  'channel-outcome': 'at once',
  reminder: 'reminder',
  notice: 'by topic',
  'state-property': 'no reader',
  'outcome-comment': 'no reader',
  effect: 'no reader',
  webhook: 'no reader',
  digest: 'own time',
  list: 'no reader',
};

export const APPROVAL_TIMINGS: Record<Topic, Timing> = {
  overdue: 'scheduled',
  renewing: 'scheduled',
  lapsed: 'scheduled',
  'changes-requested': 'reminder',
  'vote-turn': 'reminder',
  question: 'reminder',
  'question-reminder': 'reminder',
  outdated: 'reminder',
  outcome: 'at once',
  'closing-email': 'at once',
  'one-rejection': 'at once',
  'vote-closable': 'at once',
  answer: 'at once',
  deadlock: 'at once',
  unavailable: 'at once',
  'no-access': 'at once',
  'cannot-check': 'at once',
  'not-delivered': 'at once',
  'moderator-not-reached': 'at once',
  'action-failed': 'at once',
  'customer-not-told': 'at once',
  'reply-not-added': 'at once',
  'cannot-edit': 'at once',
  'wrong-mark': 'at once',
  'approver-no-access': 'at once',
  'moderator-no-access': 'at once',
  'decision-removed': 'at once',
  'content-changed': 'at once',
  'edit-waiting': 'at once',
  'still-open': 'at once',
  'not-approved': 'at once',
  'asked-again': 'at once',
  'loop-stopped': 'at once',
  unchecked: 'at once',
  'address-ignored': 'at once',
  'delegate-named': 'at once',
  'place-taken': 'at once',
  news: 'at once',
};

export const ASSIGNMENT_TIMINGS: Record<AssignmentTopic, Timing> = {
  'not-accepted': 'own time',
  'not-started': 'own time',
  'sla-warning': 'own time',
  'still-waiting': 'own time',
  'unstarted-approval': 'own time',
  reassigned: 'at once',
  moved: 'at once',
  'holder-gone': 'at once',
  refused: 'at once',
  'not-released': 'at once',
  forbidden: 'at once',
  'cannot-browse': 'at once',
  'not-reached': 'at once',
  'closing-email': 'at once',
};

/** The timing of a row of an approval. Undefined if its kind has no line. */
export function timingOf({ kind, topic = '' }: StoredRow): Timing | undefined {
  // Such a row only records why a person got no request.
  if (topic === NOT_ASKED) return 'no reader';
  const ofKind = KIND_TIMINGS[(kind === 'approval-request' ? 'request' : kind) as Kind];
  return ofKind === 'by topic' ? APPROVAL_TIMINGS[topic.replace(/^forwarded-/, '') as Topic] : ofKind;
}
