import type { DefinitionId, Instant } from '../../../base/shared/brand';
import type { Approval, Step } from '../model';
import { isRunning } from '../steps/waiting';
import { stepsByDefinedStep } from '../table/rows';

/** With fewer decided steps, the "9 in 10" figure would just be the slowest step. */
const MIN_FOR_PERCENTILE = 10;

type StepTimes = {
  readonly index: number;
  readonly name: string;
  /** Whether the step has since been renamed, moved or removed. */
  readonly isFormer: boolean;
  readonly decided: number;
  readonly open: number;
  readonly medianMs?: number;
  /** The time within which 9 in 10 were decided. */
  readonly mostMs?: number;
};

export type DefinitionTimes = {
  readonly id: DefinitionId;
  readonly name: string;
  readonly steps: readonly StepTimes[];
};

type Tally = { readonly index: number; readonly name: string; readonly durations: number[]; open: number };

/**
 * The durations of steps decided since the given time, and the number of open steps. The definition with the slowest
 * step comes first.
 */
export function stepTimesOf(approvals: readonly Approval[], since: Instant): readonly DefinitionTimes[] {
  const groups = new Map<DefinitionId, Approval[]>();
  for (const approval of approvals) {
    const group = groups.get(approval.definition.id) ?? [];
    group.push(approval);
    groups.set(approval.definition.id, group);
  }
  return [...groups.values()]
    .map((group) => definitionTimesOf(group, since))
    .filter(({ steps }) => steps.length > 0)
    .sort((a, b) => slowestOf(b) - slowestOf(a) || a.name.localeCompare(b.name));
}

/** A definition with only open steps has no median, and sorts last. */
const slowestOf = ({ steps }: DefinitionTimes): number => Math.max(...steps.map(({ medianMs = -1 }) => medianMs));

/** Steps have no IDs, so two versions of a definition share a step if it has the same number and name in both. */
function definitionTimesOf(approvals: readonly Approval[], since: Instant): DefinitionTimes {
  const newest = approvals.reduce((a, b) => (b.definition.version > a.definition.version ? b : a));
  const tallies = new Map<string, Tally>();
  const placed = approvals.flatMap(({ steps }) =>
    stepsByDefinedStep(steps).flatMap((rows, index) => rows.map((step) => ({ index, step }))),
  );
  for (const { index, step } of placed) {
    const key = `${index}:${step.name}`;
    const tally = tallies.get(key) ?? { index, name: step.name, durations: [], open: 0 };
    const duration = durationOf(step, since);
    if (duration !== undefined) tally.durations.push(duration);
    if (isRunning(step)) tally.open += 1;
    tallies.set(key, tally);
  }
  const steps = [...tallies.values()]
    .filter(({ durations, open }) => durations.length + open > 0)
    .map((tally) => summarize(tally, newest))
    .sort((a, b) => Number(a.isFormer) - Number(b.isFormer) || a.index - b.index);
  return { id: newest.definition.id, name: newest.definition.name, steps };
}

/** The length of the last round. A step that expired, or was cut short by the end of its approval, wasn't decided. */
function durationOf(step: Step, since: Instant): number | undefined {
  if (step.status !== 'approved' && step.status !== 'rejected') return undefined;
  return step.openedAt === undefined || step.closedAt < since ? undefined : Math.max(0, step.closedAt - step.openedAt);
}

function summarize({ index, name, durations, open }: Tally, newest: Approval): StepTimes {
  const sorted = durations.toSorted((a, b) => a - b);
  const decided = sorted.length;
  const lowerMiddle = sorted[Math.floor((decided - 1) / 2)];
  const upperMiddle = sorted[Math.floor(decided / 2)];
  return {
    index,
    name,
    isFormer: stepsByDefinedStep(newest.steps)[index]?.[0]?.name !== name,
    decided,
    open,
    medianMs: lowerMiddle === undefined || upperMiddle === undefined ? undefined : (lowerMiddle + upperMiddle) / 2,
    mostMs: decided < MIN_FOR_PERCENTILE ? undefined : sorted[Math.ceil((9 * decided) / 10) - 1],
  };
}
