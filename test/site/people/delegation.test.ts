import { describe, expect, it } from 'vitest';
import { type PersonId, toDefinitionId } from '../../../src/base/shared/brand';
import {
  activeDelegates,
  checkDelegation,
  type DelegationDraft,
  type DelegationRule,
  MAX_DELEGATES,
  MAX_RULES,
} from '../../../src/site/people/core/delegation';
import { ADA, BEN, CLEO, crowd, DAY_MS, HOUR_MS } from '../../support/builders';
import { START } from '../../support/fake-ports';
import { rule } from './given-delegations';

const CHANGE = toDefinitionId('def-change');
const POLICY = toDefinitionId('def-policy');
const now = { definition: CHANGE, at: START };

describe('activeDelegates()', () => {
  it.each<[string, Partial<DelegationRule>, number, boolean]>([
    ['includes delegates from the moment a rule starts', {}, START, true],
    ['excludes delegates before a rule starts', {}, START - 1, false],
    ['includes delegates until just before a rule ends', {}, START + DAY_MS - 1, true],
    ['excludes delegates at the moment a rule ends', {}, START + DAY_MS, false],
    ['includes delegates if the rule names the definition', { definitions: [POLICY, CHANGE] }, START, true],
    ['excludes delegates if the rule names only other definitions', { definitions: [POLICY] }, START, false],
  ])('%s', (_name, more, at, holds) => {
    const found = activeDelegates([rule(ADA, [BEN], more)], { definition: CHANGE, at });

    expect(found).toEqual(holds ? [{ id: BEN, until: START + DAY_MS }] : []);
  });

  it.each([
    ['first', 2, 1],
    ['last', 1, 2],
  ])('uses the later end if two rules name the same delegate (longer rule %s)', (_name, first, second) => {
    const rules = [first, second].map((days) => rule(ADA, [BEN, CLEO], { until: START + days * DAY_MS }));

    expect(activeDelegates(rules, now)).toEqual([
      { id: BEN, until: START + 2 * DAY_MS },
      { id: CLEO, until: START + 2 * DAY_MS },
    ]);
  });

  it('ignores a longer rule for another definition', () => {
    const rules = [rule(ADA, [BEN]), rule(ADA, [BEN], { definitions: [POLICY], until: START + 9 * DAY_MS })];

    expect(activeDelegates(rules, now)).toEqual([{ id: BEN, until: START + DAY_MS }]);
  });
});

type Given = { readonly own?: readonly DelegationRule[] };

/** Returns the validation problems of a draft. By default, Ada delegates to Ben for a day. */
function faultsOf(more: Partial<DelegationDraft> & { person?: PersonId } = {}, { own = [] }: Given = {}) {
  const { id: _, ...draft } = rule(ADA, [BEN]);
  const checked = checkDelegation({ ...draft, ...more }, { existing: own, at: START });
  return checked.ok ? [] : checked.error.map(({ field, problem }) => `${field} ${problem}`);
}

describe('a delegation', () => {
  it.each<[string, Partial<DelegationDraft>, Given]>([
    ['cover all definitions', {}, {}],
    ['name ten people', { to: crowd(MAX_DELEGATES) }, {}],
    ['have begun already', { from: START - DAY_MS }, {}],
    ['last a leap year', { until: START + 366 * DAY_MS }, {}],
    ['start when another one ends', {}, { own: [rule(ADA, [CLEO], { from: START - DAY_MS, until: START })] }],
    [
      'overlap with one for another definition',
      { definitions: [CHANGE] },
      { own: [rule(ADA, [CLEO], { definitions: [POLICY] })] },
    ],
    ['overlap with the rule that it replaces', { id: 'dlg-ada' }, { own: [rule(ADA, [CLEO])] }],
    ['be a person’s twentieth rule', {}, { own: ownRules(MAX_RULES - 1) }],
    ['be added at the limit if the existing rules have ended', {}, { own: ownRules(MAX_RULES, -50) }],
  ])('can %s', (_name, more, given) => {
    expect(faultsOf(more, given)).toEqual([]);
  });
});

/** One rule per day. */
function ownRules(count: number, firstDay = 1): DelegationRule[] {
  return Array.from({ length: count }, (_, n) => {
    const from = START + (firstDay + n) * DAY_MS;
    return rule(ADA, [CLEO], { id: `dlg-${n}`, from, until: from + DAY_MS });
  });
}

describe('delegation validation', () => {
  it.each<[string, Partial<DelegationDraft>, Given, RegExp]>([
    [
      'covers specific definitions but names no delegate',
      { to: [], definitions: [toDefinitionId('def-1')] },
      {},
      /^to must name at least one/,
    ],
    ['names the person as their own delegate', { to: [BEN, ADA] }, {}, /^to\[1\] must be another person/],
    ['names a delegate twice', { to: [BEN, BEN] }, {}, /^to must name each person once/],
    ['names eleven delegates', { to: crowd(MAX_DELEGATES + 1) }, {}, /^to must name at most 10/],
    ['ends when it starts', { from: START + HOUR_MS, until: START + HOUR_MS }, {}, /^until must be after the start/],
    ['has already ended', { from: START - DAY_MS, until: START }, {}, /^until must not be in the past/],
    ['lasts longer than a year', { until: START + 366 * DAY_MS + 1 }, {}, /^until must be within a year/],
    ['covers no definition', { definitions: [] }, {}, /^definitions must name at least one/],
    [
      'covers more than a hundred definitions',
      { definitions: Array(101).fill(CHANGE) },
      {},
      /^definitions must name at most 100/,
    ],
    [
      'overlaps with a rule for all definitions',
      { definitions: [CHANGE] },
      { own: [rule(ADA, [CLEO])] },
      /^from must not overlap/,
    ],
    [
      'overlaps with a rule for the same definition',
      { definitions: [POLICY, CHANGE] },
      { own: [rule(ADA, [CLEO], { definitions: [CHANGE] })] },
      /^from must not overlap/,
    ],
    ['would be the person’s twenty-first', {}, { own: ownRules(MAX_RULES) }, /^rules must be at most 20/],
  ])('rejects a rule that %s', (_name, more, given, fault) => {
    expect(faultsOf(more, given)).toEqual([expect.stringMatching(fault)]);
  });

  it('reports all problems at once', () => {
    const faults = faultsOf(
      { to: [ADA, ADA], from: START, until: START - DAY_MS, definitions: [] },
      { own: ownRules(MAX_RULES) },
    );

    expect(faults.map((fault) => fault.split(' ')[0])).toEqual([
      'to[0]',
      'to[1]',
      'to',
      'until',
      'definitions',
      'rules',
    ]);
  });

  it('rejects an end time that is not a number', () => {
    expect(faultsOf({ until: Number.NaN })).toEqual(['until must not be in the past']);
  });
});
