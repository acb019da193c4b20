import { expect, it } from 'vitest';
import type { InboxEntry } from '../../src/app/contract';
import { type InboxFilter, matches, nameOfItem } from '../../static/app/src/inbox/item';
import {
  groupOf,
  isSelectable,
  type MyWorkTask,
  outcomeOf,
  type TimedResult,
  tasksIn,
} from '../../static/app/src/inbox/tasks';
import { NOW } from './views';

const decide = { type: 'decide', kinds: ['approve', 'reject'], explain: [] } as const;
const entry = (title: string, more: Partial<InboxEntry> = {}): InboxEntry => ({
  approvalId: title,
  definitionName: 'Release',
  subject: { kind: 'page', key: '', title, url: '' },
  requester: 'Zoë',
  step: 0,
  stepName: 'Review',
  since: NOW,
  task: decide,
  ...more,
});
const offer = { workItemId: '1', key: 'SHOP-1', title: 'offer', url: '', pool: 'Checkout', round: 1, until: 2 };
const tasksOf = (...approvals: InboxEntry[]): readonly MyWorkTask[] =>
  tasksIn({ approvals, offers: [offer], more: 0, names: {} }, (id) => id);
const titlesOf = (tasks: readonly MyWorkTask[]): string[] => tasks.map(({ subject }) => subject.title);

it('sorts approvals and offers by due date, and those without one by age', () => {
  const tasks = tasksOf(
    entry('new'),
    entry('later', { dueAt: 3 }),
    entry('soon', { dueAt: 1 }),
    entry('old', { since: 0 }),
  );

  expect(titlesOf(tasks)).toEqual(['soon', 'offer', 'later', 'old', 'new']);
});

it('groups tasks by due date in the viewer’s time zone', () => {
  const at = (hour: number): number => new Date(2026, 9, 12, hour).getTime();

  expect([at(9), at(24) - 1, at(24), undefined].map((dueAt) => groupOf({ dueAt }, at(10)))).toEqual([
    'overdue',
    'today',
    'later',
    'undated',
  ]);
});

it.each<[InboxFilter, string[]]>([
  [{ kind: 'approval', text: '' }, ['mine', 'theirs']],
  [{ kind: 'work', text: 'shop-1' }, ['offer']],
  [{ kind: 'all', text: ' ZOE  ben ' }, ['theirs']],
  [{ kind: 'all', text: 'false' }, []],
])('filters by %o', (filter, titles) => {
  const tasks = tasksOf(entry('mine'), entry('theirs', { task: { ...decide, inPlaceOf: 'Ben' } }));

  expect(titlesOf(tasks.filter((task) => matches(task, filter)))).toEqual(titles);
});

it('selects only tasks that can be approved without a comment', () => {
  const tasks = tasksOf(
    entry('plain'),
    entry('hidden', { task: { ...decide, kinds: [] } }),
    entry('comment', { task: { ...decide, explain: ['approve'] } }),
  );

  expect(titlesOf(tasks.filter(isSelectable))).toEqual(['plain']);
});

const approved = { at: NOW, badge: { tone: 'good', label: 'You approved' } } as const;
const undone = { at: NOW };

it.each<[string, boolean, TimedResult | undefined, number, string | undefined]>([
  ['is pending while it is listed', true, undefined, NOW, undefined],
  ['no longer needs the viewer once it leaves the list', false, undefined, NOW, 'No longer needs you'],
  ['stays done if it appears in a list loaded before the decision', true, approved, NOW - 1, 'You approved'],
  ['is pending again if it appears in a list loaded after the decision', true, approved, NOW + 1, undefined],
  ['stays done after it leaves the list', false, approved, NOW + 1, 'You approved'],
  ['is pending after an undo, even before the index lists it again', false, undone, NOW + 1, undefined],
  [
    'no longer needs the viewer if it is still unlisted a minute after an undo',
    false,
    undone,
    NOW + 60_000,
    'No longer needs you',
  ],
])('a task %s', (_name, isListed, result, askedAt, label) => {
  expect(outcomeOf(isListed, result, askedAt)?.badge?.label).toBe(label);
});

it.each<[string, InboxEntry['task']]>([
  ['Zoë', decide],
  ['an admin', { type: 'close-vote', tied: [] }],
])('sends a reader without access to %s', (whom, task) => {
  const row = tasksOf(entry('a page', { isHidden: true, task })).at(-1);
  expect(row?.facts).toContain(`Ask ${whom} for access, then select Refresh.`);
});

it('sends an approver without access to an admin if they are the requester', () => {
  const row = tasksOf(entry('a page', { isHidden: true, isOwnRequest: true })).at(-1);
  expect(row?.facts).toContain('Ask an admin for access, then select Refresh.');
});

it('doesn’t call a hidden page a page twice', () => {
  const rows = tasksOf(entry('Policy'), entry('a page you can’t open', { isHidden: true }));
  expect(rows.map(nameOfItem).slice(1)).toEqual([
    ['Page', 'Policy'],
    ['', 'A page you can’t open'],
  ]);
});
