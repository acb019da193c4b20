import type { DryRunView, SubjectView } from '../../../../../src/app/contract';
import { WHOLE_DAY_MINUTES } from '../../../../../src/base/shared/steps/working-day';
import { awayText } from '../../approval/steps';
import { formatMinutes } from '../../form/calendar-hours';
import { requestTexts as texts } from '../../texts/request';
import { formatDeadline } from '../../ui/dates';

export type PlannedStep = DryRunView['steps'][number];
type NameOf = (id: string) => string;

const MAX_NAMES = 4;

function namesOf(ids: readonly string[], nameOf: NameOf, conjunction: 'and' | 'or' = 'and'): string {
  const named = ids.length > MAX_NAMES + 1 ? ids.slice(0, MAX_NAMES) : ids;
  return texts.names(named.map(nameOf), ids.length - named.length, conjunction);
}

/** "Cleo Dale or Dev Ellis". Adds the quorum if "and" or "or" doesn't express it. */
export function approversText({ people, quorum, terms }: PlannedStep, nameOf: NameOf): string {
  const ids = people.map(({ id }) => id);
  const type = terms?.quorum.type;
  const names = namesOf(ids, nameOf, type === 'any' ? 'or' : 'and');
  return ids.length <= 1 || type === 'any' || type === 'all' ? names : texts.withQuorum(names, quorum);
}

export function delegatesText({ people }: PlannedStep, nameOf: NameOf): string | undefined {
  const ids = [...new Set(people.flatMap(({ delegates }) => delegates))];
  return ids.length === 0 ? undefined : texts.delegates(namesOf(ids, nameOf));
}

/** Other deadlines may count working hours. They are given as a date, which is known only for the first steps. */
export function deadlineText({ terms, group, dueAt }: PlannedStep): string | undefined {
  const deadline = terms?.deadline;
  if (deadline?.inWorkingDays)
    return texts.dueIn(formatMinutes(deadline.dueInMinutes, WHOLE_DAY_MINUTES, 'workingDays'));
  return group === 1 && dueAt !== undefined ? texts.dueAt(formatDeadline({ dueAt })) : undefined;
}

/**
 * Lists the approvers who can't open the subject, can't be reached, or are away. These warnings don't block the
 * request.
 */
export function warningText(
  { people, isChosen }: Pick<PlannedStep, 'people' | 'isChosen'>,
  kind: SubjectView['kind'],
  nameOf: NameOf,
): string | undefined {
  const lockedOut = people.flatMap(({ id, cannotOpen }) => (cannotOpen ? [id] : []));
  if (lockedOut.length > 0) return texts.cannotOpen[kind](namesOf(lockedOut, nameOf), isChosen === true);
  const unreachable = people.flatMap(({ id, reachedBy }) => (reachedBy === 'nobody' ? [id] : []));
  const absent = people.flatMap(({ id, away }) => (away ? [texts.away(nameOf(id), awayText(away))] : []));
  const all = unreachable.length === 0 ? absent : [texts.unreachable(namesOf(unreachable, nameOf)), ...absent];
  return all.slice(0, MAX_NAMES + 1).join(' ') || undefined;
}
