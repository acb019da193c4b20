import type { Fault } from '../../../../../src/app/contract';
import { ruleLabels, ruleFaultTexts as texts } from '../../texts/rules';

/** A fault for places that don't show its field: `Time to accept must be at least 1.` */
export function describeFault({ field, problem }: Fault): string {
  const [, list, name] = /^(\w+)(?:\[\d+\]\.(\w+))?/.exec(field) ?? [];
  const labels: Record<string, string | undefined> = {
    ...ruleLabels,
    rules: texts.rules,
    statusMap: texts.statusMap,
    space: texts.space,
  };
  return `${labels[name ?? list ?? ''] ?? texts.unknown} ${problem}.`;
}
