import { lazilyFor } from '../../../base/shared/lazily';
import { inParallelUpTo, MANY_AT_ONCE } from '../../../base/shared/parallel';
import { asRecord } from '../../../base/shared/parse';
import type { Confluence } from '../../../clients/atlassian/confluence/confluence';
import type { ListedPage } from '../../../clients/atlassian/confluence/lists';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import type { WorkItem } from '../../../clients/atlassian/jira/work-items';
import { createPolledAccess } from '../../../site/subjects/access/polled-access';
import type { Subject } from '../../../site/subjects/core/model';
import { idOf } from '../../../site/subjects/reading/field-value';
import { workItemUrl } from '../../../site/subjects/reading/work-item';
import type { Viewer } from '../../../site/subjects/viewer';
import type { KnownSpace, SpaceDeps, ViewerSpaces } from './spaces';

/**
 * How `visibility.ts` asks Jira and Confluence what a viewer can open. Pages are read as the viewer, and so are work
 * items if the viewer is in Jira. Baton never calls Jira as a viewer who is in Confluence, so that case has a reader of
 * its own.
 */

export type ReaderDeps = SpaceDeps &
  Parameters<typeof createPolledAccess>[0] & {
    jira: Pick<Jira, 'fetchWorkItemsAsUser' | 'fetchWorkItems' | 'mayView' | 'countWorkItems' | 'isBrowsedAsWhole'>;
    confluence: Pick<Confluence, 'fetchPagesAsUser' | 'countPagesAsUser'>;
  };

/** A subject as the viewer reads it now. `isElsewhere` means that it has left the space that the list is about. */
export type ViewedSubject = Subject & {
  readonly version?: number;
  readonly page?: ListedPage;
  readonly isElsewhere: boolean;
};

/** `missing` are the IDs that are known not to have been counted. */
type CountResult = { readonly count: number; readonly missing: readonly string[] };

/** Asks one product about the viewer's access to subjects of one kind. */
export type SubjectReader = {
  /** Takes up to 100 subjects, and returns the ones that the viewer can open. */
  read(subjects: readonly Subject[]): Promise<readonly ViewedSubject[]>;
  readonly maxPointsPerRead: number;
  /** Returns the subjects that must not be passed to `count`, because it could include hidden ones. */
  findUncountable?(subjects: readonly Subject[]): Promise<readonly Subject[]>;
  /** Counts the subjects at a cost of about one point. Undefined if the product can't count them. */
  count(subjects: readonly Subject[]): Promise<CountResult | undefined>;
  readonly maxPerCount: number;
  /** Set if the first subject of each space takes calls of its own. */
  readonly checksEachSpace?: boolean;
};

type ReaderContext = {
  readonly viewer: Viewer;
  readonly spaces: Pick<ViewerSpaces, 'unlessDenied' | 'mayBrowse'>;
  readonly space?: KnownSpace;
};

const FIELDS = ['summary', 'project', 'security'];
/** The maximum number of values in a JQL list. */
const MAX_IN_JQL = 1_000;
/** The IDs must fit in Confluence's search URL. */
const MAX_IN_CQL = 200;

const idsOf = (subjects: readonly Subject[]): readonly string[] => subjects.map(({ id }) => id);

/** With `space`, subjects that have moved to another space aren't counted. */
export function createReaders(
  deps: ReaderDeps,
  viewer: Viewer,
  spaces: ReaderContext['spaces'],
  space?: KnownSpace,
): Readonly<Record<Subject['kind'], SubjectReader>> {
  const context = { viewer, spaces, space };
  const createWorkItemReader = viewer.product === 'confluence' ? createJiraReaderAsApp : createJiraReaderAsViewer;
  return { 'work-item': createWorkItemReader(deps, context), page: createPageReader(deps, context) };
}

function createJiraReaderAsViewer(
  { jira }: ReaderDeps,
  { spaces: { unlessDenied }, space }: ReaderContext,
): SubjectReader {
  return {
    maxPerCount: MAX_IN_JQL,
    maxPointsPerRead: 1,
    async read(subjects) {
      const found = await unlessDenied('jira', jira.fetchWorkItemsAsUser(idsOf(subjects), FIELDS));
      return pairWithLive(subjects, found).map((pair) => toWorkItem(pair, space));
    },
    count: (subjects) =>
      unlessDenied(
        'jira',
        jira.countWorkItems({ as: 'asUser', ids: idsOf(subjects), projectKeys: space && [space.key] }),
      ),
  };
}

/**
 * Reads work items as the app, and works out the viewer's access. A work item without a security level is visible if
 * the viewer can browse its whole space. Jira is asked about each of the others.
 */
