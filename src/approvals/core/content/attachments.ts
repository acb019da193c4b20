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

/**
 * An approval keeps track of two sets of a work item's files. The "listed" ones are all that its requests show. The
 * "watched" ones were there when a round began or someone approved: removing or replacing one is an edit. For adding
 * one, see `new-files.ts`. A "mark" is a short string that identifies a set of files, and is empty for none.
 * `coveredBy` returns those of a mark's files that are still attached, and later uploads under the same names.
 */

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
  isWatchingFiles(approval)
    ? withFiles(content, state.content.attachments ?? [], approval.terms.changes, approval.basis)
    : content;

/** Whether the listed files differ from the work item's. That matters until the outcome can no longer be undone. */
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
    // Comparisons mention files too, so the reading has new `baselines`. `sequence` is the number of this event.
    next: { ...approval, attachments: toFileList(files), baselines, changedFrom: sequence },
    events: [{ type: 'attachments.listed' }],
  };
}

/** Notes on an approved approval which of the work item's files it doesn't cover. */
export function withAddedFiles(approval: Approval, files: readonly AttachedFile[]): Approval {
  if (approval.status !== 'approved' || !isWatchingFiles(approval)) return approval;
  const covered = new Set(coveredBy(watchedMark(approval.basis), files));
  const addedFiles = toFileList(files.filter((file) => !covered.has(file)));
  return addedFiles?.mark === approval.addedFiles?.mark ? approval : { ...approval, addedFiles };
}

/** Whether none of the mark's files was removed or replaced. Without a reading, only the listed files are known. */
export function areFilesIntact(approval: Approval, mark: string, reading: SubjectReading | undefined): boolean {
  if (reading) return isIntact(mark, reading.state.content.attachments ?? []);
  return mark === '' || mark === listedFilesMark(approval);
}

/** Watches the files of `mark` from now on, because someone approved them or a round began with them. */
export function watchFiles(approval: Approval, mark: string, reading: SubjectReading | undefined): Approval {
  if (!isWatchingFiles(approval)) return approval;
  const files = coveredBy(mark, reading?.state.content.attachments ?? approval.attachments?.named ?? []);
  // This keeps the digest, so that watching more files isn't an edit. If nothing is new, it returns the same basis.
  const basis = alsoWatching(approval.basis, currentContent(approval).digest, mark, files);
  return basis === approval.basis ? approval : { ...approval, basis };
}

/** Whether a rejection was about the files that another approval approved. True if the files can't tell them apart. */
export function rejectsFilesOf(rejected: Approval, approved: Approval): boolean {
  // Callers compare the texts. Files are part of what was decided only if they are watched.
  if (!isWatchingFiles(rejected) || !isWatchingFiles(approved)) return true;
  if (listedFilesMark(rejected) === listedFilesMark(approved)) return true;

  // A later rejection still covers the approved files if others were merely added in between.
  const isRejectedLater = 'closedAt' in rejected && 'closedAt' in approved && rejected.closedAt > approved.closedAt;
  const haveApprovedFilesChanged = approved.changed?.changes.some(({ part }) => part === ATTACHMENT);
  return isRejectedLater && !haveApprovedFilesChanged;
}
