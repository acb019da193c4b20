import type { Confluence } from '../../../clients/atlassian/confluence/confluence';
import { type ConfluencePage, mayShowFiles, type PageReader } from '../../../clients/atlassian/confluence/pages';
import type { PastState, ReportedChange, SubjectFacts, SubjectState } from '../core/model';
import { spaceFacts } from '../core/spaces';
import type { SubjectAdapter } from './subject-adapter';

export function createPageAdapter(confluence: Confluence): SubjectAdapter {
  return {
    async readAsViewer(id, _siteUrl, space) {
      const page = await confluence.fetchPageAsUser(id, space);
      return page === undefined ? undefined : toPageState(page);
    },

    async read({ id, version }) {
      const page = await confluence.fetchPageAsApp(id, version);
      return page === undefined ? undefined : toPageState(page);
    },

    async readWithHistory(id, reported) {
      const page = await confluence.fetchPageAsApp(id);
      if (page === undefined) return undefined;
      const state = await toPageState(page);
      const owners = [page.owner, page.author].flatMap((account) => account ?? []);
      return {
        state,
        past: pageHistory(page, state.facts, reported),
        owners,
        editedAt: Date.parse(page.version.createdAt),
      };
    },

    hasComment: ({ id }, marker) => confluence.hasPageComment(id, marker),
    addComment: (page, document, marker) => confluence.addPageComment(page, document, marker),
    putProperty: ({ id }, key, value) => confluence.setPageProperty(id, key, value),
    addLabel: ({ id }, label) => confluence.addPageLabel(id, label),
    removeLabel: ({ id }, label) => confluence.removePageLabel(id, label),
  };
}

export async function toPageState(page: ConfluencePage): Promise<SubjectState> {
  // Imported on demand: the parser and its entity table are large, and most invocations never read a page.
  const { pageContent } = await import('../content/page-content');
  const { id, title, spaceKey, spaceId, url, version, isArchived } = page;
  return {
    subject: {
      kind: 'page',
      id,
      key: '',
      title,
      url,
      container: spaceKey,
      containerId: spaceId,
      containerName: page.spaceName,
    },
    facts: pageFacts(page),
    isClosed: false,
    archive: isArchived ? 'page' : undefined,
    involved: version.author === undefined ? {} : { 'last-editor': version.author },
    owner: page.owner,
    creator: page.author,
    peopleFields: {},
    content: pageContent(page),
  };
}

/** Facts are the values that conditions can test. A page has its space and its labels. */
export const pageFacts = ({
  spaceKey,
  spaceId,
  labels,
}: Pick<ConfluencePage, 'spaceKey' | 'labels'> & { readonly spaceId?: string }): SubjectFacts => ({
  ...spaceFacts({ kind: 'page', container: spaceKey, containerId: spaceId }),
  ...(labels.length === 0 ? {} : { label: labels }),
});

/**
 * Confluence keeps no history of labels or moves, so the result contains only the page's creation and the change that
 * the event reported.
 */
export function pageHistory(
  { createdAt, author }: Pick<ConfluencePage, 'createdAt' | 'author'>,
  facts: SubjectFacts,
  reported: ReportedChange | undefined,
): readonly PastState[] {
  const creation: PastState = { id: 'created', at: createdAt, by: author };
  if (reported === undefined) return [creation];
  const { added, removed, ...change } = reported;
  return [{ ...change, facts: undoChange(facts, added, removed) }, creation];
}

/** A page's facts before each of the changes, which come newest first. */
export function factsBefore(
  facts: SubjectFacts,
  [last, ...earlier]: readonly ReportedChange[],
): readonly SubjectFacts[] {
  if (last === undefined) return [];
  const before = undoChange(facts, last.added, last.removed);
  return [before, ...factsBefore(before, earlier)];
}

function undoChange(facts: SubjectFacts, added: SubjectFacts, removed: SubjectFacts): SubjectFacts {
  const changed = new Set([...Object.keys(added), ...Object.keys(removed)]);
  const undone = [...changed].map((fact) => {
    const addedValues = added[fact] ?? [];
    const untouchedValues = (facts[fact] ?? []).filter((value) => !addedValues.includes(value));
    return [fact, [...untouchedValues, ...(removed[fact] ?? [])]] as const;
  });
  const before = { ...facts, ...Object.fromEntries(undone) };
  const isMove = removed.space !== undefined;
  if (!isMove || facts['id:space'] === undefined) return before;
  // If a move gives only the previous space's key, don't keep the current space's ID.
  return { ...before, 'id:space': removed['id:space'] ?? [] };
}

/** Like `toPageState`, but first fetches the attachments as `reader`, because the files that it shows count as content. */
export async function fetchShownState(
  confluence: Pick<Confluence, 'fetchPageAttachments'>,
  page: ConfluencePage,
  reader: PageReader,
): Promise<SubjectState> {
  return toPageState({
    ...page,
    attachments: mayShowFiles(page.body) ? await confluence.fetchPageAttachments(reader, page.id) : [],
  });
}
