import { describe, expect, it } from 'vitest';
import type { ApproverTable, DefinitionDraft, StepDefinition } from '../../../src/approvals/core/definition';
import type { TableRow } from '../../../src/approvals/core/table/row-condition';
import { checkRepeatedIds } from '../../../src/approvals/definition/check/table';
import { checkDefinition } from '../../../src/approvals/definition/check-definition';
import { parseDraft, parseDraftFile, readableParts } from '../../../src/approvals/schema/definition-draft';
import { toAccountId } from '../../../src/base/shared/brand';
import type { DefinitionFaults } from '../../../src/base/shared/faults';
import type { Condition } from '../../../src/site/subjects/core/condition';
import { draft, draftStep, draftTerms } from './drafts';

type Parts = Partial<DefinitionDraft>;

const DEPARTMENT = 'field:customfield_10104';
const SMALL: Condition = { op: 'below', fact: 'field:customfield_10103', value: 500 };
const ROLE = { type: 'role', role: { id: '10002', name: 'Administrators' } } as const;
const PAGES: Parts = { scope: { type: 'chosen', projects: [], spaces: ['POL'] } };

const users = (...people: readonly string[]) => ({ type: 'user', people: people.map(toAccountId) }) as const;
const crowd = (size: number, prefix = 'person') => users(...Array.from({ length: size }, (_, n) => `${prefix}-${n}`));
const row = (value: string, more: Partial<TableRow> = {}): TableRow => ({
  values: [value],
  asks: users('ada', 'ben'),
  ...more,
});
const rows = (count: number, people = 1): readonly TableRow[] =>
  Array.from({ length: count }, (_, n) =>
    row(`Department ${n}`, {
      valueIds: [{ name: `Department ${n}`, id: `${10_000 + n}` }],
      asks: crowd(people, `712020:0a1b2c3d-0a1b-0a1b-0a1b-0a1b2c3d${n}`),
    }),
  );
const tableStep = (table: Partial<ApproverTable> = {}, more: Partial<StepDefinition> = {}): StepDefinition =>
  draftStep({
    asks: { type: 'table', fact: DEPARTMENT, rows: [row('Sales')], otherwise: users('cleo', 'dan'), ...table },
    ...more,
  });
const withTable = (...parts: Parameters<typeof tableStep>): Parts => ({ steps: [draftStep(), tableStep(...parts)] });
const withRule = (approveWhen: Condition): Parts => ({ terms: draftTerms({ approveWhen }) });

const linesOf = (faults: DefinitionFaults): readonly string[] =>
  faults.map(({ field, problem }) => `${field} ${problem}`);

function faultsOf(parts: Parts): readonly string[] {
  const checked = checkDefinition(draft(parts), { isTimeZone: () => true });
  return checked.ok ? [] : linesOf(checked.error);
}

