import { CsvError, parse } from 'csv-parse/browser/esm/sync';
import { normalizeText, textKey } from '../../../../../../../src/base/shared/names';
import { err, ok, type Result } from '../../../../../../../src/base/shared/result';
import { tableTexts } from '../../../../texts/approver-table';

/** Reads two columns that were copied from a spreadsheet, or from a file that it saved. It looks nobody up. */

const texts = tableTexts.paste.refusals;

/** `field` is the name of the table's field. `listed` are its values, if Jira lists them. */
export type PastedField = { field: string; listed?: readonly string[] };

/** `number` counts the pasted rows as a spreadsheet does. `approvers` keeps its line breaks. */
export type PastedRow = { number: number; value: string; approvers: string };

/** `headingRows` counts the row with the columns' titles and those above it. */
type PastedText = { rows: readonly PastedRow[]; headingRows: number };

type Cells = readonly string[];
type Line = { number: number; cells: Cells };
type Columns = { value: number; approvers: number };

const APPROVER_TITLE =
  /^(\S+ )?(approvers?|approver\(s\)|owners?|managers?|heads?|leads?|people|person|names?|groups?|e-?mails?)( address(es)?)?$/;
const VALUE_TITLE = /^values?$/;
/** The line that tells Excel the separator of a file. */
const SEPARATOR_LINE = /^sep=.$/im;

export function readPastedText(text: string, vocabulary: PastedField): Result<PastedText, string> {
  const words = wordsOf(vocabulary);
  const split = splitIntoCells(text.replace(/\r\n?/g, '\n').replace(SEPARATOR_LINE, ''), words);
  if (!split.ok) return split;
  const { separator, lines: all } = split.value;

  const heading = findHeading(all, words);
  const body = all.filter(({ number }) => number > (heading?.number ?? 0));
  if (body.length === 0) return err(texts.empty);
  const used = usedColumns(body);
  const columns = findColumns(body, heading, used, words);

  const extra = used.filter((column) => column !== columns.value && column !== columns.approvers);
  const hasExtra = ({ cells }: Line): boolean => extra.some((column) => isFilled(cells[column]));
  // In typed text, "Sales, Ada Lee, Ben Castle" has one value and two approvers. In a spreadsheet, it has a third column.
  const isThirdColumn = separator === '\t' || columns.value !== used[0] || hasExtra(heading ?? NO_LINE);
  const wide = body.find(hasExtra);
  if (wide && (isThirdColumn || (body.length > 1 && body.every(hasExtra)))) return err(texts.columns(wide.number));

  const rows = body.map(({ number, cells }) => ({
    number,
    value: (cells[columns.value] ?? '').trim(),
    approvers: cells.filter((cell, column) => column !== columns.value && isFilled(cell)).join(separator),
  }));
  return ok({ rows, headingRows: heading?.number ?? 0 });
}

const NO_LINE: Line = { number: 0, cells: [] };

const isFilled = (cell = ''): boolean => normalizeText(cell) !== '';

export const isOtherwise = (cell: string): boolean =>
  /^((anything|everything) else|all others?|otherwise)$/.test(textKey(cell));

type Words = { isValue: (cell: string) => boolean; isValueTitle: (cell: string) => boolean };

function wordsOf({ field, listed = [] }: PastedField): Words {
  const values = new Set(listed.map(textKey));
  // Fields that share a name have a detail in parentheses.
  const title = textKey(field.replace(/ \(.*\)$/, ''));
  return {
    isValue: (cell) => values.has(textKey(cell)) || isOtherwise(cell),
    isValueTitle: (cell) => [title, `${title}s`].includes(textKey(cell)) || VALUE_TITLE.test(textKey(cell)),
  };
}

type Split = { separator: string; lines: readonly Line[] };

