import * as z from 'zod/mini';
import { type Answer, answered, refused } from '../../base/shared/answer';
import { type AccountId, isExternal } from '../../base/shared/brand';
import { asDirect } from '../../clients/slack/remedies';
import { NOT_ASKED, type Notification, type SlackMessage, STATUSES, type Transcript } from '../../messaging/core/model';
import { isAfterSlackFailure, isMissingInSlack, type ReplayObstacle } from '../../messaging/core/replay';
import type { EngineHistory, RetryOutcome } from '../../messaging/delivery/describe';
import { recordOfToken } from '../../messaging/delivery/due';
import type { NotificationSearch, SearchResult } from '../../messaging/delivery/history/search';
import type { NotificationStore } from '../../messaging/delivery/store';
import { HIDDEN_SUBJECT, NO_SUBJECT, type ViewerNames } from '../../site/subjects/access/viewer-names';
import { type SubjectKey, subjectRef } from '../../site/subjects/core/model';
import { call } from '../call';
import { adviceFor, LINK_ADVICE, pastReasonOf } from './advice';
import type {
  ListedNotification,
  MessagesPage,
  NotificationDetail,
  NotificationPage,
  NotificationRow,
  ReplayableRow,
  SlackTargetView,
  TranscriptView,
} from './contract';
import type { LaterRequests, LaterSearch } from './engine';
import { filterInput, type HistoryFilter, statusesOf, toRowFilter } from './filter';
import { buildLaterView } from './later';
import { canSendToSlack, type Replay, type ReplayCheck } from './replay';
import { CHOICES, canDismiss, type UnconfirmedResolver } from './unconfirmed';
import { type ReasonTexts, toNotificationView, withExplanation } from './view';

type Deps = {
  notifications: Pick<NotificationStore, 'list'>;
  search: (search: NotificationSearch) => Promise<SearchResult>;
  replay: Replay;
  resolve: UnconfirmedResolver;
  /** Returns undefined unless the key names an action. */
  retryAction: (key: string, by: AccountId) => Promise<RetryOutcome | undefined>;
  loadDigestNote: (account: AccountId) => Promise<string>;
  fetchSlackTarget: (message: SlackMessage) => Promise<SlackTargetView>;
  listLaterRequests: (search: LaterSearch) => Promise<readonly LaterRequests[]>;
  engine: EngineHistory;
  names: ViewerNames;
  words: ReasonTexts;
};

type SearchScope = { subject?: SubjectKey; records?: readonly string[]; notes: readonly string[] };
type RowSearch = HistoryFilter & Pick<NotificationSearch, 'maxPages'>;
type RowTest = (row: Notification) => boolean;

const PAGE_SIZE = 50;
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

const OBSTACLES: Record<ReplayObstacle, string | undefined> = {
  'not-failed': undefined,
  'not-a-message': 'Only messages to people, thread replies, and comments can be resent.',
  digest: 'Digests aren’t resent. The next one lists everything that is still waiting.',
  arrived: 'The message arrived, so Baton won’t resend it.',
  'may-have-arrived': 'The message may have arrived, so Baton won’t resend it.',
  outdated: 'The message is no longer needed.',
};

/**
 * Creates the calls of the notification history. They show only what the calling admin may see in Jira and Confluence.
 */
