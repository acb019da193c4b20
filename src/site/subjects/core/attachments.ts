import { normalizeUnicode } from '../../../base/shared/names';
import { checksum } from './checksum';
import { type AttachedFile, type ContentPolicy, EXCERPT_CHARS, type Fingerprint } from './model';

/**
 * Watches the files of a work item that were there to be approved. Jira numbers uploads in ascending order, so a *mark*
 * of the last ID and a checksum stands for any number of files. An upload that breaks the order counts as a change.
 */

type Files = readonly AttachedFile[];

export const ATTACHMENT = 'attachment';
export const ATTACHMENTS = 'Attachments';

/** A policy that lists the field counts every addition instead. */
export const watchesFiles = ({ files, parts }: ContentPolicy): boolean => files === true && !parts.includes(ATTACHMENT);

/** Empty for no files. */
export const markOf = (files: Files): string =>
  files.length === 0 ? '' : `${Math.max(...files.map(({ id }) => id))}-${checksum(files.map(({ id }) => String(id)))}`;

export const lastIdIn = (mark: string): number => Number.parseInt(mark, 10) || 0;

/** If a name is taken, Jira's pages add a UUID to it. */
export const uploadedName = ({ name }: AttachedFile): string =>
  normalizeUnicode(name)
    .replace(/ \([\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\)/g, '')
    .toLowerCase();

/** What is left of the mark's files, and later uploads under their names. */
export function coveredBy(mark: string, files: Files): Files {
  const names = new Set(files.filter(({ id }) => id <= lastIdIn(mark)).map(uploadedName));
  const covered = files.filter((file) => names.has(uploadedName(file)));
  // The mark of an older record includes the repeated pictures of its time.
  const formerlyCovered = withRepeats(covered, lastIdIn(mark));
  return markOf(formerlyCovered) === mark ? formerlyCovered : covered;
}

/** Lists each upload of a repeated picture as a file of its own. */
export function withRepeats(files: Files, lastId = Number.POSITIVE_INFINITY): Files {
  const repeated = files.flatMap(({ name, repeats = [] }) => repeats.map((id) => ({ id, name })));
  return [...files, ...repeated.filter(({ id }) => id <= lastId)].sort((one, other) => one.id - other.id);
}

export const isIntact = (mark: string, files: Files): boolean => markOf(coveredBy(mark, files)) === mark;

const markIn = ({ parts }: Fingerprint): string => parts[ATTACHMENT]?.hash ?? '';

export const watchedMark = (basis: Fingerprint): string => basis.laterFiles?.mark ?? markIn(basis);

/** A digest ends in a suffix that changes with the watched files, but not when more files come to be watched. */
const suffixOf = (digest: string): string => digest.split('~')[1] ?? '';

export const withoutFiles = (digest: string): string => digest.replace(/~.*/, '');

/** Adds the files that `basis` watches to a fingerprint, or all files for a new approval. */
export function withFiles(text: Fingerprint, files: Files, basis?: Fingerprint): Fingerprint {
  const watched = basis ? coveredBy(watchedMark(basis), files) : files;
  const mark = markOf(watched);
  const suffix = basis ? suffixFor(mark, basis) : mark && checksum([mark]);
  const digest = withoutFiles(text.digest) + (suffix && `~${suffix}`);
  return { ...withPart(text, mark, watched), digest };
}

function suffixFor(mark: string, basis: Fingerprint): string {
  if (mark === markIn(basis)) return suffixOf(basis.digest);
  if (mark === basis.laterFiles?.mark) return basis.laterFiles.suffix;
  return checksum([`${suffixOf(basis.digest)} ${watchedMark(basis)} ${mark}`]);
}

function withPart(fingerprint: Fingerprint, hash: string, files: Files): Fingerprint {
  const { [ATTACHMENT]: _, ...parts } = fingerprint.parts;
  const names = [...files.map(({ name }) => name).join('\n')];
  const excerpt = (names.length > EXCERPT_CHARS ? [...names.slice(0, EXCERPT_CHARS - 1), '…'] : names).join('');
  return {
    ...fingerprint,
    parts: hash === '' ? parts : { ...parts, [ATTACHMENT]: { hash, name: ATTACHMENTS, excerpt } },
  };
}

/** Makes `basis` watch the files of a later mark, in such a way that the current content keeps its `digest`. */
export function alsoWatching(basis: Fingerprint, digest: string, mark: string, files: Files): Fingerprint {
  if (mark === watchedMark(basis) || lastIdIn(mark) < lastIdIn(markIn(basis))) return basis;
  const suffix = suffixOf(digest);
  if (suffix === suffixOf(basis.digest)) return { ...withPart(basis, mark, files), laterFiles: undefined };
  return lastIdIn(mark) >= lastIdIn(watchedMark(basis)) ? { ...basis, laterFiles: { mark, suffix } } : basis;
}

/** For comparisons, which also show the files that came too late to be a change. */
export function withAllFiles(fingerprint: Fingerprint, policy: ContentPolicy, files: Files | undefined): Fingerprint {
  if (files === undefined || !watchesFiles(policy)) return fingerprint;
  const mark = markIn(fingerprint);
  const hasAllFiles = markOf(withRepeats(files, lastIdIn(mark))) === mark;
  return withPart(fingerprint, hasAllFiles ? mark : markOf(files), files);
}

/** Brings changed content up to date with the files that someone has since approved along with it. */
export function withApprovedFiles(content: Fingerprint, basis: Fingerprint, policy: ContentPolicy): Fingerprint {
  if (!watchesFiles(policy)) return content;
  const suffix = suffixOf(content.digest);
  if (suffix === basis.laterFiles?.suffix) return withPart(content, basis.laterFiles.mark, []);
  return suffix === suffixOf(basis.digest) ? withPart(content, markIn(basis), []) : content;
}
