import type { Answer, DelegationView } from '../../../../src/app/contract';
import type { Input } from '../api';
import { localZone } from '../form/calendar-hours';
import { changedMembers } from '../form/changed';
import type { PeopleNames } from '../people/people';
import { addressOf, isExternal, type ShownPerson } from '../people/person';
import { delegationTexts as texts } from '../texts/my-settings';
import { formatDayIn, formatDayOrInstant, formatInstant, isMidnight } from '../ui/dates';
import { dayIn, startOf, toDay } from '../ui/days';
import { refusalAt } from '../ui/refusals';

export type DelegatedDefinition = { id: string; name: string };

/** A delegation being edited. Days are `YYYY-MM-DD` in the absent person's time zone, and the last day is inclusive. */
export type DelegationInput = {
  id?: string;
  /** Identifies a new delegation, so that saving it twice stores it once. */
  requestId?: string;
  firstDay: string;
  lastDay: string;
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

/** `timeZone` is the absent person's, if that isn't the viewer. */
export function emptyDraft(now: Date, timeZone?: string): DelegationInput {
  const firstDay = dayIn(now.getTime(), timeZone);
  const lastDay = lastDayOf('week', new Date(`${firstDay}T12:00`));
  return { requestId: crypto.randomUUID(), firstDay, lastDay, to: [], definitions: 'all' };
}

export const definitionName = (definitions: readonly DelegatedDefinition[], id: string): string =>
  definitions.find((definition) => definition.id === id)?.name ?? texts.goneDefinition;

type Period = Pick<DelegationView, 'from' | 'until' | 'timeZone' | 'isOpenEnded'>;

export function periodOf({ from, until, timeZone, isOpenEnded }: Period): string {
  if (isOpenEnded) return texts.openEnded(formatDayIn(from, timeZone));
  return isMidnight(until, timeZone)
    ? texts.period(formatDayIn(from, timeZone), formatDayIn(until - 1, timeZone))
    : texts.hours(formatDayOrInstant(from, timeZone), formatInstant(until));
}

export const toDraft = (
  { id, from, until, timeZone, isOpenEnded, to, definitions }: DelegationView,
  people: Pick<PeopleNames, 'nameOf'>,
  known: readonly DelegatedDefinition[],
): DelegationInput => ({
  id,
  firstDay: dayIn(from, timeZone),
  lastDay: isOpenEnded ? '' : dayIn(until - 1, timeZone),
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

/**
 * A saved delegation sends only what was changed. A new one starts now, unless its first day was changed. Returns
 * undefined if a day is missing.
 */
export function toInput(draft: DelegationInput, opened: DelegationInput): Input<'delegations/save'> | undefined {
  const { id, requestId, firstDay, lastDay } = draft;
  if (startOf(firstDay) === undefined || startOf(lastDay) === undefined) return undefined;
  const known = id === undefined ? { firstDay: opened.firstDay } : toTerms(opened);
  return { id, requestId, timeZone: localZone(), ...changedMembers(known, toTerms(draft)) };
}

const toTerms = ({ firstDay, lastDay, to, definitions }: DelegationInput) => ({
  firstDay,
  lastDay,
  definitions: definitions === 'all' ? ('all' as const) : definitions.map((each) => each.id),
  to: to.map(({ accountId }) => (isExternal(accountId) ? addressOf(accountId) : accountId)),
});
