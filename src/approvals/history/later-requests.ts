import { isExternal, type PersonId } from '../../base/shared/brand';
import { list } from '../../base/shared/format';
import { isUnnamedStep } from '../../base/shared/steps/step-names';
import type { LaterRequest, LaterRequests, LaterSearch } from '../../features/history/engine';
import type { Approval, Step } from '../core/model';
import { currentApprovers, exclusionReason, groupsOf, isPassed, readersOf } from '../core/steps/steps';
import type { ApprovalServices } from '../services';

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
    (each) => requestsIn(each).length > 0,
  );
  return { requests: approvals.flatMap(requestsIn), isCut: cursor !== undefined };
}

function laterRequestsIn(approval: Approval, person: PersonId | undefined): readonly LaterRequest[] {
  const { status, steps, subject } = approval;
  if (status !== 'pending') return [];
  const opened = steps.filter((step) => 'openedAt' in step);
  return steps.flatMap((step, index) => {
    const named = currentApprovers(step).filter(
      ({ id }) => id === (person ?? id) && exclusionReason(approval, step, id) === undefined,
    );
    if (step.status !== 'waiting' || (person !== undefined && named.length === 0)) return [];
    return {
      on: subject,
      people: named.map(({ id }) => id),
      wasAsked: named.some(({ id, round }) => round > 0 || opened.some((each) => readersOf(each).has(id))),
      when: `Step ${index + 1}${isUnnamedStep(step.name) ? '' : `, ${step.name},`} opens ${afterWhat(steps, index)}${step.when ? ', if its condition applies' : ''}.`,
    };
  });
}

function afterWhat(steps: readonly Step[], index: number): string {
  const names = groupsOf(steps)
    .filter((group) => group.every((each) => each < index))
    .map((group) => steps.filter((step, each) => group.includes(each) && !isPassed(step)).map(({ name }) => name))
    .findLast(({ length }) => length > 0);
  return names === undefined ? 'next' : `after ${list(names)} ${names.length === 1 ? 'approves' : 'approve'}`;
}