/** A spreadsheet copies with tabs. Otherwise, the separator is the one that sets more values apart. */
function splitIntoCells(text: string, { isValue, isValueTitle }: Words): Result<Split, string> {
  const inOrder = text.indexOf(';') < text.indexOf(',') ? [';', ','] : [',', ';'];
  const tries = [...(text.includes('\t') ? ['\t'] : []), ...inOrder].map((separator) => splitAt(separator, text));
  const pairsIn = ({ lines }: Split): readonly Line[] => lines.filter(({ cells }) => cells.filter(isFilled).length > 1);
  const [first] = tries;
  const isMostlyPairs = (split: Split): boolean => pairsIn(split).length * 2 > split.lines.length;
  if (text.includes('\t') && first && (!first.ok || isMostlyPairs(first.value))) return first;

  const valuesIn = (split: Split): number =>
    pairsIn(split).filter(({ cells }) => cells.some((cell) => isValue(cell) || isValueTitle(cell))).length;
  const [best] = tries
    .flatMap((each) => (each.ok ? [each.value] : []))
    .sort((one, other) => valuesIn(other) - valuesIn(one) || pairsIn(other).length - pairsIn(one).length);
  const unreadable = tries.find((each) => !each.ok);
  if (best === undefined || (unreadable && pairsIn(best).length === 0)) return unreadable ?? err(texts.empty);
  return ok(best);
}

function splitAt(separator: string, text: string): Result<Split, string> {
  try {
    const records: Cells[] = parse(text, {
      bom: true,
      delimiter: separator,
      record_delimiter: '\n',
      ltrim: true,
      // A spreadsheet may copy a cell such as `"Lee, Ada" <ada@example.com>` as it is.
      relax_quotes: true,
      relax_column_count: true,
    });
    const lines = records.map((cells, index) => ({ number: index + 1, cells }));
    return ok({ separator, lines: lines.filter(({ cells }) => cells.some(isFilled)) });
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    return err(texts.unreadable(Number(error.records) + 1));
  }
}

/** The row with the columns' titles is the first that has two cells. A row with one of the field's values never is. */
function findHeading(lines: readonly Line[], { isValue, isValueTitle }: Words): Line | undefined {
  const isTitle = (cell: string): boolean => isValueTitle(cell) || APPROVER_TITLE.test(textKey(cell));
  const [first, second] = lines.filter(({ cells }) => cells.some(isValue) || cells.filter(isFilled).length > 1);
  if (first === undefined || first.cells.some(isValue)) return undefined;
  // A title above the heading can have a separator in it.
  if (second?.cells.some(isValueTitle) && !second.cells.some(isValue)) return second;
  // "Sales" and "managers" can be a value that Jira doesn't list, and a group.
  const isSure = first.cells.some((cell) => isValueTitle(cell) || /^approver/.test(textKey(cell)));
  const hasValuesBelow = lines.some(({ cells }) => cells.some((cell) => isValue(cell) && !isOtherwise(cell)));
  return isSure || (hasValuesBelow && first.cells.some(isTitle)) ? first : undefined;
}

const usedColumns = (lines: readonly Line[]): readonly number[] =>
  [...new Set(lines.flatMap(({ cells }) => cells.flatMap((cell, column) => (isFilled(cell) ? [column] : []))))].sort(
    (one, other) => one - other,
  );

/** The values are on the left, unless the titles, Jira's list, or email addresses say otherwise. */
function findColumns(body: readonly Line[], heading: Line | undefined, used: readonly number[], words: Words): Columns {
  const [left = 0, right = left + 1] = used;
  const lead = (lines: readonly Line[], test: (cell: string) => boolean): number =>
    lines.filter(({ cells }) => test(cells[right] ?? '')).length -
    lines.filter(({ cells }) => test(cells[left] ?? '')).length;
  const evidenceForRight =
    lead(heading ? [heading] : [], words.isValueTitle) ||
    lead(body, words.isValue) ||
    -lead(body, (cell) => cell.includes('@')) ||
    -lead(heading ? [heading] : [], (cell) => APPROVER_TITLE.test(textKey(cell)));
  return evidenceForRight > 0 ? { value: right, approvers: left } : { value: left, approvers: right };
}
