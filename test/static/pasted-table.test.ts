import { describe, expect, it } from 'vitest';
import { findApprovers } from '../../src/approvals/settings/find-approvers';
import { toAccountId } from '../../src/base/shared/brand';
import { type ApproverTableForm, NOBODY, type RowApprovers } from '../../static/app/src/settings/definitions/form';
import { approverNames } from '../../static/app/src/settings/definitions/table/named-approvers';
import { namesInPaste, type PasteTarget, pasteInto } from '../../static/app/src/settings/definitions/table/paste/paste';

const PEOPLE: Readonly<Record<string, string>> = {
  ada: 'Ada Lee',
  ben: 'Ben Castle',
  zoe: 'Zoë Müller',
  'alex.1': 'Alex Kim',
  'alex.2': 'Alex Kim',
  dev: 'Ellis, Dev',
  sam: 'Sam Support',
  cher: 'Cher',
  x17: 'Ivo Berg',
  sonny: 'Sonny',
  'li.wei': 'Li Wei',
  ...Object.fromEntries(Array.from({ length: 20 }, (_, nth) => [`li.${nth}`, `Li Weiming ${nth}`])),
};
const GROUPS = ['finance', 'finance-leads', 'Research and Development', 'Sam Support', 'Sonny and Cher', 'sales'];
const HIDES_ADDRESS = 'x17';
const emailOf = (id: string): string => `${id}@example.com`;

/** Like Jira, it finds more than was asked for. */
const jira: Parameters<typeof findApprovers>[0] = {
  findPeople: async (text) =>
    Object.entries(PEOPLE)
      .filter(([id, name]) =>
        text.split(/[, ]+/).every((word) => has(id === HIDES_ADDRESS ? name : `${name} ${emailOf(id)}`, word)),
      )
      .map(([id, name]) => ({ accountId: toAccountId(id), name }))
      .slice(0, 20),
  findGroups: async (text) => GROUPS.filter((name) => has(name, text)).map((name) => ({ id: `id of ${name}`, name })),
  fetchEmails: async (ids) => new Map(ids.map((id) => [id, emailOf(id)])),
};
const has = (text: string, word: string): boolean => text.toLowerCase().includes(word.toLowerCase());

const EMPTY: ApproverTableForm = { type: 'table', fact: 'field:customfield_1', rows: [], otherwise: NOBODY };
const TARGET: PasteTarget = {
  table: EMPTY,
  field: 'Department',
  listed: ['Sales', 'Legal', 'Finance', 'Health, Safety', 'R & D'],
  roles: [{ id: '1', name: 'Administrators' }],
};

const people = (...ids: string[]): RowApprovers => ({ type: 'user', people: ids });

async function paste(text: string, changes: Partial<PasteTarget> = {}) {
  const target = { ...TARGET, ...changes };
  const names = namesInPaste(text, target);
  if (!names.ok) return { refusal: names.error };
  const found = await findApprovers(jira, names.value);
  const result = pasteInto(text, target, new Map(found.map(({ name, matches }) => [name, matches])));
  if (!result.ok) return { refusal: result.error };
  const { table, problems, summary } = result.value;
  const rows = table.rows.map(({ values, asks }) => `${values.join(' + ')}: ${approverNames(asks, String)}`);
  return { rows, otherwise: approverNames(table.otherwise, String), problems, summary };
}

