import { expect, it } from 'vitest';
import { endClearedQuestions } from '../../../../src/approvals/core/commands/questions';
import { timeToObject } from '../../../../src/approvals/core/deadlines/time-to-object';
import type { Approval, Step } from '../../../../src/approvals/core/model';
import { resetWithoutForeignSeats } from '../../../../src/approvals/core/steps/foreign-seats';
import { withoutKeptRejections } from '../../../../src/approvals/core/steps/round';
import { turnsOf } from '../../../../src/approvals/core/turns/turns';
import {
  ADA,
  BEN,
  CLEO,
  changePolicy,
  deadline,
  decision,
  definition,
  fingerprint,
  HOUR_MS,
  RITA,
  terms,
  userStep,
} from '../../../support/builders';
import {
  asker,
  delegate,
  observation,
  question,
  resubmission,
  staffing,
  stepClock,
  withdrawal,
} from '../../../support/commands';
import { START } from '../../../support/fake-ports';
import { type Dated, DEV, later, played } from '../../../support/running-approvals';

const PAIR = userStep([BEN, CLEO]);
const NEW = fingerprint({ summary: 'Another release' });
const EDIT = observation(NEW);
const RESUBMIT = resubmission(asker(RITA), fingerprint());
const DELEGATED = staffing([[BEN, delegate(DEV)], CLEO]);
const watching = (steps = [PAIR]) =>
  definition({ steps, terms: terms({ undoMinutes: 10, changes: changePolicy({ onChange: 'ask-again' }) }) });
const isOpenAfter = (commands: readonly Dated[], steps = [PAIR]) =>
  turnsOf(played(watching(steps), ...commands).next).some(({ task }) => task === 'answer');

it.each<[string, readonly Dated[]]>([
  ['an edit', [question(BEN), decision(BEN), EDIT]],
  ['submitting the changes that he asked for', [question(BEN), decision(BEN, 'request-changes'), RESUBMIT]],
  ['submitting a colleague’s changes', [question(BEN), decision(BEN), decision(CLEO, 'request-changes'), RESUBMIT]],
  ['an edit, though he undoes his next one', [question(BEN), decision(BEN), EDIT, decision(BEN), withdrawal(BEN)]],
  ['an edit, and he is a delegate', [DELEGATED, question(DEV), decision(DEV), EDIT]],
  ['an edit, and his delegate made it', [DELEGATED, question(BEN), decision(DEV), EDIT]],
  ['an edit, and his approver made it', [DELEGATED, question(DEV), decision(BEN), EDIT]],
])('ends a question if the asker’s decision is cleared by %s', (_, commands) => {
  expect(isOpenAfter(commands)).toBe(false);
});

it('ends a question in a step that goes back to waiting', () => {
  const commands = [decision(ADA), question(BEN, 1), decision(BEN), EDIT, decision(ADA)];

  expect(isOpenAfter(commands, [userStep([ADA]), PAIR])).toBe(false);
  expect(isOpenAfter(commands.toSpliced(2, 1), [userStep([ADA]), PAIR])).toBe(true);
});

it('ends a question in a step that had passed', () => {
  expect(isOpenAfter([question(BEN), decision(BEN), decision(CLEO), EDIT], [PAIR, userStep([ADA])])).toBe(false);
});

it.each<[string, readonly Dated[]]>([
  ['hasn’t decided', [question(BEN), decision(CLEO), EDIT]],
  ['undoes his decision', [question(BEN), decision(BEN), withdrawal(BEN), EDIT]],
  ['undoes the closing decision', [question(BEN), decision(CLEO), decision(BEN), withdrawal(BEN)]],
  ['asks in the new round', [decision(BEN), EDIT, question(BEN)]],
])('keeps the question of a person who %s', (_, commands) => {
  expect(isOpenAfter(commands)).toBe(true);
});

it('counts the whole new round as the asker’s time to object', () => {
  const silent = { ...PAIR, deadline: deadline({ dueInMinutes: 240, onExpiry: 'approve' }) };
  const clock = stepClock({ onExpiry: 'approve', dueAt: START + 5 * HOUR_MS });
  const { next } = played(
    watching([silent]),
    question(BEN),
    decision(BEN, 'request-changes'),
    later(HOUR_MS, RESUBMIT),
    staffing([BEN, CLEO], { clock }),
  );

  expect(timeToObject(next, 0, new Map([[BEN, { arrivedAt: START, rules: [] }]])).get(BEN)).toBe(1);
});

it('ends a question when a move clears the approval of its asker, or a later round the rejection that it kept', () => {
  const step = { ...userStep([ADA, BEN, CLEO]), quorum: { type: 'at-least', count: 2 } as const };
  const { next: decided } = played([step], question(BEN), question(CLEO), decision(BEN), decision(CLEO, 'reject'));
  const reset = (before: Approval, change: (each: Step) => Step) =>
    endClearedQuestions(before, { next: { ...before, steps: before.steps.map(change) }, events: [] }, START).next;
  const moved = reset(decided, (each) => resetWithoutForeignSeats(decided, each, START));

  expect(moved.questions?.map(({ endedAt }) => endedAt)).toEqual([START, undefined]);
  expect(reset(moved, withoutKeptRejections).questions?.map(({ endedAt }) => endedAt)).toEqual([START, START]);
});
