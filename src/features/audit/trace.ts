import * as z from 'zod/mini';
import type { Clock } from '../../base/ports';
import type { Audit, AuditPage, AuditQuery } from '../../base/runtime/audit';
import { type Answer, answered, refused } from '../../base/shared/answer';
import { NO_SUBJECT, type ViewerNames } from '../../site/subjects/access/viewer-names';
import type { NotificationFilter, NotificationPage } from '../history/contract';
import { loadReplays } from '../history/replay-log';
import { loadComparablePage } from './changes';
import type { TracePage } from './contract';
import type { BatchDeps } from './export/batch';
import { readMessages } from './messages/read';
import { type AuditReader, inTimeOrder, refsOf, toAuditSubject } from './reader';

type Deps = Pick<BatchDeps, 'store' | 'notifications' | 'listMessageRecords'> & {
  audit: Pick<Audit, 'loadPage'>;
  clock: Clock;
  names: Pick<ViewerNames, 'find'>;
  reader: AuditReader;
  messages(filter: NotificationFilter & { cursor?: string }): Promise<Answer<NotificationPage>>;
};

/** Capped because up to half of the entries can list 200 candidates each, and a response is limited to 5 MB. */
const MAX_SUBJECT_ENTRIES = 400;
const PAGE_SIZE = 50;
const START_OF_ALL_LISTS = 'did&got&sent';
const CORRELATION = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;

const text = (maxChars: number): z.ZodMiniOptional<z.ZodMiniString<string>> =>
  z.optional(z.string().check(z.trim(), z.minLength(1), z.maxLength(maxChars)));
export const traceInput = z.object({ text: text(1_000), person: text(320), cursor: text(24_000) });

/** The events, messages, and writes of one subject, person, or correlation id. */
export function trace(deps: Deps, input: z.output<typeof traceInput>): Promise<Answer<TracePage>> {
  const { text: query = '', person, cursor } = input;
  if (person !== undefined) return tracePerson(deps, person, cursor);
  return CORRELATION.test(query) ? traceCorrelation(deps, query.toLowerCase(), cursor) : traceSubject(deps, query);
}

async function traceSubject(deps: Deps, query: string): Promise<Answer<TracePage>> {
  const { names, reader, messages, clock, store } = deps;
  const subject = await names.find(query);
  if (subject === undefined) return refused(NO_SUBJECT);
  const [records, sent] = await Promise.all([
    reader.loadAuditedRecords(subject),
    messages({ subject: query, technical: true }),
  ]);
  if (!sent.ok) return sent;
  const refs = refsOf(records);
  const entries = await reader.read(refs.slice(-MAX_SUBJECT_ENTRIES));
  // Retention leaves an audit entry for each message that it deletes from History.
  const newestRecordsFirst = (await deps.listMessageRecords(subject)).toReversed();
  const deletedMessages = await readMessages(deps, newestRecordsFirst, { entities: ['audit'] });
  const hasMoreMessages = sent.value.cursor !== undefined || deletedMessages.next !== undefined;
  const at = clock.now();
  const replays = await loadReplays(store, subject);
  return answered({
    at,
    subject: toAuditSubject(subject),
    lines: await reader.describeEntries([...entries, ...deletedMessages.entries, ...replays].sort(inTimeOrder)),
    messages: sent.value.rows,
    holdings: records.flatMap(
      ({ id, holdingsFrom }) => holdingsFrom?.(entries.filter(({ record }) => record === id)) ?? [],
    ),
    isCut: refs.length > MAX_SUBJECT_ENTRIES || hasMoreMessages,
  });
}

/**
 * If the ID concerns a single subject, returns that subject's whole trace, because one message can result from several
 * correlation IDs.
 */
async function traceCorrelation(deps: Deps, id: string, cursor: string | undefined): Promise<Answer<TracePage>> {
  const page = await loadNewestEntries(deps, 'by-correlation', id, cursor);
  const lines = await deps.reader.describeEntries(page.entries);
  const [firstSubject, ...otherSubjects] = new Set(lines.map(({ subject }) => subject?.query));
  const isOnlyPage = cursor === undefined && page.cursor === undefined;
  if (firstSubject !== undefined && otherSubjects.length === 0 && isOnlyPage) {
    const subjectTrace = await traceSubject(deps, firstSubject);
    if (subjectTrace.ok && subjectTrace.value.lines.some(({ correlation }) => correlation === id)) return subjectTrace;
  }
  return answered({ at: deps.clock.now(), lines, messages: [], cursor: page.cursor });
}

/**
 * Traces three lists: a person's actions (`did`), the events that affected them (`got`), and their messages (`sent`).
 * The cursor is a query string with the cursor of each list that has more pages, such as `did=abc&sent=xyz`.
 */
async function tracePerson(deps: Deps, person: string, cursor: string | undefined): Promise<Answer<TracePage>> {
  const cursors = new URLSearchParams(cursor ?? START_OF_ALL_LISTS);
  const loadIfUnfinished = <Page>(
    list: string,
    load: (listCursor?: string) => Promise<Page>,
  ): Promise<Page> | undefined => (cursors.has(list) ? load(cursors.get(list) || undefined) : undefined);
  const [actions, events, answer] = await Promise.all([
    loadIfUnfinished('did', (listCursor) => loadNewestEntries(deps, 'by-actor', person, listCursor)),
    loadIfUnfinished('got', (listCursor) => loadNewestEntries(deps, 'by-person', person, listCursor)),
    loadIfUnfinished('sent', (listCursor) => deps.messages({ person, cursor: listCursor })),
  ]);
  if (answer?.ok === false) return answer;
  const sent = answer?.value;
  const at = deps.clock.now();
  const unfinished = [
    { list: 'did', listCursor: actions?.cursor, reached: actions?.entries.at(-1)?.at },
    { list: 'got', listCursor: events?.cursor, reached: events?.entries.at(-1)?.at },
    { list: 'sent', listCursor: sent?.cursor, reached: sent?.rows.at(-1)?.createdAt },
  ].filter(({ listCursor }) => listCursor !== undefined);
  const nextCursors = unfinished.map(({ list, listCursor = '' }): [string, string] => [list, listCursor]);
  const lines = await deps.reader.describeEntries([actions, events].flatMap((page) => page?.entries ?? []));
  return answered({
    at,
    // An entry can be both by the person and about them.
    lines: [...new Map(lines.map((line) => [line.id, line])).values()],
    messages: sent?.rows ?? [],
    cursor: String(new URLSearchParams(nextCursors)) || undefined,
    // The lists are read newest first, so the one that has gone back the least decides.
    completeFrom: Math.max(0, ...unfinished.map(({ reached = at }) => reached)),
  });
}

const loadNewestEntries = (
  { audit }: Deps,
  index: AuditQuery['index'],
  value: string,
  cursor?: string,
): Promise<AuditPage> =>
  loadComparablePage(
    (from) => audit.loadPage({ index, partition: [value], descending: true, limit: PAGE_SIZE, cursor: from }),
    cursor,
  );
