import { doubtsAbout } from '../../../site/subjects/core/doubts';
import { nameOf } from '../fields/field-text';
import { readValues } from '../fields/field-values';
import type { FieldSource } from '../fields/fields';
import type { Approval } from '../model';
import type { ApprovalTransition } from '../transition';

type Unchecked = NonNullable<Approval['unchecked']>;

/** Records which of these steps are asked only because Baton can't check a field of their condition. */
export function noteUnchecked(approval: Approval, steps: readonly number[], source: FieldSource): ApprovalTransition {
  const found = steps.flatMap((step): Unchecked => {
    const when = approval.steps[step]?.when;
    // A "doubt" is a field that leaves the condition neither true nor false. One is enough to explain the step.
    const [doubt] = when ? doubtsAbout(when, source.facts) : [];
    const [field] = doubt ? readValues([doubt.fact], source) : [];
    return doubt && field ? [{ step, part: field.part, name: nameOf(field), because: doubt.because }] : [];
  });
  if (found.length === 0) return { next: approval, events: [] };
  return {
    next: { ...approval, unchecked: [...(approval.unchecked ?? []), ...found] },
    events: found.map((each) => ({ type: 'step.unchecked', ...each })),
  };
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
    case 'no-such-value':
      return `its condition names a value of “${name}” that Jira doesn’t have`;
  }
}
