import type { Answer, NotificationFilter, NotificationRow } from '../../../../../src/app/contract';
import { csvTime } from '../../../../../src/base/shared/text/csv';
import { load } from '../../api';
import { loadPeople } from '../../people/people';
import { historyTexts } from '../../texts/history';
import { saveRows } from '../../ui/save-file';
import { csvResultOf, recipientLabel, subjectOf, surfaceLabel, typeOf } from './labels';
import { searchWithTitles } from './titles';

const texts = historyTexts.csv;

const MAX_REQUESTS = 50;
/** A request can read 1,000 rows, so a long export slows down to leave the store's reads to people's clicks. */
const PACE = { requestsAtOnce: 5, pauseMs: 6_000 };

/**
 * Downloads all rows that match a filter, including those that the page hasn't loaded. Returns an error if the file had
 * to be truncated.
 */
export async function saveCsv(filter: NotificationFilter): Promise<Answer<undefined>> {
  const rows: NotificationRow[] = [];
  let cursor: string | undefined;
  for (let requests = 0; requests === 0 || (cursor !== undefined && requests < MAX_REQUESTS); requests += 1) {
    if (requests >= PACE.requestsAtOnce) await new Promise((resolve) => setTimeout(resolve, PACE.pauseMs));
    const query = { ...filter, cursor };
    const page = await load(['notifications/export', query], () => searchWithTitles('notifications/search', query));
    if (!page.ok) return page;
    rows.push(...page.value.rows);
    cursor = page.value.cursor;
  }
  const { nameOf } = await loadPeople(rows.map(({ recipient }) => recipient));
  const lines = rows.map((row) => [
    csvTime(row.createdAt),
    subjectOf(row),
    typeOf(row),
    recipientLabel(row, nameOf),
    surfaceLabel(row),
    csvResultOf(row),
    row.reason ?? '',
    String(row.attempts),
    row.key,
  ]);
  const fileName = `notifications${cursor === undefined ? '' : '-partial'}.csv`;
  saveRows(fileName, [texts.columns, ...lines], { quoteAll: true });
  if (cursor === undefined) return { ok: true, value: undefined };
  return { ok: false, error: texts.cut(rows.length) };
}
