import { MINUTE_MS } from '../../../../../src/base/shared/durations';
import { csvTime } from '../../../../../src/base/shared/text/csv';
import { queries } from '../../api';
import { type Exported, type ExportProgress, joinWarnings, saveLines } from '../../lists/export';
import { allApprovalsTexts } from '../../texts/all-approvals';
import { listTexts } from '../../texts/lists';
import { stepTimesTexts as texts } from '../../texts/step-times';
import type { TimeChoices } from '../address';
import { cutOf, timesQuery } from './query';
import { rowsOf } from './rows';

/** Whole numbers, because spreadsheets differ in their decimal separator. */
const toMinutes = (ms: number | undefined): string => (ms === undefined ? '' : String(Math.round(ms / MINUTE_MS)));

export async function exportTimes(choices: TimeChoices, { signal }: ExportProgress): Promise<Exported> {
  const answer = await queries.fetchQuery(timesQuery(choices));
  if (signal.aborted) return undefined;
  if (!answer.ok) return answer;
  const { since, backfill, unchecked } = answer.value;
  const lines = rowsOf(answer.value).map((row) => [
    row.definition.name,
    String(row.index + 1),
    row.name,
    toMinutes(row.medianMs),
    toMinutes(row.mostMs),
    String(row.decided),
    String(row.open),
    csvTime(since),
  ]);
  const warning = joinWarnings([
    backfill && listTexts.csv.incomplete,
    unchecked.length > 0 ? allApprovalsTexts.unchecked(unchecked) : undefined,
    cutOf(answer.value, choices),
  ]);
  saveLines(texts.csv.fileName, [texts.csv.columns, ...lines], warning !== undefined);
  return { ok: true, value: { rows: lines.length, warning } };
}
