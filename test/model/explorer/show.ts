/** What people see of the approvals on a subject. */
import type { Approval, Step } from '../../../src/approvals/core/model';
import { currentApprovers, isUndecided } from '../../../src/approvals/core/steps/steps';
import { labelsOf } from '../../../src/approvals/core/verdict/label-state';
import { actionClearanceOf } from '../../../src/approvals/core/verdict/verdict';
import type { DefinitionId, PersonId } from '../../../src/base/shared/brand';
import type { Value } from '../company';
import type { Shown, ShownApproval, ShownStep, ShownVerdict } from '../story';
import type { Core } from './core';
import { REJECTION_LABEL } from './definition';
import { personOf, positionIn, type Site } from './site';

export function showApproval(core: Core, approval: Approval, { definition, isBeside }: Site): ShownApproval {
  const { requester, follows, status, steps } = approval;
  return {
    requester: personOf(requester),
    isBeside,
    follows: follows && Number(follows.slice('apr-'.length)),
    outcome: status === 'pending' ? undefined : status,
    isByRule: approval.byRule,
    steps: steps.map((step, index) => ({ ...showStep(core, approval, step, index), of: positionIn(definition, step) })),
  };
}

function showStep(core: Core, approval: Approval, step: Step, index: number): Omit<ShownStep, 'of'> {
  const awaited = step.status === 'open' ? step.approvers.filter(isUndecided) : [];
  const readers = awaited.flatMap((each) => [each, ...each.delegates]);
  const namesOf = (approvers: readonly { id: PersonId }[]) => approvers.map(({ id }) => personOf(id));
  return {
    status: step.status === 'resolving' ? 'waiting' : step.status,
    values: step.row?.values.map(({ name }) => (name || 'empty') as Value),
    awaited: namesOf(awaited),
    decided: namesOf(currentApprovers(step).filter(({ decision }) => decision)),
    warned: namesOf(readers.filter(({ id }) => core.changedSinceAsked(approval, index, id))),
  };
}

const hasPassed = (state?: string): boolean => state === 'approved' || state === 'accepted';

/** A vote that holds reads "Vote closed". "Approved, final at 11:10 AM" says that it doesn't hold yet. */
const saysApproved = (words = ''): boolean =>
  /^(Approved|Vote closed)(?!( \(direct request\))?, (not )?final)/.test(words);

type Subject = {
  readonly all: readonly Approval[];
  readonly at: number;
  readonly archived: readonly DefinitionId[];
  readonly hasLabel: boolean;
};

/** The copies are asked only once something is approved, because that saves much of the search's time. */
export function showSubject(
  core: Core,
  sites: readonly [Site, ...Site[]],
  { all, at, archived, hasLabel }: Subject,
): Omit<Shown, 'minutes' | 'asked' | 'approvals'> {
  const [{ label, setup }] = sites;
  const hasApproved = all.some(({ status }) => status === 'approved');
  const property = hasApproved ? core.toStateProperty(all, archived) : undefined;
  const wanted = hasApproved && label ? core.wantedState(label, all, at) : undefined;

  function showVerdict({ definition, setup: { isDirect } }: Site): ShownVerdict {
    const series = all.filter((each) => each.definition.id === definition.id);
    const { holds, by } = core.verdictOf(series, at);
    return {
      holder: holds ? all.findIndex(({ id }) => id === by) : undefined,
      copies: property && !isDirect ? { JQL: property.approved.includes(definition.name) } : {},
    };
  }

  function showStates(): Shown['states'] {
    const lozenge = { 'the lozenge': saysApproved(core.toLozenge(all, at, archived)?.label) };
    if (sites.length === 1) return lozenge;
    return {
      ...lozenge,
      'the byline': saysApproved(core.toByline(all, at, archived).title),
      JQL: hasPassed(property?.state),
      CQL: hasPassed(core.toSearchProperty(all, archived).state),
    };
  }

  const addsRejectionLabel = (each: Approval) =>
    labelsOf(each).has(REJECTION_LABEL) && actionClearanceOf(each, all) === 'run';
  return {
    holds: all.map((each) => each.status === 'approved' && core.scriptVerdictOf(each, all, at).holds),
    verdicts: sites.map(showVerdict),
    states: hasApproved ? showStates() : {},
    isFoundAsAccepted: property?.state === 'accepted',
    hasLabel: wanted === undefined ? hasLabel : wanted === 'added',
    hasRejectionLabel: setup.labelsRejection && all.some(addsRejectionLabel),
  };
}
