import type { ProductApi } from '../../../base/ports';
import type { AccountId } from '../../../base/shared/brand';
import { unlessRefused } from '../../../base/shared/errors';
import { inParallelUpTo, MANY_AT_ONCE } from '../../../base/shared/parallel';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import type { WorkItem } from '../../../clients/atlassian/jira/work-items';
import type { Access } from '../core/access';
import type { Subject } from '../core/model';
import type { Viewer } from '../viewer';
import type { SubjectAccess } from './access';

/**
 * A viewer in Confluence may not have Jira access, so no requests are sent to Jira as them. Each request gets the
 * response for an unlicensed user instead, which also means that no one has Jira admin rights in Confluence.
 */
export const withoutUser = (api: ProductApi): ProductApi => ({
  asApp: (request) => api.asApp(request),
  asUser: async () => ({ status: 403, body: undefined }),
});

/**
 * Instead of reading as the viewer, reads work items as the app and keeps the ones that Jira says the viewer can open.
 */
export function createViewerReads(
  viewer: AccountId,
  jira: Jira,
): Pick<Jira, 'fetchWorkItemAsUser' | 'fetchWorkItemsAsUser'> {
  async function ifVisible(item: WorkItem | undefined): Promise<WorkItem | undefined> {
    return item !== undefined && (await unlessRefused(jira.mayView(item.key, viewer))) ? item : undefined;
  }

  return {
    fetchWorkItemAsUser: async (id) => ifVisible(await jira.fetchWorkItemAsApp(id)),
    async fetchWorkItemsAsUser(ids, fields) {
      const checked = await inParallelUpTo(MANY_AT_ONCE, await jira.fetchWorkItems(ids, fields), ifVisible);
      return checked.filter((item) => item !== undefined);
    },
  };
}

/** Determines the viewer's access when reading a subject as the viewer returned nothing. */
export type MissingSubjectAccessCheck = (viewer: Viewer, subject: Subject) => Promise<Exclude<Access, 'yes'>>;

/** In Confluence, a work item can also be missing because Baton can't read it or can't check who has access. */
export const createMissingSubjectAccessCheck =
  ({ fetchAccess }: Pick<SubjectAccess, 'fetchAccess'>): MissingSubjectAccessCheck =>
  async ({ accountId, product }, subject) => {
    const wasReadAsApp = product === 'confluence' && subject.kind === 'work-item';
    if (!wasReadAsApp) return 'no';
    return (await fetchAccess(subject, accountId)) === 'no' ? 'no' : 'unknown';
  };
