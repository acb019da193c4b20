import { isSameName } from '../../../base/shared/names';
import { factsOf } from '../../../site/subjects/core/condition';
import { fieldOf } from '../../../site/subjects/core/fact-fields';
import type { SubjectFacts } from '../../../site/subjects/core/model';
import type { ApproverTable, StepDefinition } from '../definition';
import type { Approval, RowValue } from '../model';
import { lacksRow, liveRowsOf, type TableSteps, tablesIn } from './rows';
import { hasValue, isUnreadable, valuesIn } from './values';

/** Compares the values that an approval's rows cover with those that its subject has now. */

/** A definition's table, for the approval's rows whose `row.table` is `position`. `version` is as in a step's `row`. */
export type FoundTable = { readonly position: number; readonly table: ApproverTable; readonly version?: number };

/** The subject's values for which no one is asked yet. Rows that didn't fit get another try once a value has gone. */
export function uncoveredValues(table: TableSteps, facts: SubjectFacts): readonly RowValue[] {
  const present = valuesIn(facts, table.fact);
  const steps = liveRowsOf(table).map(({ step }) => step);
  const stuckValues = steps.filter(lacksRow).flatMap(({ row }) => row.values);
  const mayFitNow = stuckValues.some((value) => !hasValue(present, value));
  const covered = steps.filter((step) => !mayFitNow || !lacksRow(step)).flatMap(({ row }) => row.values);
  return present.filter((value) => !hasValue(covered, value));
}

/** The tables that must be read from the definition. An undo can reopen an approval until its outcome is final. */
export function tablesToRead(approval: Approval, facts: SubjectFacts): readonly TableSteps[] {
  if (approval.status !== 'pending' && approval.settled) return [];
  return tablesIn(approval.steps).filter((table) => uncoveredValues(table, facts).length > 0);
}

/** Finds the approval's tables in a version of its definition. Steps have no IDs, so they match by name and field. */
export function findTables({ steps }: Approval, defined: readonly StepDefinition[]): readonly FoundTable[] {
  const tables = tablesIn(steps);
  return tables.flatMap((own) => {
    const isAlike = (name: string, fact: string): boolean => isSameName(name, own.name) && fact === own.fact;
    const alike = tables.filter(({ name, fact }) => isAlike(name, fact));
    const found = defined.flatMap(({ name, asks }) =>
      asks.type === 'table' && isAlike(name, asks.fact) ? [asks] : [],
    );
    // Several of one name and field match by their order, which proves nothing if their number has changed.
    const table = found.length === alike.length ? found[alike.indexOf(own)] : undefined;
    return table === undefined ? [] : [{ position: own.position, table }];
  });
}

/** For each table whose field has a new value since the approval, the first of its rows that passed. */
export function rowsMissingValues(approval: Approval, facts: SubjectFacts): readonly number[] {
  return tablesIn(approval.steps).flatMap((table) => {
    const passed = table.rows.find(({ step }) => step.status === 'approved');
    if (passed === undefined) return [];
    // A value that can't be read keeps the last result, as in a condition.
    const isMissing = isUnreadable(facts, table.fact)
      ? approval.missingSteps?.includes(passed.index)
      : hasNewValue(table, facts);
    return isMissing ? [passed.index] : [];
  });
}

function hasNewValue(table: TableSteps, facts: SubjectFacts): boolean {
  const covered = table.rows.flatMap(({ step }) => step.row.values);
  return valuesIn(facts, table.fact).some((value) => !hasValue(covered, value));
}

/**
 * The tables' fields that have only values that were approved, so that one value fewer doesn't outdate the approval. A
 * field that an admin has listed under "Content to watch", or that a condition tests, is watched as always.
 */
export function fieldsWithApprovedValues({ status, steps, terms }: Approval, facts: SubjectFacts): readonly string[] {
  if (status !== 'approved' || terms.changes.onChange === 'tell') return [];
  const tested = steps.flatMap(({ when }) => (when === undefined ? [] : factsOf(when).map(fieldOf)));
  const tables = tablesIn(steps);
  const changed = tables.filter((table) => hasNewValue(table, facts)).map(({ fact }) => fieldOf(fact));
  const watchedAnyway = [...terms.changes.parts, ...tested, ...changed];
  return tables.flatMap(({ fact }) => fieldOf(fact) ?? []).filter((field) => !watchedAnyway.includes(field));
}
