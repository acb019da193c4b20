import type { InboxEntry } from '../../../../src/app/contract';

/** The data that all inbox rows have in common. */
export type MyWorkItem = {
  key: string;
  kind: 'approval' | 'work';
  subject: InboxEntry['subject'];
  facts: readonly (string | false | undefined)[];
  /** The requester's note. */
  note?: string;
  remarks?: readonly string[];
};

export type InboxFilter = { kind: MyWorkItem['kind'] | 'all'; text: string };

export const NO_FILTER: InboxFilter = { kind: 'all', text: '' };

const normalize = (text: string): string => text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase();

/** A row matches if it contains every word of the search text, ignoring case and accents. */
export function matches({ kind, subject, facts, note, remarks = [] }: MyWorkItem, filter: InboxFilter): boolean {
  if (filter.kind !== 'all' && filter.kind !== kind) return false;
  const shown = normalize([subject.key, subject.title, note, ...remarks, ...facts.filter(Boolean)].join(' '));
  return normalize(filter.text)
    .split(/\s+/)
    .every((word) => shown.includes(word));
}

/** A short name for the labels of a row's controls. */
export const nameOf = ({ subject: { kind, key, title } }: MyWorkItem): string => (kind === 'work-item' && key) || title;
