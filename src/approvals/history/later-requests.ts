import { isExternal, type PersonId } from '../../base/shared/brand';
import { list } from '../../base/shared/format';
import { isUnnamedStep } from '../../base/shared/steps/step-names';
import type { LaterRequest, LaterRequests, LaterSearch } from '../../features/history/engine';
import { isAskedAsEditor } from '../core/editors/asked-editors';
import type { Approval, Step } from '../core/model';
import { currentApprovers, exclusionReason, groupsOf, isPassed, readersOf } from '../core/steps/steps';
import type { ApprovalServices } from '../services';

/** History also shows the requests that are still to come, which explains why someone has no message yet. */

type Deps = Pick<ApprovalServices, 'loadApprovals' | 'personReferences'>;

/** Finds the steps that haven't opened yet. A search for a person finds only the steps that name them. */
export async function findLaterRequests(
  { loadApprovals, personReferences }: Deps,
  { subject, person }: LaterSearch,
): Promise<LaterRequests> {
  const requestsIn = (approval: Approval): readonly LaterRequest[] => laterRequestsIn(approval, person);
  if (subject !== undefined)
    return { requests: (await loadApprovals(subject)).flatMap(({ state }) => requestsIn(state)) };
  if (person === undefined || isExternal(person)) return { requests: [] };
  const { approvals, cursor } = await personReferences.findOpenApprovals(
    person,
    undefined,
    (approval) => requestsIn(approval).length > 0,
  );
  return { requests: approvals.flatMap(requestsIn), isCut: cursor !== undefined };
}

function laterRequestsIn(approval: Approval, person: PersonId | undefined): readonly LaterRequest[] {
  const { status, steps, subject } = approval;
  if (status !== 'pending') return [];
  const openedSteps = steps.filter((step) => 'openedAt' in step);
  const matchesSearch = (id: PersonId): boolean => person === undefined || id === person;
  const isInOpenedStep = (id: PersonId): boolean => openedSteps.some((step) => readersOf(step).has(id));

  return steps.flatMap((step, index) => {
    const approvers = currentApprovers(step).filter(
      ({ id }) =>
        matchesSearch(id) && (exclusionReason(approval, step, id) === undefined || isAskedAsEditor(approval, step, id)),
    );
    if (step.status !== 'waiting') return [];
    if (person !== undefined && approvers.length === 0) return [];

    const name = isUnnamedStep(step.name) ? '' : `, ${step.name},`;
    const condition = step.when ? ', if its condition applies' : '';
    return {
      on: subject,
      people: approvers.map(({ id }) => id),
      wasAsked: approvers.some(({ id, round }) => round > 0 || isInOpenedStep(id)),
      when: `Step ${index + 1}${name} opens ${describeWait(steps, index)}${condition}.`,
    };
  });
}

/** Names the nearest earlier steps that have yet to pass, as in "after Legal and Finance approve". */
function describeWait(steps: readonly Step[], stepIndex: number): string {
  // A group holds the indexes of steps that run at the same time.
  const earlierGroups = groupsOf(steps).filter((group) => group.every((index) => index < stepIndex));
  const names = earlierGroups
    .map((group) => steps.filter((step, index) => group.includes(index) && !isPassed(step)).map(({ name }) => name))
    .findLast(({ length }) => length > 0);
  if (names === undefined) return 'next';
  return `after ${list(names)} ${names.length === 1 ? 'approves' : 'approve'}`;
}
