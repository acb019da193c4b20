import { expect, it } from 'vitest';
import { type ApproverTableForm, NOBODY } from '../../static/app/src/settings/definitions/form';
import {
  valuesWithoutRow,
  withRowFaultsCounted,
  withRowsFor,
} from '../../static/app/src/settings/definitions/table/rows';

const table: ApproverTableForm = {
  type: 'table',
  fact: 'type',
  rows: [{ values: ['bug', 'Task'], asks: NOBODY }],
  otherwise: NOBODY,
};

it('misses only the values that no row has, in any spelling', () => {
  expect(valuesWithoutRow(table, ['Bug', 'Story', 'Task'])).toEqual(['Story']);
});

it('adds no more rows than a table can have', () => {
  const values = Array.from({ length: 300 }, (_, nth) => `Type ${nth}`);

  expect(withRowsFor(table, values).rows).toHaveLength(200);
});

it('counts the rows with faults below the sentence, and keeps the other faults', () => {
  const inRows = ['rows[1].values', 'rows[1].asks.people', 'otherwise.people'].map((path) => `steps[1].asks.${path}`);
  const others = ['steps[1].asks.rows', 'steps[2].asks.rows[0].values'];
  const faults = [...inRows, ...others].map((field) => ({ field, problem: 'is wrong' }));

  expect(withRowFaultsCounted(faults, 'steps[1].asks')).toEqual([
    ...faults.slice(inRows.length),
    { field: 'steps[1].asks', problem: '2 rows of the table have a problem' },
  ]);
});
