import type { Approval, RowValue, Step } from '../model';
import { withOtherRows, withoutRowValues } from './rows';

/**
 * A row's stored `name` is the definition's, so that no text tells by accident which row applied. These copies of an
 * approval have names that tell its rows apart. They are only for wording, and must never be stored.
 */

/** "Budget (Sales)", for readers who can open the subject. A view without the rows' values gets numbers instead. */
export const withRowLabels = <A extends Approval>(approval: A): A =>
  withNames(approval, (step) => rowLabelOf(approval.steps, step));

/** "Budget (part 2)". It gives no value away, and stays true for past events, when the step may have had another. */
export const withNumberedRows = <A extends Approval>(approval: A): A =>
  withNames(approval, (step) => numberedNameOf(approval.steps, step));

/** For a channel, whose members may not learn which row applied. */
export const withoutRows = (approval: Approval): Approval =>
  hasRows(approval) ? { ...approval, steps: approval.steps.map(withoutRowValues) } : approval;

/** `withRowLabels` for a task that has its step beside its approval. */
export function withTaskLabels<Task extends { approval: Approval; index: number; step: Step }>(task: Task): Task {
  if (!hasRows(task.approval)) return task;
  const approval = withRowLabels(task.approval);
  return { ...task, approval, step: approval.steps[task.index] ?? task.step };
}

const hasRows = ({ steps }: Approval): boolean => steps.some(({ row }) => row !== undefined);

function withNames<A extends Approval>(approval: A, nameOf: (step: Step) => string): A {
  if (!hasRows(approval)) return approval;
  return { ...approval, steps: approval.steps.map((step) => (step.row ? { ...step, name: nameOf(step) } : step)) };
}

export const LAST_ROW = 'Anything else';
const MAX_LABEL_VALUES = 2;
const MAX_VALUE_CHARS = 40;

export function rowLabelOf(steps: readonly Step[], step: Step): string {
  const names = [...new Set(step.row?.values.map(valueLabel))];
  if (names.length === 0) return numberedNameOf(steps, step);
  const more = names.length > MAX_LABEL_VALUES ? [`and ${names.length - MAX_LABEL_VALUES} more`] : [];
  return `${step.name} (${[...names.slice(0, MAX_LABEL_VALUES), ...more].join(', ')})`;
}

function valueLabel({ name, isUnlisted }: RowValue): string {
  if (isUnlisted || name === '') return LAST_ROW;
  const chars = [...name];
  return chars.length > MAX_VALUE_CHARS ? `${chars.slice(0, MAX_VALUE_CHARS).join('')}…` : name;
}

export function numberedNameOf(steps: readonly Step[], step: Step): string {
  const rows = withOtherRows(steps, step);
  return rows.length > 1 ? `${step.name} (part ${rows.indexOf(step) + 1})` : step.name;
}
