import { ACCOUNT_ID } from '../../base/shared/brand';
import { normalizeText } from '../../base/shared/names';
import { err, ok, type Result } from '../../base/shared/result';
import type { CsvRows } from '../../base/shared/text/csv';
import { hasLostCharacters, isMisreadUtf16 } from '../../base/shared/text/encoding';
import { type FileRefusal, MAX_LINES, type MappingRow, type RowFault } from './core/mapping';
import type { Link } from './core/model';

type Column = Exclude<keyof MappingRow, 'line' | 'fault'>;

/** Column titles in lower case, letters and digits only. */
const COLUMNS: Readonly<Record<string, Column | undefined>> = {
  accountid: 'accountId',
  atlassianaccountid: 'accountId',
  email: 'email',
  accountemail: 'email',
  jiraemail: 'email',
  atlassianemail: 'email',
  slackuserid: 'slackUserId',
  slackid: 'slackUserId',
  slackuser: 'slackUserId',
  slackemail: 'slackEmail',
  team: 'team',
  teamid: 'team',
  workspace: 'team',
};

const toColumn = (title: string): Column | undefined =>
  COLUMNS[
    normalizeText(title)
      .toLowerCase()
      .replace(/[^\p{L}\p{N}]/gu, '')
  ];

/** The separators that Excel writes, depending on the region and file format. */
const SEPARATORS = [',', ';', '\t'] as const;
/** Spreadsheets often have a heading above the table. */
const MAX_HEADING_LINES = 20;

/**
 * Parses an admin's file of links between accounts and Slack users. The separator is detected from the header row,
 * because other cells can contain any of the separators.
 */
export async function parseMappingCsv(csv: string): Promise<Result<readonly MappingRow[], FileRefusal>> {
  if (isMisreadUtf16(csv)) return err({ type: 'wrong-encoding' });
  const lines = csv.split(/\r\n?|\n/);
  const table = findTable(lines);
  if (table === undefined) return err({ type: 'no-columns' });

  const { CsvError, parse } = await import('csv-parse/sync');
  const { linesAbove, separator } = table;
  try {
    const records: CsvRecord[] = [];
    parse(lines.slice(linesAbove).join('\n'), {
      bom: true,
      delimiter: separator,
      record_delimiter: '\n',
      trim: true,
      skip_empty_lines: true,
      skip_records_with_empty_values: true,
      relax_column_count: true,
      // The header, the allowed lines, and one more to notice a file that is too long.
      to: MAX_LINES + 2,
      on_record(cells: readonly string[], info) {
        records.push({ cells, line: linesAbove + info.lines });
        return null;
      },
    });
    return toMappingRows(records);
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    return err({ type: 'unreadable', line: linesAbove + (typeof error.lines === 'number' ? error.lines : 1) });
  }
}

type CsvRecord = { readonly cells: readonly string[]; readonly line: number };

function toMappingRows([head, ...rows]: readonly CsvRecord[]): Result<readonly MappingRow[], FileRefusal> {
  const titles = head?.cells ?? [];
  const columns = titles.map(toColumn);
  if (!hasAccountAndSlackColumns(columns)) return err({ type: 'no-columns' });
  const repeated = columns.find((column, index) => column !== undefined && columns.indexOf(column) < index);
  if (repeated !== undefined) {
    return err({ type: 'repeated-column', titles: titles.filter((_, index) => columns[index] === repeated) });
  }
  if (rows.length === 0) return err({ type: 'no-rows' });
  if (rows.length > MAX_LINES) return err({ type: 'too-long' });
  return ok(rows.map(({ cells, line }) => toRow(cells, columns, line)));
}

/** Finds the header row: the first line with a title for the account and one for the Slack user. */
function findTable(lines: readonly string[]): { linesAbove: number; separator: string } | undefined {
  for (const [linesAbove, line] of lines.slice(0, MAX_HEADING_LINES).entries()) {
    const separator = SEPARATORS.find((candidate) => hasAccountAndSlackColumns(line.split(candidate).map(toColumn)));
    if (separator !== undefined) return { linesAbove, separator };
  }
  return undefined;
}

const hasAccountAndSlackColumns = (columns: readonly (Column | undefined)[]): boolean =>
  (columns.includes('accountId') || columns.includes('email')) &&
  (columns.includes('slackUserId') || columns.includes('slackEmail'));

function toRow(cells: readonly string[], columns: readonly (Column | undefined)[], line: number): MappingRow {
  const values: Partial<Record<Column, string>> = Object.fromEntries(
    columns.flatMap((column, index) => {
      const value = normalizeText(cells[index] ?? '');
      return column === undefined || value === '' ? [] : [[column, value]];
    }),
  );
  return { line, ...values, fault: cells.length > columns.length ? 'too-many-cells' : faultIn(values) };
}

const SLACK_USER = /^[UW][A-Z0-9]+$/i;
const EMAIL = /^[^\s@]+@[^\s@]+$/;

function faultIn({
  accountId,
  email,
  slackUserId,
  slackEmail,
  team,
}: Partial<Record<Column, string>>): RowFault | undefined {
  const isMalformed = (shape: RegExp, value: string | undefined) => value !== undefined && !shape.test(value);
  const cells = [accountId, email, slackUserId, slackEmail, team];
  if (cells.some((cell) => hasLostCharacters(cell ?? ''))) return 'unreadable-text';
  if (isMalformed(ACCOUNT_ID, accountId)) return 'not-an-account-id';
  if (isMalformed(SLACK_USER, slackUserId)) return 'not-a-slack-id';
  if (isMalformed(EMAIL, email) || isMalformed(EMAIL, slackEmail)) return 'not-an-email';
  return undefined;
}

/** Identifies people by id only, because the file may be shared with others. */
export const toExportRows = (links: readonly Link[]): CsvRows => [
  ['accountId', 'slackUserId', 'team', 'trust', 'since'],
  ...links.map(({ account, user, team, trust, since }) => [account, user, team, trust, isoOf(since)]),
];

const isoOf = (at: number) => new Date(at).toISOString();
