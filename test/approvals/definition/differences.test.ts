import { describe, expect, it } from 'vitest';
import * as z from 'zod/mini';
import type { ApproverTable, DefinitionDraft, StepDefinition } from '../../../src/approvals/core/definition';
import { toComparedLine } from '../../../src/approvals/definition/compare/changes';
import { differencesBetween } from '../../../src/approvals/definition/compare/differences';
import type { StoredDefinition } from '../../../src/approvals/definition/definition-codec';
import { definitionParts } from '../../../src/approvals/schema/definition-contract';
import type { ComparedLine } from '../../../src/base/runtime/change-log';
import { toAccountId, toDefinitionId } from '../../../src/base/shared/brand';
import { changesOf } from '../../support/schema-changes';
import { draft, draftStep, draftTerms } from './drafts';

const AMOUNT = 'field:customfield_1';
const FIELDS = new Map([
  ['customfield_1', 'Amount'],
  ['customfield_2', 'Department'],
  ['customfield_3', 'Amount'],
]);

const stored = (more: Partial<DefinitionDraft>): StoredDefinition => ({
  definition: { ...draft(more), id: toDefinitionId('def-1'), version: 1, owner: toAccountId('ada') },
  state: 'active',
});

const plain = (value: ComparedLine['after'] = '–'): string =>
  [value]
    .flat()
    .map((part) => (typeof part === 'string' ? part : `@${part.person}`))
    .join('');

const linesBetween = (before: Partial<DefinitionDraft>, after: Partial<DefinitionDraft>): readonly string[] =>
  differencesBetween(stored(before), stored(after))
    .map((difference) => toComparedLine(difference, FIELDS))
    .map((line) => `${line.what}: ${plain(line.before)} → ${plain(line.after)}`);

const stepLines = (before: StepDefinition[], after: StepDefinition[]) =>
  linesBetween({ steps: before }, { steps: after });

const person = (name: string) => ({ type: 'user', people: [toAccountId(name)] }) as const;
const step = (name: string, asks: string, threshold?: number): StepDefinition =>
  draftStep({
    name,
    asks: person(asks),
    when: threshold === undefined ? undefined : { op: 'at-least', fact: AMOUNT, value: threshold },
  });
const table = (rows: ApproverTable['rows'], otherwise = 'cfo'): StepDefinition =>
  draftStep({
    name: 'Budget',
    asks: { type: 'table', fact: 'field:customfield_2', rows, otherwise: person(otherwise) },
  });
const row = (asks: string, ...values: string[]) => ({ values, asks: person(asks) });

/** "All of" or "one of" a single condition is that condition. */
const withoutLoneGroups = (value: unknown): string =>
  JSON.stringify(value, (_name, member) => {
    let inner = member;
    while (Array.isArray(inner?.of) && inner.of.length === 1) inner = inner.of[0];
    return inner;
  });

