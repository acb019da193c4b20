import * as z from 'zod/mini';
import { type Answer, answered, refused } from '../../base/shared/answer';
import type { AccountId, Instant } from '../../base/shared/brand';
import { unlessNewer } from '../../base/shared/newer-rows';
import { arrivalStatusOf, type Notification, STATUSES, type Status } from '../../messaging/core/model';
import { isAfterSlackFailure, isMissingInSlack } from '../../messaging/core/replay';
import type { NotificationDetails, RetryOutcome } from '../../messaging/delivery/describe';
import { recordOfToken } from '../../messaging/delivery/due';
import type { NotificationStore } from '../../messaging/delivery/store';
import { HIDDEN_SUBJECT, NO_SUBJECT, type ViewerNames } from '../../site/subjects/access/viewer-names';
import { subjectRef } from '../../site/subjects/core/model';
import { call } from '../call';
import { type AdminViewDeps, createAdminViews } from './admin-views';
import type { MessageCounts, MessagesPage, NotificationDetail, NotificationRow, NotificationView } from './contract';
import type { LaterRequests, LaterSearch } from './engine';
import { filterInput } from './filter';
import { buildLaterView } from './later';
import { isUndelivered, type Replay } from './replay';
import { createHistorySearch, type HistorySearchDeps, toReplayFilter } from './search';
import { CHOICES, type UnconfirmedResolver } from './unconfirmed';
import { toNotificationView } from './view';

type Deps = HistorySearchDeps &
  AdminViewDeps & {
    notifications: Pick<NotificationStore, 'list'>;
    replay: Replay;
    resolve: UnconfirmedResolver;
    /** Returns undefined unless the key names an action. */
    retryAction: (key: string, by: AccountId) => Promise<RetryOutcome | undefined>;
    countMessages: (from: Instant) => Promise<MessageCounts>;
    listLaterRequests: (search: LaterSearch) => Promise<readonly LaterRequests[]>;
  };

const PAGE_SIZE = 50;
/** After a workspace has gone, many dead rows in a row can be messages that arrived. */
const MAX_PAGES = 20;
const MAX_REPLAYED = 100;
const key = z.string().check(z.refine((text) => recordOfToken(text) !== undefined, 'must name a notification'));
const listInput = z.object({
  status: z.optional(z.enum(STATUSES)),
  cursor: z.optional(z.string()),
  withoutTitles: z.optional(z.boolean()),
});
const getInput = z.object({ key });
const replayInput = z.object({ keys: z.array(key).check(z.maxLength(MAX_REPLAYED)) });

const NO_NAMES: Pick<ViewerNames, 'fetchVisible'> = { fetchVisible: async () => new Map() };

/**
 * Creates the calls of the notification history. They show only what the calling admin may see in Jira and Confluence.
 */
