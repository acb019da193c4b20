import type { AccountId, Instant, PersonId } from '../../../base/shared/brand';
import { kindOf } from '../../../base/shared/steps/source-kinds';
import type { Subject } from '../../../site/subjects/core/model';
import type { Definition, StepDefinition } from '../definition';
import { isDirect } from '../direct';
import type { Approval } from '../model';
import { canHold, scopeOfOne } from '../scope';
import { seriesIdOf } from '../verdict/verdict';
import { isObjection } from './steps';
import { latestSuccessorOf } from './succession';

/**
 * In a "chosen" step, the requester picks the approvers at the start. This file reads those choices, and carries them
 * over to a restart or renewal, whose definition may have changed in the meantime.
 */

/** What the requester adds to a definition at the start. */
export type RequesterChoices = Pick<Approval, 'chosen' | 'note' | 'due'>;

export type CarriedOver = RequesterChoices &
  Pick<Approval, 'follows' | 'restart' | 'line' | 'formerRequesters' | 'ownerStandsIn' | 'objectors'> &
  Pick<Approval, 'firstRequester' | 'wasRequestedByHand' | 'afterEdit' | 'passiveEditors' | 'formerEditors'>;

export const chosenFor = ({ chosen = [] }: Pick<Approval, 'chosen'>, index: number): readonly AccountId[] =>
  chosen.find(({ step }) => step === index)?.people ?? [];

/**
 * Whether the requester has to choose people for the step. One whose condition is false now may join later, so it needs
 * them too, unless the condition can never be true for this kind of subject in this space.
 */
export const needsPeople = ({ asks, when }: Pick<StepDefinition, 'asks' | 'when'>, subject: Subject): boolean =>
  kindOf(asks).isChosen && (when === undefined || canHold(when, scopeOfOne(subject)));

/** The choices that carry over to a restart or renewal. A due date that has passed is dropped. */
export function carriedOver(former: Approval, { steps }: Pick<Definition, 'steps'>, at: Instant): CarriedOver {
  const chosen = steps.flatMap((step, index) => {
    const people = kindOf(step.asks).isChosen ? stillChosenFor(former, formerIndexOf(former, steps, index)) : [];
    return people.length === 0 ? [] : [{ step: index, people }];
  });
  // A direct request's requester may remove approvers, and must not get rid of an objector by restarting first.
  const objectors = isDirect(former.definition) ? objectorsOf(former) : [];
  return {
    follows: former.id,
    formerRequesters: former.formerRequesters,
    firstRequester: former.firstRequester,
    ownerStandsIn: former.ownerStandsIn,
    // Any other series is identified by its definition.
    line: isDirect(former.definition) ? seriesIdOf(former) : undefined,
    objectors: objectors.length === 0 ? undefined : objectors,
    chosen: chosen.length === 0 ? undefined : chosen,
    note: former.note && { ...former.note, carriedFrom: former.note.carriedFrom ?? former.startedAt },
    due: former.due !== undefined && former.due.at > at ? former.due : undefined,
  };
}

/**
 * The approvers who have rejected or asked for changes. No one may remove them, and the requester may not reassign
 * their seats. An objection counts even if a new round (`hasObjected`) or a restart has cleared it, or if Baton had to
 * refuse it (`objectedIn`). Only their own later decision ends it, and not even that if it is from before a restart.
 */
export function objectorsOf({ objectors = [], steps }: Approval): readonly PersonId[] {
  const current = steps.flatMap((step) =>
    step.approvers.filter(({ decision, hasObjected, objectedIn }) =>
      decision ? isObjection(step, decision) : hasObjected || objectedIn !== undefined,
    ),
  );
  return [...new Set([...objectors, ...current.map(({ id }) => id)])];
}

/** If a chosen person was replaced, their successor is asked. */
function stillChosenFor(former: Approval, index: number): readonly AccountId[] {
  const step = former.steps[index] ?? { approvers: [] };
  return [...new Set(chosenFor(former, index).map((id) => latestSuccessorOf(step, id)))];
}

/**
 * Finds a chosen step in an earlier version of the definition, or returns -1. Steps have no IDs, so they match by name,
 * and steps of the same name by their order. If each version has only one chosen step, it may have been renamed.
 */
function formerIndexOf(former: Approval, steps: readonly StepDefinition[], index: number): number {
  const hasOneInBoth = chosenIndexes(former.steps).length === 1 && chosenIndexes(steps).length === 1;
  const nameToMatch = hasOneInBoth ? undefined : steps[index]?.name;
  const rankAmongMatches = chosenIndexes(steps, nameToMatch).indexOf(index);
  return chosenIndexes(former.steps, nameToMatch)[rankAmongMatches] ?? -1;
}

const chosenIndexes = (steps: readonly Pick<StepDefinition, 'asks' | 'name'>[], onlyName?: string): readonly number[] =>
  steps.flatMap(({ asks, name }, index) =>
    kindOf(asks).isChosen && (onlyName === undefined || name === onlyName) ? [index] : [],
  );
