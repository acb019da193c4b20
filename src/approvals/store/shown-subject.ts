import type { EntityWrite } from '../../base/ports';
import type { SubjectKey } from '../../site/subjects/core/model';

/** The subject of an approval, or of a waiting row with a start. It parses nothing, because it sees every write. */
export function subjectShownBy({ entity, value }: EntityWrite): SubjectKey | undefined {
  const { approval, subject, events, starts } = Object(value.data);
  if (entity === 'approval') return approval.subject;
  return entity === 'subject' && events !== undefined && starts.length > 0 ? subject : undefined;
}
