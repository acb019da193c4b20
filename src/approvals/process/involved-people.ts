import { isExternal } from '../../base/shared/brand';
import type { InvolvedPeople, SubjectState } from '../../site/subjects/core/model';
import { UNKNOWN_ACCOUNT } from '../../site/subjects/reading/field-value';
import { withoutIdleEditor } from '../core/editors/last-editor';
import type { Approval, Step } from '../core/model';

/** The people whom a step may exclude. While Jira can't name the reporter or assignee, the last known one stays. */
export function involvedIn(approval: Approval, { ineligible = [] }: Step, state: SubjectState): InvolvedPeople {
  const involved = withoutIdleEditor(approval, state);

  function personIn(role: 'assignee' | 'reporter') {
    if (!state.facts[`field:${role}`]?.includes(UNKNOWN_ACCOUNT)) return involved[role];
    return ineligible.flatMap(({ id, because }) => (because === role && !isExternal(id) ? [id] : [])).at(0);
  }

  return { ...involved, assignee: personIn('assignee'), reporter: personIn('reporter') };
}
