import { MAX_STEPS } from '../../../base/shared/steps/limits';
import { listedCountOf } from '../../../base/shared/steps/source-kinds';
import type { SubjectFacts } from '../../../site/subjects/core/model';
import { MAX_PEOPLE, type PlainStepDefinition, type StepDefinition } from '../definition';
import type { Step } from '../model';
import { NO_ONE } from './rows';
import { matchRows, type RowMatch, valuesIn } from './values';

/** `position` is that of the definition's step. */
export type ExpandedStep = { readonly position: number; readonly terms: PlainStepDefinition & Pick<Step, 'row'> };

/** Turns each table into the rows that apply to the subject, which run at the same time. */
export function expandTables(steps: readonly StepDefinition[], facts: SubjectFacts): readonly ExpandedStep[] {
  const namedElsewhere = steps.reduce((sum, { asks }) => sum + (listedCountOf(asks) ?? 0), 0);
  let room: Room = { steps: MAX_STEPS - steps.length, people: MAX_PEOPLE - namedElsewhere };
  return steps.flatMap(({ asks, ...terms }, position): readonly ExpandedStep[] => {
    if (asks.type !== 'table') return [{ position, terms: { ...terms, asks } }];
    // The first row takes the place of the definition's step.
    const matches = fitInto({ ...room, steps: room.steps + 1 }, matchRows(asks, valuesIn(facts, asks.fact)));
    room = { steps: room.steps + 1 - matches.length, people: room.people - countNamedIn(matches) };
    return matches.map((match, rank) => ({
      position,
      terms: {
        ...terms,
        together: terms.together || rank > 0,
        asks: match.asks,
        row: { table: position, fact: asks.fact, values: match.values },
      },
    }));
  });
}

/** How many more steps and people an approval can hold. */
type Room = { readonly steps: number; readonly people: number };

/** Leaving out some rows would approve without their approvers. So if they don't all fit, they become one stuck step. */
export function fitInto(room: Room, matches: readonly RowMatch[]): readonly RowMatch[] {
  const fits = matches.length <= room.steps && countNamedIn(matches) <= room.people;
  return fits ? matches : [{ asks: NO_ONE, values: [...new Set(matches.flatMap(({ values }) => values))] }];
}

const countNamedIn = (matches: readonly RowMatch[]): number =>
  matches.reduce((sum, { asks }) => sum + (listedCountOf(asks) ?? 0), 0);
