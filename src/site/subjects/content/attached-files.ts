import { asRecord } from '../../../base/shared/parse';
import type { AttachedFile } from '../core/model';
import { type Tree, walk } from './tree';

const entriesOf = (value: unknown): readonly Readonly<Record<string, unknown>>[] => [value ?? []].flat().map(asRecord);

/** A name must not break its line, reverse its own ending, or pass for a person token. */
const asText = (name: string): string => name.replace(/[\p{Cc}\p{Bidi_Control}]/gu, ' ').replaceAll('[~', '[ ~');

/** The files in the field `attachment`, oldest first. One that a transition is about to add may have no ID yet. */
export const attachedFiles = (value: unknown): readonly AttachedFile[] =>
  entriesOf(value)
    .map(({ id, filename }) => ({
      id: Number(id) > 0 ? Number(id) : Number.MAX_SAFE_INTEGER,
      name: asText(String(filename ?? id)),
    }))
    .sort((one, other) => one.id - other.id);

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
