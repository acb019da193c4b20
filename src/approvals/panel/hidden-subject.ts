import type { Store } from '../../base/ports';
import { ifAvailable } from '../../features/first-views/if-available';
import { mayHold } from '../../site/subjects/core/edit';
import type { SubjectFacts } from '../../site/subjects/core/model';
import type { LocatedSubject } from '../../site/subjects/reading/opened-subject';
import type { Subjects } from '../../site/subjects/subjects';
import type { Definitions } from '../definition/definitions';
import { entryRef, parseEntry } from '../store/subject-index';
import { NO_AUTOMATIC_START } from '../views/words';

/**
 * No definition starts by itself on a subject that Baton can't open. There is then no approval that could say so, and
 * only a person who looks at the panel can notice it. Asking costs a REST point and half a second, and most panels are
 * empty. So Baton asks only if what the viewer has read gives it a reason.
 */

export type HiddenSubjectDeps = {
  store: Pick<Store, 'getEntity'>;
  definitions: Pick<Definitions, 'listAutomaticEntries'>;
  subjects: Pick<Subjects, 'isReadable'>;
};

/** `loadFacts` gives the facts as the viewer has read them. There is no warning if Jira or Confluence doesn't answer. */
export async function fetchAccessWarning(
  { store, definitions, subjects }: HiddenSubjectDeps,
  subject: LocatedSubject,
  loadFacts: () => Promise<SubjectFacts>,
): Promise<string | undefined> {
  const { entity, key } = entryRef(subject);
  const hasApprovals = parseEntry(await store.getEntity(entity, key)).approvals.length > 0;
  if (hasApprovals) return undefined;
  const automatic = await definitions.listAutomaticEntries(subject);
  if (automatic.length === 0) return undefined;

  const facts = await loadFacts();
  const mayBeDue = automatic.some(({ startWhen }) => !startWhen || mayHold(startWhen, (fact) => facts[fact] ?? []));
  // A security level is the usual cause. The work item may have met a condition earlier, or be about to.
  const hasSecurityLevel = facts['field:security'] !== undefined;
  if (!mayBeDue && !hasSecurityLevel) return undefined;

  const isHidden = (await ifAvailable(subjects.isReadable(subject))) === false;
  return isHidden ? NO_AUTOMATIC_START[subject.kind] : undefined;
}
