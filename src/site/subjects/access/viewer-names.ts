import { NotConnectedError } from '../../../base/shared/errors';
import { inChunks, inParallelUpTo, inSequence, MANY_AT_ONCE } from '../../../base/shared/parallel';
import type { Confluence } from '../../../clients/atlassian/confluence/confluence';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import { type SubjectKey, type SubjectName, subjectRef } from '../core/model';

type Deps = {
  jira: Pick<Jira, 'fetchWorkItemsAsUser'>;
  confluence: Pick<Confluence, 'fetchPageTitleAsUser' | 'fetchPageTitlesAsUser' | 'isConnected'>;
};

export type NamedSubject = SubjectKey & SubjectName;

/** Looks up subjects in Jira and Confluence as the current person. */
export type ViewerNames = {
  /**
   * The result is keyed by `subjectRef` and omits hidden and deleted subjects. A work item's key can be used instead of
   * its id.
   */
  fetchVisible(subjects: readonly SubjectKey[]): Promise<ReadonlyMap<string, NamedSubject>>;
  /** Accepts a work item key, a page id, or a link to either. */
  find(text: string): Promise<NamedSubject | undefined>;
  canSeeAll(workItemKeys: readonly string[]): Promise<boolean>;
};

export const NO_SUBJECT =
  'No work item or page that you can open matches this. Enter a key such as SHOP-1, or paste a link.';
export const HIDDEN_SUBJECT = { 'work-item': 'A work item you can’t open', page: 'A page you can’t open' };

const PER_FETCH = 100;
const PAGE_ID_OR_LINK = /(?:^|\/pages\/)(\d{1,18})(?:$|[/?#])/;
const WORK_ITEM_KEY_OR_LINK = /(?:^|\/browse\/|selectedIssue=)([a-z]\w*-\d+)\b/i;

export function createViewerNames({ jira, confluence }: Deps): ViewerNames {
  async function fetchWorkItems(ids: readonly string[]): Promise<readonly NamedSubject[]> {
    const found = await inParallelUpTo(MANY_AT_ONCE, inChunks(PER_FETCH, ids), (chunk) =>
      jira.fetchWorkItemsAsUser(chunk, ['summary']),
    );
    return found.flat().map(({ id, key, fields }) => ({ kind: 'work-item', id, key, title: String(fields.summary) }));
  }

  async function fetchPage(id: string): Promise<NamedSubject | undefined> {
    const title = await confluence.fetchPageTitleAsUser(id);
    return title === undefined ? undefined : { kind: 'page', id, key: '', title };
  }

  async function fetchPages(ids: readonly string[]): Promise<readonly (NamedSubject | undefined)[]> {
    if (ids.length === 1) return inSequence(ids, fetchPage);
    const found = await inParallelUpTo(MANY_AT_ONCE, inChunks(PER_FETCH, ids), confluence.fetchPageTitlesAsUser);
    return found.flat().map(({ id, title }) => ({ kind: 'page', id, key: '', title }));
  }

  return {
    async fetchVisible(subjects) {
      const idsOf = (kind: SubjectKey['kind']): string[] => [
        ...new Set(subjects.flatMap((subject) => (subject.kind === kind ? [subject.id] : []))),
      ];
      const [items, pages] = await Promise.all([fetchWorkItems(idsOf('work-item')), fetchPages(idsOf('page'))]);
      return new Map([
        ...[...items, ...pages].flatMap((subject) => (subject ? [[subjectRef(subject), subject] as const] : [])),
        ...items.map((subject) => [subjectRef({ ...subject, id: subject.key }), subject] as const),
      ]);
    },

    async find(text) {
      const pageId = PAGE_ID_OR_LINK.exec(text)?.[1];
      if (pageId !== undefined) {
        const found = await fetchPage(pageId);
        if (found === undefined && !(await confluence.isConnected())) throw new NotConnectedError();
        return found;
      }
      const key = WORK_ITEM_KEY_OR_LINK.exec(text)?.[1];
      return key === undefined ? undefined : (await fetchWorkItems([key.toUpperCase()]))[0];
    },

    canSeeAll: async (keys) => (await fetchWorkItems(keys)).length === keys.length,
  };
}
