import type { EntityWrite } from '../../base/ports';
import type { SubjectKey } from '../../site/subjects/core/model';

/**
 * Returns the subject whose open pages should be signaled after this write: that of an approval, or of a waiting row
 * with an automatic start. It runs for every write to the store, so it uses no schema.
 */
export function subjectShownBy({ entity, value }: EntityWrite): SubjectKey | undefined {
  const { approval, subject, events, starts } = Object(value.data);
  if (entity === 'approval') return approval.subject;
  // The entity `subject` holds several kinds of rows.
  const isWaitingRow = entity === 'subject' && events !== undefined;
  return isWaitingRow && starts.length > 0 ? subject : undefined;
}
