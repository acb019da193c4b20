import { expect, it } from 'vitest';
import type { Approval } from '../../../src/approvals/core/model';
import { scriptVerdictOf } from '../../../src/approvals/core/verdict/for-scripts';
import { createLinks } from '../../../src/approvals/notify/link';
import { snapshotOf } from '../../../src/approvals/notify/snapshot';
import { toLozenge, toSubjectProperty } from '../../../src/approvals/notify/subject/state-property';
import { approvalPublication } from '../../../src/approvals/notify/webhook-events';
import { toRequest, toTask } from '../../../src/approvals/slack/inbox';
import { toApprovalAnswer } from '../../../src/approvals/web-api/answers';
import { ADA, BEN, deadline, EVE, HOUR_MS, step } from '../../support/builders';
import { staffing, stepClock, TICK } from '../../support/commands';
import { START } from '../../support/fake-ports';
import { approvalAfter, awaitedOf, inFull, later, storedOf } from '../../support/running-approvals';

const DUE_AT = START + 4 * HOUR_MS;
const after = (ms: number): Approval =>
  approvalAfter(
    [step({ deadline: deadline({ onExpiry: 'wait' }) })],
    staffing([ADA, BEN], { clock: stepClock({ onExpiry: 'wait' }) }),
    later(ms, TICK),
  );
const [inTime, overdue] = [after(HOUR_MS), after(5 * HOUR_MS)];

it('shows an overdue approval in the lozenge and the byline, and keeps it pending for searches', () => {
  expect([inTime, overdue].map((each) => toLozenge([each])?.label)).toEqual([
    'Waiting for approval',
    'Approval overdue',
  ]);
  expect(toSubjectProperty('page', [overdue])).toMatchObject({ title: 'Approval overdue', state: 'pending' });
});

it('marks an overdue approval in the lists of its approvers and its requester', () => {
  expect([inTime, overdue].map((each) => toTask(awaitedOf(each), BEN).isOverdue)).toEqual([false, true]);
  expect(toRequest(inFull(overdue)).progress).toBe('0 of 2 approvals · Approval overdue');
});

it('tells scripts and webhooks that a step is overdue', () => {
  const entry = { sequence: 3, at: DUE_AT, correlation: 'c-1', event: { type: 'step.overdue', step: 0 } } as const;

  expect(toApprovalAnswer(inFull(inTime), scriptVerdictOf(inTime, [inTime], DUE_AT))).not.toHaveProperty(
    'overdueSince',
  );
  expect(toApprovalAnswer(inFull(overdue), scriptVerdictOf(overdue, [overdue], DUE_AT)).overdueSince).toBe(
    new Date(DUE_AT).toISOString(),
  );
  expect(approvalPublication(storedOf(overdue), [entry]).events).toMatchObject([{ event: entry.event }]);
});

it('doesn’t interrupt quiet hours for a step that keeps waiting', () => {
  const unused = () => Promise.reject(new Error('no text is needed'));
  const snapshot = snapshotOf(overdue, 3, { slack: unused, email: unused });

  expect(snapshot.deadlineOf?.({ kind: 'reminder', step: 0, recipient: BEN, round: 1 })).toBeUndefined();
});

it('shows no expiry for the link to a step that keeps waiting', async () => {
  const buildDecisionLink = createLinks({
    key: async () => 'key',
    pageUrl: async () => 'https://baton.example/decide',
  });
  const row = { kind: 'request', step: 0, round: 0, createdAt: START } as const;

  expect((await buildDecisionLink({ approval: inTime, row }, EVE)).until).toBeUndefined();
});
