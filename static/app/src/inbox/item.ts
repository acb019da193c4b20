import type { InboxEntry } from '../../../../src/app/contract';
import { capitalize } from '../../../../src/base/shared/format';
import { hasWords } from '../../../../src/base/shared/names';
import { inboxTexts as texts } from '../texts/inbox';

/** The data that all inbox rows have in common. */
export type MyWorkItem = {
  key: string;
  kind: 'approval' | 'work';
  subject: InboxEntry['subject'];
  /** The viewer can't open the subject, so its title is a placeholder. */
  isHidden?: boolean;
  facts: readonly (string | false | undefined)[];
  /** The requester's note. */
  note?: string;
  remarks?: readonly string[];
  /** The web addresses in those texts that can be links. */
  addresses?: readonly string[];
};

/** What stands before a row's title, and the title. A placeholder already says that it is a page. */
export function nameOfItem({ subject, isHidden }: MyWorkItem): readonly [prefix: string, title: string] {
  if (isHidden) return ['', capitalize(subject.title)];
  return [subject.kind === 'page' ? texts.page : subject.key, subject.title];
}

export type InboxFilter = { kind: MyWorkItem['kind'] | 'all'; text: string };

export const NO_FILTER: InboxFilter = { kind: 'all', text: '' };

/** A row matches if it contains every word of the search text, ignoring case and accents. */
export function matches({ kind, subject, facts, note, remarks = [] }: MyWorkItem, filter: InboxFilter): boolean {
  if (filter.kind !== 'all' && filter.kind !== kind) return false;
  return hasWords([subject.key, subject.title, note, ...remarks, ...facts.filter(Boolean)].join(' '), filter.text);
}

/** A short name for the labels of a row's controls. */
export const nameOf = ({ subject: { kind, key, title } }: MyWorkItem): string => (kind === 'work-item' && key) || title;
