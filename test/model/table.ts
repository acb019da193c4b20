/**
 * A table of approvers. Each of today's departments needs the consent of its own row's people, in a step that was for that
 * department when they gave it. People read which departments a step is for, and the model's own table says whom it asks.
 */

import { type Content, type Value, valuesOf, withDepartments } from './company';
import type { StepSetup } from './setups';
import type { Step } from './step';
import type { ShownStep } from './story';

/** Whether the content is the approved one, or differs only in having fewer departments. */
export const isWithin = (approved: Content, content: Content): boolean =>
  withDepartments(approved) === withDepartments(content) &&
  valuesOf(content).every((value) => valuesOf(approved).includes(value));

export const approversFor = ({ rows = [], asks }: StepSetup, value: Value | undefined): StepSetup['asks'] =>
  rows.find(({ values }) => values.some((each) => each === value))?.asks ?? asks;

/** Whether the step is now for a department that it wasn't for before. */
export const hasNewValue = (former: Pick<Step, 'values'>, { values = [] }: Pick<ShownStep, 'values'>): boolean =>
  values.some((value) => !former.values?.includes(value));

/** The steps that come from one table, and the subject's departments. */
type Rows = { readonly steps: readonly Step[]; readonly values: readonly Value[] };

/** Judges the steps of a table in an open request. At its start, `before` has no steps. */
export function faultOfRows(defined: StepSetup, before: Rows, now: Rows): string | undefined {
  const countTeams = (values: readonly Value[] = []) =>
    new Set(values.map((value) => `${approversFor(defined, value)}`)).size;
  const steps = now.steps.filter(({ status }) => status !== 'left-out');
  if (steps.some(({ values }) => countTeams(values) > 1))
    return 'Entitled: a step is for departments with different approvers';
  const isNew = (step: Step) => hasNewValue(before.steps[now.steps.indexOf(step)] ?? {}, step);
  if (steps.filter(isNew).some((step) => !now.values.some((value) => isFor(step, value))))
    return 'Honest: a step began for a department that the subject does not have';
  if (before.steps.length === 0 && steps.length > countTeams(now.values))
    return 'Honest: the same approvers got two steps';
  // A returned step waits for Submit again.
  if (steps.some(({ status }) => status === 'returned')) return undefined;
  if (now.values.some((value) => !steps.some((step) => isFor(step, value))))
    return 'Complete: a department has no step';
  const isChanged = before.steps.length === 1 && before.values.length === 1 && now.values.length === 1;
  return isChanged && steps.length > 1 ? 'Honest: a changed department did not start its step over' : undefined;
}

export const isFor = ({ values = [] }: Step, value: Value): boolean => values.includes(value);
