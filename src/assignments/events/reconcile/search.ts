import type { Ports } from '../../../base/ports';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import { SHOWN_FIELDS } from '../../core/choose/tested-fields';
import type { Tables } from '../../definition/tables';
import type { RoutedSpace } from '../../schema/table-schema';
import type { RoutingTask } from '../../store/tasks';
import type { Intake } from '../intake';
import { fieldsFor } from '../item';

export type SpaceSearchDeps = Pick<Ports, 'store' | 'clock'> & {
  jira: Pick<Jira, 'searchWorkItems'>;
  tables: Pick<Tables, 'space'>;
  intake: Pick<Intake, 'found'>;
};
type Task = Extract<RoutingTask, { type: 'search-space' }>;

const WITH_HISTORY = ['status', 'priority'];

const changesSince = (time: string, { testedFields = [] }: RoutedSpace): readonly string[] => [
  `(created >= ${time} AND batonWork is EMPTY)`,
  `assignee CHANGED AFTER ${time}`,
  `status CHANGED AFTER ${time}`,
  `priority CHANGED AFTER ${time}`,
  // Other edits can let waiting or offered work match another rule, and JQL can't search the history of most fields.
  `(batonWork = unassigned AND updated >= ${time})`,
  ...(testedFields.every((field) => WITH_HISTORY.includes(field))
    ? []
    : [`(batonWork = routed AND updated >= ${time})`]),
];

/** Each result costs a REST point. The state in the property shows which work items Baton already knows to be closed. */
const NOT_KNOWN_CLOSED = '(batonWork is EMPTY OR batonWork != closed OR statusCategory != Done)';

/** A status map can keep work open in a status of the Done category. */
const closesWhenDone = ({ doneStatuses, statusMap }: RoutedSpace): boolean =>
  doneStatuses.every((status) => (statusMap[status] ?? 'closed') === 'closed');

const searches = (space: RoutedSpace, minutes: number): Record<Task['what'], string> => ({
  changed: [
    `(${changesSince(`"-${minutes}m"`, space).join(' OR ')})`,
    ...(closesWhenDone(space) ? [NOT_KNOWN_CLOSED] : []),
  ].join(' AND '),
  missed: 'created >= "-26h" AND assignee is EMPTY AND statusCategory != Done',
  assigned: 'assignee is not EMPTY AND statusCategory != Done',
});
/** Allows for the lag in Jira's search results. */
export const OVERLAP_MINUTES = 10;
const LONGEST_GAP_SECONDS = 7 * 86_400;
const searchedKey = (space: string): string => `router:searched:${space}`;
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
  /** The period starts at the last completed search for changes, because Forge can skip or delay a scheduled run. */
  async function periodOf({ id, since }: RoutedSpace): Promise<NonNullable<Task['period']>> {
    const key = searchedKey(id);
    const searchedAt = Number((await store.getMany([{ key }])).get(key) ?? 0);
    const at = clock.now();
    const from = Math.max(searchedAt, since, at - LONGEST_GAP_SECONDS * 1_000);
    return { at, minutes: Math.ceil((at - from) / 60_000) + OVERLAP_MINUTES };
  }

  /** The query uses relative times, so a delayed page (after a pause, for example) would skip the oldest changes. */
  function restartIfLate(task: Task): Task {
    const isLate = task.what === 'changed' && clock.now() - (task.readAt ?? clock.now()) > OVERLAP_MINUTES * 60_000;
    return isLate ? { type: task.type, space: task.space, what: task.what } : task;
  }

  /** Each save of the rules soon after routing was turned on asks for the assigned work again. */
  const isRepeat = async ({ what }: Task, space: RoutedSpace): Promise<boolean> =>
    what === 'assigned' && (await store.getMany([{ key: importedKey(space) }])).size > 0;

  return async (queued) => {
    const task = restartIfLate(queued);
    const space = await tables.space(task.space);
    if (!space?.isOn || (await isRepeat(task, space))) return undefined;
    const period = task.period ?? (await periodOf(space));
    const jql = `project = ${space.id} AND ${searches(space, period.minutes)[task.what]} ORDER BY created ASC`;
    const { items, cursor } = await jira.searchWorkItems({
      jql,
      fields: [...new Set([...fieldsFor(space, []), ...SHOWN_FIELDS, ...(space.testedFields ?? [])])],
      limit: PAGE,
      cursor: task.cursor,
    });
    await intake.found(space, items);
    if (cursor !== undefined) return { ...task, cursor, period, readAt: clock.now() };
    if (task.what === 'assigned')
      await store.setMany([{ key: importedKey(space), value: period.at }], LONGEST_GAP_SECONDS);
    if (task.what === 'changed')
      await store.setMany([{ key: searchedKey(space.id), value: period.at }], LONGEST_GAP_SECONDS);
    return undefined;
  };
}
