import type { NamedChoice } from '../../../../../../../src/app/contract';
import { MAX_TABLE_ROWS } from '../../../../../../../src/approvals/schema/definition-contract';
import { isSameName, normalizeText, textKey } from '../../../../../../../src/base/shared/names';
import { err, ok, type Result } from '../../../../../../../src/base/shared/result';
import { withValues } from '../../../../form/condition';
import { tableTexts } from '../../../../texts/approver-table';
import { type ApproverTableForm, NOBODY, type RowApprovers, type RowForm } from '../../form';
import { approversOf, type NamedApprover, namedApprovers } from '../named-approvers';
import { type Matches, namesToLookUp, readApprovers } from './read-approvers';
import { isOtherwise, type PastedField, type PastedRow, readPastedText } from './read-text';

/** Puts pasted rows into a table. Each row either counts as it was written, or is named with its cause. */

const texts = tableTexts.paste;
const { causes } = texts;
const MAX_QUOTED_CHARS = 60;

export type PasteTarget = PastedField & { table: ApproverTableForm; roles: readonly NamedChoice[] };

/** The people and groups that have each name or email address. */
export type FoundNames = ReadonlyMap<string, readonly NamedApprover[]>;

type Pasted = { table: ApproverTableForm; summary: string; problems: readonly string[] };

/** Returns the names to look up, or refuses the text as a whole. */
export function namesInPaste(text: string, target: PasteTarget): Result<readonly string[], string> {
  const read = readPastedText(text, target);
  if (!read.ok) return read;
  const { rows } = read.value;
  const count = rows.filter(({ value }) => !isOtherwise(value)).length;
  if (count > MAX_TABLE_ROWS) return err(texts.refusals.tooMany(count, MAX_TABLE_ROWS));
  return ok([...new Set(rows.flatMap(({ approvers }) => namesToLookUp(approvers)))]);
}

/** A pasted row with its meaning. It has no `asks` if its approvers are unclear. */
type Entry = { row: PastedRow; values: readonly string[]; asks?: RowApprovers; causes: readonly string[] };

export function pasteInto(text: string, target: PasteTarget, found: FoundNames): Result<Pasted, string> {
  const read = readPastedText(text, target);
  if (!read.ok) return read;
  const matches: Matches = (name) => [
    ...(found.get(name) ?? []),
    ...target.roles.filter((role) => isSameName(role.name, name)).map((role) => ({ type: 'role' as const, ...role })),
  ];
  const valuesIn = valueReader(target);
  const entries = withoutContradictions(read.value.rows.map((row) => toEntry(row, valuesIn(row.value), matches)));

  const before = target.table;
  const table = entries.reduce(withEntry, before);
  if (table.rows.length > MAX_TABLE_ROWS) return err(texts.refusals.tooMany(table.rows.length, MAX_TABLE_ROWS));

  const added = table.rows.length - before.rows.length;
  const changedRows = before.rows.filter((row, index) => row !== table.rows[index]).length;
  const changed = changedRows + Number(table.otherwise !== before.otherwise);
  const { headingRows } = read.value;
  return ok({
    table,
    summary: [texts.done(added, changed), ...(headingRows > 0 ? [texts.heading(headingRows)] : [])].join(' '),
    problems: entries.filter((entry) => entry.causes.length > 0).map((entry) => problemOf(entry, table)),
  });
}

type CellValues = { values: readonly string[]; isUnlisted?: boolean };

/** Gives values Jira's spelling. A cell has several only if Jira lists each. */
function valueReader({ listed, table }: PasteTarget): (cell: string) => CellValues {
  const known = [...(listed ?? []), ...table.rows.flatMap(({ values }) => values)].toReversed();
  const spellings = new Map(known.map((value) => [textKey(value), value]));
  const find = (text: string): string | undefined => spellings.get(textKey(text));
  const listedKeys = listed && new Set(listed.map(textKey));
  const isUnlisted = (value: string): boolean => listedKeys?.has(textKey(value)) === false;

  return (cell) => {
    const whole = find(cell);
    if (whole !== undefined) return { values: [whole], isUnlisted: isUnlisted(whole) };
    if (isOtherwise(cell)) return { values: [OTHERWISE] };
    const parts = cell.split(/[,;\n]/).filter((part) => normalizeText(part) !== '');
    const values = parts.flatMap((part) => find(part) ?? []);
    return values.length === parts.length
      ? { values: [...new Set(values)] }
      : { values: [normalizeText(cell)], isUnlisted: listed !== undefined };
  };
}

