import type { Answer, ApprovalList, ApprovalRow } from '../../../../../src/app/contract';
import { ask, type Input, load, loadContext } from '../../api';
import { type Exported, type ExportProgress, saveCsv } from '../../lists/export';
import { loadPeople } from '../../people/people';
import { allApprovalsTexts as texts } from '../../texts/all-approvals';
import { type ListChoices, toListInput } from '../address';
import { cellsOf } from './csv-cells';
import { peopleIn } from './row-text';

/** Downloads the rows that match the filters. */
export function exportRows(choices: ListChoices, progress: ExportProgress): Promise<Exported> {
  const { read, toLines } = createRowSource(toListInput(choices));
  return saveCsv<ApprovalRow>(
    { fileName: `${texts.csv.fileName}-${choices.state ?? 'open'}`, read, toLines },
    progress,
  );
}

type RowSource = {
  read: (cursor: string | undefined) => Promise<Answer<ApprovalList & { warning?: string }>>;
  /** The header, and a line for each row. */
  toLines: (rows: readonly ApprovalRow[]) => Promise<readonly (readonly string[])[]>;
};

/** Reads the pages of one export, and keeps the people's names that come with them. */
export function createRowSource(filters: Input<'all/approvals'>): RowSource {
  const names: Record<string, string> = {};
  return {
    async read(cursor) {
      const input = { ...filters, cursor, isExport: true };
      const page = await load(['all/export', input], () => ask('all/approvals', input));
      if (!page.ok) return page;
      const { unchecked, hidden } = page.value;
      Object.assign(names, page.value.names);
      const describeUnchecked = hidden === undefined ? texts.unchecked : texts.period.unchecked;
      const warning = unchecked.length > 0 ? describeUnchecked(unchecked) : undefined;
      return { ok: true, value: { ...page.value, warning } };
    },
    async toLines(rows) {
      const { siteUrl } = await loadContext();
      const others = await loadPeople(rows.flatMap(peopleIn).filter((id) => !names[id])).catch(() => undefined);
      // An account ID is better than losing a long export.
      const people = { nameOf: (id: string) => names[id] || (others?.nameOf(id) ?? id) };
      return [texts.csv.columns, ...rows.map((row) => cellsOf(row, people, siteUrl))];
    },
  };
}
