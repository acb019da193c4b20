import { type Answer, answered, refused } from '../../base/shared/answer';
import { type AccountId, isExternal } from '../../base/shared/brand';
import type { Notification } from '../../messaging/core/model';
import type { EngineHistory } from '../../messaging/delivery/describe';
import type { NotificationSearch, SearchResult } from '../../messaging/delivery/history/search';
import { NO_SUBJECT, type ViewerNames } from '../../site/subjects/access/viewer-names';
import type { SubjectKey } from '../../site/subjects/core/model';
import type { NotificationPage } from './contract';
import { type HistoryFilter, storedStatusesOf, toRowFilter } from './filter';
import type { Replay } from './replay';

export type HistorySearchDeps = {
  search: (search: NotificationSearch) => Promise<SearchResult>;
  loadDigestNote: (account: AccountId) => Promise<string>;
  engine: EngineHistory;
  names: ViewerNames;
  replay: Pick<Replay, 'check'>;
};

/** The filter's subject and its records, and notes for the admin, such as why the filter's person wasn't asked. */
type SearchScope = { subject?: SubjectKey; records?: readonly string[]; notes: readonly string[] };
type RowSearch = HistoryFilter & Pick<NotificationSearch, 'maxPages'>;
type RowTest = (row: Notification) => boolean;

/** Finds the notifications that match a filter of History. */
export function createHistorySearch(deps: HistorySearchDeps) {
  const { search, replay, engine, names } = deps;

  /** Returns undefined if the filter names a subject that the viewer can't open. */
  async function resolveScope(filter: HistoryFilter): Promise<SearchScope | undefined> {
    const subject = filter.subject === undefined ? undefined : await names.find(filter.subject);
    if (filter.subject !== undefined && subject === undefined) return undefined;
    const trail = subject === undefined ? undefined : await engine.loadTrail(subject, filter.person);
    const digestNotes = await loadDigestNotes(filter);
    return { subject, records: trail?.records, notes: digestNotes ?? trail?.notes ?? [] };
  }

  async function findRows(filter: RowSearch, { records }: SearchScope, extraTest?: RowTest): Promise<SearchResult> {
    const matches = toRowFilter(filter, engine.productOf);
    const narrow: RowTest = (row) => matches(row) && extraTest?.(row) !== false;
    const found = await search({
      ...filter,
      ...storedStatusesOf(filter),
      records,
      hasNoRecipient: filter.channel !== undefined,
      narrow,
      isOldestFirst: filter.order === 'oldest',
    });
    return { ...found, rows: await dropOtherProduct(found.rows, filter) };
  }

  /** Applies the product filter to the few rows whose product has to be looked up. */
  async function dropOtherProduct(
    rows: readonly Notification[],
    { product }: HistoryFilter,
  ): Promise<readonly Notification[]> {
    if (product === undefined) return rows;
    const kind = product === 'jira' ? 'work-item' : 'page';
    const details = await engine.describe(rows.filter((row) => engine.productOf(row) === 'unknown'));
    return rows.filter(({ key }) => details.get(key)?.subjectKinds?.includes(kind) ?? true);
  }

  async function searchPage<Row>(
    filter: HistoryFilter,
    toRows: (found: readonly Notification[], filter: HistoryFilter) => Promise<readonly Row[]>,
    extraTest?: RowTest,
  ): Promise<Answer<NotificationPage<Row>>> {
    const scope = await resolveScope(filter);
    if (scope === undefined) return refused(NO_SUBJECT, 'subject');
    const found = await findRows(filter, scope, extraTest);
    return answered({ ...found, rows: await toRows(found.rows, filter), notes: scope.notes });
  }

  /**
   * No index has both person and status, so a search for a person's failures reads one page of each index. It uses the
   * person's page if that is complete, and otherwise the page of failures.
   */
  async function findFailed(filter: HistoryFilter, scope: SearchScope): Promise<SearchResult> {
    const failed = toReplayFilter(filter);
    if (filter.person === undefined || scope.records !== undefined) return findRows(failed, scope);
    const [byPerson, byStatus] = await Promise.all([
      findRows({ ...failed, maxPages: 1 }, scope),
      findRows({ ...failed, maxPages: 1, person: undefined }, scope, ({ recipient }) => recipient === filter.person),
    ]);
    return byPerson.cursor === undefined ? byPerson : byStatus;
  }

  async function canResendAny(filter: HistoryFilter, scope: SearchScope): Promise<boolean> {
    const { rows, cursor } = await findFailed(filter, scope);
    const hasUncheckedRows = cursor !== undefined;
    if (hasUncheckedRows) return true;
    return (await replay.check(rows.map((row) => row.key))).some(({ obstacle }) => obstacle === undefined);
  }

  async function loadDigestNotes({ type, person }: HistoryFilter): Promise<readonly string[] | undefined> {
    if (type !== 'digest' || person === undefined || isExternal(person)) return undefined;
    return [await deps.loadDigestNote(person)];
  }

  return { resolveScope, findRows, searchPage, canResendAny };
}

/**
 * Narrows a filter to what could be resent: failed rows or, if it asks for suppressed webhook events, those. Such an
 * event can be resent if it was withheld because the webhook's owner couldn't open its subject.
 */
export function toReplayFilter(filter: HistoryFilter): HistoryFilter {
  const isWithheld = (filter.result ?? filter.status) === 'suppressed' && filter.type === 'webhook';
  return { ...filter, result: undefined, status: isWithheld ? 'suppressed' : 'dead' };
}
