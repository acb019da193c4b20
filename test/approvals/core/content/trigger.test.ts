import { describe, expect, it } from 'vitest';
import { isChangedOnlyByBaton, triggerOf } from '../../../../src/approvals/core/content/trigger';
import type { Scope } from '../../../../src/approvals/core/definition';
import { toAccountId } from '../../../../src/base/shared/brand';
import type { Condition } from '../../../../src/site/subjects/core/condition';
import type { PastState, SubjectFacts } from '../../../../src/site/subjects/core/model';
import { ADA, page, subjectState } from '../../../support/builders';

const BATON = toAccountId('baton');
const IN_REVIEW: Condition = { op: 'is', fact: 'status', values: ['Review'] };
const URGENT_BUG: Condition = {
  op: 'all',
  of: [
    { op: 'is', fact: 'type', values: ['Bug'] },
    { op: 'is', fact: 'label', values: ['urgent'] },
  ],
};

/** The states of a work item, oldest first, starting with its creation. */
function story(...facts: readonly SubjectFacts[]) {
  const states = facts.map((each) => ({ project: ['OPS'], ...each }));
  const past = states.map((_, n): PastState => {
    const before = states[n - 1];
    return { id: `change-${n}`, at: n, ...(before === undefined ? {} : { facts: before }) };
  });
  return { state: subjectState({ facts: states.at(-1) ?? {} }), past: past.reverse() };
}
const inStatus = (...names: readonly string[]) => story(...names.map((status) => ({ status: [status] })));

describe('triggerOf', () => {
  it.each<[string, Condition, ReturnType<typeof story>, string | undefined]>([
    ['returns the change that made the condition true', IN_REVIEW, inStatus('Operation', 'Review'), 'change-1'],
    ['ignores a later, unrelated change', IN_REVIEW, inStatus('Operation', 'Review', 'Review'), 'change-1'],
    [
      'returns the later change if the condition became true twice',
      IN_REVIEW,
      inStatus('Review', 'Operation', 'Review'),
      'change-2',
    ],
    [
      'returns undefined if the condition is no longer true',
      IN_REVIEW,
      inStatus('Operation', 'Review', 'Operation'),
      undefined,
    ],
    [
      'returns the subject’s creation if the condition was true from the start',
      IN_REVIEW,
      inStatus('Review'),
      'change-0',
    ],
    [
      'returns the last of several required changes',
      URGENT_BUG,
      story({ type: ['Task'] }, { type: ['Bug'] }, { type: ['Bug'], label: ['urgent'] }),
      'change-2',
    ],
    [
      'returns the change that moved the subject into the scope',
      IN_REVIEW,
      story({ project: ['SHOP'], status: ['Review'] }, { status: ['Review'] }),
      'change-1',
    ],
  ])('%s', (_what, startWhen, told, change) => {
    const scope: Scope = { type: 'chosen', projects: ['OPS'], spaces: [] };

    expect(triggerOf({ scope, startWhen, steps: [] }, told)?.id).toBe(change);
  });

  it('returns undefined if the condition was true throughout the known history', () => {
    const { state, past } = inStatus('Review', 'Review', 'Review');

    expect(
      triggerOf({ scope: { type: 'global' }, startWhen: IN_REVIEW, steps: [] }, { state, past: past.slice(0, 2) }),
    ).toBe(undefined);
  });

  it('checks whether a page’s space is in the scope', () => {
    const state = subjectState({ subject: page(), facts: { space: ['POL'], label: ['x'] } });
    const past = [{ id: 'added', at: 1, facts: { space: ['POL'] } }];
    const startWhen: Condition = { op: 'is', fact: 'label', values: ['x'] };
    const inSpaces = (...spaces: string[]): Scope => ({ type: 'chosen', projects: [], spaces });

    expect(triggerOf({ scope: inSpaces('POL'), startWhen, steps: [] }, { state, past })?.id).toBe('added');
    expect(triggerOf({ scope: inSpaces('HR'), startWhen, steps: [] }, { state, past })).toBe(undefined);
  });
});

it.each<[string, boolean, readonly (readonly [number, ReturnType<typeof toAccountId>])[]]>([
  [
    'is true if only Baton has changed the subject',
    true,
    [
      [7, BATON],
      [6, BATON],
      [4, ADA],
    ],
  ],
  [
    'is false if a person has also changed the subject',
    false,
    [
      [7, BATON],
      [6, ADA],
      [4, ADA],
    ],
  ],
])('isChangedOnlyByBaton %s', (_what, left, changes) => {
  const past = changes.map(([at, by]) => ({ id: `${at}`, at, by }));

  expect(isChangedOnlyByBaton(past, 5, BATON)).toBe(left);
});
