import type { HistoryEntryView, HistoryView } from '../../../../src/app/contract';
import type { CsvRows } from '../../../../src/base/shared/text/csv';
import type { PeopleNames } from '../people/people';
import { approvalHistoryTexts as texts } from '../texts/approval-history';
import { textOf } from './history-text';

/** Converts the history to rows of CSV, with times in ISO 8601. */
export function toCsvRows(
  entries: readonly HistoryEntryView[],
  people: Pick<PeopleNames, 'nameOf'>,
  { messages = [], areMessagesCut }: Pick<HistoryView, 'messages' | 'areMessagesCut'> = {},
): CsvRows {
  const all: readonly Omit<HistoryEntryView, 'sequence'>[] = [...entries, ...messages];
  const rows = all
    .toSorted((one, other) => one.at - other.at)
    .map((entry) => [
      new Date(entry.at).toISOString(),
      textOf(entry, people),
      entry.remark ?? '',
      entry.correlation ?? '',
      entry.approved?.map((text) => textOf({ text }, people)).join('\n') ?? '',
    ]);
  if (areMessagesCut) rows.push(['', texts.messagesCut, '', '', '']);
  return [texts.columns, ...rows];
}