describe('checkDefinition', () => {
  it.each<[string, Parts]>([
    ['200 rows of ten people each', withTable({ rows: rows(200, 10) })],
    ['two tables of 200 rows', { steps: [tableStep({ rows: rows(200, 3) }), tableStep({ rows: rows(200, 3) })] }],
    ...['type', 'project', 'space', 'priority', 'field:components'].map((fact): [string, Parts] => [
      `a table by ${fact}`,
      withTable({ fact }),
    ]),
    ['a quorum that each row can meet', withTable({}, { quorum: { type: 'number', pass: 2 }, instead: users('eve') })],
    ['a rule', withRule(SMALL)],
  ])('accepts %s', (_, parts) => {
    expect(faultsOf(parts)).toEqual([]);
  });

  it.each<[string, Parts, string]>([
    ['no rows', withTable({ rows: [] }), 'steps[1].asks.rows must have at least one row'],
    ['201 rows', withTable({ rows: rows(201) }), 'steps[1].asks.rows must have at most 200 rows'],
    ['a row without values', withTable({ rows: [row('', { values: [] })] }), 'steps[1].asks.rows[0].values must name'],
    [
      'a row without approvers',
      withTable({ rows: [row('IT'), row('Sales', { asks: users() })] }),
      'steps[1].asks.rows[1].asks.people must name at least one person',
    ],
    ['an empty last row', withTable({ otherwise: users() }), 'steps[1].asks.otherwise.people must name'],
    ...['IT', 'it ', 'ＩＴ'].map((value): [string, Parts, string] => [
      `“${value}” in a second row`,
      withTable({ rows: [row('Sales'), row('IT'), row(value)] }),
      `steps[1].asks.rows[2].values must not have “${value}”: row 2 has that value`,
    ]),
    ...['label', 'status', 'field:labels', 'field:duedate', 'field:assignee', 'field:', 'Department'].map(
      (fact): [string, Parts, string] => [
        `a table by ${fact}`,
        withTable({ fact }),
        'steps[1].asks.fact must be a field with values from a list',
      ],
    ),
    ['a Jira field for pages', { ...withTable(), ...PAGES }, 'steps[1].asks.fact must be a field that something in'],
    [
      'a row for a space outside the scope',
      { ...withTable({ fact: 'space', rows: [row('POL'), row('HR')] }), ...PAGES },
      'steps[1].asks.rows[1].values must be possible',
    ],
    [
      'a role for a Confluence space',
      withTable({ fact: 'space', rows: [row('POL', { asks: ROLE })] }),
      'steps[1].asks.rows[0].asks must not be a role',
    ],
    [
      'a role as the last row for pages',
      { ...withTable({ fact: 'space', rows: [row('POL')], otherwise: ROLE }), ...PAGES },
      'steps[1].asks.otherwise must not be there: the scope has no Jira space',
    ],
    [
      'a table beside chosen approvers',
      { steps: [draftStep({ asks: { type: 'chosen' } }), tableStep()] },
      'steps[1].asks must not be a table',
    ],
    [
      'a quorum that one row can’t meet',
      withTable({ rows: [row('IT'), row('Sales', { asks: users('ada') })] }, { quorum: { type: 'number', pass: 2 } }),
      'steps[1].asks.rows[1].asks.people must name at least 2 people',
    ],
    [
      'more rejections than the last row has people',
      withTable({ otherwise: users('ada') }, { quorum: { type: 'any', fail: 2 } }),
      'steps[1].asks.otherwise.people must name at least 2 people',
    ],
    [
      'a quorum of named people',
      withTable({}, { quorum: { type: 'named', people: users('ada').people } }),
      'steps[1].quorum.type must not name people',
    ],
    ['outsiders', withTable({}, { outsiders: { domains: ['example.com'] } }), 'steps[1].outsiders must be off'],
    [
      'more people than one approval can hold',
      { steps: [tableStep({ rows: [row('IT'), row('Sales', { asks: crowd(60) })] }, { instead: crowd(41, 'other') })] },
      'steps must name at most 100 people in all, not 101',
    ],
    ['tables that don’t fit in a record', withTable({ rows: rows(200, 20) }), 'steps must have smaller tables'],
    ['no one to ask instead', { steps: [draftStep({ instead: users() })] }, 'steps[0].instead.people must name'],
    ['an empty rule', withRule({ op: 'all', of: [] }), 'terms.approveWhen must have a condition in each group'],
    [
      'a rule with an empty group',
      withRule({ op: 'any', of: [SMALL, { op: 'all', of: [] }] }),
      'terms.approveWhen must have a condition in each group',
    ],
    ['a rule without a fact', withRule({ ...SMALL, fact: '' }), 'terms.approveWhen.fact must be one of'],
    ['a rule that no page can meet', { ...withRule(SMALL), ...PAGES }, 'terms.approveWhen must be possible'],
    [
      'a rule beside steps that all have conditions',
      { ...withRule(SMALL), steps: [draftStep({ when: SMALL })] },
      'terms.approveWhen needs one step without a condition',
    ],
  ])('refuses %s', (_, parts, start) => {
    expect(faultsOf(parts).map((line) => line.slice(0, start.length))).toEqual([start]);
  });
});

describe('checkRepeatedIds', () => {
  it.each<[string, (name: string) => Partial<TableRow>]>([
    [DEPARTMENT, (name) => ({ valueIds: [{ name, id: '7' }] })],
    ['type', () => ({ ids: ['7'] })],
    ['project', (name) => ({ spaceIds: { [name]: '7' } })],
  ])('refuses two names for one value of %s', (fact, idsOf) => {
    const steps = [tableStep({ fact, rows: [row('OLD', idsOf('OLD')), row('IT'), row('NEW', idsOf('NEW'))] })];
    expect(linesOf(checkRepeatedIds({ steps }))).toEqual([
      'steps[0].asks.rows[2].values must not have “NEW”: row 1 has that value',
    ]);
  });
});

describe('parseDraft', () => {
  const withAsks = (asks: object) => ({
    ...draft(),
    steps: [{ ...tableStep(), asks: { ...tableStep().asks, ...asks } }],
  });
  const faultsIn = (parsed: ReturnType<typeof parseDraft>) => (parsed.ok ? [] : linesOf(parsed.error));

  it('counts the rows before it reads them', () => {
    const input = withAsks({ rows: Array.from({ length: 9_000 }, () => 'no row') });
    expect(faultsIn(parseDraft(input))).toEqual([expect.stringContaining('steps[0].asks.rows must have at most 200')]);
    expect(readableParts(input).steps).toEqual([]);
  });

  it('names the limit of rows for a file that is too large to read', () => {
    const file = JSON.stringify(withAsks({ rows: Array.from({ length: 10_001 }, () => 0) }));
    expect(faultsIn(parseDraftFile(file)).join()).toContain('must have at most 200');
  });

  it('says what a table without its last row lacks', () => {
    expect(faultsIn(parseDraft(withAsks({ otherwise: undefined })))).toEqual([
      'steps[0].asks.otherwise must name the approvers for “Anything else”, so that no value skips the step',
    ]);
  });
});
