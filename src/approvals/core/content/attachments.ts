import {
  ATTACHMENT,
  alsoWatching,
  coveredBy,
  isIntact,
  markOf,
  watchedMark,
  watchesFiles,
  withFiles,
} from '../../../site/subjects/core/attachments';
import type { AttachedFile, Fingerprint, SubjectContent } from '../../../site/subjects/core/model';
import { currentContent } from '../approval';
import type { SubjectReading } from '../fresh';
import type { Approval } from '../model';
import type { ApprovalTransition } from '../transition';

export type FileList = NonNullable<Approval['attachments']>;

const MAX_NAMED = 5;

/** Names the newest files, so that a late one is always in view. */
export const toFileList = (files: readonly AttachedFile[] = []): FileList | undefined =>
  files.length === 0 ? undefined : { mark: markOf(files), count: files.length, named: files.slice(-MAX_NAMED) };

export const listedFilesMark = ({ attachments }: Approval): string => attachments?.mark ?? '';

export const isWatchingFiles = ({ subject, terms: { changes } }: Approval): boolean =>
  subject.kind === 'work-item' && changes.onChange !== 'ignore' && watchesFiles(changes);

/** The reading's fingerprint. A command in the same run may have added to the watched files since it was taken. */
export const contentIn = (approval: Approval, { state, content }: SubjectReading): Fingerprint =>
  isWatchingFiles(approval) ? withFiles(content, state.content.attachments ?? [], approval.basis) : content;

/** Until the outcome is final, an undo can bring the requests back. */
export const isFileListStale = (approval: Approval, { attachments = [] }: SubjectContent): boolean =>
  (approval.status === 'pending' || !approval.settled) && markOf(attachments) !== listedFilesMark(approval);

/** Updates the files that requests list, or those that an approved approval doesn't cover. Neither is a change. */
export function syncFiles(
  approval: Approval,
  { state, baselines = approval.baselines }: SubjectReading,
  sequence: number,
): ApprovalTransition {
  const { attachments: files = [] } = state.content;
  if (approval.status !== 'pending') return { next: withAddedFiles(approval, files), events: [] };
  if (!isFileListStale(approval, state.content)) return { next: approval, events: [] };
  return {
    next: { ...approval, attachments: toFileList(files), baselines, changedFrom: sequence },
    events: [{ type: 'attachments.listed' }],
  };
}

export function withAddedFiles(approval: Approval, files: readonly AttachedFile[]): Approval {
  if (approval.status !== 'approved' || !isWatchingFiles(approval)) return approval;
  const covered = new Set(coveredBy(watchedMark(approval.basis), files));
  const addedFiles = toFileList(files.filter((file) => !covered.has(file)));
  return addedFiles?.mark === approval.addedFiles?.mark ? approval : { ...approval, addedFiles };
}

/** Without a reading, only the record's own list is known. */
export const areFilesIntact = (approval: Approval, mark: string, reading: SubjectReading | undefined): boolean =>
  reading ? isIntact(mark, reading.state.content.attachments ?? []) : mark === '' || mark === listedFilesMark(approval);

/** Watches the files of `mark` from now on, because someone approved them or a round began with them. */
export function watchFiles(approval: Approval, mark: string, reading: SubjectReading | undefined): Approval {
  if (!isWatchingFiles(approval)) return approval;
  const files = coveredBy(mark, reading?.state.content.attachments ?? approval.attachments?.named ?? []);
  const basis = alsoWatching(approval.basis, currentContent(approval).digest, mark, files);
  return basis === approval.basis ? approval : { ...approval, basis };
}

/** Whether a rejection was about the files of an approval. Files that were added in between don't lift it. */
export function rejectsFilesOf(rejected: Approval, approved: Approval): boolean {
  if (
    !isWatchingFiles(rejected) ||
    !isWatchingFiles(approved) ||
    listedFilesMark(rejected) === listedFilesMark(approved)
  )
    return true;
  const isLater = 'closedAt' in rejected && 'closedAt' in approved && rejected.closedAt > approved.closedAt;
  return isLater && !approved.changed?.changes.some(({ part }) => part === ATTACHMENT);
}
