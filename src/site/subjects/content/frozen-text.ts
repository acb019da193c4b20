import { asRecord } from '../../../base/shared/parse';
import { adfText, isAdf } from '../../../clients/atlassian/adf-text';
import { storageText } from '../../../clients/atlassian/confluence/storage-text';

/**
 * Returns the text that the schemes `text` and `formatted-text` hash for a part (see `fingerprint.ts`). The output must
 * never change, or approvals that use these schemes would become outdated.
 */
export function frozenText(part: string, value: unknown, formatted: boolean): string {
  if (part === 'body' && typeof value === 'string') return storageText(value, { formatted });
  const text = linesOf(value).join('\n');
  return formatted && text !== '' && isAdf(value) ? adfText(value, { formatted }) : text;
}

function linesOf(value: unknown): readonly string[] {
  if (Array.isArray(value)) return value.flatMap(linesOf);
  if (value === null || value === undefined || value === '') return [];
  if (typeof value !== 'object') return [String(value)];
  if (isAdf(value)) return linesOf(adfText(value));

  const members = asRecord(value);
  if (members.requestType !== undefined) return linesOf(members.requestType);
  if (typeof members.groupId === 'string') return [...linesOf(members.name), members.groupId];
  const name = ['accountId', 'value', 'name', 'key', 'filename', 'rating', 'id']
    .map((key) => members[key])
    .find((member) => typeof member === 'string' || typeof member === 'number');
  return [...linesOf(name), ...linesOf(members.child)];
}
