import { HIDDEN_SUBJECT, type ViewerNames } from '../../site/subjects/access/viewer-names';
import { type Subject, subjectRef } from '../../site/subjects/core/model';
import type { PlaceSubject } from './contract';

/**
 * Reads the subjects as the admin. The returned function hides the key, title and URL of any subject they can't open.
 */
export async function fetchVisibleSubjects(
  names: Pick<ViewerNames, 'fetchVisible'>,
  subjects: readonly Subject[],
): Promise<(subject: Subject) => PlaceSubject> {
  const visible = await names.fetchVisible(subjects);
  return (subject) => {
    const found = visible.get(subjectRef(subject));
    if (found === undefined) return { key: '', title: HIDDEN_SUBJECT[subject.kind] };
    return { key: found.key, title: found.title, url: subject.url };
  };
}
