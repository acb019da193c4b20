import type { Fault } from '../../../../../src/app/contract';
import type { RuleInput } from '../../../../../src/assignments/api/contract';

/** Completes “…, ask the person on call in Checkout”. */
export const STRATEGY_WORDS: Record<RuleInput['strategy'], { asking: string; assigning: string }> = {
  'least-loaded': { asking: 'ask the least busy person', assigning: 'assign the least busy person' },
  'round-robin': { asking: 'take turns', assigning: 'assign in turns' },
  'on-call': { asking: 'ask the person on call', assigning: 'assign the person on call' },
};

export const MODE_WORDS: Record<RuleInput['mode'], { label: string; hint: string }> = {
  automatic: { label: 'Automatic', hint: 'Baton chooses the person.' },
  suggest: { label: 'Suggests only', hint: 'The lead confirms each choice.' },
  shadow: { label: 'Shadow', hint: 'Baton only records its choice.' },
  off: { label: 'Off', hint: 'Work items skip this rule.' },
};

export const RULE_LABELS = {
  name: 'Name',
  when: 'Condition',
  pool: 'Pool',
  strategy: 'Who gets it',
  mode: 'Mode',
  skills: 'Required skills',
  skillsFrom: 'More skills from a field',
  acceptMinutes: 'Time to accept',
  fallbackPool: 'If nobody accepts',
} satisfies Partial<Record<keyof RuleInput, string>>;

/** A fault for places that don't show its field: `Time to accept must be at least 1.` */
export function describeFault({ field, problem }: Fault): string {
  const [, list, name] = /^(\w+)(?:\[\d+\]\.(\w+))?/.exec(field) ?? [];
  const labels: Record<string, string | undefined> = {
    ...RULE_LABELS,
    rules: 'The rules',
    statusMap: 'Statuses',
    space: 'The space',
  };
  return `${labels[name ?? list ?? ''] ?? 'This'} ${problem}.`;
}
