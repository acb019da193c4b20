import { normalizeUnicode } from '../../../base/shared/names';
import { checksum } from './checksum';
import { type AttachedFile, type ContentPolicy, EXCERPT_CHARS, type Fingerprint } from './model';

/**
 * An approval can watch the files of a work item that were there to be approved. Removing one of them, or uploading
 * another under its name, is a change. So is a file with a new name, with the exceptions in `countingFiles`.
 *
 * - A *mark* stands for a set of files, as `<highest ID>-<checksum of all IDs>`. Jira numbers uploads in ascending
 *   order, so the set can be found again: it is the files up to that ID. An upload out of order counts as a change.
 * - A fingerprint keeps its mark as the hash of the part `attachment`, and its digest is `<other parts>~<suffix>`. The
 *   *suffix* changes when a watched file does, but not when more files come to be watched.
 * - An approval whose policy has no `implied` takes no new file for a change.
 * - If someone approves after a watched file has changed, the basis keeps its own mark, and gets the new mark and
 *   suffix as `laterFiles`. Those are watched from then on.
 */

type Files = readonly AttachedFile[];

export const ATTACHMENT = 'attachment';
export const ATTACHMENTS = 'Attachments';

/** False if the policy lists `attachment` as a part. It is then an ordinary field, and every upload is a change. */
export const watchesFiles = ({ files, parts }: ContentPolicy): boolean => files === true && !parts.includes(ATTACHMENT);

/** Empty for no files. */
export const markOf = (files: Files): string =>
  files.length === 0 ? '' : `${Math.max(...files.map(({ id }) => id))}-${checksum(files.map(({ id }) => String(id)))}`;

export const lastIdIn = (mark: string): number => Number.parseInt(mark, 10) || 0;

