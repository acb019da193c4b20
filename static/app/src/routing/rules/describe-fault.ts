import type { Fault } from '../../../../../src/app/contract';
import { problemText } from '../../texts/faults';
import { ruleFaultTexts as texts } from '../../texts/rules';

/** Describes a fault that belongs to no single rule, together with the name of its part of the table. */
export function describeFault({ field, problem }: Fault): string {
  const [part = ''] = field.split(/\W/);
  const labels: Record<string, string | undefined> = {
    rules: texts.rules,
    statusMap: texts.statusMap,
    space: texts.space,
  };
  return texts.at(labels[part], problemText(problem));
}
