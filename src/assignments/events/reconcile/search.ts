import * as z from 'zod/mini';
import type { Ports } from '../../../base/ports';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import { type SearchPage, type SearchWindow, searchNextPage } from '../../../site/subjects/events/lost-event-search';
import { assignmentId } from '../../core/assignment';
import { SHOWN_FIELDS } from '../../core/choose/tested-fields';
import type { Tables } from '../../definition/tables';
import type { RoutedSpace } from '../../schema/table-schema';
import type { RoutingTask } from '../../store/tasks';
import type { Intake } from '../intake';
import { fieldsFor, toItem } from '../item';

/**
 * Searches a routed space for work that Baton doesn't know about, and passes it to the intake. A task's `what` is one
 * of:
 * - `changed`: edits since the last search, in case their events were lost. It runs hourly.
 * - `missed`: unassigned work from the last day. It runs daily.
 * - `assigned`: work that already had an assignee when routing was turned on. It is imported once, to count as load.
 *
 * In JQL, `batonWork` is the state in Baton's property on the work item. `routed` and `reassigned` include offered
 * work.
 */

export type SpaceSearchDeps = Pick<Ports, 'store' | 'clock'> & {
  jira: Pick<Jira, 'searchWorkItems'>;
  tables: Pick<Tables, 'loadSpace'>;
  intake: Pick<Intake, 'handleSearchResults'>;
};
type Task = Extract<RoutingTask, { type: 'search-space' }>;

const changeClauses = (time: string): readonly string[] => [
  `(created >= ${time} AND batonWork is EMPTY)`,
  `assignee CHANGED AFTER ${time}`,
  `status CHANGED AFTER ${time}`,
  `priority CHANGED AFTER ${time}`,
  // A move or another edit can let waiting or offered work match another rule, and JQL can't search their history.
  `(batonWork in (unassigned, routed, reassigned) AND updated >= ${time})`,
];

/** Each result costs a REST point. The state in the property shows which work items Baton already knows to be closed. */
const NOT_KNOWN_CLOSED = '(batonWork is EMPTY OR batonWork != closed OR statusCategory != Done)';

/** A status map can keep work open in a status of the Done category. */
const closesWhenDone = ({ doneStatuses, statusMap }: RoutedSpace): boolean =>
  doneStatuses.every((status) => (statusMap[status] ?? 'closed') === 'closed');

function changesJql(space: RoutedSpace, { from, createdFrom, ago }: SearchWindow): string {
  return [
    `(${changeClauses(ago(from)).join(' OR ')})`,
    ...(closesWhenDone(space) ? [NOT_KNOWN_CLOSED] : []),
    // JQL reads a number without quotes as milliseconds since 1970.
    ...(createdFrom === undefined ? [] : [`created >= ${createdFrom}`]),
  ].join(' AND ');
}

const OPEN_WORK_JQL = {
  missed: 'created >= "-26h" AND assignee is EMPTY AND statusCategory != Done',
  assigned: 'assignee is not EMPTY AND statusCategory != Done',
};

const IMPORT_KEPT_SECONDS = 7 * 86_400;
const searchedKey = ({ id }: RoutedSpace): string => `router:searched:${id}`;
const importedKey = (space: RoutedSpace): string => `${searchedKey(space)}:assigned:${space.since}`;
const PAGE = 100;

/** How far a search for open work has come, if it has several pages. After the last one, there is no cursor. */
const bookmark = z.object({ readAt: z.number(), cursor: z.optional(z.string()) });
const bookmarkKey = ({ id, since }: RoutedSpace, what: Task['what']): string =>
  `router:searching:${id}:${what}:${since}`;
/** If a search stands still for this long, its task counts as lost. */
const STALLED_MS = 5 * 60_000;

