import type { Instant } from '../../../../base/shared/brand';
import { err, ok, type Result } from '../../../../base/shared/result';
import type { Condition } from '../../../../site/subjects/core/condition';
import type { ApprovalCommand, ApprovalRefusal } from '../../command';
import { isNowNeeded } from '../../content/left-out';
import { isNowMissing } from '../../content/missing-step';
import { withoutOutcomeChanges } from '../../content/outcome-changes';
import { withOutdated } from '../../content/outdated';
import { noteUnchecked } from '../../content/unchecked';
import { withLeftOutSteps } from '../../fields/empty-fields';
import { type FieldSource, fieldsReadBySteps } from '../../fields/fields';
import { noteFields } from '../../fields/note-fields';
import type { Approval, Step } from '../../model';
import { watchRule } from '../../rule/watch-rule';
import { mustStartOver, resetWithoutForeignSeats, restsOnForeignSeat } from '../../steps/foreign-seats';
import { isForFormerReporter, passedForOtherReporter } from '../../steps/reporter';
import { currentApprovers, indexesOf } from '../../steps/steps';
import { moderatorTurnsIn } from '../../steps/vote';
import { changeRows } from '../../table/change-rows';
import { rowsMissingValues } from '../../table/coverage';
import type { ApprovalCommandTime, ApprovalTransition } from '../../transition';
import { andThen } from '../../transition';
import { keepSteps } from './drop-steps';
import { furthestReachedIndex, isReached, scheduleSteps } from './schedule-steps';

/**
 * A step can have a condition, such as "the amount is over 1,000", and is `left-out` while that is false. If it becomes
 * true, the step joins a pending approval, while an approved one becomes outdated because the step is missing.
 * Likewise, a step whose approvers came from a former space or reporter starts over, or counts as missing. So
 * does one whose table's field has a new value.
 */

/** Applies the subject's current field values and space. Never removes a step or closes anything. */
export function syncConditions(
  approval: Approval,
  command: Extract<ApprovalCommand, { type: 'sync-conditions' }>,
  { at, sequence }: ApprovalCommandTime,
): Result<ApprovalTransition, ApprovalRefusal> {
  const isPending = approval.status === 'pending';
  if (!isPending && approval.status !== 'approved') return err('unchanged');
  // No step took part in an approval by rule, so their conditions and seats don't matter.
  if (approval.byRule) return watchRule(approval, command, { at, sequence });

  // An approval must not outdate itself, so what its outcome changed, such as a field that it set, is ignored.
  const source = isPending ? command : withoutOutcomeChanges(approval, command);
  const applies = (when: Condition, index: number): boolean =>
    (isPending ? isNowNeeded : isNowMissing)(approval, { when, index }, source);
  const needed = approval.steps.flatMap(({ status, when }, index) =>
    status === 'left-out' && when !== undefined && applies(when, index) ? [index] : [],
  );
  const noted = noteFields(approval, source, sequence);
  const { next: synced, events } = isPending
    ? syncOpenSteps(noted.next, needed, command, at)
    : noteMissingSteps(noted.next, [...needed, ...rowsMissingValues(approval, source.facts)], at);
  const next = isPending ? withLeftOutSteps(synced, source.facts) : synced;
  return next === approval ? err('unchanged') : ok({ next, events: [...noted.events, ...events] });
}

function syncOpenSteps(
  approval: Approval,
  needed: readonly number[],
  source: Extract<ApprovalCommand, { type: 'sync-conditions' }>,
  at: Instant,
): ApprovalTransition {
  const joined = andThen(keepSteps(approval, source), (current) => joinSteps(current, needed, source, at));
  const changed = andThen(joined, (current) => changeRows(current, source, at));
  return andThen(changed, (current) => restartForeignSteps(current, at));
}

/** Adds the steps whose conditions have become true, or can't be checked any more. */
function joinSteps(
  approval: Approval,
  needed: readonly number[],
  source: FieldSource,
  at: Instant,
): ApprovalTransition {
  if (needed.length === 0) return { next: approval, events: [] };
  const { next, events } = andThen(noteUnchecked(approval, needed, source), (noted) =>
    scheduleSteps(noted, needed, at),
  );
  // A step whose condition can't be checked has its own event, `step.unchecked`.
  const met = needed.filter((index) => !next.unchecked?.some(({ step }) => step === index));
  const joined = { type: 'steps.joined', steps: met, fields: fieldsReadBySteps(approval, met) } as const;
  return { next, events: met.length === 0 ? events : [joined, ...events] };
}

/** Restarts the steps that have seats from one of the subject's former spaces, or for a former reporter or value. */
function restartForeignSteps(approval: Approval, at: Instant): ApprovalTransition {
  const foreign = indexesOf(approval.steps, (step) => mustStartOver(approval, step));
  const seats = approval.steps.filter((_, index) => foreign.includes(index)).flatMap(currentApprovers);
  const hasNewValue = seats.some(({ isForFormerRow }) => isForFormerRow) || undefined;
  return startOver(approval, { indexes: foreign, hasNewReporter: seats.some(isForFormerReporter), hasNewValue }, at);
}

/** Restarts the given steps with the definition's own approvers. Other steps keep their decisions. */
export function startOver(
  approval: Approval,
  {
    indexes,
    hasNewReporter,
    hasNewValue,
  }: { readonly indexes: readonly number[]; readonly hasNewReporter: boolean; readonly hasNewValue?: true },
  at: Instant,
): ApprovalTransition {
  if (indexes.length === 0) return { next: approval, events: [] };
  const steps = approval.steps.map((step, index) =>
    indexes.includes(index) ? resetWithoutForeignSeats(approval, step, at) : step,
  );
  // A step that wasn't reached yet only loses those seats, and keeps its place in the running order.
  const reached = indexes.filter((index) => approval.steps.slice(index, index + 1).some(isReached));
  const { next, events } = scheduleSteps({ ...approval, steps }, reached, at, furthestReachedIndex(approval));
  // A moderator may have been asked to close one of these votes. The event ends that turn.
  const turns = moderatorTurnsIn(approval.steps.filter((_, index) => indexes.includes(index)));
  const moved = {
    type: 'steps.moved',
    steps: indexes,
    turns: turns.length === 0 ? undefined : turns,
    hasNewReporter: hasNewReporter || undefined,
    hasNewValue,
  } as const;
  return { next, events: [moved, ...events] };
}

/**
 * Records the steps that an approved approval now lacks, which make it outdated. If the definition is for one space,
 * that space's seats still count after a move, so that a page can be approved as a draft and then published. Otherwise,
 * a seat from a former space is "foreign", and a step that rests on it is missing.
 */
function noteMissingSteps(approval: Approval, nowNeeded: readonly number[], at: Instant): ApprovalTransition {
  const isMissing = (step: Step, index: number) =>
    nowNeeded.includes(index) ||
    passedForOtherReporter(approval, step) ||
    restsOnForeignSeat(approval, step, approval.onlySpace);
  const missing = approval.steps.flatMap((step, index) => (isMissing(step, index) ? [index] : []));
  if (missing.join() === (approval.missingSteps ?? []).join()) return { next: approval, events: [] };
  return {
    next: withOutdated({ ...approval, missingSteps: missing.length === 0 ? undefined : missing }, at),
    events: [{ type: 'steps.missing', steps: missing, fields: fieldsReadBySteps(approval, nowNeeded) }],
  };
}
