import { MAX_TABLE_ROWS } from '../../../../../../src/approvals/schema/definition-contract';
import { textKey } from '../../../../../../src/base/shared/names';
import { isWithin, type PartFaults } from '../../../form/part';
import { tableTexts } from '../../../texts/approver-table';
import { type ApproverTableForm, NOBODY, type RowForm } from '../form';

/** Those of Jira's values that no row names. */
export function valuesWithoutRow({ rows }: ApproverTableForm, listed: readonly string[]): readonly string[] {
  const named = new Set(rows.flatMap(({ values }) => values.map(textKey)));
  return listed.filter((value) => !named.has(textKey(value)));
}

/** Adds a row for each value, as far as the table has room. */
export function withRowsFor(table: ApproverTableForm, values: readonly string[]): ApproverTableForm {
  const room = Math.max(MAX_TABLE_ROWS - table.rows.length, 0);
  const added = values.slice(0, room).map((value): RowForm => ({ values: [value], asks: NOBODY }));
  return { ...table, rows: [...table.rows, ...added] };
}

/** The rows go, because their values belong to the old field. */
export const withTableFact = (table: ApproverTableForm, fact: string): ApproverTableForm =>
  fact === table.fact ? table : { ...table, fact, rows: [] };

/** Replaces the faults of a table's rows by their count, since each row shows its own. */
export function withRowFaultsCounted(faults: PartFaults, tablePath: string): PartFaults {
  const rowOf = (field: string): string | undefined =>
    isWithin(field, tablePath) ? /^\.(rows\[\d+\]|otherwise)/.exec(field.slice(tablePath.length))?.[1] : undefined;
  const wrongRows = new Set(faults.flatMap(({ field }) => rowOf(field) ?? []));
  if (wrongRows.size === 0) return faults;
  const others = faults.filter(({ field }) => rowOf(field) === undefined);
  return [...others, { field: tablePath, problem: tableTexts.wrongRows(wrongRows.size) }];
}
