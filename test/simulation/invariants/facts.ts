import { AMOUNT, APP, isAdmin, SPACE_ADMINS, VAULT } from '../cast';
import type { Facts } from '../plan';
import type { Poll } from '../polling';
import { watchedFieldValues } from '../watched-fields';
import { type Edit, isOpenToApp, lostEventsOf } from '../world-log';
import { approvalsOf, type Observed, type ReadPeriod } from './observed';

/** Facts about the subject of an approval, taken from the simulation's own log. */

export const factsDuring = ({ day, plan }: Observed, { readFrom, at }: ReadPeriod): readonly Facts[] =>
  day.world.facts.get(plan.place.id)?.between(readFrom, at) ?? [];

/** Whether the person could open the subject at some point in the period. A deactivated person can't open anything. */
export const couldOpen = ({ day, plan }: Observed, who: string, { readFrom, at }: ReadPeriod): boolean =>
  (day.world.readers.get(plan.place.id)?.between(readFrom, at) ?? []).some((people) => people.includes(who));

/** Jira's admins can change during the day. A space's own admins don't, and the vault has none. */
export const isSpaceAdmin = ({ day, plan }: Observed, who: string, space: string): boolean =>
  (plan.place.kind === 'page' && isAdmin(who) && space !== VAULT.key) ||
  (day.stage.stressesSpaces && SPACE_ADMINS[space] === who);

/** Returns the steps that have not passed, although their condition held throughout the period. */
export const missingSteps = (observed: Observed, { steps }: Poll, reading: ReadPeriod): readonly string[] =>
  observed.plan.steps.flatMap(({ name, when }, index) => {
    const isNeeded = factsDuring(observed, reading).every((facts) => when?.holdsFor(facts) ?? true);
    return isNeeded && steps[index]?.state !== 'approved' ? [name] : [];
  });

/**
 * Returns the subject's texts during the period. If minor edits are ignored, the text before such an edit also counts.
 */
export function textsDuring({ day, plan }: Observed, { readFrom, at }: ReadPeriod): readonly string[] {
  const edits = day.world.text.get(plan.place.id)?.between(0, at) ?? [];
  const counts = (edit: Edit | undefined) =>
    edit === undefined || (edit.at <= readFrom && !(edit.minor && plan.terms.ignoreMinorEdits));
  return edits.slice(edits.findLastIndex(counts)).map((edit) => edit?.text ?? plan.place.title);
}

export const amountsDuring = (observed: Observed, reading: ReadPeriod): readonly string[] =>
  factsDuring(observed, reading).map(({ amount }) => `${AMOUNT.name}: ${amount}`);

export const overlaps = (some: readonly string[], others: readonly string[]): boolean =>
  some.some((each) => others.includes(each));

/** Whether the watched content was the same at some time in each of two periods. */
export function isSameContent(observed: Observed, one: ReadPeriod, other: ReadPeriod): boolean {
  const later = watchedDuring(observed, other);
  return watchedDuring(observed, one).every((values, part) => overlaps(values, later[part] ?? []));
}

/** For each watched part, its values during the period. */
export const watchedDuring = (observed: Observed, period: ReadPeriod): readonly (readonly string[])[] => [
  textsDuring(observed, period),
  ...watchedFieldValues(observed.day.world, observed.plan, period.readFrom, period.at),
];

export const isBoundToContent = ({ plan }: Observed): boolean => ['mark', 'ask-again'].includes(plan.terms.onChange);

/**
 * Whether labels and the API may be out of date, hours after the last edit. They are while Baton can't see the subject.
 * An approved work item that came back without an event lags until Baton next reads it, and so does a moved page whose
 * event was lost, for a day. The hourly search makes up for other lost events.
 */
export function mayLag(observed: Observed): boolean {
  const { stage, world } = observed.day;
  const { place } = observed.plan;
  if (!isOpenToApp(world, place, stage.now(), stage.now())) return true;
  const shownAt = observed.polls.at(-1)?.state === 'approved' ? world.shownQuietly.get(place.id) : undefined;
  if (shownAt !== undefined) return !wasReadAfter(observed, shownAt);
  const hasMoved = factsDuring(observed, { readFrom: 0, at: stage.now() }).some(({ space }) => space !== place.space);
  return (
    place.kind === 'page' && hasMoved && lostEventsOf(stage, place).some((sentAt) => !wasReadAfter(observed, sentAt))
  );
}

/**
 * Whether Baton read the subject after `from`. It does so when it starts or closes an approval, applies a decision, or
 * receives an edit event.
 */
function wasReadAfter(observed: Observed, from: number): boolean {
  const { day, plan, polls, applied } = observed;
  const reads = [...polls.slice(0, 1), ...applied.map(({ poll }) => poll), ...approvalsOf(observed)];
  const since = { readFrom: from, at: day.stage.now() };
  const edits = day.world.text.get(plan.place.id)?.between(from, since.at) ?? [];
  const values = [edits.map((edit) => edit?.text), amountsDuring(observed, since)];
  return reads.some(({ readFrom }) => readFrom > from) || values.some((each) => new Set(each).size > 1);
}

/** Whether Baton had access to the subject throughout the period. */
export const isReadable = ({ day, plan }: Observed, { readFrom, at }: ReadPeriod): boolean =>
  day.world.readers
    .get(plan.place.id)
    ?.between(readFrom, at)
    .every((people) => people.includes(APP)) === true;
