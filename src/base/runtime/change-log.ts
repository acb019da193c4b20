import * as z from 'zod/mini';
import type { EntityWrite, Ports } from '../ports';
import type { AccountId } from '../shared/brand';
import type { TextWithPeople } from '../shared/text/with-people';
import { type AuditEntry, toAuditWrite } from './audit';

const text = z.optional(z.string());
const line = z.lazy(() =>
  z.object({ what: z.string(), before: text, after: text, arePeople: z.optional(z.boolean()) }),
);
export const settingChanged = z.lazy(() => z.object({ type: z.literal('setting.changed'), lines: z.array(line) }));

/** A line of the audit log, worded as on the settings page. For a secret, it says only that the value changed. */
export type ChangeLine = z.output<typeof line>;

/** Describes a change to a module's own settings. Returns no lines for other events. */
export type ChangeDescriber = (event: AuditEntry['event']) => readonly (ChangeLine & { person?: string })[];

/** A line that is worked out when the log is read, by comparing two versions of a setting. */
export type ComparedLine = { what: string; before?: string | TextWithPeople; after?: string | TextWithPeople };

/** Compares the versions that a module's entries saved with those before them. Returns the lines by `auditKey`. */
export type VersionComparer = (entries: readonly AuditEntry[]) => Promise<ReadonlyMap<string, readonly ComparedLine[]>>;

/** The size of the versions that a reader of this entry has to compare. It is 0 if the entry has all its lines. */
export const comparedCharsOf = ({ event }: AuditEntry): number =>
  typeof event.comparedChars === 'number' ? event.comparedChars : 0;

type EntryOptions = Pick<AuditEntry, 'record' | 'sequence'> & { readonly comparedChars?: number };

export type ChangeLogPorts = Pick<Ports, 'store' | 'clock' | 'ids' | 'correlation'>;

/** Returns the audit entry to commit with a setting, or none if nothing changed. */
export function changeWrites(
  { clock, ids, correlation }: ChangeLogPorts,
  actor: AccountId | 'system',
  all: readonly ChangeLine[],
  { record, sequence, comparedChars }: EntryOptions = { record: ids.next('set'), sequence: 1 },
): readonly EntityWrite[] {
  const lines = all.filter(({ before, after }) => before !== after);
  if (lines.length === 0) return [];
  const entry = { record, sequence, at: clock.now(), actor, correlation };
  return [toAuditWrite({ ...entry, list: 'settings', event: { type: 'setting.changed', lines, comparedChars } })];
}

/** Writes the audit entry separately from the setting. Used for secrets, which Forge can't write in a transaction. */
export async function logChange(
  ports: ChangeLogPorts,
  actor: AccountId | 'system',
  lines: readonly ChangeLine[],
): Promise<void> {
  const writes = changeWrites(ports, actor, lines);
  if (writes.length > 0) await ports.store.commit(writes);
}
