import type { Instant } from '../../base/shared/brand';
import { DAY_MS, MINUTE_MS } from '../../base/shared/durations';
import { plural } from '../../base/shared/format';
import { calendarDay } from '../../base/time/instant';
import { deadlinePhrase } from '../blocks/deadline';
import type { ListEntry, ListFact } from '../core/notifier';
import { formatPhrase, joinPhrases, type Phrase, type PhrasePart, phrase } from '../templates/phrase';

/** When and where a list is read. */
export type ListSetting = { readonly at: Instant; readonly timeZone?: string; readonly isEmail?: boolean };

export const CHANGED = 'Changed';

/** A date within this distance is shown with its time of day. Any other is shown as a day, unless it is a deadline. */
const NEAR_MS = 2 * DAY_MS;
const SLACK_DAY = '{date_short}';

type SortedFacts = {
  /** The sentences that are true of all entries. */
  readonly shared: Phrase;
  /** What is left to say on an entry's line, apart from the mark `CHANGED`. */
  noteOf(entry: ListEntry): Phrase;
  /** Whether the line gets the mark `CHANGED`. If all have changed, `shared` says so instead. */
  isMarked(entry: ListEntry): boolean;
};

/** Sorts the facts of a list's open lines into those that are said once above them, and those that stay on a line. */
export function sortFacts(entries: readonly ListEntry[], setting: ListSetting): SortedFacts {
  const dueRange = dueRangeSentence(entries, setting);
  const factsOfLine = (entry: ListEntry) => factsOf(dueRange ? { facts: entry.facts } : entry, setting);
  const commonFacts = findCommonFacts(entries.map(factsOfLine), setting);
  const commonKeys = commonFacts.map((fact) => factKey(fact, setting));
  const comparison = comparisonSentence(entries);
  const definitionName = sharedValue(entries, 'purpose');
  const sentences = [
    ...(definitionName ? [[definitionName]] : []),
    ...commonFacts.map(({ text, forAll = text }) => forAll),
    ...(dueRange ? [dueRange] : []),
    ...(comparison ? [[comparison]] : []),
  ];
  const haveAllChanged = comparison !== undefined && entries.every(({ isChanged }) => isChanged);
  return {
    shared: joinPhrases(sentences.map(withPeriod), ' '),
    noteOf(entry) {
      const unchangedNote = entry.sameParts && comparison === undefined ? [[`Same ${entry.sameParts}`]] : [];
      const lineFacts = factsOfLine(entry).filter((fact) => !commonKeys.includes(factKey(fact, setting)));
      return joinPhrases([...unchangedNote, ...lineFacts.map(({ text }) => text)], ' · ');
    },
    isMarked: ({ isChanged = false }) => isChanged && !haveAllChanged,
  };
}

/** The facts that every entry has. A single entry keeps its facts on its line. */
function findCommonFacts(factsByLine: readonly (readonly ListFact[])[], setting: ListSetting): readonly ListFact[] {
  const [firstFacts = [], ...otherFacts] = factsByLine;
  if (otherFacts.length === 0) return [];
  const otherKeys = otherFacts.map((facts) => facts.map((fact) => factKey(fact, setting)));
  return firstFacts.filter((fact) => otherKeys.every((keys) => keys.includes(factKey(fact, setting))));
}

/** The member's value, if all entries have the same. */
export const sharedValue = <Name extends keyof ListEntry>(
  entries: readonly ListEntry[],
  name: Name,
): ListEntry[Name] | undefined =>
  entries.every((entry) => entry[name] === entries[0]?.[name]) ? entries[0]?.[name] : undefined;

function factsOf(
  { dueAt, dueOn, facts: ownFacts = [] }: Partial<ListEntry>,
  setting: ListSetting,
): readonly ListFact[] {
  const facts = ownFacts.map(({ text, forAll = text }) => ({
    text: withShortDates(text, setting),
    forAll: withShortDates(forAll, setting),
  }));
  if (dueAt === undefined) return facts;
  const due = deadlinePhrase({ dueAt, dueOn }, setting.timeZone);
  if (dueAt < setting.at) return [...facts, { text: phrase`Was due ${due}`, forAll: phrase`They were due ${due}` }];
  return [...facts, { text: phrase`Due ${due}`, forAll: phrase`They’re due ${due}` }];
}

/**
 * Requests that went out together are due some minutes apart. If that is on one distant day, a range stands above the
 * lines, and no line has a deadline of its own.
 */
function dueRangeSentence(entries: readonly ListEntry[], setting: ListSetting): Phrase | undefined {
  const times = entries.flatMap(({ dueAt, dueOn }) => (dueAt === undefined || dueOn !== undefined ? [] : dueAt));
  if (times.length < entries.length || new Set(times.map(minuteOf)).size < 2) return undefined;
  const [first, last] = [Math.min(...times), Math.max(...times)];
  const isOneDay = calendarDay(first, setting.timeZone) === calendarDay(last, setting.timeZone);
  if (!isOneDay || isNear(first, setting) || isNear(last, setting)) return undefined;
  const due = (dueAt: Instant): Phrase => deadlinePhrase({ dueAt }, setting.timeZone);
  return phrase`${last < setting.at ? 'They were' : 'They’re'} due between ${due(first)} and ${due(last)}`;
}

const minuteOf = (at: Instant): number => Math.floor(at / MINUTE_MS);

/**
 * Says how the subjects compare with their last approval, such as "2 changed, and 5 have the same text as approved".
 * Undefined unless that is known for every line, because a line without the mark would be taken as unchanged.
 */
function comparisonSentence(entries: readonly ListEntry[]): string | undefined {
  if (entries.length < 2 || entries.some(({ isVote }) => isVote)) return undefined;
  const same = entries.filter(({ isChanged }) => !isChanged);
  if (same.length === 0) return 'They all changed since they were approved';
  const parts = sharedValue(same, 'sameParts');
  if (parts === undefined) return undefined;
  const changed = entries.length - same.length;
  if (changed === 0) return `They all have the same ${parts} as approved`;
  return `${changed} changed, and ${same.length} ${plural(same.length, 'has', 'have')} the same ${parts} as approved`;
}

const withPeriod = (parts: Phrase): Phrase => (/[.!?]$/.test(String(parts.at(-1))) ? parts : [...parts, '.']);

const isNear = (date: Instant, { at }: ListSetting): boolean => Math.abs(date - at) <= NEAR_MS;

/** Two facts are the same if they read the same, even if their times are some minutes apart. */
const factKey = (fact: ListFact, setting: ListSetting): string =>
  formatPhrase(fact.text, {
    text: String,
    person: String,
    time: (at, slackFormat) =>
      slackFormat === SLACK_DAY && !isNear(at, setting) ? calendarDay(at, setting.timeZone) : String(minuteOf(at)),
  });

const withShortDates = (parts: Phrase, setting: ListSetting): Phrase =>
  parts.map((part): PhrasePart => {
    if (typeof part === 'string' || 'person' in part) return part;
    if (isNear(part.at, setting)) return part;
    return setting.isEmail ? calendarDay(part.at, setting.timeZone) : { ...part, slackFormat: SLACK_DAY };
  });
