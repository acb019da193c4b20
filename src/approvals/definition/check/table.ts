import { checkEach, type DefinitionFaults, faultIf } from '../../../base/shared/faults';
import { textKey } from '../../../base/shared/names';
import { kindOf } from '../../../base/shared/steps/source-kinds';
import { mayCarryTable, NO_TABLE_FACT } from '../../../base/shared/steps/table-facts';
import { checkValues } from '../../../site/subjects/conditions/check-condition';
import { idsNamedBy } from '../../../site/subjects/core/condition';
import { idOfKey, SPACE_FACT } from '../../../site/subjects/core/spaces';
import { savedValuesOf } from '../../../site/subjects/core/values/list-values';
import type { ApproverTable, DefinitionDraft, StepDefinition } from '../../core/definition';
import { rowCondition, type TableRow } from '../../core/table/row-condition';
import { MAX_TABLE_ROWS } from '../../schema/definition-contract';
import { TOO_MANY_ROWS } from '../../schema/definition-draft';

/** Checks a table's field and values. `checkStep` checks the approvers of each row as it does a step's. */
export function checkTable(field: string, table: ApproverTable): DefinitionFaults {
  const { fact, rows } = table;
  return [
    ...faultIf(!mayCarryTable(fact), `${field}.fact`, NO_TABLE_FACT),
    ...faultIf(rows.length === 0, `${field}.rows`, 'must have at least one row besides “Anything else”'),
    ...faultIf(rows.length > MAX_TABLE_ROWS, `${field}.rows`, TOO_MANY_ROWS),
    ...checkEach(`${field}.rows`, rows, (path, { values, asks }) => [
      ...checkValues(`${path}.values`, values),
      ...faultIf(
        fact === SPACE_FACT.page && kindOf(asks).onlyOn === 'work-item',
        `${path}.asks`,
        'must not be a role: a Confluence space has no Jira roles',
      ),
    ]),
    ...checkRepeats(field, table, namesOf),
  ];
}

/**
 * Two names can stand for one value, such as a work type in two languages, or an option before and after a rename. The
 * draft's IDs must have been looked up.
 */
export const checkRepeatedIds = ({ steps }: Pick<DefinitionDraft, 'steps'>): DefinitionFaults =>
  checkEach('steps', steps, (path, { asks }: StepDefinition) =>
    asks.type === 'table' ? checkRepeats(`${path}.asks`, asks, (row) => idsOf(asks, row)) : [],
  );

/** Two values are the same if they have the same `key`. */
type Value = { readonly name: string; readonly key: string };

const namesOf = ({ values }: TableRow): readonly Value[] =>
  values.map((name) => ({ name, key: textKey(name) })).filter(({ key }) => key !== '');

function idsOf(table: ApproverTable, row: TableRow): readonly Value[] {
  const { values, valueIds, spaceIds } = row;
  const saved = savedValuesOf(values, valueIds);
  // The IDs of work types and priorities aren't stored with their names.
  const nameOf = (id: string): string => saved.find((value) => value.id === id)?.name ?? values.join(', ');
  return [
    ...idsNamedBy(rowCondition(table, row)).map((id) => ({ name: nameOf(id), key: id })),
    ...values.flatMap((name) => {
      const id = idOfKey({ ids: spaceIds }, name);
      return id ? [{ name, key: id }] : [];
    }),
  ];
}

/** Reports the later of two rows that have the same value. */
function checkRepeats(
  field: string,
  { rows }: ApproverTable,
  valuesOf: (row: TableRow) => readonly Value[],
): DefinitionFaults {
  const firstRowByKey = new Map<string, number>();
  return checkEach(`${field}.rows`, rows, (path, row, index) => {
    const values = valuesOf(row);
    for (const { key } of values) firstRowByKey.set(key, firstRowByKey.get(key) ?? index);
    const repeated = values.find(({ key }) => firstRowByKey.get(key) !== index);
    if (repeated === undefined) return [];
    const firstRow = (firstRowByKey.get(repeated.key) ?? 0) + 1;
    return [{ field: `${path}.values`, problem: `must not have “${repeated.name}”: row ${firstRow} has that value` }];
  });
}
