import type { ApproverView, DecisionView, StepView } from '../../../../src/app/contract';
import { approvalTexts, stepTexts as texts } from '../texts/approval';
import { formatDay, formatInstant, formatIsoDate, formatTime, isToday } from '../ui/dates';
import type { Badge, Tone } from '../ui/tone';

const isFinished = (state: StepView['state']): boolean => !['waiting', 'resolving', 'open', 'returned'].includes(state);

export function progressOf({ state, approved, needed, vote }: StepView): string {
  if (state !== 'open') return texts.states[state];
  return (vote === undefined ? texts.approved : texts.voted)(approved, needed);
}

export function dueText(dueAt: number, dueOn?: string): string {
  const time = isToday(dueAt) ? approvalTexts.today(formatTime(dueAt)) : formatInstant(dueAt);
  return (dueAt < Date.now() ? approvalTexts.wasDue : approvalTexts.due)(dueOn ? formatIsoDate(dueOn) : time);
}

const DECISION_TONES: Record<DecisionView['kind'], Tone> = {
  approve: 'good',
  reject: 'bad',
  'request-changes': 'warning',
  abstain: 'quiet',
  vote: 'good',
};

export const ownDecisionBadge = (kind: DecisionView['kind']): Badge => ({
  tone: DECISION_TONES[kind],
  label: approvalTexts.youDecided[kind],
});

export function approverBadge({ decision, left }: ApproverView, state: StepView['state']): Badge {
  if (decision !== undefined) return { tone: DECISION_TONES[decision.kind], label: texts.decided[decision.kind] };
  if (left !== undefined || isFinished(state)) return { tone: 'quiet', label: texts.undecided.never };
  return state === 'open'
    ? { tone: 'waiting', label: texts.undecided.now }
    : { tone: 'quiet', label: texts.undecided.later };
}

/** Steps have no ID and keep their order, so their number identifies them. */
export type Numbered<T> = { number: number; item: T };
export const numbered = <T>(items: readonly T[]): Numbered<T>[] =>
  items.map((item, index) => ({ number: index + 1, item }));

/** Puts steps that run at the same time into one group. */
export function toGroups<T>(steps: readonly T[], isTogether: (step: T, previous: T) => boolean): Numbered<T>[][] {
  const groups: Numbered<T>[][] = [];
  for (const step of numbered(steps)) {
    const group = groups.at(-1);
    const previous = group?.at(-1);
    if (group !== undefined && previous !== undefined && isTogether(step.item, previous.item)) group.push(step);
    else groups.push([step]);
  }
  return groups;
}

type Groups = readonly Numbered<StepView>[][];

/**
 * Splits the groups into earlier, running and later ones. Groups at or after the index `keptFrom` stay visible even if
 * they have finished.
 */
export function splitAtRunningGroup(
  groups: Groups,
  keptFrom = groups.length,
): Record<'before' | 'shown' | 'after', Groups> {
  const found = groups.findIndex((group) => group.some(({ item }) => !isFinished(item.state)));
  const running = found === -1 ? groups.length : found;
  const first = Math.min(running, keptFrom);
  // A step that was added late can run at the same time as later steps.
  const reached = groups.findLastIndex((group) =>
    group.some(({ item }) => !['waiting', 'left-out'].includes(item.state)),
  );
  const end = Math.max(running, reached) + 1;
  const after = groups.slice(end).filter((group) => group.some(({ item }) => item.state !== 'left-out'));
  return { before: groups.slice(0, first), shown: groups.slice(first, end), after };
}

export const awayText = ({ until }: NonNullable<ApproverView['away']>): string =>
  texts.away(until === undefined ? undefined : formatDay(until));
