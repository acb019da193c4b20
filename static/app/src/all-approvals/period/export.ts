import type { ApprovalRow, HiddenApprovalRow } from '../../../../../src/app/contract';
import { closedLabelOf } from '../../../../../src/base/shared/text/closed-states';
import { csvTime } from '../../../../../src/base/shared/text/csv';
import { type Exported, type ExportProgress, joinWarnings, saveCsv } from '../../lists/export';
import { allApprovalsTexts } from '../../texts/all-approvals';
import { formatDate } from '../../ui/dates';
import { toDay } from '../../ui/days';
import type { ListScope } from '../address';
import { createRowSource } from '../list/export';

const { period: texts, csv } = allApprovalsTexts;

/** Both ends are inclusive. */
export type Period = { from: number; to: number };

type PeriodRow = ApprovalRow | HiddenApprovalRow;

const isVisible = (row: PeriodRow): row is ApprovalRow => 'subject' in row;

/** The time by which a period selects an approval. */
const timeOf = (row: PeriodRow): number => (isVisible(row) ? row.closed?.at : row.closedAt) ?? row.startedAt;

/** Downloads every approval of a period, open or closed, oldest first. */
export function exportPeriod(
  period: Period,
  { space, definition }: ListScope,
  progress: ExportProgress,
): Promise<Exported> {
  // A filter by space would reveal where a hidden work item or page is.
  const withHidden = space === undefined;
  const source = createRowSource({ ...period, state: 'all', space, definitionId: definition, withHidden });
  /** The app checks on every call whether the viewer is an admin, so only some pages may have the hidden rows. */
  const pageKinds = new Set<'with-hidden' | 'without-hidden'>();

  return saveCsv<PeriodRow>(
    {
      fileName: [csv.fileName, toDay(new Date(period.from)), 'to', toDay(new Date(period.to))].join('-'),
      async read(cursor) {
        const page = await source.read(cursor);
        if (!page.ok) return page;
        const { rows, hidden } = page.value;
        pageKinds.add(hidden === undefined ? 'without-hidden' : 'with-hidden');
        const warning = joinWarnings([page.value.warning, pageKinds.size > 1 ? texts.rightsChanged : undefined]);
        return { ok: true, value: { ...page.value, rows: [...rows, ...(hidden ?? [])], warning } };
      },
      async toLines(rows) {
        const visible = rows.filter(isVisible);
        const [header = [], ...lines] = await source.toLines(visible);
        const linesById = new Map(visible.map(({ approvalId }, index) => [approvalId, lines[index] ?? []]));
        const sorted = [...rows].sort((one, other) => timeOf(one) - timeOf(other));
        return [
          header,
          ...sorted.map((row) => (isVisible(row) ? (linesById.get(row.approvalId) ?? []) : hiddenCellsOf(row))),
        ];
      },
      uncapped: {
        describe(rows) {
          const hiddenCount = rows.filter((row) => !isVisible(row)).length;
          const coverage = pageKinds.has('with-hidden') ? texts.hiddenRows(hiddenCount) : texts.onlyVisible;
          return [texts.saved(rows.length), coverage, texts.deleted].filter(Boolean).join(' ');
        },
        // The last row may have closed since it was listed, so only its start is sure to precede the missing rows.
        describeRest: (rows) => texts.rest(formatDate(rows.at(-1)?.startedAt ?? period.from)),
      },
    },
    progress,
  );
}

function hiddenCellsOf(row: HiddenApprovalRow): readonly string[] {
  const { approvalId, definition, outcome, startedAt, closedAt } = row;
  const cells: Partial<Record<(typeof csv.columns)[number], string>> = {
    Definition: definition.name,
    State: outcome === undefined ? texts.open : closedLabelOf(outcome),
    Details: texts.hiddenDetails,
    'Started at (UTC)': csvTime(startedAt),
    'Closed at (UTC)': csvTime(closedAt),
    'Approval ID': approvalId,
    'Definition version': String(row.definitionVersion ?? ''),
  };
  return csv.columns.map((column) => cells[column] ?? '');
}