/** The name by which files are matched. It leaves out the UUID that Jira's pages add if a name is taken. */
export const uploadedName = ({ name }: AttachedFile): string =>
  normalizeUnicode(name)
    .replace(/ \([\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\)/g, '')
    .toLowerCase();

/** The mark's files that are still attached, and later uploads under their names. */
export function coveredBy(mark: string, files: Files): Files {
  const names = new Set(files.filter(({ id }) => id <= lastIdIn(mark)).map(uploadedName));
  const covered = files.filter((file) => names.has(uploadedName(file)));
  // Only in format 2 and earlier, an approval's mark includes the repeated pictures of its time.
  const formerlyCovered = withRepeats(covered, lastIdIn(mark));
  return markOf(formerlyCovered) === mark ? formerlyCovered : covered;
}

/** `repeats` has the IDs of later uploads of the same picture. Lists those up to `lastId` as files of their own. */
export function withRepeats(files: Files, lastId = Number.POSITIVE_INFINITY): Files {
  const repeated = files.flatMap(({ name, repeats = [] }) => repeats.map((id) => ({ id, name })));
  return [...files, ...repeated.filter(({ id }) => id <= lastId)].sort((one, other) => one.id - other.id);
}

export const isIntact = (mark: string, files: Files): boolean => markOf(coveredBy(mark, files)) === mark;

const markIn = ({ parts }: Fingerprint): string => parts[ATTACHMENT]?.hash ?? '';

export const watchedMark = (basis: Fingerprint): string => basis.laterFiles?.mark ?? markIn(basis);

const suffixOf = (digest: string): string => digest.split('~')[1] ?? '';

export const withoutFiles = (digest: string): string => digest.replace(/~.*/, '');

/** Only compressed formats, because a BMP, TIFF, or SVG can easily keep its size through an edit. */
export const isPicture = (file: AttachedFile): boolean => /\.(?:png|jpe?g|gif|webp)$/.test(uploadedName(file));

/** The new files that are a change. Pictures aren't, because emailed replies bring their logos along. */
export function countingFiles(files: Files, basis: Fingerprint): Files {
  const lastWatched = lastIdIn(watchedMark(basis));
  const isHarmless = (file: AttachedFile) => isPicture(file) || file.isFromApp || basis.excusedFiles?.includes(file.id);
  return files.filter((file) => file.id > lastWatched && !isHarmless(file));
}

/** A mark can't skip a file, so a new file that counts brings the harmless ones before it along. */
function filesToCompare(files: Files, policy: ContentPolicy, basis: Fingerprint): Files {
  const lastNew = policy.implied && countingFiles(files, basis).at(-1);
  return coveredBy(lastNew ? markOf([lastNew]) : watchedMark(basis), files);
}

/** Adds the files that are compared with `basis` to a fingerprint, or all files for a new approval. */
export function withFiles(
  fingerprint: Fingerprint,
  files: Files,
  policy: ContentPolicy,
  basis?: Fingerprint,
): Fingerprint {
  const watched = basis ? filesToCompare(files, policy, basis) : files;
  const mark = markOf(watched);
  const suffix = suffixFor(mark, basis);
  const digest = withoutFiles(fingerprint.digest) + (suffix === '' ? '' : `~${suffix}`);
  return { ...withAttachmentPart(fingerprint, mark, watched), digest };
}

/** A mark that the basis has keeps its suffix. Any other mark gets a new one, which changes the digest. */
function suffixFor(mark: string, basis: Fingerprint | undefined): string {
  if (!basis) return mark === '' ? '' : checksum([mark]);
  if (mark === markIn(basis)) return suffixOf(basis.digest);
  if (mark === basis.laterFiles?.mark) return basis.laterFiles.suffix;
  return checksum([`${suffixOf(basis.digest)} ${watchedMark(basis)} ${mark}`]);
}

/** Stores a mark as the part's hash. `files` only supplies the names for the excerpt, and may be empty. */
function withAttachmentPart(fingerprint: Fingerprint, hash: string, files: Files): Fingerprint {
  const { [ATTACHMENT]: _, ...parts } = fingerprint.parts;
  const chars = [...files.map(({ name }) => name).join('\n')];
  const excerpt = (chars.length > EXCERPT_CHARS ? [...chars.slice(0, EXCERPT_CHARS - 1), '…'] : chars).join('');
  return {
    ...fingerprint,
    parts: hash === '' ? parts : { ...parts, [ATTACHMENT]: { hash, name: ATTACHMENTS, excerpt } },
  };
}

/**
 * Makes `basis` watch the files of a later mark, such as those that an approver has just approved. The mark takes the
 * suffix of the current content's `digest`, so that watching more files is no change. If Ben adds quote.pdf and Cleo
 * then approves it, the digest stays, but removing quote.pdf is a change from then on.
 *
 * A mark is ignored if its last upload is older than that of the mark that it would replace.
 */
export function alsoWatching(basis: Fingerprint, digest: string, mark: string, files: Files): Fingerprint {
  if (mark === watchedMark(basis) || endsBefore(mark, markIn(basis))) return basis;
  const suffix = suffixOf(digest);
  const areBasisFilesIntact = suffix === suffixOf(basis.digest);
  if (areBasisFilesIntact) return { ...withAttachmentPart(basis, mark, files), laterFiles: undefined };
  if (endsBefore(mark, watchedMark(basis))) return basis;
  return { ...basis, laterFiles: { mark, suffix } };
}

const endsBefore = (mark: string, otherMark: string): boolean => lastIdIn(mark) < lastIdIn(otherMark);

/** Adds the unwatched files but keeps the digest, so that a list of what changed also shows new uploads. */
export function withAllFiles(fingerprint: Fingerprint, policy: ContentPolicy, files: Files | undefined): Fingerprint {
  if (files === undefined || !watchesFiles(policy)) return fingerprint;
  const mark = markIn(fingerprint);
  const hasAllFiles = markOf(withRepeats(files, lastIdIn(mark))) === mark;
  return withAttachmentPart(fingerprint, hasAllFiles ? mark : markOf(files), files);
}

/**
 * Gives the fingerprint of edited content the mark that `basis` now has for the same suffix. That mark includes the
 * files that someone has since approved along with this content.
 */
export function withApprovedFiles(content: Fingerprint, basis: Fingerprint, policy: ContentPolicy): Fingerprint {
  if (!watchesFiles(policy)) return content;
  const suffix = suffixOf(content.digest);
  if (suffix === basis.laterFiles?.suffix) return withAttachmentPart(content, basis.laterFiles.mark, []);
  return suffix === suffixOf(basis.digest) ? withAttachmentPart(content, markIn(basis), []) : content;
}
