import { isExternal, type PersonId } from '../../../base/shared/brand';
import type { ApprovalRefusal, Staffing } from '../command';
import type { Approval, Approver, ExcludedPerson, Step } from '../model';
import { isSameDefinedStep, placeOf } from '../table/rows';
import { areEnough } from './quorum';
import { requestersOf } from './stand-in';
import { currentApprovers, deciderOf, groupsOf, isUndecided, listsPeople } from './steps';
import { closingModeratorOf } from './vote';

/**
 * Rules for who may decide in a step, given their role in the approval's other steps. A step keeps two lists:
 * `excluded` has the people whom it would otherwise ask, and `ineligible` those who may not decide, whether it would
 * ask them or not.
 */

type Steps = Pick<Approval, 'steps'>;

/** Includes a moderator who closed the vote. */
function decidersIn(step: Step): readonly PersonId[] {
  return [...step.approvers.map(deciderOf), closingModeratorOf(step)].filter((id) => id !== undefined);
}

function awaitedIn({ status, approvers }: Step): readonly PersonId[] {
  return status === 'open' || status === 'returned' ? approvers.filter(isUndecided).map(({ id }) => id) : [];
}

/**
 * The people whom `earlier-deciders` excludes from a step. If step 2 has it, no one may decide in both 1 and 2. Steps
 * can run in parallel or join late, so Ann is also excluded from 1 if she decided in 2 first. She may still decide in a
 * step 3 that runs after 2, unless that has the exclusion too. A table's rows count as one step, in the table's place.
 */
export function excludedDeciders({ steps }: Steps, index: number): ReadonlySet<PersonId> {
  const hasExclusion = (position: number) => steps[position]?.exclude.includes('earlier-deciders') === true;
  const [firstParallelIndex = index] = groupsOf(steps).find((group) => group.includes(placeOf(steps, index))) ?? [];
  const isKeptApart = (otherIndex: number) =>
    hasExclusion(index) || (placeOf(steps, otherIndex) >= firstParallelIndex && hasExclusion(otherIndex));
  return new Set(
    steps
      .filter((other, otherIndex) => !isSameDefinedStep(steps[index], other) && isKeptApart(otherIndex))
      .flatMap(decidersIn),
  );
}

/**
 * The people who can't be delegates in this step because they take part in another. This includes undecided approvers,
 * who could otherwise decide first as a delegate and then again as themselves.
 */
export const peopleInOtherSteps = ({ steps }: Steps, index: number): ReadonlySet<PersonId> =>
  new Set(steps.flatMap((step, other) => (other === index ? [] : [...decidersIn(step), ...awaitedIn(step)])));

/**
 * Whether the person is an email address that no step has as an external approver. It can't be a delegate, because only
 * an admin may show the subject to an address. An `outside` seat doesn't count, since a field or a Slack profile named
 * it, and nor does a step that is left out, which shows nothing to anyone.
 */
export const isUnnamedAddress = ({ steps }: Steps, person: PersonId): boolean =>
  isExternal(person) &&
  !steps.some(
    (step) => step.status !== 'left-out' && currentApprovers(step).some(({ id, outside }) => id === person && !outside),
  );

/** Why a person can't be a delegate in this step, even with a valid delegation. */
export function delegateRefusal(approval: Steps, index: number, person: PersonId): ApprovalRefusal | undefined {
  if (isUnnamedAddress(approval, person)) return 'not-an-approver';
  const isInOtherStep = peopleInOtherSteps(approval, index).has(person) || isNeededLater(approval, index, person);
  return isInOtherStep ? 'delegate-in-other-step' : undefined;
}

/** Whether a waiting step can't pass without the person, and would exclude them for deciding in this one. */
const isNeededLater = ({ steps }: Steps, index: number, person: PersonId): boolean =>
  steps.some((step) => {
    if (
      isSameDefinedStep(steps[index], step) ||
      step.status !== 'waiting' ||
      !step.exclude.includes('earlier-deciders')
    )
      return false;
    const listed = listsPeople(step) ? currentApprovers(step).map(({ id }) => id) : [];
    return (
      listed.includes(person) &&
      !areEnough(
        step.quorum,
        listed.filter((id) => id !== person),
      )
    );
  });

/** Replaces the earlier deciders in a list of excluded people. */
export const withDeciders = (
  list: readonly ExcludedPerson[],
  deciders: Iterable<PersonId>,
): readonly ExcludedPerson[] => [
  ...list.filter(({ because }) => because !== 'earlier-deciders'),
  ...[...deciders].map((id): ExcludedPerson => ({ id, because: 'earlier-deciders' })),
];

/** The step's updated `ineligible` list. It has only the deciders whom the step names, to keep the record small. */
export function ineligibleWithDeciders(
  { ineligible = [], approvers, deadline, vote }: Step,
  deciders: ReadonlySet<PersonId>,
): Step['ineligible'] {
  const escalations = deadline?.escalate.map(({ to }) => to) ?? [];
  const named = new Set([...approvers.map(({ id }) => id), ...escalations, vote?.moderator]);
  const all = withDeciders(
    ineligible,
    [...deciders].filter((id) => named.has(id)),
  );
  return all.length === 0 ? undefined : all;
}

/**
 * Under a site-wide definition, a space admin can't give a seat to themselves or to the requester. So neither of them
 * may be a delegate for a seat that this admin gave (`called.by`).
 */
function isIneligibleAsDelegate(approval: Approval, seat: Approver | undefined, delegate: PersonId): boolean {
  const isSiteWide = approval.definition.space === undefined;
  if (!isSiteWide || seat?.space === undefined || seat.called === undefined) return false;
  return [seat.called.by, ...requestersOf(approval)].some((id) => id === delegate);
}

/** Filters a lookup result, removing the approvers and delegates who can't decide in this step. */
export function eligibleStaffing(approval: Approval, index: number, found: Staffing): Staffing {
  const step = approval.steps[index];
  const deciders = excludedDeciders(approval, index);
  const dropped = found.people.map(({ id }) => id).filter((id) => deciders.has(id));
  const people = found.people
    .filter(({ id }) => !deciders.has(id))
    .map(({ id, delegates }) => {
      const seat = step?.approvers.find((approver) => approver.id === id);
      const mayStandIn = (delegate: PersonId) =>
        delegateRefusal(approval, index, delegate) === undefined && !isIneligibleAsDelegate(approval, seat, delegate);
      return {
        id,
        delegates: delegates.filter((delegate) => mayStandIn(delegate.id)),
        addressIgnored: delegates.some((delegate) => isUnnamedAddress(approval, delegate.id)) || undefined,
      };
    });
  return {
    ...found,
    people,
    excluded: withDeciders(found.excluded, dropped),
    ineligible: step && ineligibleWithDeciders({ ...step, ineligible: found.ineligible }, deciders),
    // Despite its name, `nobody-active` also means that everyone who was found is excluded.
    problem: people.length === 0 && dropped.length > 0 ? 'nobody-active' : found.problem,
  };
}
