import type { Access } from '../../site/subjects/core/access';
import type { Subject } from '../../site/subjects/core/model';
import type { Undecided } from '../../site/subjects/core/undecided';
import { defineView, hiddenSubject, hiddenTitle, type View } from '../../site/subjects/core/view';
import type { Assignment } from '../schema/assignment-schema';
import { subjectOf } from './assignment';
import type { KeptOfAssignment } from './kept';

const withoutContent = (assignment: Assignment, access: Access) => ({
  ...assignment,
  item: { ...assignment.item, title: hiddenTitle('work-item', access) },
  reasons: undefined,
});

/**
 * An assignment as one reader may see it: its title and reasons are hidden unless they can open the work item.
 * The key stays, because links to Jira need it, so texts must name the work item through `subjectIn`.
 */
export const assignmentView = defineView<Assignment, Undecided<ReturnType<typeof withoutContent>, KeptOfAssignment>>(
  withoutContent,
);

export const subjectIn = (view: View<Assignment>): Subject =>
  view.access === 'yes' ? subjectOf(view) : hiddenSubject(subjectOf(view), view.access);
