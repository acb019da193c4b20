import type { ProductApi, Store } from '../../../base/ports';
import { createConfluence } from '../../../clients/atlassian/confluence/confluence';
import { createJira } from '../../../clients/atlassian/jira/jira';
import type { ArchivedSpaces } from '../archived-spaces';
import type { SubjectKey } from '../core/model';
import { inPinnedLanguage, type PinnedJira } from '../reading/language';
import { createSubjects } from '../subjects';

export type ViewerSubjectDeps = {
  store: Pick<Store, 'getMany'>;
  jira: Pick<PinnedJira, 'pinnedLanguage' | 'fetchSiteUrl'>;
  jiraApi: ProductApi;
  confluenceApi: ProductApi;
  archivedSpaces: Pick<ArchivedSpaces, 'has'>;
};

/**
 * Makes the calls that Baton would make itself in the name of the current person, whose permissions then decide. It is
 * only for taking marks back from the subject that they have open.
 */
export function openSubjectsAsViewer(deps: ViewerSubjectDeps) {
  const jira = {
    ...createJira(inPinnedLanguage(asViewer(deps.jiraApi), () => deps.jira.pinnedLanguage())),
    fetchSiteUrl: () => deps.jira.fetchSiteUrl(),
  };
  const confluence = createConfluence(asViewer(deps.confluenceApi));
  const { read, readWithHistory, fetchChanges, areEditsMinor } = createSubjects({ ...deps, jira, confluence });

  return {
    read,
    readWithHistory,
    fetchChanges,
    areEditsMinor,
    removeLabel: ({ kind, id }: SubjectKey, label: string): Promise<void> =>
      kind === 'page' ? confluence.removePageLabel(id, label) : jira.removeLabel(id, label),
    fetchProperty: ({ kind, id }: SubjectKey, key: string): Promise<unknown> =>
      kind === 'page' ? confluence.fetchPageProperty(id, key) : jira.fetchProperty(id, key),
    putProperty: ({ kind, id }: SubjectKey, key: string, value: unknown): Promise<unknown> =>
      kind === 'page' ? confluence.setPageProperty(id, key, value) : jira.setProperty(id, key, value),
  };
}

export type ViewerSubjects = ReturnType<typeof openSubjectsAsViewer>;

const asViewer = (api: ProductApi): ProductApi => ({
  asApp: (request) => api.asUser(request),
  asUser: (request) => api.asUser(request),
});
