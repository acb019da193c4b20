import type { Instant } from '../../../base/shared/brand';
import type { WorkItemHistory } from '../../../clients/atlassian/jira/work-items';
import { fingerprintWithSameScheme } from '../../../site/subjects/content/fingerprint';
import { ATTACHMENT } from '../../../site/subjects/core/attachments';
import { fieldsOf } from '../../../site/subjects/core/changelog';
import type { AttachedFile, SubjectState } from '../../../site/subjects/core/model';
import type { Subjects } from '../../../site/subjects/subjects';
import { isWrittenByApps, newLabelChangesIn } from '../../core/content/app-writes';
import { isExcused, unjudgedFiles, withExcusedFiles } from '../../core/content/new-files';
import { firstValuesIn, newNumberChangesIn, otherNumbersOf } from '../../core/content/other-numbers';
import type { SubjectReading } from '../../core/fresh';
import type { Approval } from '../../core/model';

/**
 * Takes the fingerprint that is compared with an approval's basis, and tells edits from harmless changes, such as an
 * app's score or a later invoice. It asks Jira for the work item's history only if a number, a label, or a file is new.
 */

export type ChangeHistory = Pick<Subjects, 'fetchChanges'>;

type Changes = WorkItemHistory['changes'];

export async function readWatchedContent(
  subjects: ChangeHistory,
  approval: Approval,
  state: SubjectState,
): Promise<Pick<SubjectReading, 'content' | 'harmless'>> {
  const harmless = mayBeEdited(approval) ? await findHarmlessChanges(subjects, approval, state) : undefined;
  const { basis, terms } = withExcusedFiles(approval, harmless?.files);
  const numbers = harmless?.fields.filter((field) => otherNumbersOf(approval).includes(field));
  return { content: fingerprintWithSameScheme(basis, state.content, terms.changes, numbers), harmless };
}

/** An approval that a newer one has taken over from records only its first edit. */
const mayBeEdited = ({ status, listing, changed }: Approval): boolean =>
  status === 'pending' || (status === 'approved' && !(listing?.isRetired && changed));

async function findHarmlessChanges(
  subjects: ChangeHistory,
  approval: Approval,
  state: SubjectState,
): Promise<SubjectReading['harmless']> {
  const changedFields = [...newNumberChangesIn(approval, state.content), ...newLabelChangesIn(approval, state.content)];
  const newFiles = unjudgedFiles(approval, state);
  const excused = newFiles.filter((file) => isExcused(approval, file, state));
  const approvedAt = approval.status === 'approved' ? approval.closedAt : undefined;
  const mayFollowMove = approvedAt === undefined ? [] : newFiles.filter((file) => !excused.includes(file));

  const needsHistory = changedFields.length + mayFollowMove.length > 0;
  const changes = needsHistory ? await subjects.fetchChanges(state.subject.id) : [];
  const writtenByApps = changedFields.filter((change) => isWrittenByApps(change, changes));
  const filedLater = mayFollowMove.filter((file) => followsStatusChange(file, changes, approvedAt));
  return {
    fields: [...firstValuesIn(approval, state.content), ...writtenByApps.map(({ field }) => field)],
    files: [...excused, ...filedLater].map(({ id }) => id),
  };
}

/** A file from a transition's screen is older than the new status, but Jira logs the two together. */
function followsStatusChange({ id, uploadedAt }: AttachedFile, changes: Changes, since: Instant = 0): boolean {
  const statusChanges = changes.filter(
    ({ at, items }) => at >= since && items.some(({ logged }) => fieldsOf(logged).includes('status')),
  );
  return statusChanges.some(
    ({ at, items }) =>
      (uploadedAt !== undefined && uploadedAt > at) ||
      items.some(({ logged, to }) => fieldsOf(logged).includes(ATTACHMENT) && to === String(id)),
  );
}
