import type { Instant } from '../../base/shared/brand';
import { isExternal } from '../../base/shared/brand';
import { NEVER } from '../../base/time/instant';
import type { ListLines, Notification } from '../core/model';
import type { Notifier, Snapshot, Texts } from '../core/notifier';
import type { DescribedRow, NotificationDetails } from '../delivery/describe';
import { listKeyOf } from '../delivery/lists/list-rows';
import { drawList, type ListDrawingDeps, loadLines } from './list-drawing';

/** Keeps a posted list up to date. If Slack loses it while a line is open, it is sent again like any other message. */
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
    const isOpen = lines.members.some(([, each]) => each);
    return {
      record,
      sequence: wanted,
      groupOf: () => undefined,
      // The rows of a list that went to the wrong person are sent again by themselves.
      obsoleteReason: () => (misdelivered || former?.length ? 'list-not-posted' : undefined),
      isAwaited: () => isOpen && progress.status !== 'suppressed' && !misdelivered && !former?.length,
      accountsIn: () => (recipient === undefined || isExternal(recipient) ? [] : [recipient]),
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

/** A list is kept for as long as one of its rows is. */
export async function loadListClosedAt(
  { notifications }: Pick<ListDrawingDeps, 'notifications'>,
  record: string,
): Promise<Instant> {
  const members = (await notifications.load(listKeyOf(record)))?.lines?.members ?? [];
  return (await notifications.loadAll(members.map(([key]) => key))).length > 0 ? NEVER : 0;
}

export const describeLists = (rows: readonly DescribedRow[]): ReadonlyMap<string, NotificationDetails> =>
  new Map(rows.map(({ key }) => [key, { subject: 'Several approvals', label: 'List' }]));
