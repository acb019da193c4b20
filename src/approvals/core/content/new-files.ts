import { MINUTE_MS } from '../../../base/shared/durations';
import { ATTACHMENT, countingFiles, lastIdIn } from '../../../site/subjects/core/attachments';
import type { AttachedFile, SubjectState } from '../../../site/subjects/core/model';
import type { Approval } from '../model';
import { currentApprovers } from '../steps/steps';
import { isWatchingFiles } from './attachments';

/**
 * A new file on a work item is an edit, unless it is "excused" by who attached it, or when. The basis remembers the
 * excused files, because the reason may not last: Ben's step closes, but the notes that he attached stay harmless.
 */

/** Jira attaches the files of a new work item only after it has reported the work item. */
const CREATION_MS = 2 * MINUTE_MS;

/** The new files that will count as an edit unless they are excused, and that aren't on record as one yet. */
export function unjudgedFiles(approval: Approval, { content }: SubjectState): readonly AttachedFile[] {
  const { basis, changed, terms } = approval;
  if (!isWatchingFiles(approval) || terms.changes.implied === undefined) return [];
  const lastRecorded = lastIdIn(changed?.content?.parts[ATTACHMENT]?.hash ?? '');
  return countingFiles(content.attachments ?? [], basis).filter(({ id }) => id > lastRecorded);
}

/** Whether the file is excused for a reason that needs no look at the work item's history. */
export function isExcused(approval: Approval, file: AttachedFile, { isClosed, closedSince }: SubjectState): boolean {
  if (approval.status === 'pending') return isFromApprover(approval, file) || cameWithCreation(approval, file);
  return isClosed && file.uploadedAt !== undefined && file.uploadedAt > (closedSince ?? 0);
}

/** A step that has requested changes is still at work, so it counts as open. */
const isFromApprover = ({ steps }: Approval, { uploadedBy }: AttachedFile): boolean =>
  steps
    .filter(({ status }) => status === 'open' || status === 'returned')
    .flatMap(currentApprovers)
    .some(({ id, delegates }) => id === uploadedBy || delegates.some((delegate) => delegate.id === uploadedBy));

function cameWithCreation({ automatic, startedAt, steps }: Approval, { uploadedAt }: AttachedFile): boolean {
  const hasDecision = steps.some(({ approvers }) => approvers.some(({ decision }) => decision !== undefined));
  return automatic === true && !hasDecision && uploadedAt !== undefined && uploadedAt <= startedAt + CREATION_MS;
}

export function withExcusedFiles<A extends Approval>(approval: A, ids: readonly number[] = []): A {
  const { excusedFiles = [] } = approval.basis;
  const added = ids.filter((id) => !excusedFiles.includes(id));
  if (added.length === 0) return approval;
  return { ...approval, basis: { ...approval.basis, excusedFiles: [...excusedFiles, ...added] } };
}
