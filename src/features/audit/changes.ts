import { type AuditEntry, type AuditPage, auditKey } from '../../base/runtime/audit';
import {
  type ChangeDescriber,
  comparedCharsOf,
  settingChanged,
  type VersionComparer,
} from '../../base/runtime/change-log';
import type { SettingChangeView } from './contract';

export type ChangeSources = {
  readonly changeWords: readonly ChangeDescriber[];
  readonly comparers: readonly VersionComparer[];
};

/** How much of the kept versions one call reads. Its answer can be a few times as long, and is limited to 5 MB. */
const MAX_COMPARED_CHARS = 800_000;

/** Compares the versions that these entries saved, and returns a function that lists an entry's changes. */
export async function loadChanges(
  { changeWords, comparers }: ChangeSources,
  entries: readonly AuditEntry[],
): Promise<(entry: AuditEntry) => readonly SettingChangeView[]> {
  const compared = await Promise.all(comparers.map((compare) => compare(entries)));
  return ({ record, sequence, at, actor, event }) => {
    const lines = [
      ...[describeStoredLines, ...changeWords].flatMap((words) => words(event)),
      ...compared.flatMap((linesByKey) => linesByKey.get(auditKey(record, sequence)) ?? []),
    ];
    return lines.map((line) => ({ at, by: actor === 'system' ? undefined : actor, ...line }));
  };
}

const describeStoredLines: ChangeDescriber = (event) => settingChanged.safeParse(event).data?.lines ?? [];

/** How many of the first entries one call can compare. That is at least one, because an entry is never cut. */
export function countComparable(entries: readonly AuditEntry[]): number {
  let chars = 0;
  for (const [index, entry] of entries.entries()) {
    chars += comparedCharsOf(entry);
    if (chars > MAX_COMPARED_CHARS && index > 0) return index;
  }
  return entries.length;
}

/** The key of the last entry that was returned, and the store's cursor of the page that has it. */
const WITHIN_PAGE = /^([^|]+#\d+)\|(.*)$/;

/** Returns a page in several parts if it has too much to compare. Entries that were logged meanwhile can cause repeats. */
export async function loadComparablePage(
  load: (cursor?: string) => Promise<AuditPage>,
  cursor = '',
): Promise<AuditPage> {
  const [, lastKey, pageCursor = cursor] = WITHIN_PAGE.exec(cursor) ?? [];
  const page = await load(pageCursor || undefined);
  const keys = page.entries.map(({ record, sequence }) => auditKey(record, sequence));
  const start = lastKey === undefined ? 0 : keys.indexOf(lastKey) + 1;
  const end = start + countComparable(page.entries.slice(start));
  return {
    entries: page.entries.slice(start, end),
    cursor: end === keys.length ? page.cursor : `${keys[end - 1]}|${pageCursor}`,
  };
}
