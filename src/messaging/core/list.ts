import type { Instant } from '../../base/shared/brand';
import type { ListLines, Notification, Reason } from './model';
import { NOT_SEEN } from './next-action';
import { MAX_REPLACED } from './progress';

/**
 * A list is one Slack message that replaces many, and has a row of its own. Its members are the rows that it replaces,
 * and it shows one line for each of their records. A line is open while its reader still has something to do.
 *
 * A member points to its list's row in `listedIn`, and has the location of that post in `list.posted`. On the list's
 * row, `wanted` counts the changes, and `shown` says how many of them Slack has.
 */

/** Slack allows 50 blocks in a message, and each line takes one. */
export const MAX_LINES = 40;
/** Changes that come together share one update. */
export const GATHER_MS = 2_000;
const BETWEEN_UPDATES_MS = 20_000;

type Members = ListLines['members'];
type Member = Members[number];

const isOpenMember = ([, isOpen]: Member): boolean => isOpen;

/** A row's key is `<record ID>:<hash>`. */
const recordOf = (key: string): string => key.slice(0, key.lastIndexOf(':'));

/** One member for each record. If a reader is asked in two steps of a record, the first open member is its line. */
export function linesOf(members: Members): Members {
  const byRecord = new Map<string, Member>();
  for (const member of members) {
    const [key, isOpen] = member;
    const chosen = byRecord.get(recordOf(key));
    if (chosen === undefined || (isOpen && !isOpenMember(chosen))) byRecord.set(recordOf(key), member);
  }
  return [...byRecord.values()];
}

/** Lines keep their order. If there are too many, open ones take the place of closed ones. */
export function shownLines(lines: Members): Members {
  const openFirst = [...lines.filter(isOpenMember), ...lines.filter((line) => !isOpenMember(line))];
  const shown = new Set(openFirst.slice(0, MAX_LINES));
  return lines.filter((line) => shown.has(line));
}

/** The open lines of a list, apart from one row's. */
export type RestOfList = {
  /** The key of the open line after that row's, starting over at the top. */
  readonly next?: string;
  readonly records: readonly string[];
};

export function restOfList({ lines }: Notification, key: string): RestOfList {
  const members = lines?.members ?? [];
  const index = members.findIndex(([memberKey]) => memberKey === key);
  const others = [...members.slice(index + 1), ...members.slice(0, Math.max(index, 0))];
  const openKeys = others.filter(isOpenMember).map(([memberKey]) => memberKey);
  return { next: openKeys[0], records: openKeys.map(recordOf) };
}

/** Stores whether a line is open, and schedules an update of the list by raising `wanted` above `shown`. */
export function withChangedLine(list: Notification, [key, isOpen]: Member, at: Instant): Notification {
  const { lines, shown, wanted, claim, retryAt } = list;
  const before = lines?.members.find(([memberKey]) => memberKey === key);
  if (lines === undefined || before === undefined) return list;

  const isUpdatePending = shown < wanted;
  // A pending update will show this change too, unless it has already begun (`claim`) or the line opens or closes.
  const willShowChange = isUpdatePending && claim === undefined && isOpenMember(before) === isOpen;
  if (willShowChange) return list;

  const members = lines.members.map((member) => (member === before ? ([key, isOpen] as const) : member));
  return {
    ...list,
    lines: { ...lines, members },
    wanted: wanted + 1,
    retryAt: isUpdatePending ? retryAt : at + GATHER_MS,
  };
}

/**
 * Takes a row out of a list that Slack no longer updates, and that couldn't be posted again. The row is then sent as a
 * message of its own. It goes by email instead if the new list may have arrived, or the list was replaced too often.
 * Returns the same row if it has already left that list.
 */
export function withoutLostList(row: Notification, list: Notification, reason: Reason, at: Instant): Notification {
  if (row.listedIn !== list.key || row.list?.posted === undefined) return row;
  const mayHaveArrived = reason === NOT_SEEN;
  const unlisted = { ...row, list: undefined, listedIn: mayHaveArrived ? list.key : undefined };
  const wasEmailed = row.progress.status === 'fallen-back';
  if (wasEmailed) return unlisted;

  const unsent = { ...unlisted, attempts: 0, retryAt: at };
  const needsEmail = mayHaveArrived || (list.lost?.length ?? 0) > MAX_REPLACED;
  // With `listTries`, the row waits for the list's other rows, so that they can share one email.
  if (needsEmail) return { ...unsent, listTries: 1, progress: { status: 'pending', fallback: reason } };
  return { ...unsent, goesAlone: true, progress: { status: 'pending' } };
}

/** The earliest time for a list's next update. Other rows can be updated at any time. */
export const nextListUpdateAt = ({ kind, updatedAt }: Notification): Instant =>
  kind === 'list' && updatedAt !== undefined ? updatedAt + BETWEEN_UPDATES_MS : 0;

/** A line's button identifies only the line's row, so its `block_id` carries the key of the list. */
export const lineBlockId = (list: string, index: number): string => `line ${index} ${list}`;
export const listOfBlock = (block: string | undefined): string | undefined =>
  /^line \d+ (lst-[0-9a-f]+:[0-9a-f]{24})$/.exec(block ?? '')?.[1];
