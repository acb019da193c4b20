import type { StepTimesView } from '../../../../../src/app/contract';
import { stepTimesTexts as texts } from '../../texts/step-times';
import { formatWait } from '../duration';

type Definition = StepTimesView['definitions'][number];

export type StepRow = Definition['steps'][number] & {
  definition: Pick<Definition, 'id' | 'name'>;
  isFirst: boolean;
  isLast: boolean;
  isDirect: boolean;
  /** Another version of the definition has a different step with this number. */
  sharesNumber: boolean;
};

const DIRECT = 'def-direct';

export const rowsOf = ({ definitions }: Pick<StepTimesView, 'definitions'>): readonly StepRow[] =>
  definitions.flatMap(({ steps, ...definition }) =>
    steps.map((step, position) => ({
      ...step,
      definition,
      isFirst: position === 0,
      isLast: position === steps.length - 1,
      isDirect: definition.id === DIRECT,
      sharesNumber: steps.some((other) => other !== step && other.index === step.index),
    })),
  );

export const stepNameOf = ({ isDirect, index, name }: StepRow): string =>
  isDirect ? texts.directStep : texts.step(index, name);

/**
 * Names the slowest step. Prefers steps with enough decisions to be representative; `aside` names a slower step with
 * fewer decisions.
 */
export function headlineOf(rows: readonly StepRow[]): { title: string; aside?: string } | undefined {
  const decided = rows
    .flatMap(({ medianMs, ...row }) => (medianMs === undefined ? [] : [{ ...row, medianMs }]))
    .sort((one, other) => other.medianMs - one.medianMs);
  const [slowest] = decided;
  if (slowest === undefined) return undefined;
  const { definition, name, medianMs, isDirect } = decided.find(({ mostMs }) => mostMs !== undefined) ?? slowest;
  const time = formatWait(medianMs);
  return {
    title: isDirect ? texts.headlineOfOnlyStep(definition.name, time) : texts.headline(definition.name, name, time),
    aside:
      slowest.medianMs > medianMs
        ? texts.slowerButRare(slowest.definition.name, slowest.name, slowest.decided)
        : undefined,
  };
}
