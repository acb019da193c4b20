import { SETTING_LABELS } from '../../../base/shared/steps/setting-labels';
import { isUnnamedStep } from '../../../base/shared/steps/step-names';
import type { StepDefinition } from '../../core/definition';
import type { StoredDefinition } from '../definition-codec';
import { matchSteps, type StepKeys } from './match-steps';
import { approverWords, definitionSettings, type Settings, stepSettings } from './settings';
import type { Words } from './words';

/** `what` is empty if the difference is about the whole definition. */
export type Difference = { readonly what: string; readonly before?: Words; readonly after?: Words };

type ListedStep = StepKeys & {
  readonly number: number;
  readonly settings: Settings;
  readonly rows: ReadonlyMap<string, Row>;
};
/** The approvers for one value of a table. `index` is that of its row. */
type Row = { readonly index: number; readonly approvers: Words };

/** Lists every difference between two versions, however many there are. It ignores the IDs that Baton looks up itself. */
export function differencesBetween(before: StoredDefinition, after: StoredDefinition): readonly Difference[] {
  const hasCalendar = [before, after].some(({ definition }) => definition.terms.calendar !== undefined);
  const stepsOf = ({ definition }: StoredDefinition): readonly ListedStep[] =>
    definition.steps.map((step, index) => toListedStep(step, index + 1, hasCalendar));
  return [
    ...differenceIn('', [before.state], [after.state]),
    ...stepDifferences(stepsOf(before), stepsOf(after)),
    ...settingDifferences(definitionSettings(before.definition), definitionSettings(after.definition)),
  ];
}

function toListedStep(step: StepDefinition, number: number, hasCalendar: boolean): ListedStep {
  const { name, asks } = step;
  const otherwise = asks.type === 'table' ? approverWords(asks.otherwise) : undefined;
  const settings = { ...stepSettings(step, hasCalendar), 'Approvers for anything else': otherwise };
  const rows = rowsByValue(asks);
  const table = [...rows].map(([value, { approvers }]) => JSON.stringify([value, approvers])).sort();
  const approvers = JSON.stringify(approverWords(asks));
  return { name, number, settings, rows, approvers, content: JSON.stringify([settings, table]) };
}

function rowsByValue(asks: StepDefinition['asks']): ListedStep['rows'] {
  const rows = new Map<string, Row>();
  for (const [index, row] of (asks.type === 'table' ? asks.rows : []).entries()) {
    for (const value of row.values) {
      // If two rows name a value, both are asked.
      const earlier = rows.get(value)?.approvers;
      rows.set(value, { index, approvers: [...(earlier ? [...earlier, '; '] : []), ...approverWords(row.asks)] });
    }
  }
  return rows;
}

function stepDifferences(before: readonly ListedStep[], after: readonly ListedStep[]): readonly Difference[] {
  const matches = matchSteps(before, after);
  const staying = before.filter((step) => [...matches.values()].includes(step));
  // An added or removed step renumbers the others, but doesn't move them.
  const hasMoved = (step: ListedStep): boolean =>
    staying[after.filter((each) => matches.has(each)).indexOf(step)] !== matches.get(step);

  const removed = before.filter((step) => !staying.includes(step));
  return [
    ...after.flatMap((step) => {
      const former = matches.get(step);
      const label = labelOf(step, [before, after]);
      if (former === undefined)
        return within(label, [
          { what: '', after: [`added as step ${step.number}`] },
          ...contentDifferences(undefined, step),
        ]);
      return within(label, [
        ...differenceIn(SETTING_LABELS.step.name, [former.name], [step.name]),
        ...(hasMoved(step) ? differenceIn('Position', [`step ${former.number}`], [`step ${step.number}`]) : []),
        ...contentDifferences(former, step),
      ]);
    }),
    ...removed.flatMap((step) =>
      within(`Removed ${labelOf(step, [before, after]).replace('Step', 'step')}`, [
        { what: '', before: [`step ${step.number}`], after: ['removed'] },
        ...contentDifferences(step, undefined),
      ]),
    ),
  ];
}

function labelOf({ name, number }: ListedStep, versions: readonly (readonly ListedStep[])[]): string {
  if (isUnnamedStep(name)) return `Step ${number}`;
  const isAmbiguous = versions.some((steps) => steps.filter((step) => step.name === name).length > 1);
  return isAmbiguous ? `Step ${number}, “${name}”` : `Step “${name}”`;
}

const within = (label: string, differences: readonly Difference[]): readonly Difference[] =>
  differences.map((each) => ({ ...each, what: each.what === '' ? label : `${label}: ${each.what}` }));

const contentDifferences = (before: ListedStep | undefined, after: ListedStep | undefined): readonly Difference[] => [
  ...settingDifferences(before?.settings ?? {}, after?.settings ?? {}),
  ...rowDifferences(before?.rows ?? new Map(), after?.rows ?? new Map()),
];

const settingDifferences = (before: Settings, after: Settings): readonly Difference[] =>
  Object.keys({ ...before, ...after }).flatMap((label) => differenceIn(label, before[label], after[label]));

/** Values that had the same approvers in one row, and still do, share a line. */
function rowDifferences(before: ListedStep['rows'], after: ListedStep['rows']): readonly Difference[] {
  const groups = new Map<string, { readonly values: string[]; readonly before?: Row; readonly after?: Row }>();
  for (const value of new Set([...after.keys(), ...before.keys()])) {
    const rows = { before: before.get(value), after: after.get(value) };
    const key = JSON.stringify(rows);
    const group = groups.get(key) ?? { ...rows, values: [] };
    group.values.push(`“${value}”`);
    groups.set(key, group);
  }
  return [...groups.values()].flatMap((group) =>
    differenceIn(`Approvers for ${group.values.join(', ')}`, group.before?.approvers, group.after?.approvers),
  );
}

function differenceIn(what: string, before: Words | undefined, after: Words | undefined): readonly Difference[] {
  const unlessEmpty = (words: Words | undefined): Words | undefined =>
    words?.some((part) => part !== '') ? words : undefined;
  const difference = { what, before: unlessEmpty(before), after: unlessEmpty(after) };
  return JSON.stringify(difference.before) === JSON.stringify(difference.after) ? [] : [difference];
}