function createJiraReaderAsApp(deps: ReaderDeps, { viewer, spaces, space }: ReaderContext): SubjectReader {
  const { jira } = deps;
  const { unlessDenied, mayBrowse } = spaces;

  /** False if the viewer may be limited to some of the space's work items, such as those that they reported. */
  const mayBrowseWhole = lazilyFor(
    async (key: string) =>
      (await mayBrowse(key)) &&
      jira.isBrowsedAsWhole(key, key === space?.key ? space : undefined, { withCustomers: true }),
  );

  /**
   * A check costs three points, so it is cached for a few minutes, unless the title, space, or security level changes.
   */
  async function keepVisible(
    items: readonly { subject: ViewedSubject; level: unknown }[],
  ): Promise<readonly ViewedSubject[]> {
    const isShown = await createPolledAccess(deps)(
      viewer.accountId,
      items.map(({ subject, level }) => ({ subject, text: `level ${asRecord(level).id}` })),
      (uncached) =>
        inParallelUpTo(
          MANY_AT_ONCE,
          uncached,
          async ({ key }) => (await unlessDenied('jira', jira.mayView(key, viewer.accountId))) === true,
        ),
    );
    return items.filter((_, index) => isShown[index]).map(({ subject }) => subject);
  }

  return {
    maxPerCount: MAX_IN_JQL,
    maxPointsPerRead: 4,
    checksEachSpace: true,
    async read(subjects) {
      const ids = idsOf(await filterBySpace(mayBrowse, subjects));
      const found = pairWithLive(subjects, await unlessDenied('jira', jira.fetchWorkItems(ids, FIELDS)));
      const items = found.map((pair) => ({ subject: toWorkItem(pair, space), level: pair.live.fields.security }));
      // Only null means that there is no level. Jira leaves out a field that is hidden.
      const unsecured = items.filter(({ level }) => level === null).map(({ subject }) => subject);
      const surelyVisible = new Set(await filterBySpace(mayBrowseWhole, unsecured));
      const checked = await keepVisible(items.filter(({ subject }) => !surelyVisible.has(subject)));
      return [...unsecured.filter((subject) => surelyVisible.has(subject)), ...checked];
    },

    findUncountable: (subjects) =>
      filterBySpace(async (key) => (await mayBrowse(key)) && !(await mayBrowseWhole(key)), subjects),

    /** Counts work items without a security level, in spaces that the viewer can fully browse. */
    async count(subjects) {
      const browsable = await filterBySpace(mayBrowseWhole, subjects);
      const projectKeys = [...new Set(browsable.map(({ container }) => container))];
      const request = { as: 'asApp', ids: idsOf(browsable), projectKeys, isUnrestricted: true } as const;
      const counted = await unlessDenied('jira', jira.countWorkItems(request));
      const uncountedIds = idsOf(subjects.filter((subject) => !browsable.includes(subject)));
      return counted && { count: counted.count, missing: [...counted.missing, ...uncountedIds] };
    },
  };
}

function createPageReader(
  { confluence }: ReaderDeps,
  { spaces: { unlessDenied }, space }: ReaderContext,
): SubjectReader {
  return {
    maxPerCount: MAX_IN_CQL,
    maxPointsPerRead: 1,
    async read(subjects) {
      const found = await unlessDenied('confluence', confluence.fetchPagesAsUser(idsOf(subjects)));
      return pairWithLive(subjects, found).map((pair) => toPage(pair, space));
    },
    async count(subjects) {
      const count = await unlessDenied('confluence', confluence.countPagesAsUser(space?.key, idsOf(subjects)));
      return { count: count ?? 0, missing: [] };
    },
  };
}

async function filterBySpace(
  test: (key: string) => Promise<boolean>,
  subjects: readonly Subject[],
): Promise<readonly Subject[]> {
  const keys = [...new Set(subjects.map(({ container }) => container))];
  const passes = await inParallelUpTo(MANY_AT_ONCE, keys, test);
  return subjects.filter(({ container }) => passes[keys.indexOf(container)]);
}

/** Pairs each result with its stored subject, whose link has the site's address. */
const pairWithLive = <Live extends { readonly id: string }>(
  subjects: readonly Subject[],
  found: readonly Live[] = [],
) => subjects.flatMap((stored) => found.filter(({ id }) => id === stored.id).map((live) => ({ stored, live })));

function toWorkItem({ stored, live }: { stored: Subject; live: WorkItem }, space?: KnownSpace): ViewedSubject {
  const { key, fields } = live;
  const container = String(asRecord(fields.project).key);
  const containerId = idOf(fields.project);
  const isElsewhere = space !== undefined && (space.product !== 'jira' || space.id !== containerId);
  return {
    ...stored,
    key,
    title: String(fields.summary),
    url: workItemUrl(key, stored.url),
    container,
    containerId,
    isElsewhere,
  };
}

function toPage({ stored, live }: { stored: Subject; live: ListedPage }, space?: KnownSpace): ViewedSubject {
  const isInListedSpace = space?.product === 'confluence' && space.id === live.spaceId;
  return {
    ...stored,
    title: live.title,
    url: new URL(live.url, stored.url).href,
    version: live.version,
    page: live,
    container: isInListedSpace ? space.key : stored.container,
    containerId: live.spaceId,
    isElsewhere: space !== undefined && !isInListedSpace,
  };
}
