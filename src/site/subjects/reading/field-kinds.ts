import { fieldTypeOf } from '../../../base/shared/fields';
import type { WorkItem } from '../../../clients/atlassian/jira/work-items';
import type { SubjectContent } from '../core/model';

const NUMBER_TYPE = 'com.atlassian.jira.plugin.system.customfieldtypes:float';

/** A company-managed space keeps story points in an ordinary number field, so only its name tells. */
const STORY_POINTS = /^story[ -]?points?\b/i;

/** What the types of a work item's fields mean for watching them. */
export function fieldKindsOf({
  schema = {},
  names = {},
}: Pick<WorkItem, 'schema' | 'names'>): Pick<SubjectContent, 'numberFields' | 'unwatchable'> {
  const fields = Object.keys(schema);
  return {
    numberFields: fields.filter((id) => schema[id]?.custom === NUMBER_TYPE && !STORY_POINTS.test(names[id] ?? '')),
    unwatchable: fields.filter((id) => fieldTypeOf(id, schema[id])?.isWatched === false),
  };
}
