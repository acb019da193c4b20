import { type AccountId, accountsAmong, isExternal } from '../../base/shared/brand';
import type { PlannedNotification } from '../../messaging/core/model';
import type { Snapshot, Texts } from '../../messaging/core/notifier';
import { partsIn } from '../../messaging/templates/content';
import { accountsNamed } from '../../messaging/templates/phrase';
import type { Approval } from '../core/model';
import { principalsOf } from '../core/steps/seat';
import { readersOf, roundOf } from '../core/steps/steps';
import { approvalView, hasUnshownContent } from './hidden';
import { isNews } from './keys';
import { mayGainRemarks } from './messages/review';
import { isClosingReply } from './messages/thread';
import { newsStateOf } from './news/message';
import { reminderReturnsAt } from './notice-message';
import { endCheckOf } from './notice-type';
import { noticeTypeOf } from './notices';
import { hiddenRequestNoticeFor } from './planning/access-notices';
import { isOverFor } from './planning/closing';
import { planFailureNotices } from './planning/failure-notices';
import { withStandIn } from './planning/forwarding';
import { listEntryIn } from './planning/list-entry';
import { mentionStateOf, reminderGroupOf } from './planning/mentions';
import { isAwaited, obsoleteReason } from './planning/obsolete';
import { isLastCall } from './planning/reminder-rounds';
import { outcomeReplies } from './planning/replies';
import { writesBefore } from './planning/subject-writes';
import { isStale } from './planning/unsent';
import { listView } from './slack/view';
import { hasComments, messageOf, quotesUnansweredQuestions } from './texts';
import { deadlineOf, workingHoursFor } from './timing';
import { deadlineZoneOf } from './words/due';

/** Answers delivery's questions about one approval. The type `Snapshot` describes each member. */
export const snapshotOf = (approval: Approval, sequence: number, texts: Texts): Snapshot => ({
  record: approval.id,
  sequence,
  subject: approval.subject,
  isMoved: approval.movedFrom !== undefined,
  hasOutcome: approval.status !== 'pending',
  groupOf(index) {
    const step = approval.steps[index];
    if (step === undefined) return undefined;
    const delivery = step.delivery ?? approval.terms.delivery;
    return { readers: readersOf(step), round: roundOf(step), delivery };
  },
  setting: approval.definition.id,
  noticeChannel: { workspace: approval.terms.delivery?.workspace, channel: approval.terms.tell?.channel },
  contentHash: (planned) => (isNews(planned) ? newsStateOf(approval) : undefined),
  obsoleteReason: (planned) => obsoleteReason(approval, planned),
  mentionStateOf: (row) => mentionStateOf(approval, row),
  redrawAtOf: (row) => reminderReturnsAt({ approval, row }),
  reminderGroupOf: (row) => reminderGroupOf(approval, row),
  isStale: (planned) => isStale(approval, planned),
  endCheckOf: (planned) => endCheckOf(noticeTypeOf(planned), approval),
  isAwaited: (planned) => isAwaited(approval, planned),
  accountsIn: (all) => accountsIn(approval, all),
  hasUnshownContent: (row) => hasUnshownContent(approval, row),
  // Access is checked again before a reader is shown new content or comments, and after a click was refused for lack
  // of access. `shown` and `lastDenial` are the sequence numbers of the last rendering and of that refusal.
  isAccessInDoubt: ({ kind, topic, step, recipient, shown }) =>
    isNews({ topic }) ||
    hasUnshownContent(approval, { shown, recipient }) ||
    shown < (approval.lastDenial ?? 0) ||
    mayGainRemarks(approval, { recipient, step, shown }) ||
    quotesUnansweredQuestions(approval, { topic }) ||
    hasComments(approval, { kind, step, recipient }),
  // A principal is an approver for whom the reader acts as a delegate.
  // People with an account always get notices as themselves (as the requester, for example), never as a delegate.
  principalsOf: ({ kind, step, recipient }) =>
    recipient === undefined || (kind === 'notice' && !isExternal(recipient))
      ? []
      : principalsOf(approval, step, recipient),
  isSharingStopped: approval.sharing?.isStopped,
  accessNoticeFor: (request) => hiddenRequestNoticeFor(approval, request),
  outcomeReplies: () => outcomeReplies(approval),
  isClosingReply: (reply) => isClosingReply(approval, reply),
  isOverFor: (person) => isOverFor(approval, person),
  planFailureNotices: (failed, mark) => withStandIn(approval, planFailureNotices(approval, failed, mark)),
  writesBefore,
  listEntryOf: (planned) => listEntryIn(listView(approval), planned),
  isUrgent: (planned) => isLastCall(approval.steps[planned.step], planned),
  workingHoursFor: (planned) => workingHoursFor(approval, planned),
  deadlineOf: (planned) => deadlineOf(approval, planned),
  timeZoneOf: ({ step }) => deadlineZoneOf(approval, approval.steps[step]),
  start: { startedAt: approval.startedAt, startedClosed: approval.startedClosed },
  actionOutcome: approval.status === 'approved' || approval.status === 'rejected' ? approval.status : undefined,
  texts,
});

/** The accounts of all readers and of the people named in their messages. */
function accountsIn(approval: Approval, all: readonly PlannedNotification[]): readonly AccountId[] {
  const readers = accountsAmong(all.map(({ recipient }) => recipient));
  const view = approvalView(approval, 'yes');
  const named = all
    .filter(({ kind, step }) => kind !== 'state-property' && kind !== 'effect' && step < approval.steps.length)
    .flatMap((row) => accountsNamed(partsIn(messageOf({ approval: view, row }))));
  return [...new Set([approval.requester, ...readers, ...named])];
}
