import { accountsAmong, type Instant } from '../../base/shared/brand';
import { NEVER } from '../../base/time/instant';
import type { ListLines, Notification } from '../core/model';
import type { Notifier, Snapshot, Texts } from '../core/notifier';
import type { DescribedRow, NotificationDetails } from '../delivery/describe';
import { listKeyOf } from '../delivery/lists/list-rows';
import { drawList, type ListDrawingDeps, loadLines } from './list-drawing';

/**
 * Lets ordinary delivery keep a posted list up to date, and post it again if it is deleted while a line is open. A list
 * has no record and no events, so its snapshot is made from its own row, and there is nothing to relay.
 */
export function createListNotifier(deps: ListDrawingDeps): Notifier {
  function textsOf(stored: ListLines): Texts {
    return {
      slack: async (context, behavior) =>
        drawList(deps, { stored, lines: await loadLines(deps, context.row, stored) }, context, behavior),
      async email() {
        throw new TypeError('a list that Slack has lost falls back to its rows');
      },
    };
  }

  function snapshotOf(
    { record, wanted, recipient, progress, former, misdelivered }: Notification,
    lines: ListLines,
  ): Snapshot {
    const hasOpenLine = lines.members.some(([, isOpen]) => isOpen);
    const wasRetracted = former !== undefined && former.length > 0;
    const wentToWrongUser = misdelivered || wasRetracted;
    return {
      record,
      sequence: wanted,
      groupOf: () => undefined,
      // A list's rows have done the waiting.
      workingHoursFor: () => undefined,
      // The rows of a list that went to the wrong person are sent again by themselves.
      obsoleteReason: () => (wentToWrongUser ? 'list-not-posted' : undefined),
      isAwaited: () => hasOpenLine && progress.status !== 'suppressed' && !wentToWrongUser,
      accountsIn: () => accountsAmong([recipient]),
      texts: textsOf(lines),
    };
  }

  return {
    async snapshot(record) {
      const row = await deps.notifications.load(listKeyOf(record));
      return row?.lines && snapshotOf(row, row.lines);
    },
    prepareRelay: async () => async () => {},
  };
}

/** When the list closed, for retention: never while one of its rows is left, and long ago once they are all gone. */
export async function loadListClosedAt(
  { notifications }: Pick<ListDrawingDeps, 'notifications'>,
  record: string,
): Promise<Instant> {
  const members = (await notifications.load(listKeyOf(record)))?.lines?.members ?? [];
  const remainingRows = await notifications.loadAll(members.map(([key]) => key));
  return remainingRows.length > 0 ? NEVER : 0;
}

export const describeLists = (rows: readonly DescribedRow[]): ReadonlyMap<string, NotificationDetails> =>
  new Map(rows.map(({ key }) => [key, { subject: 'Several approvals', label: 'List' }]));
