import { expect, it } from 'vitest';
import { stateOf } from '../../../../src/assignments/core/assignment';
import { createFromReport } from '../../../../src/assignments/core/jira/report';
import { toAccountId } from '../../../../src/base/shared/brand';
import { HOUR_MS, item, NOW } from '../given-assignment';

const ANA = toAccountId('ana');
const now = { at: NOW, sequence: 1 };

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