export function createHistoryCalls(deps: Deps) {
  const { search, replay, engine, names, words } = deps;

  /** Returns undefined if the filter names a subject that the viewer can't open. */
  async function resolveScope(filter: HistoryFilter): Promise<SearchScope | undefined> {
    const subject = filter.subject === undefined ? undefined : await names.find(filter.subject);
    if (filter.subject !== undefined && subject === undefined) return undefined;
    const { records, notes = [] } = (subject && (await engine.loadTrail(subject, filter.person))) ?? {};
    return { subject, records, notes: (await loadDigestNotes(filter)) ?? notes };
  }

  function find(filter: RowSearch, { records }: SearchScope, only?: RowTest): Promise<SearchResult> {
    const matches = toRowFilter(filter, engine.productOf);
    const narrow: RowTest = (row) => matches(row) && only?.(row) !== false;
    return search({
      ...filter,
      statuses: statusesOf(filter),
      records,
      narrow,
      isOldestFirst: filter.order === 'oldest',
    });
  }

  async function searchPage<Row>(
    filter: HistoryFilter,
    toRows: (found: readonly Notification[], filter: HistoryFilter) => Promise<readonly Row[]>,
    only?: RowTest,
  ): Promise<Answer<NotificationPage<Row>>> {
    const scope = await resolveScope(filter);
    if (scope === undefined) return refused(NO_SUBJECT, 'subject');
    const found = await find(filter, scope, only);
    return answered({ ...found, rows: await toRows(found.rows, filter), notes: scope.notes });
  }

  /** No index has both person and status. One page of each is enough unless both lists are long. */
  async function findFailed(filter: HistoryFilter, scope: SearchScope): Promise<SearchResult> {
    const failed = toReplayFilter(filter);
    if (filter.person === undefined || scope.records !== undefined) return find(failed, scope);
    const [byPerson, byStatus] = await Promise.all([
      find({ ...failed, maxPages: 1 }, scope),
      find({ ...failed, maxPages: 1, person: undefined }, scope, ({ recipient }) => recipient === filter.person),
    ]);
    return byPerson.cursor === undefined ? byPerson : byStatus;
  }

  async function canResendAny(filter: HistoryFilter, scope: SearchScope): Promise<boolean> {
    const { rows, cursor } = await findFailed(filter, scope);
    if (cursor !== undefined) return true;
    return (await replay.check(rows.map((row) => row.key))).some(({ obstacle }) => obstacle === undefined);
  }

  async function loadDigestNotes({ type, person }: HistoryFilter): Promise<readonly string[] | undefined> {
    return type === 'digest' && person !== undefined && !isExternal(person)
      ? [await deps.loadDigestNote(person)]
      : undefined;
  }

  async function buildVisibleRows(
    rows: readonly Notification[],
    { withoutTitles }: HistoryFilter = {},
  ): Promise<readonly NotificationRow[]> {
    const described = await engine.describe(rows);
    // A service's own message can quote the subject, so Baton checks those rows itself.
    const checked = rows.filter((row) => !withoutTitles || (row.explanation ?? row.slackExplanation) !== undefined);
    const visible = await names.fetchVisible(checked.flatMap((row) => described.get(row.key)?.on ?? []));
    return rows.map((row) => {
      const about = described.get(row.key);
      const view = {
        ...toNotificationView(row, words, about),
        kind: row.topic === NOT_ASKED ? 'request' : row.kind,
        correlation: row.cause?.correlation,
        attempts: row.attempts || (row.sent?.attempts ?? 0),
      };
      if (about?.on === undefined) return view;
      const name = visible.get(subjectRef(about.on));
      if (name === undefined) return { ...view, ...untitled(about.on, checked.includes(row)) };
      return {
        ...view,
        reason: withExplanation(row, view.reason),
        subject: `${name.key} ${name.title}`.trim(),
        subjectFilter: name.key || name.id,
      };
    });
  }

  async function buildReplayPreview(found: readonly Notification[]): Promise<readonly ReplayableRow[]> {
    const checked = await replay.check(found.map((row) => row.key));
    const failed = checked.filter(({ obstacle }) => obstacle !== 'not-failed');
    const obstacles = new Map(failed.map(({ row, obstacle }) => [row.key, obstacle && OBSTACLES[obstacle]]));
    return (await buildVisibleRows(failed.map(({ row }) => row))).map((view) => ({
      ...view,
      obstacle: obstacles.get(view.key),
    }));
  }

  async function buildSlackPreview(
    found: readonly Notification[],
    { withUnconfirmed, withoutTitles }: HistoryFilter,
  ): Promise<readonly ReplayableRow[]> {
    const checked = await replay.check(found.map((row) => row.key));
    const offered = checked.filter((each) => canSendToSlack(each, withUnconfirmed));
    const views = await buildVisibleRows(
      offered.map(({ row }) => row),
      { withoutTitles },
    );
    return views.map((view, index) => ({ ...view, isUnconfirmed: offered[index]?.missingPost === 'unconfirmed' }));
  }

  async function buildTranscriptView(
    { text, isCut, listed }: Transcript,
    view: NotificationRow,
  ): Promise<TranscriptView> {
    const mayRead = listed === undefined ? view.subjectFilter !== undefined : await names.canSeeAll(listed);
    return { text: mayRead ? text : undefined, isCut };
  }

  async function buildDetail(
    { row, obstacle, missingPost }: ReplayCheck,
    view: NotificationRow,
  ): Promise<Omit<NotificationDetail, 'canSendToSlack'>> {
    const { sent, shadow, progress, updatedAt, replayed, slack } = row;
    const advice = adviceFor(row, missingPost);
    return {
      ...view,
      ...pastReasonOf(row, missingPost),
      ...(canRetry(row, view) ? { canRetry: true } : { obstacle: obstacle && OBSTACLES[obstacle] }),
      canResend: obstacle === undefined,
      canDismiss: canDismiss(row),
      advice,
      needsLink: advice === LINK_ADVICE,
      firstReason:
        progress.status === 'dead' && progress.fallback ? words.reason(asDirect(progress.fallback)) : undefined,
      slack: slack && (await deps.fetchSlackTarget(slack)),
      sent: sent && { at: sent.at, ...(await buildTranscriptView(sent, view)) },
      shadow: shadow && (await buildTranscriptView(shadow, view)),
      retryAt: view.status === 'pending' && row.retryAt > 0 ? row.retryAt : undefined,
      updatedAt,
      replayed,
    };
  }

  async function loadDetail(key: string): Promise<NotificationDetail | undefined> {
    const [checked] = await replay.check([key]);
    const [view] = checked === undefined ? [] : await buildVisibleRows([checked.row]);
    if (checked === undefined || view === undefined) return undefined;
    return {
      ...(await buildDetail(checked, view)),
      canSendToSlack: canSendToSlack(checked),
      isUnconfirmed:
        checked.missingPost === 'unconfirmed' || (checked.obstacle === 'may-have-arrived' && !checked.row.isDismissed),
    };
  }

  return {
    /** Lists notifications in this call's original, simpler format. */
    'notifications/list': call({
      access: 'admin',
      input: listInput,
      async run({
        status,
        cursor,
        withoutTitles,
      }): Promise<Answer<{ rows: readonly ListedNotification[]; cursor?: string }>> {
        const page = await deps.notifications.list({ limit: PAGE_SIZE, status, cursor });
        const about = await withoutHiddenTitles(engine.describe, withoutTitles ? NO_NAMES : names)(page.rows);
        return answered({
          rows: page.rows.map((row) => ({
            ...toNotificationView(row, words, about.get(row.key)),
            kind: row.kind === 'request' ? ('approval-request' as const) : row.kind,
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
        const found = await find(filter, scope);
        const page = { ...found, rows: await buildVisibleRows(found.rows.map(withoutQuotes), filter), notes };
        if (filter.cursor !== undefined) return answered(page);
        const first = (subject ?? filter.person) === undefined ? undefined : firstUnsent(page.rows);
        const [canResend, later, unsent] = await Promise.all([
          canResendAny(filter, scope),
          deps.listLaterRequests({ subject, person: filter.person }),
          first && loadDetail(first.key),
        ]);
        return answered({
          ...page,
          canResend,
          later: await buildLaterView(later, names, subject !== undefined),
          unsent,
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
        return refusal === undefined ? answered({ queued: choice === 'send' ? 1 : 0 }) : refused(refusal);
      },
    }),

    /** Runs a failed action, or writes a label or a value for searches, again. Repeating the call queues nothing more. */
    'notifications/retry-action': call({
      access: 'admin',
      input: getInput,
      async run({ key }, { accountId }): Promise<Answer<{ queued: number }>> {
        const tried = await deps.retryAction(key, accountId);
        if (tried === undefined) return refused('Only a failed action can be tried again.');
        return tried.ok ? answered({ queued: tried.value === 'queued' ? 1 : 0 }) : refused(tried.error.text);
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

function toReplayFilter(filter: HistoryFilter): HistoryFilter {
  const isWithheld = (filter.result ?? filter.status) === 'suppressed' && filter.type === 'webhook';
  return { ...filter, result: undefined, status: isWithheld ? 'suppressed' : 'dead' };
}

/** The list shows no reasons, and quoting a service takes an access check. */
const withoutQuotes = ({ explanation, slackExplanation, ...row }: Notification): Notification => row;

const firstUnsent = (rows: readonly NotificationRow[]): NotificationRow | undefined =>
  rows.find(({ kind, status }) => kind !== 'digest' && !['sent', 'updated', 'sending'].includes(status));

const untitled = ({ kind, id }: SubjectKey, isChecked: boolean): Pick<NotificationRow, 'subject' | 'lookUp'> => ({
  subject: HIDDEN_SUBJECT[kind],
  lookUp: isChecked ? undefined : { kind, id },
});

const canRetry = ({ kind, progress }: Notification, { subjectFilter }: NotificationRow): boolean =>
  subjectFilter !== undefined &&
  (kind === 'effect' || kind === 'state-property') &&
  progress.status === 'dead' &&
  progress.reason !== 'outcome-taken-back';

export type HistoryCalls = ReturnType<typeof createHistoryCalls>;

/**
 * Hides the titles of pages that the viewer can't open. Work items need no check, because this list shows only their
 * keys.
 */
const withoutHiddenTitles =
  (describe: EngineHistory['describe'], names: Pick<ViewerNames, 'fetchVisible'>): EngineHistory['describe'] =>
  async (rows) => {
    const described = [...(await describe(rows))];
    const visible = await names.fetchVisible(described.flatMap(([, { on }]) => (on?.kind === 'page' ? [on] : [])));
    return new Map(
      described.map(([row, about]) => {
        const isHidden = about.on?.kind === 'page' && !visible.has(subjectRef(about.on));
        return [row, isHidden ? { ...about, subject: HIDDEN_SUBJECT.page } : about];
      }),
    );
  };
