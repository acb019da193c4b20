import { ATTACHMENT, ATTACHMENTS, uploadedName, withRepeats } from '../attachments';
import type { ChangedLine } from '../document';
import type { AttachedFile, ContentChange } from '../model';
import { RANKS } from './changed-lines';

type Files = readonly AttachedFile[];

function onlyIn(files: Files, others: Files): Files {
  const ids = new Set(others.map(({ id }) => id));
  return files.filter(({ id }) => !ids.has(id));
}

/**
 * Lists the replaced, removed, and added files, in that order. An upload replaces a file with the same name, even if
 * that one is still attached. `lines` has every change, and `change` only the first.
 */
export function changedFiles(before: Files, after: Files): { change: ContentChange; lines: readonly ChangedLine[] } {
  const uploads = onlyIn(after, before);
  const oldNames = new Set(before.map(uploadedName));
  const newNames = new Set(uploads.map(uploadedName));
  const replaced = uploads.filter((file) => oldNames.has(uploadedName(file)));
  const removed = onlyIn(before, withRepeats(after)).filter((file) => !newNames.has(uploadedName(file)));
  const changes = [
    ...replaced.map(({ name }) => ({ before: name, after: name })),
    ...removed.map(({ name }) => ({ before: name, after: '' })),
    ...onlyIn(uploads, replaced).map(({ name }) => ({ before: '', after: name })),
  ];
  const extent = changes.length > 1 ? 'passages' : 'passage';
  return {
    change: { part: ATTACHMENT, name: ATTACHMENTS, before: '', after: '', ...changes[0], extent },
    lines: changes.map(toLine),
  };
}

function toLine({ before, after }: Pick<ContentChange, 'before' | 'after'>): ChangedLine {
  const where = ATTACHMENTS;
  if (before === '') return { where, label: 'Added', rank: RANKS.words, pieces: [{ text: after, mark: 'added' }] };
  if (after === '')
    return { where, label: 'Removed', rank: RANKS.removal, pieces: [{ text: before, mark: 'removed' }] };
  return { where, rank: RANKS.removal, pieces: [{ text: `${after} ` }, { text: '(replaced)', mark: 'added' }] };
}
