import { isTimeUp } from '../../base/runtime/time-left';
import { type Answer, answered } from '../../base/shared/answer';
import type { AccountId, Instant } from '../../base/shared/brand';
import { unlessTransient } from '../../base/shared/errors';
import { inChunks, inParallelUpTo, MANY_AT_ONCE } from '../../base/shared/parallel';
import { call } from '../../features/call';
import type { InboxSnapshot } from '../../features/first-views/engine';
import { type Subject, subjectRef } from '../../site/subjects/core/model';
import type { View } from '../../site/subjects/core/view';
import type { Viewer } from '../../site/subjects/viewer';
import { may } from '../core/authority';
import { seenOf } from '../core/content/seen';
import { isDirect } from '../core/direct';
import type { CommandCaller } from '../core/model';
import { fixOffer } from '../core/offers/fixes';
import { rejectionsIn, remarksBefore } from '../core/steps/remarks';
import { rowLabelOf } from '../core/table/labels';
import { earlierApprovalsKey } from '../core/verdict/earlier-approvals';
import { keepsEarlier } from '../core/verdict/follow-up';
import type { ApprovalCard } from '../notify/card';
import {
  type ApprovalInbox,
  cardOfTask,
  changesAskedBy,
  dueOf,
  holdUpOfTask,
  inPlaceOf,
  type WaitingApproval,
  waitingSince,
  waitingView,
} from '../notify/inbox';
import { whichAdminToAsk } from '../notify/words/advice';
import { answerNotes } from '../notify/words/answer-notes';
import { dueDateOf } from '../notify/words/due';
import { toVoteView } from '../views/approval-view';
import { toCardView, toDecideView, toRemarkViews } from '../views/card-view';
import { viewExpiryOf } from '../views/expiry';
import type { InboxEntry, InboxTask } from '../views/inbox-contract';
import { tiedOptions } from '../views/may-view';
import type { PanelContext } from './present';
import { toRowSubject } from './viewer';

/** In Confluence, each work item takes a call. This many take about three seconds. */
const CHECKS_PER_PORTION = 48;

/** The calls that list the viewer's tasks across all subjects. */
export function createInboxCalls({
  loadInbox,
  names,
  polledAccess,
  accessToUnread,
  roles,
  clock,
}: Pick<PanelContext, 'roles' | 'clock' | 'loadInbox' | 'names' | 'polledAccess' | 'accessToUnread'>) {
  /** False also for the work items for which no time was left. */
  async function checkAccessAsViewer(viewer: Viewer, subjects: readonly Subject[]): Promise<readonly boolean[]> {
    const [first = [], ...later] = inChunks(
      CHECKS_PER_PORTION,
      subjects.filter((subject) => takesOwnCall(viewer, subject)),
    );
    const inBulk = subjects.filter((subject) => !takesOwnCall(viewer, subject));
    const visible = new Set((await names.fetchVisible([...inBulk, ...first])).keys());
    for (const portion of later) {
      if (isTimeUp(clock)) break;
      for (const ref of (await names.fetchVisible(portion)).keys()) visible.add(ref);
    }
    return subjects.map((subject) => visible.has(subjectRef(subject)));
  }

  const checkAccessToUnread: typeof accessToUnread = async (viewer, subject) =>
    takesOwnCall(viewer, subject) && isTimeUp(clock) ? 'unknown' : accessToUnread(viewer, subject);

  /** Looks up the viewer's role only for a fix that takes one. Without time or an answer, the list goes without the button. */
  async function canFix(waiting: WaitingApproval, { accountId: id }: Viewer): Promise<boolean> {
    if (waiting.type !== 'follow-up' || (waiting.fix ?? waiting.toReplace) === undefined) return false;
    const { approval, fix, index: step } = waiting;
    const isAllowed = (by: CommandCaller): boolean =>
      fix === undefined
        ? may(approval, by, 'replace')
        : fixOffer(approval, by, { fix, step, at: clock.now() }) !== undefined;
    if (isAllowed({ id })) return true;
    if (isTimeUp(clock)) return false;
    const role = await unlessTransient(roles.fetchViewerRole(approval, approval.subject));
    return isAllowed({ id, role });
  }

  return {
    'approvals/inbox': call({
      access: 'user',
      async run(_input, viewer): Promise<Answer<readonly InboxEntry[]>> {
        const { accountId } = viewer;
        const { waiting } = await loadInbox(accountId);
        const displayedItems = waiting.map((task) => ({
          subject: task.approval.subject,
          text: task.type === 'resubmit' ? task.remark : quotedTextKeyOf(task),
        }));
        // Granted access is cached for a few minutes, but only while the `text` of the row stays the same.
        const isVisible = await polledAccess(accountId, displayedItems, (subjects) =>
          checkAccessAsViewer(viewer, subjects),
        );
        // A subject that wasn't returned may be hidden, or its access unknown. `waitingView` then hides its details.
        const views = await inParallelUpTo(MANY_AT_ONCE, [...waiting.entries()], async ([index, task]) =>
          waitingView(task, isVisible[index] ? 'yes' : await checkAccessToUnread(viewer, task.approval.subject)),
        );
        return answered(
          await inParallelUpTo(MANY_AT_ONCE, views, async (task) => toEntry(task, viewer, await canFix(task, viewer))),
        );
      },
    }),
  };
}

