import { toAccountId } from '../../../base/shared/brand';
import { asRecord } from '../../../base/shared/parse';
import { isPicture, uploadedName } from '../core/attachments';
import type { AttachedFile } from '../core/model';
import { type Tree, walk } from './tree';

const entriesOf = (value: unknown): readonly Readonly<Record<string, unknown>>[] => [value ?? []].flat().map(asRecord);

/** A name must not break its line, reverse its own ending, or pass for a person token. */
const sanitizeName = (name: string): string => name.replace(/[\p{Cc}\p{Bidi_Control}]/gu, ' ').replaceAll('[~', '[ ~');

/**
 * The files in the field `attachment`, oldest first. A file that a transition is about to add may have no ID yet, and
 * gets the highest possible one.
 */
export function attachedFiles(value: unknown): readonly AttachedFile[] {
  const uploads = entriesOf(value)
    .map(({ id, filename, size, author, created }) => ({
      ...uploaderOf(author),
      uploadedAt: Date.parse(String(created)) || undefined,
      size: Number(size),
      id: Number(id) > 0 ? Number(id) : Number.MAX_SAFE_INTEGER,
      name: sanitizeName(String(filename ?? id)),
    }))
    .sort((one, other) => one.id - other.id);
  return foldRepeatedPictures(uploads);
}

function uploaderOf(author: unknown): Pick<AttachedFile, 'uploadedBy' | 'isFromApp'> {
  const { accountId, accountType } = asRecord(author);
  if (accountType === 'app') return { isFromApp: true };
  return typeof accountId === 'string' ? { uploadedBy: toAccountId(accountId) } : {};
}

/**
 * Lists pictures with the same name and size as one file, whose `repeats` are the later uploads. Every emailed reply
 * attaches the pictures in its signature again, and those must not count as replacements.
 */
function foldRepeatedPictures(uploads: readonly (AttachedFile & { readonly size: number })[]): readonly AttachedFile[] {
  const files = new Map<string | number, AttachedFile>();
  for (const [index, { size, ...file }] of uploads.entries()) {
    const name = uploadedName(file);
    const mayBeRepeated = isPicture(file) && size > 0;
    // Any other file gets a unique key.
    const key = mayBeRepeated ? `${size} ${name}` : index;
    const original = files.get(key);
    files.set(key, original ? { ...original, repeats: [...(original.repeats ?? []), file.id] } : file);
  }
  return [...files.values()];
}

/** A transition's screen can only add files, so one that its payload leaves out is still there. */
export function withUploads(stored: unknown, edited: unknown): readonly unknown[] {
  const ids = new Set(entriesOf(stored).map(({ id }) => String(id)));
  return [...entriesOf(stored), ...entriesOf(edited).filter(({ id }) => !ids.has(String(id)))];
}

/** The files in the field's tree. */
export const filesInTree = (tree: Tree): readonly AttachedFile[] =>
  attachedFiles(
    [...walk(tree)].flatMap((visit) => {
      if (typeof visit === 'string' || visit.isEnd) return [];
      const { label, attributes } = visit.element;
      return attributes.id === undefined ? [] : [{ filename: label, ...attributes }];
    }),
  );
