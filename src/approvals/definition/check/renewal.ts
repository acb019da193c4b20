import { sourcesIn } from '../../../base/shared/steps/approver-sources';
import { approverCountOf } from '../../../base/shared/steps/source-kinds';
import type { Definition, StepDefinition } from '../../core/definition';
import { renewsEdits } from '../../core/editors/edit-renewal';
import { kindsOf } from '../../core/scope';

/** Warns of each step in which a page would be stuck after its only approver has edited it. */
export function renewalWarnings(draft: Pick<Definition, 'terms' | 'steps' | 'scope'>): readonly string[] {
  if (!renewsEdits(draft) || !kindsOf(draft.scope).includes('page')) return [];
  return draft.steps
    .filter((step) => hasOneApprover(step) && step.exclude.includes('last-editor'))
    .map(
      ({ name }) =>
        `If the only approver of “${name}” edits an approved page, the new approval is stuck, because the step excludes them. Add an approver, or exclude no one.`,
    );
}

const hasOneApprover = (step: StepDefinition): boolean =>
  step.instead === undefined && sourcesIn(step).some(({ source }) => approverCountOf(source) === 1);
