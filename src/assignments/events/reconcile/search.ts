import * as z from 'zod/mini';
import type { Ports } from '../../../base/ports';
import type { Instant } from '../../../base/shared/brand';
import { MINUTE_MS } from '../../../base/shared/durations';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import type { WorkItem } from '../../../clients/atlassian/jira/work-items';
import { assignmentId } from '../../core/assignment';
import { SHOWN_FIELDS } from '../../core/choose/tested-fields';
import type { Tables } from '../../definition/tables';
import type { RoutedSpace } from '../../schema/table-schema';
import type { RoutingTask } from '../../store/tasks';
import type { Intake } from '../intake';
import { fieldsFor, toItem } from '../item';

export type SpaceSearchDeps = Pick<Ports, 'store' | 'clock'> & {
  jira: Pick<Jira, 'searchWorkItems'>;
  tables: Pick<Tables, 'space'>;
  intake: Pick<Intake, 'found'>;
};
type Task = Extract<RoutingTask, { type: 'search-space' }>;

const changesSince = (time: string): readonly string[] => [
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

const searches = (space: RoutedSpace, minutes: number): Record<Task['what'], string> => ({
  changed: [
    `(${changesSince(`"-${minutes}m"`).join(' OR ')})`,
    ...(closesWhenDone(space) ? [NOT_KNOWN_CLOSED] : []),
  ].join(' AND '),
  missed: 'created >= "-26h" AND assignee is EMPTY AND statusCategory != Done',
  assigned: 'assignee is not EMPTY AND statusCategory != Done',
});
function jqlOf(space: RoutedSpace, { what }: Task, { minutes, createdFrom }: NonNullable<Task['period']>): string {
  // JQL reads a number without quotes as milliseconds since 1970.
  const rest = createdFrom === undefined ? '' : ` AND created >= ${createdFrom}`;
  return `project = ${space.id} AND ${searches(space, minutes)[what]}${rest} ORDER BY created ASC`;
}

/** Allows for the lag in Jira's search results. */
export const OVERLAP_MINUTES = 10;
const LONGEST_GAP_SECONDS = 7 * 86_400;
const searchedKey = (space: string): string => `router:searched:${space}`;
const unfinishedKey = (space: string): string => `router:searched:${space}:unfinished`;
/** When the search began, when it read its last page, and when the newest work item there was created. */
const unfinished = z.object({ at: z.number(), readAt: z.number(), createdAt: z.number() });
const importedKey = ({ id, since }: RoutedSpace): string => `router:searched:${id}:assigned:${since}`;
const PAGE = 100;

/** Searches a space for work that Baton doesn't know about. Processes one page, and returns the task for the next. */
export function createSearch({
  store,
  clock,
  jira,
  tables,
  intake,
}: SpaceSearchDeps): (task: Task) => Promise<Task | undefined> {
  /**
   * The period starts at the last completed search for changes, because Forge can skip or delay a scheduled run. An
   * unfinished search continues where it stopped, or one that exceeds the site's share would never end. Returns undefined
   * if another task is at work on it.
   */
  async function periodOf({ id, since }: RoutedSpace, { what }: Task): Promise<Task['period']> {
    const values = await store.getMany([{ key: searchedKey(id) }, { key: unfinishedKey(id) }]);
    const searchedAt = Number(values.get(searchedKey(id)) ?? 0);
    const at = clock.now();
    const from = Math.max(searchedAt, since, at - LONGEST_GAP_SECONDS * 1_000);
    const minutes = Math.ceil((at - from) / MINUTE_MS) + OVERLAP_MINUTES;

    const left = unfinished.safeParse(values.get(unfinishedKey(id))).data;
    if (what !== 'changed' || left === undefined || left.at <= searchedAt) return { at, minutes };
    if (at - left.readAt < MINUTE_MS) return undefined;
    return { at: left.at, minutes, createdFrom: left.createdAt };
  }

  /** `last` is the newest work item so far, if more pages follow. */
  async function noteProgress({ what }: Task, space: RoutedSpace, at: Instant, last?: WorkItem): Promise<void> {
    const note = (key: string, value: unknown): Promise<void> => store.setMany([{ key, value }], LONGEST_GAP_SECONDS);
    if (what === 'assigned' && last === undefined) await note(importedKey(space), at);
    if (what !== 'changed') return;
    if (last === undefined) return note(searchedKey(space.id), at);
    await note(unfinishedKey(space.id), { at, readAt: clock.now(), createdAt: toItem(last, space).createdAt });
  }

  /** The query uses relative times, so a delayed page (after a pause, for example) would skip the oldest changes. */
  function restartIfLate(task: Task): Task {
    const isLate = task.what === 'changed' && clock.now() - (task.readAt ?? clock.now()) > OVERLAP_MINUTES * MINUTE_MS;
    return isLate ? { type: task.type, space: task.space, what: task.what } : task;
  }

  /** Each save of the rules soon after routing was turned on asks for the assigned work again. */
  const isRepeat = async ({ what }: Task, space: RoutedSpace): Promise<boolean> =>
    what === 'assigned' && (await store.getMany([{ key: importedKey(space) }])).size > 0;

  return async (queued) => {
    const task = restartIfLate(queued);
    const space = await tables.space(task.space);
    if (!space?.isOn || (await isRepeat(task, space))) return undefined;
    const period = task.period ?? (await periodOf(space, task));
    if (period === undefined) return undefined;

    const { items, cursor } = await jira.searchWorkItems({
      jql: jqlOf(space, task, period),
      fields: [...new Set([...fieldsFor(space, []), ...SHOWN_FIELDS, ...(space.testedFields ?? [])])],
      limit: PAGE,
      cursor: task.cursor,
    });
    await intake.found(space, items);
    if (cursor === undefined) return void (await noteProgress(task, space, period.at));
    if (items.length > 0) await noteProgress(task, space, period.at, items.at(-1));
    return { ...task, cursor, period, readAt: clock.now() };
  };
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
