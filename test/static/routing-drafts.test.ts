import { describe, expect, it } from 'vitest';
import type { TableInput } from '../../src/assignments/settings/contract';
import type { Condition } from '../../src/site/subjects/core/condition';
import { describeCondition } from '../../static/app/src/form/describe-condition';
import {
  directMemberIds,
  newPool,
  withDirectMembers,
  withEntryFor,
} from '../../static/app/src/routing/pools/pool-draft';
import {
  approveThenAssign,
  asNotYet,
  catchAllFor,
  countChanges,
  draftOf,
  hasOwnName,
  unusedKey,
  withAcceptance,
  withCondition,
  withRuleMoved,
  withStrategy,
} from '../../static/app/src/routing/rules/draft';
import { ruleSentence } from '../../static/app/src/texts/rules';

const is = (fact: string, ...values: string[]): Condition => ({ op: 'is', fact, values });
const BUG = is('type', 'Bug');
const HIGH = is('priority', 'High');

describe('a condition', () => {
  it.each<[string, Condition]>([
    ['Work type is “Bug” or “Task”', is('type', 'Bug', 'Task')],
    ['Work type is not “Bug”', { op: 'not', of: BUG }],
    ['Label is “a”, “b”, “c”, “d”, or 2 others', is('label', ...'abcdef')],
    [
      'Request Type is “Request new hardware” and “Hardware request” isn’t approved',
      { op: 'all', of: [is('field:request', 'Request new hardware'), { op: 'not', of: is('approval:1', 'approved') }] },
    ],
    ['Cost has no value', { op: 'not', of: { op: 'exists', fact: 'field:cost' } }],
    ['Cost is not below 5', { op: 'not', of: { op: 'below', fact: 'field:cost', value: 5 } }],
    [
      'Work type is “Bug” and (Priority is “High” or Label is “vip”)',
      { op: 'all', of: [BUG, { op: 'any', of: [HIGH, is('label', 'vip')] }] },
    ],
    ['not (Work type is “Bug” and Priority is “High”)', { op: 'not', of: { op: 'all', of: [BUG, HIGH] } }],
  ])('is described as “%s”', (text, condition) => {
    const names = [
      { id: 'cost', name: 'Cost' },
      { id: 'request', name: 'Request Type' },
      { id: 'approval:1', name: 'Hardware request' },
    ];
    expect(describeCondition(condition, names)).toBe(text);
  });
});

describe('a rule', () => {
  const rule = catchAllFor('checkout');

  it('gets a suggested wait only if it is new and doesn’t require acceptance', () => {
    const assigning = withAcceptance(rule, false, true);

    expect(assigning.waitSeconds).toBe(30);
    expect(withAcceptance(assigning, true, true)).toEqual(rule);
    expect(withAcceptance(rule, false, false).waitSeconds).toBeUndefined();
    expect(withAcceptance({ ...rule, waitSeconds: 5 }, false, true).waitSeconds).toBe(5);
  });

  it('loses its pool and options when set to “not yet”, and regains a pool when a strategy is chosen', () => {
    const notYet = asNotYet({ ...rule, fallbackPool: 'night', mode: 'shadow' });

    expect(notYet).toEqual({ ...rule, pool: undefined, notYet: true });
    expect(withStrategy(notYet, 'least-loaded', 'checkout')).toEqual(rule);
  });

  it('shows an approval’s name in its description, but stores the ID', () => {
    const { name, when } = approveThenAssign({ id: 'approval:def-1', name: 'Purchase' }, ['Task']);

    expect(name).toBe('Work type is Task and Purchase isn’t approved');
    expect(when).toEqual({ op: 'all', of: [is('type', 'Task'), { op: 'not', of: is('approval:def-1', 'approved') }] });
  });
});

describe('a draft of routing rules', () => {
  const rest = catchAllFor('checkout');
  const bugs = withCondition(rest, BUG, []);
  const published: TableInput = { rules: [bugs, withCondition(rest, HIGH, []), rest], statusMap: {} };
  const draft = draftOf(published);
  const { rows } = draft;

  it.each([
    ['no edit', 0, {}],
    ['a reordering', 1, { rows: withRuleMoved(rows, 0, 1) }],
    [
      'an added rule, but not the rules that it pushes down,',
      1,
      { rows: [{ key: unusedKey(rows), rule: bugs }, ...rows] },
    ],
    ['a deleted rule and a mapped status', 2, { rows: rows.slice(1), statusMap: { 3: 'blocked' as const } }],
    ['a rule that was deleted and entered again', 0, { rows: rows.with(0, { key: -1, rule: bugs }) }],
  ])('counts %s as %i change(s)', (_, changes, edit) => {
    expect(countChanges(published, { ...draft, ...edit })).toBe(changes);
  });

  it.each([
    [1, 2],
    [2, 0],
    [0, -1],
  ])('ignores a move from index %i to %i', (from, to) => {
    expect(withRuleMoved(rows, from, to)).toEqual(rows);
  });

  it('names a rule after its condition until the admin names it', () => {
    expect(withCondition(bugs, HIGH, []).name).toBe('Priority is High');
    expect(withCondition({ ...bugs, name: 'Urgent' }, HIGH, []).name).toBe('Urgent');
  });
});

describe('a pool draft', () => {
  const sam = { id: 'sam', skills: ['Finnish'], sharePercent: 50 };
  const pool = withEntryFor({ ...newPool(undefined), people: [sam] }, 'tom');

  it('stores settings for a group member without making them a direct member', () => {
    expect(directMemberIds(pool)).toEqual(['sam']);
  });

  it('keeps the entries for remaining direct members and for group members', () => {
    expect(withDirectMembers(pool, ['sam', 'ines'], []).people).toMatchObject([
      sam,
      { id: 'ines' },
      { id: 'tom', viaGroup: true },
    ]);
  });

  it('gives a name that is removed and added again its saved skills and share', () => {
    const without = withDirectMembers(pool, [], pool.people);

    expect(directMemberIds(without)).toEqual([]);
    expect(withDirectMembers(without, ['sam'], pool.people).people).toContainEqual(sam);
  });

  it('keeps a single entry when a group member is added directly', () => {
    expect(withDirectMembers(pool, ['tom'], []).people).toEqual([{ id: 'tom', skills: [], sharePercent: 100 }]);
  });
});

describe('a rule without a condition', () => {
  it.each([
    ['For all work, ask the next person.', true],
    ['For everything else, ask the next person.', false],
  ])('reads “%s”', (text, isFirst) => {
    expect(ruleSentence({ needsAcceptance: true, isFirst }, { strategy: 'the next person' }).join('')).toBe(text);
  });

  it('shows its name only if someone chose it', () => {
    const rule = catchAllFor('pool-1');

    expect([hasOwnName(rule, []), hasOwnName({ ...rule, name: 'Triage' }, [])]).toEqual([false, true]);
  });
});
