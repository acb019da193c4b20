import { lazilyFor } from '../../../base/shared/lazily';
import { inParallel } from '../../../base/shared/parallel';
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
};

const MAX_CONCURRENT = 8;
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
  { ask, mayBrowse }: Pick<ViewerSpaces, 'ask' | 'mayBrowse'>,
  space?: KnownSpace,
): Readonly<Record<Subject['kind'], SubjectReader>> {
  const { jira, confluence } = deps;

  /** Pairs each result with its stored subject, whose link has the site's address. */
  const withLive = <Live extends { readonly id: string }>(subjects: readonly Subject[], found: readonly Live[] = []) =>
    subjects.flatMap((stored) => found.filter(({ id }) => id === stored.id).map((live) => ({ stored, live })));

  function toWorkItem({ stored, live }: { stored: Subject; live: WorkItem }): ViewedSubject {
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

  const workItems: SubjectReader = {
    maxPerCount: MAX_IN_JQL,
    maxPointsPerRead: 1,
    read: async (subjects) =>
      withLive(subjects, await ask('jira', jira.fetchWorkItemsAsUser(idsOf(subjects), FIELDS))).map(toWorkItem),
    count: (subjects) =>
      ask('jira', jira.countWorkItems({ as: 'asUser', ids: idsOf(subjects), projectKeys: space && [space.key] })),
  };

  const mayBrowseWhole = lazilyFor(
    async (key: string) =>
      (await mayBrowse(key)) &&
      jira.isBrowsedAsWhole(key, key === space?.key ? space : undefined, { withCustomers: true }),
  );

  async function filterBySpace(
    test: (key: string) => Promise<boolean>,
    subjects: readonly Subject[],
  ): Promise<readonly Subject[]> {
    const passes = await inParallel(MAX_CONCURRENT, subjects, ({ container }) => test(container));
    return subjects.filter((_, index) => passes[index]);
  }

  /**
   * A check costs three points, so it is cached for a few minutes, unless the title, space, or security level changes.
   */
  async function checkEach(
    items: readonly { subject: ViewedSubject; level: unknown }[],
  ): Promise<readonly ViewedSubject[]> {
    const isShown = await createPolledAccess(deps)(
      viewer.accountId,
      items.map(({ subject, level }) => ({ subject, text: `level ${asRecord(level).id}` })),
      (unknown) =>
        inParallel(
          MAX_CONCURRENT,
          unknown,
          async ({ key }) => (await ask('jira', jira.mayView(key, viewer.accountId))) === true,
        ),
    );
    return items.filter((_, index) => isShown[index]).map(({ subject }) => subject);
  }

  /**
   * For a viewer in Confluence, Baton reads work items as the app, and checks with Jira on any that may have their own
   * access restrictions.
   */
  const workItemsFromConfluence: SubjectReader = {
    maxPerCount: MAX_IN_JQL,
    maxPointsPerRead: 4,
    async read(subjects) {
      const ids = idsOf(await filterBySpace(mayBrowse, subjects));
      const found = withLive(subjects, await ask('jira', jira.fetchWorkItems(ids, FIELDS)));
      const items = found.map((each) => ({ subject: toWorkItem(each), level: each.live.fields.security }));
      // Only null means that there is no level. Jira leaves out a field that is hidden.
      const unsecured = items.filter(({ level }) => level === null).map(({ subject }) => subject);
      const open = new Set(await filterBySpace(mayBrowseWhole, unsecured));
      const checked = await checkEach(items.filter(({ subject }) => !open.has(subject)));
      return [...unsecured.filter((each) => open.has(each)), ...checked];
    },

    findUncountable: (subjects) =>
      filterBySpace(async (key) => (await mayBrowse(key)) && !(await mayBrowseWhole(key)), subjects),

    /** Counts work items without a security level, in spaces that the viewer can fully browse. */
    async count(subjects) {
      const browsable = await filterBySpace(mayBrowseWhole, subjects);
      const projectKeys = [...new Set(browsable.map(({ container }) => container))];
      const request = { as: 'asApp', ids: idsOf(browsable), projectKeys, isUnrestricted: true } as const;
      const counted = await ask('jira', jira.countWorkItems(request));
      const others = idsOf(subjects.filter((each) => !browsable.includes(each)));
      return counted && { count: counted.count, missing: [...counted.missing, ...others] };
    },
  };

  const pages: SubjectReader = {
    maxPerCount: MAX_IN_CQL,
    maxPointsPerRead: 1,
    read: async (subjects) =>
      withLive(subjects, await ask('confluence', confluence.fetchPagesAsUser(idsOf(subjects)))).map(
        ({ stored, live }) => ({
          ...stored,
          title: live.title,
          url: new URL(live.url, stored.url).href,
          version: live.version,
          page: live,
          container: space?.product === 'confluence' && space.id === live.spaceId ? space.key : stored.container,
          containerId: live.spaceId,
          isElsewhere: space !== undefined && (space.product !== 'confluence' || space.id !== live.spaceId),
        }),
      ),
    async count(subjects) {
      const count = await ask('confluence', confluence.countPagesAsUser(space?.key, idsOf(subjects)));
      return { count: count ?? 0, missing: [] };
    },
  };

  return { 'work-item': viewer.product === 'confluence' ? workItemsFromConfluence : workItems, page: pages };
}
