import type { Instant } from '../../base/shared/brand';
import type { Mail } from '../../clients/mail/mail-api';
import { MAX_LINES } from '../core/list';
import type { ListRef, Transcript } from '../core/model';
import type { ListEntry } from '../core/notifier';
import { toTranscript } from '../delivery/history/transcript';
import type { MessageContent, ReaderContext } from '../templates/content';
import { mailOpening, renderMail } from '../templates/mail';
import { joinPhrases, type Phrase, phrase } from '../templates/phrase';
import { digestCatalog } from './catalog';

const TEMPLATES = { request: 'requests', reminder: 'reminders', notice: 'overdue' } as const;

/** `entries` are those of the open lines that the reader may see, and `left` counts all open lines. */
type Opening = { readonly entries: readonly ListEntry[]; readonly left: number; readonly isAboutPages: boolean };

/** Counts what is left, and says once what all of it shares. */
export function listOpening(
  { kind, topic }: Omit<ListRef, 'reader'>,
  { entries, left, isAboutPages }: Opening,
): MessageContent {
  const shared = <Name extends keyof ListEntry>(name: Name): ListEntry[Name] | undefined =>
    entries.every((each) => each[name] === entries[0]?.[name]) ? entries[0]?.[name] : undefined;
  const values = {
    size: left,
    isOne: left === 1,
    isAboutPages,
    sender: shared('sender'),
    reason: shared('reason'),
    approver: shared('inPlaceOf'),
  };
  const ended = kind === 'notice' ? 'resolved' : 'decided';
  return { ...digestCatalog.say(left === 0 ? ended : (topic ?? TEMPLATES[kind]), values), isAboutPages };
}

/** The content of an emailed list, whose entries are in the order to show. */
export const listContent = (
  list: Omit<ListRef, 'reader'>,
  entries: readonly ListEntry[],
  at: Instant,
): MessageContent => ({
  ...listOpening(list, {
    entries,
    left: entries.length,
    isAboutPages: entries.every(({ subject }) => subject.kind === 'page'),
  }),
  list: entries.slice(0, MAX_LINES).map((each) => ({ subject: each.subject, note: noteOf(each, at) })),
  facts: restOf(entries.length - MAX_LINES),
});

export const restOf = (count: number): readonly string[] => (count > 0 ? [`… and ${count} more`] : []);

export const byUrgency = (one: ListEntry, other: ListEntry): number =>
  Number(other.isChanged ?? false) - Number(one.isChanged ?? false) ||
  (one.dueAt ?? Number.MAX_SAFE_INTEGER) - (other.dueAt ?? Number.MAX_SAFE_INTEGER) ||
  one.subject.key.localeCompare(other.subject.key, 'en', { numeric: true }) ||
  one.subject.title.localeCompare(other.subject.title, 'en', { numeric: true });

export function noteOf({ dueAt, dueDay, note = [] }: ListEntry, at: Instant): Phrase {
  const due = dueAt === undefined ? [] : phrase`${dueAt < at ? 'Was due' : 'Due'} ${{ at: dueAt, day: dueDay }}`;
  return joinPhrases(
    [note, due].filter((each) => each.length > 0),
    ' · ',
  );
}

export const renderListMail = (content: MessageContent, reading: ReaderContext, pageUrl: string): Mail =>
  renderMail(
    content,
    { ...reading, pagePath: new URL(pageUrl).pathname },
    { text: 'Open My work', url: pageUrl, isPrimary: true },
    { why: 'Baton sent this list instead of one email for each approval.' },
  );

/** Leaves out the entries, because an admin who can open one of their subjects may not be allowed to see the others. */
export const listTranscript = (content: MessageContent, reading: ReaderContext): Transcript => ({
  ...toTranscript(mailOpening(content, reading), [...reading.people.values()]),
  isCut: true,
});
