import type { Condition } from '../../../site/subjects/core/condition';
import type { ApproverTable, StepDefinition } from '../../schema/definition-contract';
import { rowCondition } from './row-condition';

/**
 * A definition has conditions in several places, and each row of a table counts as one. Whatever checks them, gives them
 * IDs, or looks for a value in them goes through these two functions, to miss none.
 */

/** A definition, a draft, or the parts that an approval has copied. */
export type WithConditions = {
  readonly startWhen?: Condition;
  readonly steps: readonly Pick<StepDefinition, 'asks' | 'when'>[];
  readonly terms: { readonly approveWhen?: Condition };
};

/** `path` is as in a fault. `step` is the index of the step. */
type Place = { readonly path: string } & (
  | { readonly kind: 'start' | 'rule' }
  | { readonly kind: 'step' | 'row'; readonly step: number }
);

export type PlacedCondition = Place & { readonly condition: Condition };

type Change = (condition: Condition, place: Place) => Condition;

export function conditionsIn(definition: WithConditions): readonly PlacedCondition[] {
  const found: PlacedCondition[] = [];
  mapConditions(definition, (condition, place) => {
    found.push({ ...place, condition });
    return condition;
  });
  return found;
}

/** For a row, `change` must return an `is` comparison of the same fact. */
export function mapConditions<T extends WithConditions>(definition: T, change: Change): T {
  const { startWhen, terms } = definition;
  const start = startWhen && { startWhen: change(startWhen, { kind: 'start', path: 'startWhen' }) };
  const steps = definition.steps.map((step, index) => {
    const { asks, when } = step;
    const table = asks.type === 'table' && { asks: mapRows(asks, index, change) };
    const own = when && { when: change(when, { kind: 'step', path: `steps[${index}].when`, step: index }) };
    return { ...step, ...table, ...own };
  });
  const rule = terms.approveWhen && {
    approveWhen: change(terms.approveWhen, { kind: 'rule', path: 'terms.approveWhen' }),
  };
  return { ...definition, ...start, steps, terms: { ...terms, ...rule } };
}

function mapRows(table: ApproverTable, step: number, change: Change): ApproverTable {
  const rows = table.rows.map((row, index) => {
    const changed = change(rowCondition(table, row), { kind: 'row', path: `steps[${step}].asks.rows[${index}]`, step });
    if (changed.op !== 'is') throw new Error('A row of a table must stay an “is” comparison');
    const { op: _op, fact: _fact, ...values } = changed;
    return { ...values, asks: row.asks };
  });
  return { ...table, rows };
}
