import { expect, it } from 'vitest';
import type { AssignmentCommand } from '../../../src/assignments/core/command';
import { decide, refusalOf } from '../../../src/assignments/core/decide';
import type { Assignment } from '../../../src/assignments/schema/assignment-schema';
import { toAccountId } from '../../../src/base/shared/brand';
import { assignment, HOUR_MS, item, NOW } from './given-assignment';

const [ana, bert, lea] = [toAccountId('ana'), toAccountId('bert'), toAccountId('lea')];
const phase = { type: 'offered', round: 2, to: ana, why: 'round-robin', at: NOW, until: NOW + HOUR_MS } as const;
const offered = assignment({ search: { cause: 'created', since: NOW, phase } });
const held = assignment({ item: item({ assignee: ana }), holder: { id: ana, since: NOW, how: 'accepted', round: 2 } });
const started = { ...held, item: item({ assignee: ana, progress: 'in-progress' }) };
const reason = 'Needs payments access';

function applied(state: Assignment, command: AssignmentCommand) {
  const decided = decide(state, command, { at: NOW, sequence: 3 });
  if (!decided.ok) throw new Error(decided.error);
  return decided.value;
}

it.each<[string, Assignment, AssignmentCommand, string]>([
  [
    'accepting another person’s offer, even as an admin',
    offered,
    { type: 'accept', by: lea, isAdmin: true },
    'not-asked',
  ],
  ['declining another person’s offer', offered, { type: 'reassign', by: bert, mayAssign: true }, 'not-asked'],
  ['an answer to an earlier offer', offered, { type: 'reassign', by: ana, round: 1 }, 'too-late'],
  ['accepting twice', held, { type: 'accept', by: ana, round: 2 }, 'too-late'],
  ['taking over closed work', { ...held, closed: { at: NOW } }, { type: 'take-over', by: lea }, 'closed'],
  ['a hand-over with a blank reason', held, { type: 'reassign', by: ana, reason: ' ' }, 'reason-required'],
  ['a reason that is too long', held, { type: 'reassign', by: ana, reason: 'x'.repeat(301) }, 'reason-too-long'],
  ['a hand-over to the holder', held, { type: 'reassign', by: lea, to: ana, reason }, 'same-person'],
  [
    'an assignment by a colleague who is not the lead',
    offered,
    { type: 'assign', by: bert, to: bert, mayAssign: true },
    'not-allowed',
  ],
  ['taking over without the Jira permission to assign', held, { type: 'take-over', by: bert }, 'not-allowed'],
  ['routing again without the Jira permission to assign', held, { type: 'route-again', by: bert }, 'not-allowed'],
  [
    'a colleague’s take-over of work in progress',
    started,
    { type: 'take-over', by: bert, mayAssign: true, reason },
    'in-progress',
  ],
  [
    'a lead’s reassignment of work in progress without a reason',
    started,
    { type: 'assign', by: lea, to: bert },
    'reason-required',
  ],
  ['routing work in progress again', started, { type: 'route-again', by: lea }, 'in-progress'],
])('refuses %s', (_what, state, command, refusal) => {
  expect(refusalOf(state, command)).toBe(refusal);
});

it('records a take-over as a take-over, not as an acceptance', () => {
  expect(applied(offered, { type: 'take-over', by: bert, mayAssign: true }).events).toMatchObject([
    { type: 'assignment.reassigned', to: bert, how: 'taken-over' },
  ]);
});

it.each([ana, bert])('takes no second yes from %s before the router has seen the first', (by) => {
  const asks = [ana, bert].map((to, index) => ({ kind: 'offer', round: 2 - index, to, isUrgent: true }) as const);
  const paged: Assignment = { ...offered, asks, urgent: { state: 'unanswered' } };
  expect(refusalOf(paged, { type: 'accept', by })).toBeUndefined();

  const { next } = applied(paged, { type: 'accept', by: ana });

  expect(refusalOf(next, { type: 'accept', by })).toBe('too-late');
});

it('keeps the holder during a hand-over, and excludes them from the search', () => {
  expect(applied(started, { type: 'reassign', by: ana, round: 2, reason }).next).toMatchObject({
    holder: { id: ana },
    asked: [ana],
    search: { cause: 'hand-over', pool: 'support', reason },
  });
});

it('lets the lead choose a person outside the pool, and notifies that person', () => {
  expect(applied(started, { type: 'assign', by: lea, to: bert, reason }).next).toMatchObject({
    holder: { id: bert, how: 'chosen' },
    write: { status: 'owed', replaces: [ana] },
    asks: [{ kind: 'assigned', to: bert }],
  });
});

it('lets a lead who is asked about their own work keep it by taking it over', () => {
  const own = assignment({ item: item({ assignee: lea }), holder: { id: lea, since: NOW, how: 'jira' } });
  const asked: Assignment = {
    ...own,
    search: { cause: 'take-back', since: NOW, phase: { type: 'due' } },
    escalation: { round: 2, to: lea, because: 'no-members' },
  };
  expect(refusalOf(own, { type: 'take-over', by: lea })).toBe('same-person');
  expect(refusalOf(asked, { type: 'take-over', by: lea, isLead: false, mayAssign: true })).toBe('same-person');

  const { holder, search, escalation } = applied(asked, { type: 'take-over', by: lea, round: 2 }).next;

  expect([holder?.id, search, escalation]).toEqual([lea, undefined, undefined]);
});

it('clears the list of people already asked when work is routed again', () => {
  expect(applied({ ...offered, asked: [bert] }, { type: 'route-again', by: lea }).next.asked).toEqual([]);
});

it('keeps the latest ten reasons of a search, and starts a later search without them', () => {
  const earlier = Array.from({ length: 10 }, (_, n) => ({ by: bert, reason: `Reason ${n}` }));
  const { next } = applied({ ...offered, reasons: earlier }, { type: 'reassign', by: ana, reason });
  expect(next.reasons).toEqual([...earlier.slice(1), { by: ana, reason }]);

  const assigned = applied(next, { type: 'assign', by: lea, to: bert }).next;
  expect(assigned.reasons).toEqual(next.reasons);

  expect(applied(assigned, { type: 'reassign', by: bert, reason }).next.reasons).toEqual([{ by: bert, reason }]);
});
