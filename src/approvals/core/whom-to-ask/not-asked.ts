import type { PersonId } from '../../../base/shared/brand';
import { isAskedAsEditor } from '../editors/asked-editors';
import { shownReason } from '../editors/editor-seats';
import type { Approval, Approver, ExcludedPerson, Step } from '../model';
import { excludedDeciders } from '../steps/eligibility';
import { currentApprovers, exclusionReason, isUndecided, listsPeople, toOpenStep } from '../steps/steps';
import { lacksRow } from '../table/rows';
import { aboutToJoinReserve, reserveRanks } from './reserve';

/**
 * The people whom a definition or a requester lists have their seats from the start, even if the step never asks them.
 * This tells them from its approvers. It is only for showing, and decides nothing.
 */

/** `mayBeAsked`: the step hasn't opened, and will put the person in reserve if their colleagues can decide then. */
export type NotAsked = ExcludedPerson & { readonly mayBeAsked?: true };

/** `hasRequest` says whether the step has sent the person a request, if the caller knows. */
export function notAskedIn(
  approval: Approval,
  index: number,
  hasRequest?: (person: PersonId) => boolean,
): readonly NotAsked[] {
  const step = approval.steps[index];
  if (step === undefined || !listsPeople(step)) return [];
  const neverAsked = step.approvers
    .filter((seat) => hasLeftUnasked(step, seat, hasRequest?.(seat.id)))
    .flatMap((seat) => step.excluded.find(({ id }) => id === seat.id) ?? []);
  return [...neverAsked, ...notAskedOnOpening(approval, index, step)].map((person) => ({
    ...person,
    because: shownReason(approval, person.id, person.because),
  }));
}

function hasLeftUnasked(step: Step, seat: Approver, hasRequest: boolean | undefined): boolean {
  const { left, round, added, askedAbout } = seat;
  if (left === undefined || left.reason === 'reassigned' || left.reason === 'removed') return false;
  if (round > 0 || added !== undefined) return false;
  const openedAt = 'openedAt' in step ? step.openedAt : undefined;
  // A new round moves `openedAt`, so the record alone can tell only until the first edit, which sets `askedAbout`.
  if (hasRequest === undefined) return left.at === openedAt && askedAbout === undefined;
  return !hasRequest && left.at <= (openedAt ?? left.at);
}

/** As far as the record can tell. Only a lookup knows the assignee, or who is away. */
function notAskedOnOpening(approval: Approval, index: number, step: Step): readonly NotAsked[] {
  if (approval.status !== 'pending' || (step.status !== 'waiting' && step.status !== 'resolving')) return [];
  const excluded = step.approvers
    .filter((seat) => isUndecided(seat) && seat.added === undefined)
    .flatMap(({ id }) => {
      const because = foreseenExclusion(approval, index, step, id);
      return because === undefined ? [] : [{ id, because }];
    });

  const approvers = step.approvers.filter((seat) => !excluded.some(({ id }) => id === seat.id));
  const opened = toOpenStep({ ...step, approvers }, approval.startedAt);
  const steps = approval.steps.map((each) => (each === step ? opened : each));
  const reasons = reserveRanks(approval, index).flat();
  const reserve = aboutToJoinReserve({ ...approval, steps }, index).flatMap(
    (person) => reasons.find(({ id }) => id === person) ?? [],
  );
  return [...excluded, ...reserve.map((person): NotAsked => ({ ...person, mayBeAsked: true }))];
}

/**
 * Whom of `instead` a later step will ask, because the record rules out everyone whom it lists. It is undefined if the
 * step won't fall back on them, and has no people if they are a group.
 */
export function foreseenInstead(approval: Approval, index: number): readonly PersonId[] | undefined {
  const step = approval.steps[index];
  if (approval.status !== 'pending' || step?.status !== 'waiting' || step.instead === undefined) return undefined;
  if (!listsPeople(step) || lacksRow(step) || step.quorum.type === 'named') return undefined;
  const ruledOut = notAskedOnOpening(approval, index, step).filter(({ mayBeAsked }) => !mayBeAsked);
  if (!currentApprovers(step).every((seat) => ruledOut.some(({ id }) => id === seat.id))) return undefined;
  if (step.instead.type !== 'user') return [];
  const people = step.instead.people.filter((id) => foreseenExclusion(approval, index, step, id) === undefined);
  return people.length === 0 ? undefined : people;
}

function foreseenExclusion(
  approval: Approval,
  index: number,
  step: Step,
  person: PersonId,
): ExcludedPerson['because'] | undefined {
  if (excludedDeciders(approval, index).has(person)) return 'earlier-deciders';
  const isReporter = approval.subject.kind === 'work-item' && approval.authors?.at(-1) === person;
  if (isReporter && step.exclude.includes('reporter')) return 'reporter';
  if (isAskedAsEditor(approval, step, person)) return undefined;
  // What an earlier lookup found may not hold when the step opens again.
  return exclusionReason(approval, { exclude: step.exclude, excluded: [] }, person);
}