export function createHistoryCalls(deps: Deps) {
  const { replay, engine, names, words } = deps;
  const { resolveScope, findRows, searchPage, canResendAny } = createHistorySearch(deps);
  const { buildVisibleRows, buildReplayPreview, buildSlackPreview, loadDetail } = createAdminViews(deps);

  /** Reads on while a page is short because it held messages of which only an update has failed. */
  async function listByStatus(status: Status | undefined, start: string | undefined) {
    const rows: Notification[] = [];
    let cursor = start;
    for (let pages = 1; pages <= MAX_PAGES; pages += 1) {
      const page = await deps.notifications.list({ limit: PAGE_SIZE, status, cursor });
      const kept = page.rows.filter((row) => status !== 'dead' || arrivalStatusOf(row) === 'dead');
      rows.push(...kept);
      cursor = page.cursor;
      if (cursor === undefined || kept.length === page.rows.length || rows.length >= PAGE_SIZE) break;
    }
    return { rows, cursor };
  }

  /** The keys of the missed messages that their readers no longer need. It asks the same check as Resend. */
  async function findOutdated(rows: readonly Notification[]): Promise<ReadonlySet<string>> {
    const keys = rows.filter((row) => isUndelivered(row) && !row.isDismissed).map((row) => row.key);
    // If a record can't be read, the rows stay listed.
    const checked = keys.length === 0 ? [] : ((await unlessNewer(replay.check(keys))) ?? []);
    return new Set(checked.filter(({ isOutdated }) => isOutdated).map(({ row }) => row.key));
  }

  return {
    /** The short rows that Health shows, newest first. */
    'notifications/list': call({
      access: 'admin',
      input: listInput,
      async run({
        status,
        cursor,
        withoutTitles,
      }): Promise<Answer<{ rows: readonly NotificationView[]; cursor?: string }>> {
        const page = await listByStatus(status, cursor);
        const [described, outdated] = await Promise.all([engine.describe(page.rows), findOutdated(page.rows)]);
        const details = await hidePageTitles(described, withoutTitles ? NO_NAMES : names);
        return answered({
          rows: page.rows.map((row) => ({
            ...toNotificationView(row, words, details.get(row.key)),
            isOutdated: outdated.has(row.key) || undefined,
          })),
          cursor: page.cursor,
        });
      },
    }),

    'notifications/search': call({
      access: 'admin',
      input: filterInput,
      run: async (input) => searchPage(input, buildVisibleRows),
    }),

    /** Everything that the list of messages shows, after one check of the admin's rights. */
    'notifications/view': call({
      access: 'admin',
      input: filterInput,
      async run(filter): Promise<Answer<MessagesPage>> {
        const scope = await resolveScope(filter);
        if (scope === undefined) return refused(NO_SUBJECT, 'subject');
        const { subject, notes } = scope;
        const found = await findRows(filter, scope);
        const page = { ...found, rows: await buildVisibleRows(found.rows.map(withoutQuotes), filter), notes };
        const isFirstPage = filter.cursor === undefined;
        if (!isFirstPage) return answered(page);

        // A search for one subject or person also explains the first message that didn't arrive the usual way.
        const isOneSubject = subject !== undefined;
        const unsentRow = isOneSubject || filter.person !== undefined ? firstUnsent(page.rows) : undefined;
        const [canResend, later, unsent, counts] = await Promise.all([
          canResendAny(filter, scope),
          deps.listLaterRequests({ subject, person: filter.person }),
          unsentRow && loadDetail(unsentRow.key),
          filter.countsFrom === undefined ? undefined : deps.countMessages(filter.countsFrom),
        ]);
        return answered({
          ...page,
          canResend,
          later: await buildLaterView(later, names, isOneSubject),
          unsent,
          counts,
        });
      },
    }),

    /**
     * Lists the failed notifications that match a filter, or the suppressed webhook events if the filter asks for
     * those.
     */
    'notifications/preview-replay': call({
      access: 'admin',
      input: filterInput,
      run: async (filter) => searchPage(toReplayFilter(filter), buildReplayPreview),
    }),

    /** Lists the open requests and offers that were emailed because their post failed. */
    'notifications/preview-slack': call({
      access: 'admin',
      input: filterInput,
      run: async (filter) =>
        searchPage(
          { ...filter, result: undefined, status: 'fallen-back' },
          buildSlackPreview,
          (row) => isMissingInSlack(row) && isAfterSlackFailure(row),
        ),
    }),

    /**
     * Sends up to 100 emailed requests and offers to Slack. Each is rechecked first, so repeating the call sends no
     * duplicates.
     */
    'notifications/send-to-slack': call({
      access: 'admin',
      input: z.extend(replayInput, { withUnconfirmed: z.optional(z.boolean()) }),
      run: async ({ keys, withUnconfirmed }, { accountId }) =>
        answered({ queued: await replay.sendToSlack(keys, accountId, withUnconfirmed) }),
    }),

    'notifications/get': call({
      access: 'admin',
      input: getInput,
      async run({ key }): Promise<Answer<NotificationDetail>> {
        const detail = await loadDetail(key);
        return detail === undefined ? refused('This notification is no longer stored.') : answered(detail);
      },
    }),

    /** Sends or dismisses a message that may have arrived. */
    'notifications/resolve': call({
      access: 'admin',
      input: z.object({ key, choice: z.enum(CHOICES) }),
      async run({ key, choice }, { accountId }): Promise<Answer<{ queued: number }>> {
        const refusal = await deps.resolve(key, choice, accountId);
        if (refusal !== undefined) return refused(refusal);
        return answered({ queued: choice === 'send' ? 1 : 0 });
      },
    }),

    /** Runs a failed action, or writes a label or a value for searches, again. Repeating the call queues nothing more. */
    'notifications/retry-action': call({
      access: 'admin',
      input: getInput,
      async run({ key }, { accountId }): Promise<Answer<{ queued: number }>> {
        const outcome = await deps.retryAction(key, accountId);
        if (outcome === undefined) return refused('Only a failed action can be tried again.');
        if (!outcome.ok) return refused(outcome.error.text);
        return answered({ queued: outcome.value === 'queued' ? 1 : 0 });
      },
    }),

    /** Resends up to 100 notifications. Each one is rechecked first, so repeating the call sends no duplicates. */
    'notifications/replay': call({
      access: 'admin',
      input: replayInput,
      run: async ({ keys }, { accountId }) => answered({ queued: await replay.send(keys, accountId) }),
    }),
  };
}

/** Drops the services' own error messages. The list doesn't show them, and each would cost an access check. */
const withoutQuotes = ({ explanation, slackExplanation, ...row }: Notification): Notification => row;

const firstUnsent = (rows: readonly NotificationRow[]): NotificationRow | undefined =>
  rows.find(({ kind, status }) => kind !== 'digest' && !['sent', 'updated', 'sending'].includes(status));

export type HistoryCalls = ReturnType<typeof createHistoryCalls>;

/**
 * Hides the titles of pages that the viewer can't open. Work items need no check, because this list shows only their
 * keys.
 */
async function hidePageTitles(
  detailsByKey: ReadonlyMap<string, NotificationDetails>,
  names: Pick<ViewerNames, 'fetchVisible'>,
): Promise<ReadonlyMap<string, NotificationDetails>> {
  const pages = [...detailsByKey.values()].flatMap(({ on }) => (on?.kind === 'page' ? [on] : []));
  const visible = await names.fetchVisible(pages);
  return new Map(
    [...detailsByKey].map(([rowKey, details]) => {
      if (details.on?.kind !== 'page') return [rowKey, details];
      const name = visible.get(subjectRef(details.on));
      return [rowKey, { ...details, subject: name ? (details.subject ?? name.title) : HIDDEN_SUBJECT.page }];
    }),
  );
}