const takesOwnCall = ({ product }: Viewer, { kind }: Subject): boolean =>
  product === 'confluence' && kind === 'work-item';

/**
 * A key that changes whenever the row would quote something new, such as an edit, a note, or a remark. That forces a
 * new check of the viewer's access.
 */
const quotedTextKeyOf = ({ approval, index, ...task }: WaitingApproval): string | undefined =>
  [
    task.type === 'follow-up' && JSON.stringify(task.cause),
    approval.edits && seenOf(approval),
    approval.baselines?.[0]?.read,
    approval.attachments?.mark,
    approval.quotesFrom,
    approval.note?.comment,
    approval.restart?.reason,
    approval.listing?.rejected && earlierApprovalsKey(approval.listing),
    ...[...rejectionsIn(approval), ...remarksBefore(approval, index)].map(({ sequence }) => sequence),
  ]
    .filter(Boolean)
    .join(' ') || undefined;

/** What a poll of My work hashes to detect a change. It is never shown, so it needs no access check. */
export function toInboxSnapshot({ waiting, started }: ApprovalInbox, viewer: Viewer, at: Instant): InboxSnapshot {
  const content = waiting.map((task) => toEntry(waitingView(task, 'yes'), viewer));
  const approvals = waiting.map(({ approval }) => approval);
  return { content, size: waiting.length + started.length, expiresAt: viewExpiryOf(approvals, at) };
}

function toEntry(waiting: View<WaitingApproval>, viewer: Viewer, hasFix = false): InboxEntry {
  const { approval, index, step } = waiting;
  const dueAt = dueOf(waiting);
  const card = cardOfTask(waiting, viewer.accountId);
  return {
    approvalId: approval.id,
    definitionName: approval.definition.name,
    subject: toRowSubject(approval.subject, waiting.access, viewer),
    isAccessUnknown: waiting.access === 'unknown' || undefined,
    isHidden: waiting.access !== 'yes' || undefined,
    isDirect: isDirect(approval.definition) || undefined,
    requester: approval.requester,
    isOwnRequest: approval.requester === viewer.accountId || undefined,
    step: index,
    stepName: rowLabelOf(approval.steps, approval.steps[index] ?? step),
    isOnlyStep: approval.steps.length === 1 || waiting.type === 'follow-up' || undefined,
    since: waitingSince(waiting),
    dueAt,
    ...(card && toCardView(approval, card)),
    version: card?.version,
    remarks: card && toRemarkViews(card.remarks),
    formerHolder: card?.formerHolder,
    holdUp: holdUpOfTask(waiting),
    task: toTask(waiting, viewer.accountId, card, hasFix),
    dueOn: dueDateOf(approval, dueAt),
  };
}

function toTask(
  waiting: View<WaitingApproval>,
  viewer: AccountId,
  card: ApprovalCard | undefined,
  hasFix: boolean,
): InboxTask {
  switch (waiting.type) {
    case 'decide':
      return card === undefined
        ? toHiddenDecision(waiting, viewer)
        : { type: 'decide', ...toDecideView(waiting.approval, waiting, card), vote: toVoteView(waiting.step) };
    case 'close-vote': {
      const task = { type: waiting.type, tied: tiedOptions(waiting.step) };
      if (waiting.access !== 'yes') return task;
      return { ...task, vote: toVoteView(waiting.step), content: seenOf(waiting.approval) };
    }
    case 'follow-up': {
      const { type, text, cause, turn, action, needsAdmin, fix, toReplace, advice, approval } = waiting;
      const task = { type, text, cause, turn, action, needsAdmin, keepsEarlier: keepsEarlier(approval) || undefined };
      if (hasFix) return { ...task, text: waiting.textForFixer ?? text, fix, toReplace };
      return { ...task, advice: fix === undefined ? advice : whichAdminToAsk(approval, viewer) };
    }
    case 'resubmit':
      return { type: 'resubmit', by: changesAskedBy(waiting), remark: waiting.remark };
  }
}

function toHiddenDecision(waiting: Extract<WaitingApproval, { type: 'decide' }>, viewer: AccountId): InboxTask {
  const notes = answerNotes(waiting.approval, waiting, viewer, { isHidden: true });
  return {
    type: 'decide',
    kinds: [],
    explain: [],
    inPlaceOf: inPlaceOf(waiting, viewer),
    answerNotes: notes.length === 0 ? undefined : notes,
  };
}
