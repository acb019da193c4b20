import { AMOUNT } from '../world/definitions';
import { accountId } from '../world/world';
import { type Colleague, FINANCE, HANDBOOK } from './company';

const WORKING_DAY_MINUTES = 1_440;

const step = (name: string, people: readonly Colleague[], more: object = {}) => ({
  name,
  asks: { type: 'user', people: people.map(accountId) },
  quorum: { type: 'any' },
  exclude: ['requester'],
  comment: 'on-reject',
  ...more,
});

const dueIn = (days: number) => ({
  deadline: { dueInMinutes: days * WORKING_DAY_MINUTES, inWorkingDays: true, timeZone: 'UTC', onExpiry: 'wait' },
});

const fromAmount = (value: number) => ({ when: { op: 'at-least', fact: `field:${AMOUNT}`, value } });

/** Each of them names Lena. */
export const PAST_DEFINITIONS = {
  budget: {
    name: 'Budget request',
    description: 'Finance approves all spending. Larger amounts also need the manager, and the CFO.',
    scope: { type: 'chosen', projects: [FINANCE.key] },
    steps: [
      step('Manager', ['lena'], fromAmount(1_000)),
      step('Finance', ['dev'], dueIn(2)),
      step('CFO', ['ada'], { ...dueIn(3), ...fromAmount(5_000) }),
    ],
    terms: { changes: { onChange: 'ask-again', parts: ['summary', 'description', AMOUNT], files: true } },
  },
  handbook: {
    name: 'Handbook page',
    description: 'The editor reads every page. An approval is valid for a year.',
    scope: { type: 'chosen', spaces: [HANDBOOK.key] },
    steps: [step('Editor', ['lena'])],
    terms: { changes: { onChange: 'mark' }, validity: { days: 365, renewDaysBefore: 30 } },
  },
  goLive: {
    name: 'Go-live',
    description: 'One of the engineers on duty checks a change before customers see it.',
    steps: [step('Engineers', ['lena', 'raj', 'yuki'])],
    terms: { changes: { onChange: 'mark', files: true } },
  },
};
