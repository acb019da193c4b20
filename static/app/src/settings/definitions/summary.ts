import { formatMinutes } from '../../form/calendar-hours';
import type { People } from '../../people/people';
import type { Approvers, Delivery, Quorum, Rule, Step } from './form';

type Option<T> = { value: T; label: string };

export const RULES: readonly Option<Rule['type']>[] = [
  { value: 'all', label: 'Everybody' },
  { value: 'any', label: 'Any one person' },
  { value: 'number', label: 'A number of people' },
  { value: 'percent', label: 'A percentage of the people' },
  { value: 'all-responded', label: 'Everybody has answered, and someone approved' },
  { value: 'named', label: 'Certain people among them' },
];

export const QUORUMS: readonly Option<Quorum['type']>[] = [
  ...RULES,
  { value: 'any-of', label: 'One of several rules' },
];

/** Describes a step in one line, for its heading while it is folded. */
export function summarizeStep(step: Step, { nameOf }: Pick<People, 'nameOf'>, dayMinutes: number): string {
  const { asks, quorum, vote, when, deadline, delivery } = step;
  const kind = QUORUMS.find(({ value }) => value === quorum.type)?.label ?? quorum.type;
  return [
    summarizeApprovers(asks, nameOf),
    vote === undefined ? kind.toLowerCase() : `vote among ${vote.options.length} options`,
    when && 'under a condition',
    deadline && `due after ${formatMinutes(deadline.dueInMinutes, dayMinutes)}`,
    delivery && summarizeDelivery(delivery),
  ]
    .filter((part) => part !== undefined)
    .join(' · ');
}

function summarizeApprovers(asks: Approvers, nameOf: People['nameOf']): string {
  switch (asks.type) {
    case 'user':
      return listNames(asks.people.map(nameOf)) || 'nobody yet';
    case 'group':
      return listNames(asks.groups.map(({ name }) => `group ${name}`)) || 'no group yet';
    case 'field':
      return asks.field.name === '' ? 'no field yet' : `field ${asks.field.name}`;
    case 'role':
      return asks.role.name === '' ? 'no role yet' : `role ${asks.role.name}`;
    case 'space-permission':
      return 'a permission in the space';
    case 'external':
      return listNames(asks.emails) || 'no address yet';
  }
}

const MAX_NAMES = 3;

const listNames = (names: readonly string[]): string =>
  names.slice(0, MAX_NAMES).join(', ') + (names.length > MAX_NAMES ? ` and ${names.length - MAX_NAMES} more` : '');

export function summarizeDelivery({ mode, channel }: Delivery): string {
  if (mode === 'direct') return 'asked directly';
  const where = channel === undefined ? 'in the default channel' : `in #${channel.name}`;
  return mode === 'both' ? `asked directly and ${where}` : `asked ${where}`;
}
