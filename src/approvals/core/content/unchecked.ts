import { doubtsAbout } from '../../../site/subjects/core/doubts';
import { nameOf } from '../fields/field-text';
import { readValues } from '../fields/field-values';
import type { FieldSource } from '../fields/fields';
import type { Approval } from '../model';
import type { ApprovalTransition } from '../transition';
import { fieldNamesOf } from './left-out';

type Unchecked = NonNullable<Approval['unchecked']>;

/** Records which of these steps are asked only because Baton can't check a field of their condition. */
export function noteUnchecked(approval: Approval, steps: readonly number[], source: FieldSource): ApprovalTransition {
  const found = steps.flatMap((step): Unchecked => {
    const when = approval.steps[step]?.when;
    // A "doubt" is a field that leaves the condition neither true nor false.
    const doubts = when ? doubtsAbout(when, source.facts, fieldNamesOf(approval, source)) : [];
    const noted = approval.unchecked?.filter((each) => each.step === step) ?? [];
    // One of each sort is enough: the requester can fill in an empty field, and an admin has to mend the others.
    const firstOfEach = [doubts.find(isAboutEmpty), doubts.find((doubt) => !isAboutEmpty(doubt))];
    return firstOfEach.flatMap((doubt) => {
      if (doubt === undefined || noted.some((each) => isAboutEmpty(each) === isAboutEmpty(doubt))) return [];
      const { fact, because } = doubt;
      return readValues([fact], source).map((field) => ({ step, part: field.part, name: nameOf(field), because }));
    });
  });
  if (found.length === 0) return { next: approval, events: [] };
  return {
    next: { ...approval, unchecked: [...(approval.unchecked ?? []), ...found] },
    events: found.map((each) => ({ type: 'step.unchecked', ...each })),
  };
}

export const isAboutEmpty = ({ because }: Pick<Unchecked[number], 'because'>): boolean => because === 'empty';

/** The steps that are asked because a number or a date is empty, and that can leave once it is filled in. */
export const stepsAwaitingValues = ({ unchecked = [] }: Approval): readonly number[] =>
  unchecked.filter(isAboutEmpty).map(({ step }) => step);

export function withoutUnchecked<A extends Approval>(approval: A, isOver: (doubt: Unchecked[number]) => boolean): A {
  const unchecked = approval.unchecked?.filter((doubt) => !isOver(doubt)) ?? [];
  return { ...approval, unchecked: unchecked.length === 0 ? undefined : unchecked };
}

/** Why the step is asked, as the words that follow "because" in a sentence. */
export function uncheckedText({ name, because }: Pick<Unchecked[number], 'name' | 'because'>): string {
  switch (because) {
    case 'missing':
      return `its condition tests a field “${name}” that this work item can’t have`;
    case 'unreadable':
      return `Baton can’t read the value of “${name}”`;
    case 'not-a-number':
      return `“${name}” doesn’t hold a plain number`;
    case 'empty':
      return `“${name}” is empty`;
    case 'no-such-value':
      return `its condition names a value of “${name}” that Jira doesn’t have`;
    case 'unconfirmed':
      return `its condition names a value of “${name}” that no work item has had yet`;
  }
}