/** Stands for the last row. No real value is empty. */
const OTHERWISE = '';

function toEntry(row: PastedRow, { values, isUnlisted }: CellValues, matches: Matches): Entry {
  if (values.length === 0) return { row, values, causes: [causes.noValue] };
  const approvers = readApprovers(row.approvers, matches);
  // Jira's list can lack the values of other spaces, so such a row is added, and saving checks it.
  const doubts = isUnlisted ? [causes.unlisted(shortened(row.value))] : [];
  if (approvers.ok) return { row, values, asks: approversOf(approvers.value), causes: doubts };
  return { row, values: isUnlisted ? [] : values, causes: [...doubts, ...approvers.error] };
}

const idsIn = (asks: RowApprovers | undefined): string | undefined =>
  asks &&
  namedApprovers(asks, String)
    .map(({ type, id }) => `${type}:${id}`)
    .sort()
    .join();

/** If two rows give one value different approvers, neither counts. */
function withoutContradictions(entries: readonly Entry[]): readonly Entry[] {
  const compared = entries.map((entry) => ({ entry, keys: entry.values.map(textKey), ids: idsIn(entry.asks) }));
  return compared.map(({ entry, keys, ids }) => {
    const other = compared.find((each) => each.ids !== ids && each.keys.some((key) => keys.includes(key)));
    if (other === undefined || ids === undefined) return entry;
    return { ...entry, asks: undefined, causes: [...entry.causes, causes.repeated(other.entry.row.number)] };
  });
}

const hasValue = (values: readonly string[], value: string): boolean => values.map(textKey).includes(textKey(value));

/** Unclear approvers replace nothing. Their new values get a row without approvers, which can't be saved like that. */
function withEntry(table: ApproverTableForm, { values, asks }: Entry): ApproverTableForm {
  const isSame = (other: RowApprovers): boolean => asks === undefined || idsIn(other) === idsIn(asks);
  if (values.includes(OTHERWISE)) return asks && !isSame(table.otherwise) ? { ...table, otherwise: asks } : table;

  const needRow = values.filter((value) => !table.rows.some((row) => hasValue(row.values, value)));
  const rows = table.rows.map((row): RowForm => {
    const others = row.values.filter((value) => !hasValue(values, value));
    if (asks === undefined || others.length === row.values.length || isSame(row.asks)) return row;
    if (others.length === 0) return { ...row, asks };
    // The row's other values keep their approvers.
    needRow.push(...row.values.filter((value) => !others.includes(value)));
    return withValues(row, others);
  });
  return { ...table, rows: needRow.length === 0 ? rows : [...rows, { values: needRow, asks: asks ?? NOBODY }] };
}

function problemOf(entry: Entry, table: ApproverTableForm): string {
  const { row, values, asks } = entry;
  const kept = values.includes(OTHERWISE)
    ? [table.otherwise]
    : table.rows.filter((each) => values.some((value) => hasValue(each.values, value))).map((each) => each.asks);
  const outcome = [
    ...(values.length === 0 ? [causes.skipped] : []),
    ...(asks === undefined && kept.some(idsIn) ? [causes.unchanged] : []),
  ];
  return texts.problem(row.number, shortened(row.value), [...entry.causes, ...outcome]);
}

function shortened(cell: string): string {
  const text = normalizeText(cell);
  return text.length > MAX_QUOTED_CHARS ? `${text.slice(0, MAX_QUOTED_CHARS)}…` : text;
}
