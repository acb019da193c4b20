import type { PersonId } from '../../../base/shared/brand';
import { kindOf } from '../../../base/shared/steps/source-kinds';
import type { PlainStepDefinition, StepDefinition } from '../definition';
import type { Approval, ExcludedPerson, Step } from '../model';
import { areEnough } from '../steps/quorum';
import { unapprovedEditorsOf } from '../steps/stand-in';
import { exclusionReason } from '../steps/steps';
import { latestSuccessorOf } from '../steps/succession';
import { indexesByDefinedStep } from '../table/rows';
import { excludesOnlyRequester } from './asked-editors';
import { passiveEditorsOf } from './passive-editors';

/** Which approvers an edit excludes, and whether enough are left. `asked-editors.ts` says who is asked anyway. */

export const isExcludedForEdit = (approval: Approval, step: Step, person: PersonId): boolean =>
  shownReason(approval, person, exclusionReason(approval, step, person)) === 'last-editor';

/** An editor who counts as a requester is stored as `requester`, but people should read that they edited the page. */
export function shownReason<Reason extends ExcludedPerson['because'] | undefined>(
  approval: Approval,
  person: PersonId,
  because: Reason,
): Reason | 'last-editor' {
  if (because !== 'requester') return because;
  const isPassive = passiveEditorsOf(approval).some(({ id }) => id === person);
  const isOtherEditor = person !== approval.requester && editorsOfRequest(approval).includes(person);
  return isPassive || isOtherEditor ? 'last-editor' : because;
}

const editorsOfRequest = ({ editors, earlierEditors }: Approval): readonly PersonId[] =>
  unapprovedEditorsOf({ editors, earlierEditors });

/** The step with `shownReason` applied. It must never be stored. */
export const withShownReasons = (approval: Approval, step: Step): Step => ({
  ...step,
  excluded: step.excluded.map((person) => ({ ...person, because: shownReason(approval, person.id, person.because) })),
  approvers: step.approvers.map((seat) => ({ ...seat, ineligible: shownReason(approval, seat.id, seat.ineligible) })),
});

/**
 * Whether a new request would have a step that excludes only the requester, and that is stuck just because these people
 * count as requesters. `definedSteps` are today's, if they are known.
 */
export function hasTooFewWithout(
  approval: Approval,
  people: readonly PersonId[],
  definedSteps?: readonly StepDefinition[],
): boolean {
  const excluded = new Set(people);
  return stepsOfNewRequest(approval, definedSteps).some(({ defined, index }) => {
    const step = approval.steps[index];
    const applies = step === undefined ? defined.when === undefined : step.status !== 'left-out';
    if (!applies || !excludesOnlyRequester(defined)) return false;
    const inactive = step?.excluded.filter(({ because }) => because === 'inactive').map(({ id }) => id) ?? [];
    const instead = expectedInstead(defined, step);
    if (instead === undefined) return false;
    const everyone = new Set([...expectedApprovers(approval, defined, index), ...instead]);
    const approvers = [...everyone].filter((id) => !inactive.includes(id));
    const remaining = approvers.filter((id) => !excluded.has(id));
    return areEnough(defined.quorum, approvers) && !areEnough(defined.quorum, remaining);
  });
}

/** Each with the index of its counterpart in this approval. A table is expected to ask the rows that it asks here. */
function stepsOfNewRequest(
  { steps }: Approval,
  definedSteps: readonly StepDefinition[] | undefined,
): readonly { readonly defined: PlainStepDefinition; readonly index: number }[] {
  if (definedSteps === undefined) return steps.map((defined, index) => ({ defined, index }));
  const counterparts = indexesByDefinedStep(steps);
  return definedSteps.flatMap(({ asks, ...terms }, position) => {
    const indexes = counterparts[position] ?? [steps.length];
    if (asks.type !== 'table') return indexes.slice(0, 1).map((index) => ({ defined: { ...terms, asks }, index }));
    return indexes.flatMap((index) => {
      const step = steps[index];
      return step?.row === undefined ? [] : [{ defined: { ...terms, asks: step.asks }, index }];
    });
  });
}

/** Whom a new request would ask. For a group or the like, that is whom the last lookup found. */
function expectedApprovers(approval: Approval, { asks }: Pick<Step, 'asks'>, index: number): readonly PersonId[] {
  if (asks.type === 'user') return asks.people;
  if (kindOf(asks).followsOwner && approval.pageOwner) return [approval.pageOwner.id];
  const step = approval.steps[index];
  if (step?.asks.type !== asks.type) return [];
  if (kindOf(asks).isChosen) return listedIn(approval, step, index);
  const found = step.approvers.filter(({ added, left }) => !added && (!left || left.reason === 'reassigned'));
  return [...new Set([...found, ...step.excluded].map(({ id }) => id))];
}

/** Whom a new request would ask if no one is left. Undefined for a group that the step hasn't had to look up. */
export function expectedInstead(
  { instead }: Pick<Step, 'instead'>,
  step: Step | undefined,
): readonly PersonId[] | undefined {
  if (instead?.type !== 'group') return instead?.people ?? [];
  const members = step?.approvers.filter(({ isInstead }) => isInstead).map(({ id }) => id);
  return members?.length ? members : undefined;
}

/** The people whom a restart would ask, with an admin's replacements. Empty if only a lookup can tell. */
export function listedIn({ chosen = [] }: Approval, step: Step, index: number): readonly PersonId[] {
  // A replacement rewrites the people that a step names, but not those that the requester chose.
  if (step.asks.type === 'user') return step.asks.people;
  return chosen.find((choice) => choice.step === index)?.people.map((id) => latestSuccessorOf(step, id)) ?? [];
}
