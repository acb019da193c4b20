import { isExternal, type PersonId } from '../../base/shared/brand';
import { lazilyFor } from '../../base/shared/lazily';
import { inParallelUpTo, MANY_AT_ONCE } from '../../base/shared/parallel';
import type { SubjectAccess } from '../../site/subjects/access/access';
import type { Staffing } from '../core/command';
import type { Approval, Step } from '../core/model';
import { areEnough } from '../core/steps/quorum';
import { reserveCandidates } from '../core/whom-to-ask/reserve';

/** A lookup has to end in time. People beyond this number count as having access. */
const MAX_CHECKED = 20;

/**
 * Finds the people without access among those on whom a step relies in place of someone else: the delegates of absent
 * approvers, and the colleagues for whom a person is in reserve. Any other step costs no call.
 */
export async function findAwaitedWithoutAccess(
  access: Pick<SubjectAccess, 'fetchAccess'>,
  approval: Approval,
  step: Step,
  { people, away = [] }: Staffing,
): Promise<Staffing['withoutAccess']> {
  const withoutAccess = new Set<PersonId>();
  const checkAccess = lazilyFor(async (id: PersonId): Promise<void> => {
    if (!isExternal(id) && (await access.fetchAccess(approval.subject, id)) === 'no') withoutAccess.add(id);
  });
  const isAway = (person: PersonId): boolean => away.some(({ id }) => id === person);
  const undecided = people.filter(({ id }) => !step.approvers.some((seat) => seat.id === id && seat.decision));

  const delegates = undecided.filter(({ id }) => isAway(id)).flatMap((seat) => seat.delegates.map(({ id }) => id));
  await inParallelUpTo(MANY_AT_ONCE, delegates.filter((id) => !isAway(id)).slice(0, MAX_CHECKED), checkAccess);

  const able: PersonId[] = [];
  for (const colleague of colleaguesOfReserve(approval, step, undecided).slice(0, MAX_CHECKED)) {
    if (areEnough(step.quorum, able)) break;
    await checkAccess(colleague);
    if (!withoutAccess.has(colleague) && !isAway(colleague)) able.push(colleague);
  }
  const isNews = withoutAccess.size > 0 || (step.status === 'open' && step.withoutAccess !== undefined);
  return isNews ? [...withoutAccess].toSorted() : undefined;
}

/** The approvers who may let the step hold someone in reserve, beginning with those whom it would rather ask. */
function colleaguesOfReserve(approval: Approval, step: Step, undecided: Staffing['people']): readonly PersonId[] {
  const approvers = undecided.map(({ id }) => id);
  const delegates = undecided.flatMap((seat) => seat.delegates.map(({ id }) => id));
  const ranked = [...new Set(reserveCandidates(approval, approval.steps.indexOf(step)))];
  const [first, ...others] = ranked.filter((id) => approvers.includes(id) || delegates.includes(id));
  if (first === undefined) return [];
  return [
    ...approvers.filter((id) => !ranked.includes(id)),
    ...others.filter((id) => approvers.includes(id)).toReversed(),
  ];
}
