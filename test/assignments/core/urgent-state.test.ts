import { expect, it } from 'vitest';
import { demandOf } from '../../../src/assignments/core/choose/match';
import { observe } from '../../../src/assignments/core/jira/observe';
import { NO_ROSTER } from '../../../src/assignments/core/reconsider';
import { begin, startSearch } from '../../../src/assignments/core/transition';
import { adoptUnderRule } from '../../../src/assignments/core/waiting/outside-rules';
import { tableDraft } from '../../../src/assignments/schema/table-schema';
import { toAccountId } from '../../../src/base/shared/brand';
import { assignment, HOUR_MS, item, NOW, team } from './given-assignment';

const [ANA, BERT] = [toAccountId('ana'), toAccountId('bert')];
const now = { at: NOW + HOUR_MS, sequence: 5 };
const held = assignment({ item: item({ assignee: ANA }), holder: { id: ANA, since: NOW, how: 'jira' } });
const onCallWork = { ...held, routing: held.routing && { ...held.routing, isOnCall: true as const } };

it.each([
  ['on-call work as unanswered', onCallWork, { state: 'unanswered' }],
  ['ordinary work without a state', held, undefined],
])('stores reopened %s until the router has read it', (_, work, urgent) => {
  const closed = { ...work, closed: { at: NOW } };

  expect(observe(begin(closed, now), work.item).next.urgent).toEqual(urgent);
});

it.each([{ cause: 'hand-over', by: ANA }, { cause: 'asked', by: ANA, to: BERT }, { cause: 'unattended' }] as const)(
  'leaves the state of on-call work to the router if the search is %o',
  (request) => {
    expect(startSearch(begin(onCallWork, now), request).next.urgent).toBeUndefined();
  },
);

it('keeps the state that on-call work has when a search starts', () => {
  const quiet = { ...onCallWork, urgent: { state: 'quiet' as const } };

  expect(startSearch(begin(quiet, now), { cause: 'holder-gone' }).next.urgent).toEqual({ state: 'quiet' });
});

it('pages no one for work whose holder has left, if an on-call rule only lends it a pool', () => {
  const [rule] = tableDraft.parse({ rules: [{ name: 'Nights', pool: 'support', strategy: 'on-call' }] }).rules;
  const home = { index: 0, rule, demand: demandOf(rule, { facts: {} }, { priorities: [] }), table: 1, isFormer: true };
  const roster = { ...NO_ROSTER, teams: new Map([['support', team()]]), hiddenFrom: [ANA] };

  const { next } = adoptUnderRule(begin({ ...held, routing: undefined }, now), home, roster);

  expect([next.search?.cause, next.urgent?.state]).toEqual(['holder-gone', 'over']);
});
