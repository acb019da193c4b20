import { factsOf } from '../../../site/subjects/core/condition';
import { fieldOf } from '../../../site/subjects/core/fact-fields';
import type { ApproverSource, StepDefinition } from '../definition';
import type { AppliedRow, Step } from '../model';

/**
 * A definition's step can take its approvers from a table. An approval doesn't store that table. It has an ordinary step
 * for each row that applies, whose `row` notes the values that it covers. Together, they are the definition's one step.
 */

export type RowStep = Step & { readonly row: AppliedRow };
export type IndexedRow = { readonly index: number; readonly step: RowStep };

/** The steps that one table has led to, in their order. At least one of them isn't retired. */
export type TableSteps = {
  /** The step's position in the definition, as it was at the start. */
  readonly position: number;
  readonly name: string;
  readonly fact: string;
  readonly rows: readonly IndexedRow[];
};

const isRowStep = (step: Step): step is RowStep => step.row !== undefined;

export function tablesIn(steps: readonly Step[]): readonly TableSteps[] {
  const rows = steps.flatMap((step, index) => (isRowStep(step) ? [{ index, step }] : []));
  return rows.flatMap((first) => {
    const { table: position, fact } = first.step.row;
    const own = rows.filter(({ step }) => step.row.table === position);
    return own[0] === first ? [{ position, name: first.step.name, fact, rows: own }] : [];
  });
}

export const liveRowsOf = ({ rows }: TableSteps): readonly IndexedRow[] => rows.filter(({ step }) => !isRetired(step));

export const isRetired = ({ row }: Pick<Step, 'row'>): boolean => row?.isRetired === true;

type WithRow = Pick<Step, 'row'> | undefined;

/** Whether these are the same step of the definition: one step, or two rows of one table. */
export const isSameDefinedStep = (one: WithRow, other: WithRow): boolean =>
  one === other || (one?.row !== undefined && one.row.table === other?.row?.table);

/** The step itself, and the other rows of its table. */
export const withOtherRows = (steps: readonly Step[], step: Step): readonly Step[] =>
  steps.filter((other) => isSameDefinedStep(step, other));

/** Where the definition has this step in the running order. A row that came later is stored after all other steps. */
export const placeOf = (steps: readonly Step[], index: number): number =>
  steps[index]?.row === undefined ? index : steps.findIndex((other) => isSameDefinedStep(steps[index], other));

/** For each of the definition's steps at the start, the indexes of the approval's steps that stand for it. */
export function indexesByDefinedStep(steps: readonly Step[]): readonly (readonly number[])[] {
  const places = steps.map((_, index) => placeOf(steps, index));
  return [...Map.groupBy(places.keys(), (index) => places[index]).values()];
}

export const stepsByDefinedStep = (steps: readonly Step[]): readonly (readonly Step[])[] =>
  indexesByDefinedStep(steps).map((indexes) => indexes.flatMap((index) => steps[index] ?? []));

/** Asked in place of rows that don't fit into the approval, or whose table is gone. The step is then stuck. */
export const NO_ONE: ApproverSource = { type: 'user', people: [] };

export const lacksRow = ({ row, asks }: Pick<Step, 'row' | 'asks'>): boolean =>
  row !== undefined && !row.isRetired && asks.type === 'user' && asks.people.length === 0;

/** A step of a definition or of an approval. */
export type TestingStep = Pick<StepDefinition, 'when' | 'asks'> & Pick<Step, 'row'>;

/** The facts that decide whom a step asks, and whether it does: its table's, and its condition's. */
export function factsTestedBy({ when, asks, row }: TestingStep): readonly string[] {
  const tableFact = asks.type === 'table' ? asks.fact : row?.fact;
  return [...(tableFact === undefined ? [] : [tableFact]), ...(when === undefined ? [] : factsOf(when))];
}

export const changesTableField = (
  { steps }: { readonly steps: readonly Step[] },
  changes: readonly { readonly part: string }[],
): boolean => steps.some(({ row }) => row !== undefined && changes.some(({ part }) => part === fieldOf(row.fact)));

/** For a reader who may not learn which row applied. */
export const withoutRowValues = <S extends Step>(step: S) =>
  (step.row === undefined ? step : { ...step, row: { ...step.row, values: [] } }) as unknown as WithoutRowValues<S>;

export type WithoutRowValues<S> = S extends Step
  ? Omit<S, 'row'> & { readonly row?: Omit<AppliedRow, 'values'> & { readonly values: readonly never[] } }
  : never;
