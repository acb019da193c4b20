import type { Mail } from '../../clients/mail/mail-api';
import { MAX_LINES } from '../core/list';
import type { ListRef, Transcript } from '../core/model';
import type { ListEntry } from '../core/notifier';
import { toTranscript } from '../delivery/history/transcript';
import type { MessageContent, ReaderContext } from '../templates/content';
import { mailOpening, renderMail } from '../templates/mail';
import { joinPhrases, type Phrase, phrase } from '../templates/phrase';
import { digestCatalog } from './catalog';
import { CHANGED, type ListSetting, sharedValue, sortFacts } from './list-facts';

const TEMPLATES = { request: 'requests', reminder: 'reminders', notice: 'overdue' } as const;

/** `entries` are those of the open lines that the reader may see, and `left` counts all open lines. */
type Opening = {
  readonly entries: readonly ListEntry[];
  readonly left: number;
  readonly isAboutPages: boolean;
  readonly shared?: Phrase;
};

/** Counts what is left, and says once what all of it shares. */
export function listOpening(
  { kind, topic }: Omit<ListRef, 'reader'>,
  { entries, left, isAboutPages, shared = [] }: Opening,
): MessageContent {
  const values = {
    size: left,
    isOne: left === 1,
    isAboutPages,
    sender: sharedValue(entries, 'sender'),
    reason: sharedValue(entries, 'reason'),
    approver: sharedValue(entries, 'inPlaceOf'),
  };
  const ended = kind === 'notice' ? 'resolved' : 'decided';
  // Nothing is known here about lines that are hidden, or that didn't fit.
  const scope = entries.length < left ? `About the ${entries.length} named below and still open: ` : '';
  const notes = shared.length === 0 ? [] : [phrase`${scope}${shared}`];
  return { ...digestCatalog.say(left === 0 ? ended : (topic ?? TEMPLATES[kind]), values), notes, isAboutPages };
}

/** The content of an emailed list, whose entries are in the order to show. */
export function listContent(
  list: Omit<ListRef, 'reader'>,
  entries: readonly ListEntry[],
  setting: ListSetting,
): MessageContent {
  const { shared, noteOf, isMarked } = sortFacts(entries, { ...setting, isEmail: true });
  const isAboutPages = entries.every(({ subject }) => subject.kind === 'page');
  const factsOf = (entry: ListEntry): readonly Phrase[] =>
    [isMarked(entry) ? [CHANGED] : [], noteOf(entry)].filter((each) => each.length > 0);
  return {
    ...listOpening(list, { entries, left: entries.length, isAboutPages, shared }),
    list: entries
      .slice(0, MAX_LINES)
      .map((each) => ({ subject: each.subject, note: joinPhrases(factsOf(each), ' · ') })),
    facts: restOf(entries.length - MAX_LINES),
  };
}

export const restOf = (count: number): readonly string[] => (count > 0 ? [`… and ${count} more`] : []);

export const byUrgency = (one: ListEntry, other: ListEntry): number =>
  Number(other.isChanged ?? false) - Number(one.isChanged ?? false) ||
  (one.dueAt ?? Number.MAX_SAFE_INTEGER) - (other.dueAt ?? Number.MAX_SAFE_INTEGER) ||
  one.subject.key.localeCompare(other.subject.key, 'en', { numeric: true }) ||
  one.subject.title.localeCompare(other.subject.title, 'en', { numeric: true });

export const renderListMail = (content: MessageContent, reading: ReaderContext, pageUrl: string): Mail =>
  renderMail(
    content,
    { ...reading, pagePath: new URL(pageUrl).pathname },
    { text: 'Open My work', url: pageUrl, isPrimary: true },
    { why: 'Baton sent this list instead of one email for each approval.' },
  );

/** Leaves out the entries, because an admin who can open one of their subjects may not be allowed to see the others. */
export const listTranscript = (content: MessageContent, reading: ReaderContext): Transcript => ({
  ...toTranscript(mailOpening({ ...content, notes: [] }, reading), [...reading.people.values()]),
  isCut: true,
});