/** The returned function processes one page, and returns the task for the next page, if there is one. */
export function createSearch(deps: SpaceSearchDeps): (task: Task) => Promise<Task | undefined> {
  const { store, clock, jira, tables, intake } = deps;

  async function processPage(space: RoutedSpace, condition: string, after?: string): Promise<SearchPage> {
    const { items, cursor } = await jira.searchWorkItems({
      jql: `project = ${space.id} AND ${condition} ORDER BY created ASC`,
      fields: [...new Set([...fieldsFor(space, []), ...SHOWN_FIELDS, ...(space.testedFields ?? [])])],
      limit: PAGE,
      cursor: after,
    });
    await intake.handleSearchResults(space, items);
    const last = items.at(-1);
    return { cursor, createdAt: last && toItem(last, space).createdAt };
  }

  async function searchChanges(space: RoutedSpace, task: Task): Promise<Task | undefined> {
    const search = { parts: [{ key: searchedKey(space), since: space.since }], readAt: task.readAt };
    const readAt = await searchNextPage(deps, search, (window) =>
      processPage(space, changesJql(space, window), window.cursor),
    );
    return readAt === undefined ? undefined : { ...task, readAt };
  }

  /** Whether another task has read a page since this one was queued. Only that one goes on. */
  async function isOvertaken(task: Task, key: string): Promise<boolean> {
    if (task.readAt === undefined) return false;
    const { data } = bookmark.safeParse((await store.getMany([{ key }])).get(key));
    return data !== undefined && data.readAt !== task.readAt;
  }

  async function searchOpenWork(space: RoutedSpace, task: Task, condition: string): Promise<Task | undefined> {
    const isImport = task.what === 'assigned';
    // Each save of the rules soon after routing was turned on asks for the import again, so its end is recorded.
    const importedRef = { key: importedKey(space) };
    const isAlreadyImported = isImport && (await store.getMany([importedRef])).size > 0;
    if (isAlreadyImported) return undefined;
    const key = bookmarkKey(space, task.what);
    if (await isOvertaken(task, key)) return undefined;

    const { cursor } = await processPage(space, condition, task.cursor);
    const newBookmark = { cursor, readAt: clock.now() };
    const hasSeveralPages = Boolean(cursor ?? task.cursor);
    if (hasSeveralPages) await store.setMany([{ key, value: newBookmark }], IMPORT_KEPT_SECONDS);
    if (cursor !== undefined) return { ...task, ...newBookmark };
    if (isImport) await store.setMany([{ ...importedRef, value: clock.now() }], IMPORT_KEPT_SECONDS);
    return undefined;
  }

  return async (task) => {
    const space = await tables.loadSpace(task.space);
    if (!space?.isOn) return undefined;
    return task.what === 'changed' ? searchChanges(space, task) : searchOpenWork(space, task, OPEN_WORK_JQL[task.what]);
  };
}

/** Returns the tasks that continue the searches for open work whose own task was lost. */
export async function findStalledSearches(
  { store, clock }: Pick<Ports, 'store' | 'clock'>,
  spaces: readonly RoutedSpace[],
): Promise<readonly Task[]> {
  const searches = spaces.flatMap((space) =>
    (['assigned', 'missed'] as const).map((what) => ({ key: bookmarkKey(space, what), space: space.id, what })),
  );
  const rows = await store.getMany(searches.map(({ key }) => ({ key })));
  return searches.flatMap(({ key, space, what }): readonly Task[] => {
    const { data } = bookmark.safeParse(rows.get(key));
    const isStalled = data?.cursor !== undefined && clock.now() - data.readAt > STALLED_MS;
    return isStalled ? [{ type: 'search-space', space, what, ...data }] : [];
  });
}

/** The assignments whose offered work has left the routed `spaces`. The daily comparison finds older moves. */
export async function findMovedOffers(
  jira: SpaceSearchDeps['jira'],
  spaces: readonly string[],
): Promise<readonly string[]> {
  if (spaces.length === 0) return [];
  const elsewhere = `project not in (${spaces.join(', ')})`;
  const jql = `batonWork in (routed, reassigned) AND ${elsewhere} AND updated >= "-26h" ORDER BY updated DESC`;
  const { items } = await jira.searchWorkItems({ jql, fields: ['project'], limit: PAGE });
  return items.map(({ id }) => assignmentId(id));
}
