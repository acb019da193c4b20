import type { NamedChoice } from '../../../../../src/app/contract';
import type { RoutingSetupInput } from '../../../../../src/assignments/settings/setup/contract';
import type { Condition } from '../../../../../src/site/subjects/core/condition';
import { localHours, localZone } from '../../form/calendar-hours';
import { rulesTexts } from '../../texts/rules';
import { nameAfter } from '../rules/draft';

export type SetupRule = Pick<RoutingSetupInput['rules'][number], 'when' | 'strategy'>;

/** All rules share one time to accept. */
export type SetupForm = Omit<RoutingSetupInput, 'rules'> & { rules: readonly SetupRule[]; acceptMinutes: number };

export const newSetup = (): SetupForm => ({
  people: [],
  groups: [],
  capacity: 10,
  hours: localHours(),
  rules: [{ strategy: 'least-loaded' }],
  acceptMinutes: 30,
});

export const hasPeople = ({ pool, people, groups }: Omit<RoutingSetupInput, 'rules'>): boolean =>
  pool !== undefined || people.length + groups.length > 0;

/** Names each rule after its condition. */
export const toSetupInput = (
  { rules, acceptMinutes, ...rest }: SetupForm,
  fields: readonly NamedChoice[],
): RoutingSetupInput => ({
  ...rest,
  rules: rules.map((rule) => ({
    ...rule,
    acceptMinutes,
    name: rule.when ? nameAfter(rule.when, fields) : rulesTexts.catchAll,
  })),
});

/** Adds a weekly rotation, and a first rule for the highest of `priorities`. */
export function withOnCall(setup: SetupForm, priorities: readonly string[]): SetupForm {
  const when: Condition = { op: 'is', fact: 'priority', values: priorities.slice(0, 1) };
  return {
    ...setup,
    onCall: { unit: 'week', every: 1, day: 1, handOver: '09:00', timeZone: setup.hours?.timeZone ?? localZone() },
    rules: [{ when, strategy: 'on-call' }, ...setup.rules],
  };
}

export const withoutOnCall = (setup: SetupForm): SetupForm => ({
  ...setup,
  onCall: undefined,
  rules: setup.rules.flatMap((rule): readonly SetupRule[] => {
    if (rule.strategy !== 'on-call') return [rule];
    return rule.when === undefined ? [{ strategy: 'least-loaded' }] : [];
  }),
});
