import { describe, expect, it } from 'vitest';
import { groupsOf } from '../../../../src/approvals/core/steps/steps';
import { withNumberedRows, withoutRows, withRowLabels } from '../../../../src/approvals/core/table/labels';
import { stepRowText } from '../../../../src/approvals/notify/words/step-row';
import { MAX_STEPS } from '../../../../src/base/shared/steps/limits';
import { ADA, ANY, BEN, crowd, step } from '../../../support/builders';
import { budget, cfo, FACT, GAIL, people, purchase, ROWS, row, stateWith } from './purchase';

const UNREADABLE = { facts: { [`unknown:${FACT}`]: ['value'] } };
const manyRows = (count, peopleEach = 1) =>
  Array.from({ length: count }, (_, n) => row([`D${n}`], people(...crowd((n + 1) * peopleEach).slice(n * peopleEach))));
const valuesOf = (rows) => rows.map(({ values }) => values[0]);

describe('a table at the start', () => {
  it.each([
    ['a listed value', ['Legal'], {}, ['Budget (Legal): open, ben'], ['Department is Legal.']],
    ['a value in other letters', [['LEGAL', 'other-id']], {}, ['Budget (LEGAL): open, ben'], ['Department is LEGAL.']],
    ['a renamed value', [['Law', 'id-legal']], {}, ['Budget (Law): open, ben'], ['Department is Law.']],
    [
      'an unlisted value',
      ['HR'],
      {},
      ['Budget (Anything else): open, dev'],
      ['No row has “HR”, so Anything else applies.'],
    ],
    ['no value', [], {}, ['Budget (Anything else): open, dev'], ['Department is empty, so Anything else applies.']],
    [
      'an unknown value',
      [],
      UNREADABLE,
      ['Budget (Anything else): open, dev'],
      ['Baton can’t read the value of Department, so Anything else applies.'],
    ],
    [
      'two values of one row',
      ['Marketing', 'Sales'],
      {},
      ['Budget (Marketing, Sales): open, ada'],
      ['Department is Marketing and Sales.'],
    ],
    [
      'two rows and an unlisted value',
      ['HR', 'Legal', 'Sales'],
      {},
      ['Budget (Sales): open, ada', 'Budget (Legal): open, ben', 'Budget (Anything else): open, dev'],
      ['Department is Sales.', 'Department is Legal.', 'No row has “HR”, so Anything else applies.'],
    ],
  ])('asks the right people for %s, and says why', (_, values, more, steps, reasons) => {
    const story = purchase([budget()], values, more);

    expect(story.steps()).toEqual(steps);
    expect(story.approval().steps.map((each) => stepRowText(each.row, stateWith(values, more)))).toEqual(reasons);
  });

  it('needs every row that matches', () => {
    const story = purchase([budget({ quorum: ANY })], ['Sales', 'Legal']);

    expect(story.decide(ADA).approval().status).toBe('pending');
    expect(story.decide(BEN).approval().status).toBe('approved');
  });

  it('makes one step of rows with the same approvers, in any order', () => {
    const rows = [row(['Sales'], people(ADA, BEN)), row(['Legal'], people(BEN, ADA))];

    expect(purchase([budget({}, rows)], ['Sales', 'Legal']).steps()).toEqual(['Budget (Sales, Legal): open, ada, ben']);
  });

  it.each([
    [false, false, [[0], [1, 2], [3]]],
    [true, false, [[0, 1, 2], [3]]],
    [false, true, [[0], [1, 2, 3]]],
  ])('keeps the running order (table together: %s, next together: %s)', (together, next, groups) => {
    const story = purchase([step(), budget({ together }), cfo({ together: next })], ['Sales', 'Legal']);

    expect(groupsOf(story.approval().steps)).toEqual(groups);
  });

  it('stores the same with 200 rows as with three', () => {
    const stored = (rows) => {
      const story = purchase([budget({}, rows)], ['Sales'], { onChange: 'ask-again' });
      return [story.approval(), story.events()];
    };

    expect(stored([...manyRows(197), ...ROWS])).toEqual(stored(ROWS));
  });

  it.each([
    ['steps', manyRows(MAX_STEPS)],
    ['people', manyRows(2, 50)],
  ])('is stuck, rather than leaving out a row, if there are too many %s, until a value goes', (_, rows) => {
    const story = purchase([budget({}, rows), cfo()], valuesOf(rows));

    expect(story.approval().steps).toMatchObject([{ deadlock: { reason: 'nobody-to-ask' } }, { status: 'waiting' }]);
    expect(story.edit(['D1']).steps()[0]).toMatch(/^Budget \(D1\): open, person/);
  });

  it('fills the last of the steps that an approval can have', () => {
    const rows = manyRows(MAX_STEPS - 1);

    expect(purchase([budget({}, rows), cfo()], valuesOf(rows)).steps()).toHaveLength(MAX_STEPS);
  });
});

describe('the name of a row', () => {
  const names = ({ steps }) => steps.map(({ name }) => name);
  const approval = purchase([budget(), cfo()], ['Sales', 'Legal']).approval();

  it('is stored without its value', () => {
    expect(names(approval)).toEqual(['Budget', 'Budget', 'CFO']);
  });

  it('has a number for readers who may not see the value', () => {
    const numbered = ['Budget (part 1)', 'Budget (part 2)', 'CFO'];

    expect(names(withNumberedRows(approval))).toEqual(numbered);
    expect(names(withRowLabels(withoutRows(approval)))).toEqual(numbered);
  });

  it('stays short', () => {
    const values = ['x'.repeat(200), 'B', 'C', 'D'];

    expect(names(withRowLabels(purchase([budget({}, [row(values, people(GAIL))])], values).approval()))).toEqual([
      `Budget (${'x'.repeat(40)}…, B, and 2 more)`,
    ]);
  });
});
