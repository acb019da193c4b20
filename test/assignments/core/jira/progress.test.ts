import { describe, expect, it } from 'vitest';
import { stateOf } from '../../../../src/assignments/core/assignment';
import { observe } from '../../../../src/assignments/core/jira/observe';
import { createFromReport } from '../../../../src/assignments/core/jira/report';
import { assignHolder, begin } from '../../../../src/assignments/core/transition';
import { toAccountId } from '../../../../src/base/shared/brand';
import { assignment, HOUR_MS, item, NOW } from '../given-assignment';

const ANA = toAccountId('ana');
const now = { at: NOW, sequence: 1 };

describe('a record without a status ID', () => {
  it('stays started if its holder had it in progress', () => {
    const known = item({ progress: 'in-progress', assignee: ANA });
    const stored = assignment({ item: known, holder: { id: ANA, since: NOW, how: 'accepted' } });

    const { next, events } = observe(begin(stored, now), { ...known, status: '3' });

    expect([stateOf(stored), stateOf(next), events]).toEqual(['in-progress', 'in-progress', []]);
  });

  it('has not started if no one held it', () => {
    const known = item({ progress: 'in-progress' });

    const seen = observe(begin(assignment({ item: known }), now), { ...known, status: '3' });

    expect(stateOf(assignHolder(seen, { id: ANA, how: 'accepted' }).next)).toBe('claimed');
  });
});

it.each([
  ['its creation', { isCreation: true }, false],
  ['its first assignee', { replaced: {} }, false],
  ['a move that set its status', { arrival: 'moved', wasOpen: true }, false],
  ['a move that kept its status', { arrival: 'moved' }, true],
  ['a transition', { wasOpen: true }, true],
  ['a search', { isFound: true }, true],
] as const)(
  'determines whether assigned in-progress work has started if the first report comes from %s',
  (_name, report, hasStarted) => {
    const reported = item({ progress: 'in-progress', status: '3', assignee: ANA, updatedAt: NOW + HOUR_MS });

    const opened = createFromReport(
      { item: reported, ...report },
      { siteUrl: 'https://lighthouse.atlassian.net', since: 0 },
      now,
    );

    expect(opened && stateOf(opened.next) === 'in-progress').toBe(hasStarted);
  },
);