describe('the pasted text', () => {
  it.each([
    ['tabs', 'Sales\tAda Lee\nLegal\tBen Castle'],
    ['CRLF and a last line break', 'Sales\tAda Lee\r\nLegal\tBen Castle\r\n'],
    ['CR', 'Sales\tAda Lee\rLegal\tBen Castle'],
    ['a heading', 'Department\tApprovers\nSales\tAda Lee\nLegal\tBen Castle'],
    ['a heading in other words', 'Dept.\tBudget owner\nSales\tAda Lee\nLegal\tBen Castle'],
    ['a title above the heading', 'Owners 2027\t\n\t\nDepartment\tOwner\nSales\tAda Lee\nLegal\tBen Castle'],
    ['a title with a comma', 'Owners, as of May\n\nDepartment,Owner\nSales,Ada Lee\nLegal,Ben Castle'],
    ['quoted cells', '"Sales"\t"Lee, Ada"\n"Legal\n"\t"Ben Castle\n"'],
    ['empty rows and columns', '\n\t\t\t\n\tSales\t\tAda Lee\t\t\n\n\tLegal\t\tBen Castle\t\t\n\t\t'],
    ['invisible characters', '\uFEFF"Sales"\tAda\u00A0Lee\u00A0\n\u200BLegal \t Ben  Castle'],
    ['other case', 'SALES\tada lee\nlegal\tBEN CASTLE'],
    ['commas', 'Sales,"Lee, Ada"\nLegal, "Castle, Ben" '],
    ['semicolons', 'Sales;Lee, Ada\nLegal;Castle, Ben'],
    ['commas and a tab in a name', 'Sales,Ada\tLee\nLegal,Ben Castle'],
    ['semicolons and a last tab', 'Sales;Ada Lee\t\nLegal;Ben Castle'],
    ['Excel’s line for the separator', 'sep=;\nSales;Ada Lee\nLegal;Ben Castle'],
    ['swapped columns', 'Ada Lee\tSales\nBen Castle\tLegal'],
    ['swapped columns with semicolons', 'Lee, Ada;Sales\nCastle, Ben;Legal'],
    ['a repeated row', 'Sales\tAda Lee\nLegal\tBen Castle\nsales\tada@example.com'],
  ])('is read with %s', async (_, text) => {
    expect(await paste(text)).toMatchObject({ rows: ['Sales: ada', 'Legal: ben'], problems: [] });
  });

  it.each([
    ['Sales\tAda Lee\nLegal\tBen Castle'],
    ['Owner\tDepartment\nAda Lee\tSales\nBen Castle\tLegal'],
    ['ada@example.com,Sales\nben@example.com,Legal'],
  ])('is read without Jira’s list: %j', async (text) => {
    expect(await paste(text, { listed: undefined })).toMatchObject({
      rows: ['Sales: ada', 'Legal: ben'],
      problems: [],
    });
  });

  it('says which rows it took for a heading', async () => {
    const { summary } = await paste('Owners\nDepartment\tOwner\nSales\tAda Lee');

    expect(summary).toBe('Added 1 row. Rows 1 to 2 are a heading.');
  });

  it('doesn’t take a first row with a mistyped value for a heading', async () => {
    const { problems } = await paste('Slaes\tAda Lee\nLegal\tBen Castle');

    expect(problems).toEqual(['Row 1 (Slaes): Jira’s list has no “Slaes”. Check the spelling.']);
  });

  it.each([
    ['Sales, Legal\tAda Lee', 'Sales + Legal: ada'],
    ['"Sales\nLegal"\tAda Lee', 'Sales + Legal: ada'],
    ['Health, Safety\tAda Lee', 'Health, Safety: ada'],
    ['"R &\nD"\tAda Lee', 'R & D: ada'],
    ['Sales, Ada Lee, Ben Castle', 'Sales: ada, ben'],
    ['Sales,Ada Lee;Ben Castle', 'Sales: ada, ben'],
    ['Finance\tfinance', 'Finance: finance (group)'],
  ])('reads the row %j', async (text, row) => {
    expect(await paste(text)).toMatchObject({ rows: [row], problems: [] });
  });

  it('puts “Anything else” into the last row', async () => {
    const pasted = await paste('anything else\tfinance\nSales\tAda Lee');

    expect(pasted).toMatchObject({ rows: ['Sales: ada'], otherwise: 'finance (group)', problems: [] });
  });

  it.each([
    [' \n\t\n', 'Paste the two columns first.'],
    ['Sales\tAda Lee\n\nLegal\t"Ben Castle\nFinance\tCher', 'Row 3 has a quotation mark that isn’t closed.'],
    ['Sales,Ada Lee\nLegal,"Ben Castle', 'Row 2 has a quotation mark that isn’t closed.'],
    ['Sales\tAda Lee\nLegal\tBen Castle\tCher', 'Row 2 has more than two columns.'],
    ['Department,Owner,Deputy\nSales,Ada Lee,Cher\nLegal,Ben Castle,', 'Row 2 has more than two columns.'],
    ['Sales;Ada Lee;Cher\nLegal;Ben Castle;Sonny', 'Row 1 has more than two columns.'],
  ])('refuses %j as a whole', async (text, refusal) => {
    expect((await paste(text)).refusal).toContain(refusal);
  });
});

