import { ACCOUNT_ID } from '../../base/shared/brand';
import { csvText } from '../../base/shared/csv';
import { normalizeText } from '../../base/shared/names';
import { err, ok, type Result } from '../../base/shared/result';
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
 * Parses the CSV. The separator is detected from the header row, because other cells can contain any of the separators.
 */
export async function parseMappingCsv(csv: string): Promise<Result<readonly MappingRow[], FileRefusal>> {
  const lines = csv.replace(/^\uFEFF/, '').split(/\r\n?|\n/);
  const table = findTable(lines);
  if (table === undefined) return err({ type: 'no-columns' });

  const { CsvError, parse } = await import('csv-parse/sync');
  const { above, separator } = table;
  try {
    const read: { cells: readonly string[]; line: number }[] = [];
    parse(lines.slice(above).join('\n'), {
      delimiter: separator,
      record_delimiter: '\n',
      trim: true,
      skip_empty_lines: true,
      skip_records_with_empty_values: true,
      relax_column_count: true,
      to: MAX_LINES + 2,
      on_record(cells: readonly string[], info) {
        read.push({ cells, line: above + info.lines });
        return null;
      },
    });
    const [head, ...rows] = read;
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
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    return err({ type: 'unreadable', line: above + (typeof error.lines === 'number' ? error.lines : 1) });
  }
}

function findTable(lines: readonly string[]): { above: number; separator: string } | undefined {
  for (const [above, line] of lines.slice(0, MAX_HEADING_LINES).entries()) {
    const separator = SEPARATORS.find((each) => hasAccountAndSlackColumns(line.split(each).map(toColumn)));
    if (separator !== undefined) return { above, separator };
  }
  return undefined;
}

const hasAccountAndSlackColumns = (columns: readonly (Column | undefined)[]): boolean =>
  (columns.includes('accountId') || columns.includes('email')) &&
  (columns.includes('slackUserId') || columns.includes('slackEmail'));

function toRow(cells: readonly string[], columns: readonly (Column | undefined)[], line: number): MappingRow {
  const named: Partial<Record<Column, string>> = Object.fromEntries(
    columns.flatMap((column, index) => {
      const value = normalizeText(cells[index] ?? '');
      return column === undefined || value === '' ? [] : [[column, value]];
    }),
  );
  return { line, ...named, fault: cells.length > columns.length ? 'too-many-cells' : faultIn(named) };
}

const SLACK_USER = /^[UW][A-Z0-9]+$/i;
const EMAIL = /^[^\s@]+@[^\s@]+$/;

function faultIn({ accountId, email, slackUserId, slackEmail, team }: Partial<Record<Column, string>>) {
  const isOtherThan = (shape: RegExp, value: string | undefined) => value !== undefined && !shape.test(value);
  const found: readonly (readonly [boolean, RowFault])[] = [
    [[accountId, email, slackUserId, slackEmail, team].some((each) => each?.includes('\uFFFD')), 'unreadable-text'],
    [isOtherThan(ACCOUNT_ID, accountId), 'not-an-account-id'],
    [isOtherThan(SLACK_USER, slackUserId), 'not-a-slack-id'],
    [isOtherThan(EMAIL, email) || isOtherThan(EMAIL, slackEmail), 'not-an-email'],
  ];
  return found.find(([isFound]) => isFound)?.[1];
}

/** Identifies people by id only, because the file may be shared with others. */
export const toMappingCsv = (links: readonly Link[]): string =>
  csvText([
    ['accountId', 'slackUserId', 'team', 'trust', 'since'],
    ...links.map(({ account, user, team, trust, since }) => [account, user, team, trust, isoOf(since)]),
  ]);

const isoOf = (at: number) => new Date(at).toISOString();
