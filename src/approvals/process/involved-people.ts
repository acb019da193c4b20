import { isExternal } from '../../base/shared/brand';
import type { InvolvedPeople, SubjectState } from '../../site/subjects/core/model';
import { UNKNOWN_ACCOUNT } from '../../site/subjects/reading/field-value';
import type { Approval, Step } from '../core/model';

/** The people whom a step may exclude. While Jira can't name the reporter or assignee, the last known one stays. */
export function involvedIn({ barred = [] }: Step, { involved, facts }: SubjectState): InvolvedPeople {
  function personIn(role: 'assignee' | 'reporter') {
    if (!facts[`field:${role}`]?.includes(UNKNOWN_ACCOUNT)) return involved[role];
    return barred.flatMap(({ id, because }) => (because === role && !isExternal(id) ? [id] : [])).at(0);
  }

  return { ...involved, assignee: personIn('assignee'), reporter: personIn('reporter') };
}

/** The author of a version that changed no content isn't the last editor. The approval lists the real ones. */
export function withoutIdleEditor(
  { lastReadVersion }: Approval,
  involved: InvolvedPeople,
  { content }: SubjectState,
): InvolvedPeople {
  const isIdle = lastReadVersion?.isUnchanged && lastReadVersion.number === content.version;
  return isIdle ? { ...involved, 'last-editor': undefined } : involved;
}
