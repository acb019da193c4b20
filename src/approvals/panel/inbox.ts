import { type Answer, answered } from '../../base/shared/answer';
import type { AccountId } from '../../base/shared/brand';
import { inParallel } from '../../base/shared/parallel';
import { call } from '../../features/call';
import type { InboxSnapshot } from '../../features/first-views/engine';
import { type Subject, subjectRef } from '../../site/subjects/core/model';
import type { View } from '../../site/subjects/core/view';
import type { Viewer } from '../../site/subjects/viewer';
import { isOffered, needsComment } from '../core/commands/checks';
import { seenOf } from '../core/content/seen';
import { isDirect } from '../core/direct';
import type { Approval } from '../core/model';
import { isOwnRequest } from '../core/steps/seat';
import {
  type ApprovalInbox,
  changesAskedBy,
  dueOf,
  inPlaceOf,
  type WaitingApproval,
  waitingSince,
  waitingView,
} from '../notify/inbox';
import { noteLabel } from '../notify/words/changed';
import { toFieldsView, toVoteView } from '../views/approval-view';
import { toShownChangeView } from '../views/change-view';
import type { InboxEntry, InboxTask } from '../views/contract';
import { KINDS, tiedOptions } from '../views/may-view';
import type { PanelContext } from './present';
import { toRowSubject } from './viewer';

const MAX_CONCURRENT = 4;

/** The calls that list the viewer's tasks across all subjects. */
export function createInboxCalls({
  inboxOf,
  names,
  polledAccess,
  accessToUnread,
}: Pick<PanelContext, 'inboxOf' | 'names' | 'polledAccess' | 'accessToUnread'>) {
  async function askAsViewer(subjects: readonly Subject[]): Promise<readonly boolean[]> {
    const visible = await names.of(subjects);
    return subjects.map((each) => visible.has(subjectRef(each)));
  }

  return {
    'approvals/inbox': call({
      access: 'user',
      async run(_input, viewer): Promise<Answer<readonly InboxEntry[]>> {
        const { accountId } = viewer;
        const { waiting } = await inboxOf(accountId);
        const shown = waiting.map((each) => ({
          subject: each.approval.subject,
          text: each.type === 'resubmit' ? each.remark : textOf(each.approval),
        }));
        const isVisible = await polledAccess(accountId, shown, askAsViewer);
        const views = await inParallel(MAX_CONCURRENT, [...waiting.entries()], async ([index, each]) =>
          waitingView(each, isVisible[index] ? 'yes' : await accessToUnread(viewer, each.approval.subject)),
        );
        return answered(views.map((each) => toEntry(each, viewer)));
      },
    }),
  };
}

/** A row quotes the note and any edit, so a new edit needs a new check of the viewer's access. */
const textOf = (approval: Approval): string | undefined =>
  approval.edits === undefined ? approval.note?.comment : `${seenOf(approval)} ${approval.note?.comment}`;

export function toInboxSnapshot({ waiting, started }: ApprovalInbox, viewer: Viewer): InboxSnapshot {
  const content = waiting.map((each) => toEntry(waitingView(each, 'yes'), viewer));
  return { content, size: waiting.length + started.length };
}

function toEntry(waiting: View<WaitingApproval>, viewer: Viewer): InboxEntry {
  const { approval, index, step } = waiting;
  const dueAt = dueOf(waiting);
  const task = toTask(waiting, viewer.accountId);
  const change = task.type === 'decide' ? task.change : undefined;
  return {
    approvalId: approval.id,
    definitionName: approval.definition.name,
    subject: toRowSubject(approval.subject, waiting.access, viewer),
    isAccessUnknown: waiting.access === 'unknown' || undefined,
    isDirect: isDirect(approval.definition) || undefined,
    requester: approval.requester,
    step: index,
    stepName: step.name,
    since: waitingSince(waiting),
    dueAt,
    fields: toFieldsView(approval, change),
    note: approval.note?.comment,
    noteLabel: noteLabel(approval, change),
    task,
  };
}

function toTask(waiting: View<WaitingApproval>, viewer: AccountId): InboxTask {
  switch (waiting.type) {
    case 'decide': {
      const isHidden = waiting.access !== 'yes';
      const kinds = isHidden ? [] : KINDS.filter((each) => isOffered(waiting.step, each));
      const explain = kinds.filter((each) => needsComment(waiting.step, each));
      return {
        type: 'decide',
        content: isHidden ? undefined : seenOf(waiting.approval),
        wasCleared: waiting.approver.wasCleared,
        change: isHidden ? undefined : toShownChangeView(waiting.approval, waiting, viewer),
        ends: waiting.approval.listing?.ends,
        kinds,
        explain,
        inPlaceOf: inPlaceOf(waiting, viewer),
        isOwnRequest: isOwnRequest(waiting.approval, waiting, viewer) || undefined,
        vote: isHidden ? undefined : toVoteView(waiting.step),
      };
    }
    case 'close-vote':
      return {
        type: 'close-vote',
        tied: tiedOptions(waiting.step),
        content: waiting.access === 'yes' ? seenOf(waiting.approval) : undefined,
      };
    case 'resubmit':
      return { type: 'resubmit', by: changesAskedBy(waiting), remark: waiting.remark };
  }
}
