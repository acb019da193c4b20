import { lazilyFor } from '../../../base/shared/lazily';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import type { OwnPermission } from '../../../clients/atlassian/jira/work-item-edits';
import type { SubjectState } from '../core/model';

type Ask = (permission: OwnPermission, state: SubjectState) => Promise<boolean | undefined>;

/** Each answer is undefined if Jira doesn't list the permission. */
export type OwnPermissions = { readonly inSpace: Ask; readonly onWorkItem: Ask };

/**
 * Asks for each of Baton's permissions once in an invocation, because one obstacle refuses several writes in a row. A
 * work item is asked about again after it has moved to another status.
 */
export function createOwnPermissions(jira: Pick<Jira, 'fetchOwnPermission'>): OwnPermissions {
  return {
    inSpace: lazilyFor<Parameters<Ask>, boolean | undefined>(
      (permission, { subject }) => jira.fetchOwnPermission(permission, { projectKey: subject.container }),
      (permission, { subject }) => `${permission} ${subject.container}`,
    ),
    onWorkItem: lazilyFor<Parameters<Ask>, boolean | undefined>(
      (permission, { subject }) => jira.fetchOwnPermission(permission, { issueId: subject.id }),
      (permission, { subject, facts }) => `${permission} ${subject.id} ${facts['id:status']}`,
    ),
  };
}
