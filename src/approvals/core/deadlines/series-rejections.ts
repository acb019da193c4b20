import type { Instant, PersonId } from '../../../base/shared/brand';
import type { Approval, Step } from '../model';
import { roundOf } from '../steps/steps';
import { objectorsInOtherRows } from '../table/row-objections';
import { isSameDefinedStep, stepsByDefinedStep, withOtherRows } from '../table/rows';
import { seriesOf } from '../verdict/verdict';
import {
  consentsInRound,
  isPassedByPeople,
  rejectersAfter,
  rejectionsInRound,
  rejectionsOfPastRounds,
  withoutRequestsThatAllowSilence,
} from './objections';

/**
 * Finds the rejections that stand against a step in the other requests of its series. A new request copies them, so
 * that its messages don't promise that silence approves. Later ones reach it through `spread-rejections.ts`, and the
 * deadline reads them all again, as they are then.
 */

/** A step of the same name, in a request of the series. `rows` has the step, and the other rows of its table. */
type Namesake = { readonly step: Step; readonly rows: readonly Step[]; readonly startedAt: Instant };

/** When something happened. Of two things in one millisecond, that in the newer request counts as the later one. */
type Moment = { readonly at: Instant; readonly startedAt: Instant };

/** Gives each step of a new approval the rejections that stand in the series' steps of the same name. */
export function withEarlierRejecters(started: Approval, onSubject: readonly Approval[]): Approval {
  const steps = started.steps.map((step) => {
    const rejectedBy = rejectersAmong(seriesOf(onSubject, started), step, started);
    return rejectedBy.length === 0 ? step : { ...step, rejectedBy };
  });
  return { ...started, steps };
}

/** Who has rejected this step in another request or row, without approving since, and without people passing it since. */
export function rejectersInSeries(step: Step, approval: Approval, onSubject: readonly Approval[]): readonly PersonId[] {
  const series = seriesOf(onSubject, approval).map((other) => ({
    ...other,
    steps: other.steps.map(withoutRequestsThatAllowSilence),
  }));
  return [...new Set([...rejectersAmong(series, step, approval), ...objectorsInOtherRows(approval, step)])];
}

function rejectersAmong(series: readonly Approval[], step: Step, approval: Approval): readonly PersonId[] {
  const others = series
    .filter(({ id }) => id !== approval.id)
    .flatMap((other) => counterpartsOf(step, approval, other).map((each) => namesakeIn(other, each)));
  const latestByPerson = new Map<PersonId, Moment & { readonly namesake: Namesake }>();
  for (const namesake of others) {
    for (const person of rejectersIn(namesake, series)) {
      const rejection = { at: rejectedAt(person, namesake), startedAt: namesake.startedAt, namesake };
      const known = latestByPerson.get(person);
      if (known === undefined || isNoEarlier(rejection, known)) latestByPerson.set(person, rejection);
    }
  }
  const all = [...others, ...withOtherRows(approval.steps, step).map((each) => namesakeIn(approval, each))];
  return [...latestByPerson]
    .filter(([person, rejection]) => !all.some((each) => each !== rejection.namesake && ends(each, person, rejection)))
    .map(([person]) => person);
}

const namesakeIn = ({ steps, startedAt }: Approval, step: Step): Namesake => ({
  step,
  rows: withOtherRows(steps, step),
  startedAt,
});

/**
 * What a request copied at its start stands in for requests that are no longer stored. But if an older one wasn't final
 * then, the rejection may have been undone there, so only that request can tell.
 */
function rejectersIn({ step, startedAt }: Namesake, series: readonly Approval[]): readonly PersonId[] {
  const rejecters = rejectersAfter(step) ?? [];
  const mayBeUndone = series.some(
    (other) => other.startedAt < startedAt && (other.status === 'pending' || other.finalAt > startedAt),
  );
  if (!mayBeUndone || !isFirstRound(step)) return rejecters;
  const own = [...rejectionsInRound(step), ...rejectionsOfPastRounds(step)];
  return rejecters.filter((person) => own.some(({ by }) => by === person));
}

/**
 * Steps have no IDs, so they match by name. Several of one name match by their order, unless their number has changed. A
 * table's rows count as one step.
 */
function counterpartsOf(step: Step, approval: Approval, other: Approval): readonly Step[] {
  const [own = [], others = []] = [approval, other].map(({ steps }) =>
    stepsByDefinedStep(steps).filter(([first]) => first?.name === step.name),
  );
  const isCounterpart = (rank: number) => own.length !== others.length || isSameDefinedStep(step, own[rank]?.[0]);
  return others.filter((_, rank) => isCounterpart(rank)).flat();
}

/** If no seat remembers the time, this is the latest at which the rejection can have been made. */
function rejectedAt(person: PersonId, { step, startedAt }: Namesake): Instant {
  const remembered = [...rejectionsInRound(step), ...rejectionsOfPastRounds(step)].filter(({ by }) => by === person);
  if (remembered.length > 0) return Math.max(...remembered.map(({ at }) => at));
  return (!isFirstRound(step) && 'openedAt' in step ? step.openedAt : undefined) ?? startedAt;
}

/** Whether the person has approved in this request since their rejection, or people have passed its step. */
function ends({ step, rows, startedAt }: Namesake, person: PersonId, rejection: Moment): boolean {
  const times = consentsInRound(step).flatMap(({ by, at }) => (by === person ? [at] : []));
  const isWholePassed = rows.every((row) => row.status === 'left-out' || isPassedByPeople(row));
  if (isWholePassed && isPassedByPeople(step) && 'closedAt' in step) times.push(step.closedAt);
  const askedRows = rows.filter((row) => row === step || row.status !== 'left-out');
  if (askedRows.every((row) => hasEndedInPastRound(row, person))) times.push(startedAt);
  for (const { by, endedAt } of step.rejectedElsewhere ?? []) if (by === person && endedAt) times.push(endedAt);
  return times.some((at) => isNoEarlier({ at, startedAt }, rejection));
}

/** A new round clears the approvals. That one had ended a rejection from before the request shows in `rejectedBy`. */
function hasEndedInPastRound(step: Step, person: PersonId): boolean {
  const { rejectedBy } = step;
  if (rejectedBy === undefined || rejectedBy.includes(person)) return false;
  return rejectedBy.length === 0 || !isFirstRound(step);
}

/** In its first round, a step's `rejectedBy` is only what it copied. A new round adds and removes people. */
const isFirstRound = (step: Step): boolean => roundOf(step) === 0 && !('nextRequest' in step && step.nextRequest);

const isNoEarlier = (one: Moment, other: Moment): boolean =>
  one.at === other.at ? one.startedAt >= other.startedAt : one.at > other.at;