describe('a pasted cell of approvers', () => {
  it.each([
    ['Lee, Ada', 'ada'],
    ['Dev Ellis', 'dev'],
    ['Ellis, Dev', 'dev'],
    ['Zoe\u0308 Mu\u0308ller', 'zoe'],
    ['@Ada Lee', 'ada'],
    ['ADA@example.com', 'ada'],
    ['mailto:ada@example.com', 'ada'],
    ['Alex Kim <alex.2@example.com>', 'alex.2'],
    ['Alex Kim (alex.2@example.com)', 'alex.2'],
    ['"Berg, Ivo" <x17@example.com>', 'x17'],
    ['<ada@example.com>', 'ada'],
    ['Lee, Ada <ada@example.com>', 'ada'],
    ['"Lee, Ada (Sales)" <ada@example.com>, "Castle, Ben" <ben@example.com>', 'ada, ben'],
    ['Ada Lee, Ben Castle <ben@example.com>', 'ada, ben'],
    ['Ada Lee <ada@example.com> and Ben Castle', 'ada, ben'],
    ['ada@example.com ben@example.com', 'ada, ben'],
    ['ada@example.com,ben@example.com', 'ada, ben'],
    ['ada@example.com / ben@example.com', 'ada, ben'],
    ['Ada Lee, ben@example.com', 'ada, ben'],
    ['Lee, Ada; Castle, Ben;', 'ada, ben'],
    ['Ada Lee, Ben Castle, and Cher', 'ada, ben, cher'],
    ['Ada Lee & Ben Castle', 'ada, ben'],
    ['"Ada Lee\nBen Castle"', 'ada, ben'],
    ['Ada Lee, ada@example.com', 'ada'],
    ['FINANCE', 'finance (group)'],
    ['finance, finance-leads', 'finance (group), finance-leads (group)'],
    ['Research and Development', 'Research and Development (group)'],
    ['administrators', 'Administrators (role)'],
  ])('reads %j', async (cell, approvers) => {
    expect(await paste(`Legal\t${cell}`)).toMatchObject({ rows: [`Legal: ${approvers}`], problems: [] });
  });

  it.each([
    ['', 'It names no approver.'],
    ['Ada', 'No active person, group, or role is named “Ada”.'],
    ['Doe, Jo', 'No active person, group, or role is named “Doe, Jo”.'],
    ['Ada Lee, Jo Doe', 'No active person, group, or role is named “Jo Doe”.'],
    ['Jo Doe, Ada Lee <ada@example.com>', 'No active person, group, or role is named “Jo Doe”.'],
    ['Ada Lee <jo@example.com>', 'Baton found no active account for jo@example.com.'],
    [
      'x17@example.com',
      'Baton found no active account for x17@example.com. A profile can hide its address, so try “Name <x17@example.com>”.',
    ],
    ['Alex Kim', 'Several people match “Alex Kim”. Write “Alex Kim <email address>”.'],
    ['Li Wei', 'Several people match “Li Wei”. Write “Li Wei <email address>”.'],
    ['Sam Support', '“Sam Support” can be a person or a group.'],
    ['Sonny and Cher', '“Sonny and Cher” can be one name or several.'],
    ['Ada Lee; finance', 'A row asks people, groups, or one role, so it can’t ask “Ada Lee” and “finance”.'],
  ])('chooses no one for %j, and names the row and the cause', async (cell, cause) => {
    expect(await paste(`Sales\tBen Castle\n\nLegal\t${cell}`)).toMatchObject({
      rows: ['Sales: ben', 'Legal: '],
      problems: [`Row 3 (Legal): ${cause}`],
    });
  });
});

describe('the table after a paste', () => {
  const rows = [
    { values: ['Sales', 'Legal'], asks: people('ada') },
    { values: ['Finance'], asks: people('ben') },
  ];
  const table = { ...EMPTY, rows };

  it('changes only the pasted values', async () => {
    expect(await paste('Legal\tCher\nFinance\tSonny\nSales\tAda Lee', { table })).toMatchObject({
      rows: ['Sales: ada', 'Finance: sonny', 'Legal: cher'],
      summary: 'Added 1 row, and changed 2.',
    });
  });

  it('keeps the approvers that unclear ones would replace, and says so', async () => {
    expect(await paste('Finance\tAlex Kim', { table })).toMatchObject({
      rows: ['Sales + Legal: ada', 'Finance: ben'],
      problems: [expect.stringContaining('The table keeps its earlier approvers.')],
    });
  });

  it('takes neither of two rows that give a value different approvers', async () => {
    expect(await paste('Sales\tAda Lee\nLegal\tCher\nSALES\tBen Castle')).toMatchObject({
      rows: ['Sales: ', 'Legal: cher'],
      problems: [
        'Row 1 (Sales): Row 3 has the same value with other approvers.',
        'Row 3 (SALES): Row 1 has the same value with other approvers.',
      ],
    });
  });

  it('names the rows that it leaves out', async () => {
    expect(await paste('Sales\tAda Lee\n\tBen Castle\nTotal\t12')).toMatchObject({
      rows: ['Sales: ada'],
      problems: [
        'Row 2: It has approvers, but no value. The row was left out.',
        expect.stringMatching(/^Row 3 \(Total\): Jira’s list has no “Total”.* The row was left out\.$/),
      ],
    });
  });

  const numbered = (count: number): string => Array.from({ length: count }, (_, nth) => `D${nth}\tCher`).join('\n');

  it('takes 200 rows beside a heading and “Anything else”', async () => {
    const text = `Department\tOwner\n${numbered(200)}\nAnything else\tSonny`;

    expect((await paste(text, { listed: undefined })).rows).toHaveLength(200);
  });

  it('refuses more than 200 rows before it looks anyone up', () => {
    expect(namesInPaste(numbered(201), TARGET)).toMatchObject({ error: expect.stringContaining('makes 201 rows') });
  });

  it('refuses rows that don’t fit beside its own', async () => {
    expect((await paste(numbered(199), { table })).refusal).toContain('makes 201 rows');
  });
});
