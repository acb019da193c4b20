import { asRecord } from '../../../base/shared/parse';
import type { AttachedFile } from '../core/model';

const entriesOf = (value: unknown): readonly Readonly<Record<string, unknown>>[] => [value ?? []].flat().map(asRecord);

/** The files in the field `attachment`, oldest first. One that a transition is about to add may have no ID yet. */
export const attachedFiles = (value: unknown): readonly AttachedFile[] =>
  entriesOf(value)
    .map(({ id, filename }) => ({
      id: Number(id) > 0 ? Number(id) : Number.MAX_SAFE_INTEGER,
      name: String(filename ?? id),
    }))
    .sort((one, other) => one.id - other.id);

/** A transition's screen can only add files, so one that its payload leaves out is still there. */
export function withUploads(stored: unknown, edited: unknown): readonly unknown[] {
  const ids = new Set(entriesOf(stored).map(({ id }) => String(id)));
  return [...entriesOf(stored), ...entriesOf(edited).filter(({ id }) => !ids.has(String(id)))];
}
