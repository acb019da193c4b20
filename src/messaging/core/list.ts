import type { Instant } from '../../base/shared/brand';
import type { ListLines, Notification, Reason } from './model';
import { NOT_SEEN } from './next-action';
import { MAX_REPLACED } from './progress';

/** Slack allows 50 blocks in a message, and each line takes one. */
export const MAX_LINES = 40;
/** Changes that come together share one update. */
export const GATHER_MS = 2_000;
const BETWEEN_UPDATES_MS = 20_000;

type Members = ListLines['members'];

const recordOf = (key: string): string => key.slice(0, key.lastIndexOf(':'));

/** A reader can be asked in two steps of one record, which the list names once. */
export function linesOf(members: Members): Members {
  const byRecord = new Map<string, Members[number]>();
  for (const member of members) {
    const [key, isOpen] = member;
    const known = byRecord.get(recordOf(key));
    if (known === undefined || (isOpen && !known[1])) byRecord.set(recordOf(key), member);
  }
  return [...byRecord.values()];
}

/** Lines keep their order. If there are too many, open ones take the place of closed ones. */
export function shownLines(lines: Members): Members {
  const shown = new Set(lines.toSorted(([, one], [, other]) => Number(other) - Number(one)).slice(0, MAX_LINES));
  return lines.filter((each) => shown.has(each));
}

/** The open lines of a list, apart from one row's. */
export type RestOfList = {
  /** The key of the open line after that row's, starting over at the top. */
  readonly next?: string;
  readonly records: readonly string[];
};

export function restOfList({ lines }: Notification, key: string): RestOfList {
  const members = lines?.members ?? [];
  const index = members.findIndex(([each]) => each === key);
  const others = [...members.slice(index + 1), ...members.slice(0, Math.max(index, 0))];
  const open = others.filter(([, isOpen]) => isOpen).map(([each]) => each);
  return { next: open[0], records: open.map(recordOf) };
}

/** Notes that a line has changed. Returns the same row if an update that will show it hasn't begun yet. */
export function withChangedLine(list: Notification, [key, isOpen]: Members[number], at: Instant): Notification {
  const { lines, shown, wanted, claim, retryAt } = list;
  const before = lines?.members.find(([each]) => each === key);
  if (lines === undefined || before === undefined) return list;
  if (shown < wanted && claim === undefined && before[1] === isOpen) return list;
  const members = lines.members.map((each) => (each === before ? ([key, isOpen] as const) : each));
  return {
    ...list,
    lines: { ...lines, members },
    wanted: wanted + 1,
    retryAt: shown < wanted ? retryAt : at + GATHER_MS,
  };
}

/**
 * Has a row sent by itself, because its list couldn't be posted again. It goes by email if the list may have arrived, or
 * was replaced too often. Returns the same row if it has left that list.
 */
export function withoutLostList(row: Notification, list: Notification, reason: Reason, at: Instant): Notification {
  if (row.listedIn !== list.key || row.list?.posted === undefined) return row;
  const mayHaveArrived = reason === NOT_SEEN;
  const unlisted = { ...row, list: undefined, listedIn: mayHaveArrived ? list.key : undefined };
  if (row.progress.status === 'fallen-back') return unlisted;
  const unsent = { ...unlisted, attempts: 0, retryAt: at };
  return mayHaveArrived || (list.lost?.length ?? 0) > MAX_REPLACED
    ? { ...unsent, listTries: 1, progress: { status: 'pending', fallback: reason } }
    : { ...unsent, goesAlone: true, progress: { status: 'pending' } };
}

export const nextListUpdateAt = ({ kind, updatedAt }: Notification): Instant =>
  kind === 'list' && updatedAt !== undefined ? updatedAt + BETWEEN_UPDATES_MS : 0;

/** A line's buttons act for its row. Their block says which list they are in. */
export const lineBlockId = (list: string, index: number): string => `line ${index} ${list}`;
export const listOfBlock = (block: string | undefined): string | undefined =>
  /^line \d+ (lst-[0-9a-f]+:[0-9a-f]{24})$/.exec(block ?? '')?.[1];
