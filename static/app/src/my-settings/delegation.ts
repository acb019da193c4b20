import type { Answer, DelegationView } from '../../../../src/app/contract';
import type { Input } from '../api';
import { changedMembers } from '../form/changed';
import type { PeopleNames } from '../people/people';
import { addressOf, isExternal, type ShownPerson } from '../people/person';
import { delegationTexts as texts } from '../texts/my-settings';
import { formatDay, formatDayOrInstant, formatInstant, isMidnight } from '../ui/dates';
import { startOf, toDay } from '../ui/days';
import { refusalAt } from '../ui/refusals';

export type DelegatedDefinition = { id: string; name: string };

/** A delegation being edited. Days are `YYYY-MM-DD` in the viewer's time zone, and the last day is inclusive. */
export type DelegationInput = {
  id?: string;
  /** Identifies a new delegation, so that saving it twice stores it once. */
  requestId?: string;
  firstDay: string;
  lastDay: string;
  /** The exact start time of a saved delegation. It is kept unless the first day changes. */
  from?: number;
  /** The exact end time. It is kept unless the last day changes. */
  until?: number;
  to: readonly ShownPerson[];
  definitions: 'all' | readonly DelegatedDefinition[];
};

export type Preset = 'today' | 'week' | 'two-weeks';

/** The number of days from today for each preset. A week ends on Sunday. */
const PRESET_DAYS: Record<Preset, (now: Date) => number> = {
  today: () => 0,
  week: (now) => (7 - now.getDay()) % 7,
  'two-weeks': () => 14,
};

export const lastDayOf = (preset: Preset, now: Date): string =>
  toDay(new Date(now.getFullYear(), now.getMonth(), now.getDate() + PRESET_DAYS[preset](now)));

export const emptyDraft = (now: Date): DelegationInput => ({
  requestId: crypto.randomUUID(),
  firstDay: toDay(now),
  lastDay: lastDayOf('week', now),
  to: [],
  definitions: 'all',
});

export const definitionName = (definitions: readonly DelegatedDefinition[], id: string): string =>
  definitions.find((definition) => definition.id === id)?.name ?? texts.goneDefinition;

export function periodOf({ from, until, isOpenEnded }: Pick<DelegationView, 'from' | 'until' | 'isOpenEnded'>): string {
  if (isOpenEnded) return texts.openEnded(formatDay(from));
  return isMidnight(until)
    ? texts.period(formatDay(from), formatDay(until - 1))
    : texts.hours(formatDayOrInstant(from), formatInstant(until));
}

export const toDraft = (
  { id, from, until, isOpenEnded, to, definitions }: DelegationView,
  people: Pick<PeopleNames, 'nameOf'>,
  known: readonly DelegatedDefinition[],
): DelegationInput => ({
  id,
  firstDay: toDay(new Date(from)),
  lastDay: isOpenEnded ? '' : toDay(new Date(until - 1)),
  from,
  until: isOpenEnded ? undefined : until,
  to: to.map((accountId) => ({ accountId, name: people.nameOf(accountId) })),
  definitions:
    definitions === 'all' ? 'all' : definitions.map((each) => ({ id: each, name: definitionName(known, each) })),
});

/** The refusal for one input of an absence. If another absence is in the way, it names that one. */
export function absenceRefusalAt(answer: Answer<unknown> | undefined, input: string): string | undefined {
  const faults = answer?.ok === false ? answer.faults : undefined;
  const other = faults?.find(({ field }) => field === input)?.overlaps;
  return other === undefined ? refusalAt(answer, input) : texts.overlaps(periodOf(other));
}

/** Returns an error message for each required input that is empty. */
export const missingInputErrors = ({ firstDay, lastDay, to, definitions }: DelegationInput) => ({
  from: startOf(firstDay) === undefined ? texts.missing.from : undefined,
  until: startOf(lastDay) === undefined ? texts.missing.until : undefined,
  to: to.length === 0 && definitions !== 'all' ? texts.missing.to : undefined,
  definitions: definitions.length === 0 ? texts.missing.definitions : undefined,
});

/** A saved delegation sends only what was changed. Returns undefined if a day is missing. */
export function toInput(
  draft: DelegationInput,
  now: Date,
  opened?: DelegationInput,
): Input<'delegations/save'> | undefined {
  const { id, requestId } = draft;
  const terms = toTerms(draft, now);
  const savedTerms = id !== undefined && opened !== undefined ? toTerms(opened, now) : undefined;
  return terms?.until === undefined ? undefined : { id, requestId, ...changedMembers(savedTerms, terms) };
}

/** A delegation whose first day is today starts immediately. */
function toTerms(draft: DelegationInput, now: Date) {
  const { firstDay, lastDay, from, to, definitions } = draft;
  const start = startOf(firstDay);
  const isEndKept = draft.until !== undefined && toDay(new Date(draft.until - 1)) === lastDay;
  const until = isEndKept ? draft.until : startOf(lastDay, 1);
  if (start === undefined) return undefined;
  const kept = from !== undefined && toDay(new Date(from)) === firstDay ? from : undefined;
  return {
    from: kept ?? (firstDay === toDay(now) ? now.getTime() : start),
    until,
    definitions: definitions === 'all' ? ('all' as const) : definitions.map((each) => each.id),
    to: to.map(({ accountId }) => (isExternal(accountId) ? addressOf(accountId) : accountId)),
  };
}
