import type { Instant } from '../../../base/shared/brand';
import { err, ok, type Result } from '../../../base/shared/result';
import { type Condition, outcomeOf } from '../../../site/subjects/core/condition';
import { isNeeded } from '../../../site/subjects/core/edit';
import type { ApprovalCommand, ApprovalRefusal } from '../command';
import {
  currentFields,
  type FieldSource,
  factsToKeep,
  fieldChanges,
  fieldsReadBySteps,
  fieldValues,
  readFields,
  withoutOutcomeChanges,
} from '../content/fields';
import { withOutdated } from '../content/outdated';
import { noteUnchecked } from '../content/unchecked';
import type { Approval, Step } from '../model';
import { mustStartOver, restsOnForeignSeat, withOwnPeople } from '../steps/foreign-seats';
import { isForFormerReporter, passedForOtherReporter } from '../steps/reporter';
import { currentApprovers, endOfGroup, indexesOf, termsOf, toWaitingStep } from '../steps/steps';
import { moderatorTurnsIn } from '../steps/vote';
import type { ApprovalCommandTime, ApprovalTransition } from '../transition';
import { andThen } from '../transition';

/** Updates the approval with the facts that it tests or shows, and with its subject's space. Never removes a step or closes anything. */
export function syncConditions(
  approval: Approval,
  command: Extract<ApprovalCommand, { type: 'sync-conditions' }>,
  { at, sequence }: ApprovalCommandTime,
): Result<ApprovalTransition, ApprovalRefusal> {
  const isPending = approval.status === 'pending';
  if (!isPending && approval.status !== 'approved') return err('unchanged');

  const source = isPending ? command : withoutOutcomeChanges(approval, command);
  // An unknown value adds a step to an open approval. A closed one stays as it is, whether it lacks the step or not.
  const applies = (when: Condition, index: number) =>
    isPending || outcomeOf(when, source.facts) !== undefined
      ? isNeeded(when, source.facts)
      : approval.missingSteps?.includes(index);
  const needed = approval.steps.flatMap(({ status, when }, index) =>
    status === 'left-out' && when !== undefined && applies(when, index) ? [index] : [],
  );
  const noted = noteFields(approval, source, sequence);
  const { next, events } = isPending
    ? andThen(join(noted.next, needed, source, at), (current) => startOverElsewhere(current, at))
    : noteMissing(noted.next, needed, at);
  return next === approval ? err('unchanged') : ok({ next, events: [...noted.events, ...events] });
}

function noteFields(approval: Approval, source: FieldSource, sequence: number): ApprovalTransition {
  const { fields } = approval;
  if (fields === undefined) {
    const first = readFields(approval, source);
    return {
      next: first === undefined ? approval : { ...approval, fields: { ...first, shownFrom: sequence } },
      events: [],
    };
  }

  const values = fieldValues(approval, source);
  const changes = fieldChanges(currentFields(approval), values);
  const kept = factsToKeep(approval, approval.status === 'pending' ? source.facts : fields.kept);
  if (changes.length === 0) {
    const isSame = JSON.stringify(kept) === JSON.stringify(factsToKeep(approval, fields.kept));
    return { next: isSame ? approval : { ...approval, fields: { ...fields, kept } }, events: [] };
  }
  const changed = fieldChanges(fields.atStart, values).length === 0 ? undefined : { sequence, values };
  const atClose = approval.status === 'pending' ? undefined : (fields.atClose ?? currentFields(approval));
  return {
    next: { ...approval, fields: { ...fields, changed, atClose, kept }, changedFrom: sequence },
    events: [{ type: 'fields.changed', changes }],
  };
}

const isReached = ({ status }: Step): boolean => status !== 'waiting' && status !== 'left-out';

/** Adds the steps whose conditions have become true, or can't be checked any more. */
function join(approval: Approval, needed: readonly number[], source: FieldSource, at: Instant): ApprovalTransition {
  if (needed.length === 0) return { next: approval, events: [] };
  const { next, events } = andThen(noteUnchecked(approval, needed, source), (noted) => insert(noted, needed, at));
  const met = needed.filter((index) => !next.unchecked?.some(({ step }) => step === index));
  const joined = { type: 'steps.joined', steps: met, fields: fieldsReadBySteps(approval, met) } as const;
  return { next, events: met.length === 0 ? events : [joined, ...events] };
}

/** Restarts the steps that have seats from one of the subject's former spaces, or for a former reporter. */
function startOverElsewhere(approval: Approval, at: Instant): ApprovalTransition {
  const foreign = indexesOf(approval.steps, (step) => mustStartOver(approval, step));
  const seats = approval.steps.filter((_, index) => foreign.includes(index)).flatMap(currentApprovers);
  return startOver(approval, { indexes: foreign, hasNewReporter: seats.some(isForFormerReporter) }, at);
}

export function startOver(
  approval: Approval,
  { indexes, hasNewReporter }: { readonly indexes: readonly number[]; readonly hasNewReporter: boolean },
  at: Instant,
): ApprovalTransition {
  if (indexes.length === 0) return { next: approval, events: [] };
  const steps = approval.steps.map((step, index) =>
    indexes.includes(index) ? withOwnPeople(approval, step, at) : step,
  );
  const reached = indexes.filter((index) => approval.steps.slice(index, index + 1).some(isReached));
  const { next, events } = insert({ ...approval, steps }, reached, at, furthestOf(approval));
  const turns = moderatorTurnsIn(approval.steps.filter((_, index) => indexes.includes(index)));
  const moved = {
    type: 'steps.moved',
    steps: indexes,
    turns: turns.length === 0 ? undefined : turns,
    hasNewReporter: hasNewReporter || undefined,
  } as const;
  return { next, events: [moved, ...events] };
}

const furthestOf = ({ steps }: Approval): number => Math.max(...indexesOf(steps, isReached));

/**
 * A step that the approval has already moved past is reached immediately, but opens only after its approver lookup, so
 * that it sends no requests if the same edit restarts the approval.
 */
function insert(
  approval: Approval,
  needed: readonly number[],
  at: Instant,
  furthest = furthestOf(approval),
): ApprovalTransition {
  const late = needed.filter((index) => index <= endOfGroup(approval.steps, furthest));
  const steps = approval.steps.map((step, index): Step => {
    const aheadOf = [...new Set([...(step.aheadOf ?? []), ...late])].filter((each) => each !== index);
    const marked = index === furthest && aheadOf.length > 0 ? { ...step, aheadOf } : step;
    if (late.includes(index)) return { ...termsOf(marked), status: 'resolving', reachedAt: at };
    return needed.includes(index) ? toWaitingStep(step) : marked;
  });
  return { next: { ...approval, steps }, events: late.map((step) => ({ type: 'step.reached', step })) };
}

/** An approval for one space stays approved after a move, so that a page can be approved as a draft and then published. */
function noteMissing(approval: Approval, joined: readonly number[], at: Instant): ApprovalTransition {
  const isMissing = (step: Step, index: number) =>
    joined.includes(index) ||
    passedForOtherReporter(approval, step) ||
    restsOnForeignSeat(approval, step, approval.onlySpace);
  const needed = approval.steps.flatMap((step, index) => (isMissing(step, index) ? [index] : []));
  if (needed.join() === (approval.missingSteps ?? []).join()) return { next: approval, events: [] };
  return {
    next: withOutdated({ ...approval, missingSteps: needed.length === 0 ? undefined : needed }, at),
    events: [{ type: 'steps.missing', steps: needed, fields: fieldsReadBySteps(approval, joined) }],
  };
}
