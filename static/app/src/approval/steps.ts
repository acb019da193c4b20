import type { ApproverView, DecisionView, StepView } from '../../../../src/app/contract';
import { approvalTexts, stepTexts as texts } from '../texts/approval';
import { formatDate, formatDayIn, formatDeadline, formatInstant, formatTime, isToday } from '../ui/dates';
import type { Badge, Tone } from '../ui/tone';

export const isFinished = (state: StepView['state']): boolean =>
  !['waiting', 'resolving', 'open', 'returned'].includes(state);

export function progressOf({ state, isRetired, approved, needed, vote }: StepView): string {
  if (isRetired) return texts.retired;
  if (state === 'approved' && vote !== undefined) return texts.voteClosed;
  if (state !== 'open') return texts.states[state];
  return (vote === undefined ? texts.approved : texts.voted)(approved, needed);
}

export const dueText = (dueAt: number, dueOn?: string): string =>
  (dueAt < Date.now() ? approvalTexts.wasDue : approvalTexts.due)(formatDeadline({ dueAt, dueOn }));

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

/** What a row's surroundings already say. */
export type RowContext = {
  /** The row stands for its whole step, among other steps. */
  isWholeStep?: boolean;
  /** The step is the next to open. */
  isNext?: boolean;
  /** The heading says that the approval is approved. */
  isApproved?: boolean;
};

export function approverBadge(
  { decision, left, reserveReason }: ApproverView,
  state: StepView['state'],
  context: RowContext = {},
): Badge {
  const { undecided } = texts;
  if (decision !== undefined) return decisionBadge(decision, context);
  if (left !== undefined || isFinished(state)) return { tone: 'quiet', label: undecided.never };
  if (reserveReason !== undefined) return { tone: 'quiet', label: undecided.ifNeeded };
  if (state !== 'open') return laterBadge(context);
  if (context.isWholeStep) return { tone: 'waiting', label: undecided.now, iconLabel: undecided.waiting };
  return { tone: 'waiting', label: undecided.waiting };
}

export const laterBadge = ({ isNext }: RowContext): Badge => ({
  tone: 'quiet',
  label: isNext ? texts.undecided.next : texts.undecided.later,
});

function decisionBadge({ kind, at }: DecisionView, { isApproved, isWholeStep }: RowContext): Badge {
  const [tone, decided] = [DECISION_TONES[kind], texts.decided[kind]];
  if (kind !== 'approve') return { tone, label: decided };
  const brief = isToday(at) ? formatTime(at) : formatDate(at);
  if (!isApproved) return { tone, label: texts.decidedAt(decided, brief) };
  return { tone, label: isWholeStep || isToday(at) ? brief : formatInstant(at), iconLabel: decided };
}

/**
 * The people who get a row. Once a step is decided, those who weren't needed are left out. An admin's removal stays in
 * view, because the step needs fewer approvals than its definition says.
 */
export function listedApprovers({ approvers, state }: StepView): readonly ApproverView[] {
  const listsUndecided = !isFinished(state) || state === 'expired';
  return approvers.filter(({ decision, left, removal, notAsked }) => {
    if (left !== undefined || notAsked !== undefined) return removal !== undefined;
    return decision !== undefined || listsUndecided;
  });
}

/** Who isn't asked matters only while a step runs. Afterward, the history has them. */
export const formerApprovers = ({ state, approvers }: StepView): readonly ApproverView[] =>
  isFinished(state) ? [] : approvers.filter(({ left, removal, notAsked }) => left && !removal && !notAsked);

/** The people who got no request, or will get none, whether the definition lists them or a lookup found them. */
export function excludedFrom({ state, approvers, excluded }: StepView): StepView['excluded'] {
  const listed = approvers.flatMap(({ id, notAsked }) => (notAsked === undefined ? [] : [{ id, because: notAsked }]));
  return isFinished(state) ? [] : [...listed, ...excluded];
}

/** Whether one person's row can stand for the step. Their "Approved" can't for a step that didn't pass. */
export function fitsOneRow(step: StepView): boolean {
  const [only, ...others] = listedApprovers(step);
  if (only === undefined || others.length > 0 || step.vote !== undefined) return false;
  return only.decision?.kind !== 'approve' || step.state === 'approved';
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

export const awayText = ({ until, timeZone }: NonNullable<ApproverView['away']>): string =>
  texts.away(until === undefined ? undefined : formatDayIn(until, timeZone));

/** Who can decide in place of an awaited approver. That no one can matters only while they are away. */
export function delegateTexts(
  { id, away, delegates }: ApproverView,
  nameOf: (id: string) => string,
): readonly string[] {
  if (away && delegates.length === 0) return [texts.noDelegate(nameOf(id))];
  return delegates.map((each) => texts.delegate(nameOf(each.id), formatDayIn(each.until - 1, each.timeZone)));
}
