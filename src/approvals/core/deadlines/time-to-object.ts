import type { Instant, PersonId } from '../../../base/shared/brand';
import { MINUTE_MS } from '../../../base/shared/durations';
import { absencesIn, appliesToPool } from '../../../site/people/core/absence';
import type { DelegationRule } from '../../../site/people/core/delegation';
import type { TimeToObject } from '../command';
import { endOfQuestion, questionsIn } from '../commands/questions';
import type { Approval, Approver, StepClock } from '../model';
import { seatOf } from '../steps/seat';
import { isUndecided } from '../steps/steps';

/**
 * A step can approve at its deadline by counting silence as consent. That is fair only to approvers who had time to
 * object, so this file measures their share of the round. `silence.ts` judges the result.
 */

type Span = { readonly from: Instant; readonly until: Instant };
/** A period in which no one could decide. With `isStop`, the clock stood still, so it isn't part of the round. */
type Gap = NonNullable<StepClock['gaps']>[number];

/** Covers only approvers and delegates who are active and can open the subject. */
export type Readers = ReadonlyMap<
  PersonId,
  {
    /** When this round's request arrived, if it did. */
    readonly arrivedAt?: Instant;
    /** Includes the rules that have ended. */
    readonly rules: readonly DelegationRule[];
  }
>;

/** Gaps are stored in the approval's record, whose size is limited. */
const MAX_GAPS = 10;

/** Time counts while the approver or their delegate had the request, was present, could decide, and awaited no answer. */
export function timeToObject(approval: Approval, index: number, readers: Readers): TimeToObject {
  const step = approval.steps[index];
  if (step?.status !== 'open' || step.clock === undefined) return new Map();
  const { dueAt, gaps = [], ranLateAt } = step.clock;
  const wholeRound = [{ from: step.openedAt, until: dueAt }];
  const stops = gaps.filter(({ isStop }) => isStop);
  // The round counts as at least its defined length, because a quota pause doesn't always extend the deadline in full.
  // The 1 prevents a division by zero.
  const roundMs = Math.max(
    1,
    lengthOf(subtractSpans(wholeRound, stops)),
    (step.deadline?.dueInMinutes ?? 0) * MINUTE_MS,
  );

  // The parts of `spans` in which the reader could answer. Undefined if the request didn't reach them in time.
  const availabilityOf = (reader: PersonId, spans: readonly Span[]): readonly Span[] | undefined => {
    const { arrivedAt = dueAt, rules = [] } = readers.get(reader) ?? {};
    // Absences that apply only to assignment pools don't count.
    const absences = absencesIn(rules.filter((rule) => appliesToPool(rule, undefined)));
    const waitsForAnswers = questionsIn(approval, index)
      .filter(({ by }) => by === reader)
      .map((question) => ({ from: question.at, until: endOfQuestion(question) ?? dueAt }));
    const unavailable = [{ from: 0, until: arrivedAt }, ...absences, ...gaps, ...waitsForAnswers];
    return arrivedAt < dueAt ? subtractSpans(spans, unavailable) : undefined;
  };

  const shares = new Map<PersonId, number>();
  for (const approver of step.approvers.filter(isUndecided)) {
    const rules = readers.get(approver.id)?.rules;
    // An approver who is deactivated or has lost access gets no share, not even through a delegate.
    if (rules === undefined) continue;
    const ofDelegates = delegatesFor(approval, { index, dueAt }, approver).map((id) =>
      availabilityOf(id, delegationsTo(id, rules, approval)),
    );
    const availabilities = [availabilityOf(approver.id, wholeRound), ...ofDelegates].filter(
      (spans) => spans !== undefined,
    );
    if (availabilities.length === 0) continue;
    // Availabilities can overlap, so measure the time that none of them covers.
    const uncovered = subtractSpans(wholeRound, availabilities.flat());
    // The time that a late timer gives back is of no use to a person who is away for all of it.
    const isAwaySinceOutage = ranLateAt !== undefined && availabilities.flat().every(({ until }) => until <= ranLateAt);
    shares.set(approver.id, isAwaySinceOutage ? 0 : (lengthOf(wholeRound) - lengthOf(uncovered)) / roundMs);
  }
  return shares;
}

/**
 * Records a gap, if the step approves at its deadline. Past the limit, the two oldest gaps are merged, which can only
 * reduce the time that people are counted as having had.
 */
export function withGap(clock: StepClock | undefined, gap: Gap): StepClock | undefined {
  if (clock?.onExpiry !== 'approve' || gap.until <= gap.from) return clock;
  const gaps = [...(clock.gaps ?? []), gap];
  if (gaps.length <= MAX_GAPS) return { ...clock, gaps };
  const oldest = gaps.slice(0, 2);
  const merged = {
    from: Math.min(...oldest.map(({ from }) => from)),
    until: Math.max(...oldest.map(({ until }) => until)),
  };
  return { ...clock, gaps: [merged, ...gaps.slice(2)] };
}

/** A delegate of several approvers has one vote, so their time counts for one of them. */
const delegatesFor = (
  approval: Approval,
  { index, dueAt }: { readonly index: number; readonly dueAt: Instant },
  approver: Approver,
): readonly PersonId[] =>
  approver.delegates.flatMap(({ id, until }) => {
    const lastMomentAsDelegate = Math.min(until, dueAt) - 1;
    const seat = seatOf(approval, id, { only: index, at: lastMomentAsDelegate });
    return seat.ok && seat.value.approver.id === approver.id ? [id] : [];
  });

const delegationsTo = (
  delegate: PersonId,
  rules: readonly DelegationRule[],
  { definition }: Approval,
): readonly Span[] =>
  rules.filter(
    ({ to, definitions }) => to.includes(delegate) && (definitions === 'all' || definitions.includes(definition.id)),
  );

const subtractSpans = (spans: readonly Span[], cuts: readonly Span[]): readonly Span[] =>
  cuts.reduce(
    (rest, cut) =>
      rest
        .flatMap(({ from, until }) => [
          { from, until: Math.min(until, cut.from) },
          { from: Math.max(from, cut.until), until },
        ])
        .filter(({ from, until }) => from < until),
    spans,
  );

const lengthOf = (spans: readonly Span[]): number => spans.reduce((sum, { from, until }) => sum + until - from, 0);
