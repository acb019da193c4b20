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

/** The templates of lists without a topic. A topic is itself the name of its template. */
const TEMPLATES = { request: 'requests', reminder: 'reminders', notice: 'overdue' } as const;

/** `entries` are those of the open lines that the reader may see, and `left` counts all open lines. */
type Opening = {
  readonly entries: readonly ListEntry[];
  readonly left: number;
  readonly isAboutPages: boolean;
  readonly shared?: Phrase;
};

/** The title and text above a list: how many lines are open, and the facts that they all share. */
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
  const hasVote = topic === 'news' && entries.some(({ isVote }) => isVote);
  const openTemplate = hasVote ? 'news-votes' : (topic ?? TEMPLATES[kind]);
  const template = left === 0 ? endedTemplateOf({ kind, topic }) : openTemplate;
  // The shared facts may not hold for lines that are hidden or didn't fit, so the text then says which it means.
  const newsState = hasVote ? 'valid' : 'approved';
  const state = topic === 'news' ? newsState : 'open';
  const scope = entries.length < left ? `About the ${entries.length} named below and still ${state}: ` : '';
  const notes = shared.length === 0 ? [] : [phrase`${scope}${shared}`];
  return { ...digestCatalog.say(template, values), notes, isAboutPages };
}

function endedTemplateOf({ kind, topic }: Omit<ListRef, 'reader'>): 'news-ended' | 'resolved' | 'decided' {
  if (topic === 'news') return 'news-ended';
  return kind === 'notice' ? 'resolved' : 'decided';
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
    [isMarked(entry) ? [CHANGED] : [], noteOf(entry)].filter((fact) => fact.length > 0);
  return {
    ...listOpening(list, { entries, left: entries.length, isAboutPages, shared }),
    list: entries
      .slice(0, MAX_LINES)
      .map((entry) => ({ subject: entry.subject, note: joinPhrases(factsOf(entry), ' · ') })),
    facts: moreLinesNote(entries.length - MAX_LINES),
  };
}

export const moreLinesNote = (count: number): readonly string[] => (count > 0 ? [`… and ${count} more`] : []);

/** Sorts subjects that changed since their approval first, then by deadline, then by key and title. */
export const byUrgency = (one: ListEntry, other: ListEntry): number =>
  Number(other.isChanged ?? false) - Number(one.isChanged ?? false) ||
  (one.dueAt ?? Number.MAX_SAFE_INTEGER) - (other.dueAt ?? Number.MAX_SAFE_INTEGER) ||
  one.subject.key.localeCompare(other.subject.key, 'en', { numeric: true }) ||
  one.subject.title.localeCompare(other.subject.title, 'en', { numeric: true });

/** News asks nothing of its reader, so My work doesn't show it. */
export const renderListMail = (
  content: MessageContent,
  reading: ReaderContext,
  pageUrl: string,
  topic?: ListRef['topic'],
): Mail =>
  renderMail(
    content,
    { ...reading, pagePath: new URL(pageUrl).pathname },
    topic === 'news' ? undefined : { text: 'Open My work', url: pageUrl, isPrimary: true },
    { why: 'Baton sent this list instead of one email for each approval.' },
  );

/** The text that History keeps: only the opening, because an admin may not be allowed to see every line's subject. */
export const listTranscript = (content: MessageContent, reading: ReaderContext): Transcript => ({
  ...toTranscript(mailOpening({ ...content, notes: [] }, reading), [...reading.people.values()]),
  isCut: true,
});
