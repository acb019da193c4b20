import { expect, it } from 'vitest';
import type { ApproverTable, Definition, StepDefinition } from '../../../src/approvals/core/definition';
import { isNeededByDefinition } from '../../../src/approvals/core/steps/person-references';
import { mayBeInTwoSteps, wouldHoldTwoSeats } from '../../../src/approvals/core/steps/substitute';
import { toAccountId, toDefinitionId } from '../../../src/base/shared/brand';
import { draft, draftStep } from './drafts';

type Asks = ApproverTable['otherwise'];

const BEN_TO_CLEO = { from: toAccountId('ben'), to: toAccountId('cleo') };
const HER_GROUP = { type: 'group', groups: [{ id: 'finance', name: 'finance' }] } as const;

const users = (...people: readonly string[]) => ({ type: 'user', people: people.map(toAccountId) }) as const;
const asking = (asks: Asks, more: Partial<StepDefinition> = {}): StepDefinition => draftStep({ asks, ...more });
const table = (rows: readonly Asks[], more: Partial<StepDefinition> = {}): StepDefinition =>
  draftStep({
    asks: {
      type: 'table',
      fact: 'type',
      rows: rows.map((asks, n) => ({ values: [`${n}`], asks })),
      otherwise: users('x'),
    },
    ...more,
  });
const definitionWith = (steps: readonly StepDefinition[]): Definition => ({
  ...draft({ steps }),
  id: toDefinitionId('def-1'),
  version: 1,
  owner: toAccountId('ada'),
});

it.each<[string, readonly StepDefinition[], boolean]>([
  ['another row', [table([users('ben'), users('cleo')])], false],
  ['another row, through a group', [table([users('ben'), HER_GROUP])], false],
  ['the same row', [table([users('dan'), users('ben', 'cleo')])], true],
  ['another step', [table([users('ben')]), asking(users('cleo'))], true],
  ['a row of another step', [asking(users('ben')), table([users('cleo')])], true],
  ['a row of another step, through a group', [asking(users('ben')), table([HER_GROUP])], true],
  ['another row, while Ben also has another step', [table([users('ben'), users('cleo')]), asking(users('ben'))], true],
  ['the place of a step’s only approver', [table([users('ben')], { instead: users('cleo') })], true],
])('knows whether a successor who is asked in %s would hold two seats', (_, steps, expected) => {
  expect(wouldHoldTwoSeats(definitionWith(steps), BEN_TO_CLEO, ['finance'])).toBe(expected);
});

it.each<[string, StepDefinition, boolean]>([
  ['a table of other people', table([users('dan')]), false],
  ['a row with their group', table([HER_GROUP]), true],
  ['their group if no one is left', asking(users('dan'), { instead: HER_GROUP }), true],
])('knows whether %s may ask the successor too', (_, step, expected) => {
  expect(mayBeInTwoSteps(definitionWith([asking(users('ben')), step]), BEN_TO_CLEO, ['finance'])).toBe(expected);
});

it('needs a person only for a row that can’t pass without them', () => {
  const step = table([users('ben', 'cleo'), users('ben'), users('dan')], { quorum: { type: 'any' } });

  expect(isNeededByDefinition(step, 'approver', BEN_TO_CLEO.from)).toBe(true);
  expect(isNeededByDefinition(step, 'approver', BEN_TO_CLEO.to)).toBe(false);
});