it('shows a change to any member of the schema', () => {
  const lookedUp = ['ids', 'valueIds', 'spaceIds', 'projectIds', 'unconfirmed'];
  const changes = changesOf(z.object(definitionParts), lookedUp).filter(
    ({ before, after }) => withoutLoneGroups(before) !== withoutLoneGroups(after),
  );

  const unseen = changes.filter(({ before, after }) => {
    const lines = linesBetween(Object(before), Object(after));
    return !lines.some((line) => !/: (.*) → \1$/.test(line)) || lines.some((line) => /undefined|\[object/.test(line));
  });

  expect(unseen.map(({ path }) => path)).toEqual([]);
  expect(changes.map(({ path }) => path)).toContain('.steps[].asks(9).rows[].asks(2).role.id');
});

it('ignores the IDs that Baton looks up', () => {
  const startWhen = { op: 'is', fact: 'status', values: ['Done'] } as const;

  expect(linesBetween({ startWhen }, { startWhen: { ...startWhen, ids: ['1'] } })).toEqual([]);
});

it('tells apart “and” and “or”', () => {
  const of = [
    { op: 'exists', fact: 'label' },
    { op: 'not', of: { op: 'is', fact: 'type', values: ['Bug'] } },
  ] as const;

  expect(linesBetween({ startWhen: { op: 'all', of } }, { startWhen: { op: 'any', of } })).toEqual([
    'Starts: When Labels has a value and Work type is not “Bug” → When Labels has a value or Work type is not “Bug”',
  ]);
});

it('tells apart two fields with one name', () => {
  const rule = (fact: string) => ({ terms: draftTerms({ approveWhen: { op: 'below', fact, value: 500 } }) });

  expect(linesBetween(rule(AMOUNT), rule('field:customfield_3'))).toEqual([
    'Approve without asking if: Amount (customfield_1) is below 500 → Amount (customfield_3) is below 500',
  ]);
});

describe('steps', () => {
  const RAISED = 'Only if: Amount is at least 5,000 → Amount is at least 50,000';

  it('shows a raised threshold beside an inserted step, and all settings of that step', () => {
    const lines = stepLines([step('Budget', 'ben', 5_000)], [step('Legal', 'eve', 9), step('Budget', 'ben', 50_000)]);

    expect(lines.filter((line) => !line.startsWith('Step “Legal”'))).toEqual([`Step “Budget”: ${RAISED}`]);
    expect(lines).toEqual(
      expect.arrayContaining([
        'Step “Legal”: – → added as step 1',
        'Step “Legal”: Approvers: – → @eve',
        'Step “Legal”: Only if: – → Amount is at least 9',
      ]),
    );
  });

  it('follows an unnamed step that an inserted one renumbers', () => {
    const lines = stepLines([step('Step 1', 'ben', 5_000)], [step('Step 1', 'eve'), step('Step 2', 'ben', 50_000)]);

    expect(lines).toEqual(expect.arrayContaining(['Step 1: – → added as step 1', `Step 2: ${RAISED}`]));
  });

  it('shows a new order', () => {
    expect(stepLines([step('A', 'ben'), step('B', 'eve')], [step('B', 'eve'), step('A', 'ben')])).toEqual([
      'Step “B”: Position: step 2 → step 1',
      'Step “A”: Position: step 1 → step 2',
    ]);
  });

  it('shows a new name', () => {
    expect(stepLines([step('A', 'ben')], [step('B', 'ben')])).toEqual(['Step “B”: Step name: A → B']);
  });

  it('shows both thresholds of a step that was renamed and changed', () => {
    expect(stepLines([step('A', 'ben', 5)], [step('B', 'ben', 9)])).toEqual(
      expect.arrayContaining([
        'Step “B”: Only if: – → Amount is at least 9',
        'Removed step “A”: Only if: Amount is at least 5 → –',
      ]),
    );
  });

  it('keeps two steps with one name apart', () => {
    const [first, second] = [step('Review', 'eve'), step('Review', 'ben', 5_000)];

    expect(stepLines([first, second], [step('Review', 'ben', 50_000), first])).toEqual([
      'Step 1, “Review”: Position: step 2 → step 1',
      `Step 1, “Review”: ${RAISED}`,
      'Step 2, “Review”: Position: step 1 → step 2',
    ]);
    expect(stepLines([first, second], [second])).toContain('Removed step 1, “Review”: Approvers: @eve → –');
  });

  it('shows who is asked if no one is left', () => {
    expect(stepLines([step('A', 'ben')], [{ ...step('A', 'ben'), instead: person('cfo') }])).toEqual([
      'Step “A”: If no one is left, ask: – → @cfo',
    ]);
  });
});

describe('the rows of a table', () => {
  it('match by value, wherever they stand', () => {
    const before = table([row('ben', 'Sales', 'Marketing'), row('eve', 'IT'), row('dev', 'Legal')]);
    const after = table([row('eve', 'IT', 'Marketing'), row('hal', 'HR'), row('ben', 'Sales')], 'ceo');

    expect(stepLines([before], [after])).toEqual([
      'Step “Budget”: Approvers for anything else: @cfo → @ceo',
      'Step “Budget”: Approvers for “Marketing”: @ben → @eve',
      'Step “Budget”: Approvers for “HR”: – → @hal',
      'Step “Budget”: Approvers for “Legal”: @dev → –',
    ]);
  });

  it('are all listed', () => {
    const rowsOf = (prefix: string) => Array.from({ length: 200 }, (_, n) => row(`${prefix}${n}`, `Unit ${n}`));

    const lines = stepLines([table(rowsOf('old'))], [table(rowsOf('new'))]);

    expect(lines).toHaveLength(200);
    expect(lines.at(-1)).toBe('Step “Budget”: Approvers for “Unit 199”: @old199 → @new199');
  });
});
