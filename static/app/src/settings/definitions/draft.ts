import { defaultStepName, isUnnamedStep } from '../../../../../src/base/shared/steps/step-names';
import { moveItem } from '../../form/lists';
import { type Form, newStep, type StepForm } from './form';

/** The form being edited. The keys identify steps when they are reordered, and are not saved. */
export type EditorDraft = { form: Form; keys: readonly number[]; nextKey: number };

export const openDraft = (form: Form): EditorDraft => ({
  form,
  keys: form.steps.map((_, index) => index),
  nextKey: form.steps.length,
});

/** Replaces the form. A step keeps its key if it keeps its name, as when it is moved in the JSON, or else its index. */
export function withForm(draft: EditorDraft, form: Form): EditorDraft {
  const unmatched = new Map(draft.form.steps.map(({ name }, index) => [index, name]));
  const take = (index: number | undefined): number | undefined =>
    index !== undefined && unmatched.delete(index) ? draft.keys[index] : undefined;
  const indexOf = (name: string): number | undefined => [...unmatched].find(([, former]) => former === name)?.[0];

  const unchanged = form.steps.map(({ name }, index) => (unmatched.get(index) === name ? take(index) : undefined));
  const byName = form.steps.map(({ name }, index) => unchanged[index] ?? take(indexOf(name)));
  const keys = byName.map((key, index) => key ?? take(index) ?? draft.nextKey + index);
  return { form, keys, nextKey: draft.nextKey + form.steps.length };
}

export const withStepAdded = (draft: EditorDraft): EditorDraft => insertStep(draft, draft.keys.length, newStep());

export function withStepCopied(draft: EditorDraft, index: number): EditorDraft {
  const step = draft.form.steps[index];
  return step === undefined ? draft : insertStep(draft, index + 1, { ...step, name: unusedName(step.name, draft) });
}

export const withStepMoved = (draft: EditorDraft, index: number, by: number): EditorDraft =>
  withSteps(draft, moveItem(draft.form.steps, index, by), moveItem(draft.keys, index, by));

export const withStepRemoved = (draft: EditorDraft, index: number): EditorDraft =>
  withSteps(draft, draft.form.steps.toSpliced(index, 1), draft.keys.toSpliced(index, 1));

const insertStep = (draft: EditorDraft, index: number, step: StepForm): EditorDraft => ({
  ...withSteps(draft, draft.form.steps.toSpliced(index, 0, step), draft.keys.toSpliced(index, 0, draft.nextKey)),
  nextKey: draft.nextKey + 1,
});

/** Numbers the unnamed steps, and clears `together` on the first, which has no previous step to run in parallel with. */
function withSteps(draft: EditorDraft, steps: readonly StepForm[], keys: readonly number[]): EditorDraft {
  const valid = steps.map((step, index) => ({
    ...step,
    name: isUnnamedStep(step.name) ? defaultStepName(index) : step.name,
    together: index > 0 && step.together,
  }));
  return { ...draft, form: { ...draft.form, steps: valid }, keys };
}

function unusedName(name: string, { form }: EditorDraft): string {
  const stem = name.replace(/ \(\d+\)$/, '');
  const taken = new Set(form.steps.map((step) => step.name));
  if (isUnnamedStep(name) || !taken.has(name)) return name;
  for (let number = 2; ; number += 1) {
    const candidate = `${stem} (${number})`;
    if (!taken.has(candidate)) return candidate;
  }
}
