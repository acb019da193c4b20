import { expect, it } from 'vitest';
import type { Approval } from '../../../../src/approvals/core/model';
import { toApprovalRow } from '../../../../src/approvals/overview/all/row-view';
import { ADA, BEN, CLEO, cancelBy, decision, RITA, userStep, workItem } from '../../../support/builders';
import { delegate, staffing } from '../../../support/commands';
import { START } from '../../../support/fake-ports';
import { closedApproval, played } from '../../../support/running-approvals';

const STEPS = [userStep([ADA]), userStep([BEN, CLEO], { type: 'all' }, 'Finance')];
const SECOND = played(STEPS, decision(ADA), decision(CLEO)).next;
const CHANGED = { at: START, digest: 'other', changes: [{ part: 'description', before: 'a', after: 'b' }] };

const rowOf = (approval: Approval, viewer = RITA) =>
  toApprovalRow(approval, { subject: workItem(), viewer, at: START });

it.each<[string, Approval, object]>([
  [
    'its second step',
    SECOND,
    {
      state: 'waiting',
      open: { waitingFor: [BEN], task: 'decide', steps: [{ index: 1, name: 'Finance' }], stepCount: 2 },
    },
  ],
  [
    'a delegate, and one whose time is over',
    played(STEPS, staffing([[ADA, delegate(BEN), delegate(CLEO, START)]])).next,
    { open: { waitingFor: [ADA, BEN] } },
  ],
  [
    'a request for changes',
    played(STEPS, decision(ADA, 'request-changes', 'More detail.')).next,
    { state: 'returned', open: { waitingFor: [RITA], task: 'resubmit' }, remind: undefined, reassign: [] },
  ],
  [
    'changed content',
    { ...SECOND, outdatedAt: START, changed: CHANGED },
    { state: 'pending-outdated', change: 'The description changed', open: { task: 'restart' }, remind: undefined },
  ],
  [
    'a rejection after an approval',
    played(STEPS, decision(ADA), decision(BEN, 'reject', 'No.')).next,
    { state: 'rejected', closed: { outcome: 'rejected', by: [BEN] } },
  ],
  ['a cancellation', played(STEPS, decision(ADA), cancelBy(RITA)).next, { state: 'cancelled', closed: { by: [] } }],
  [
    'an edit that is only reported',
    { ...played([userStep([ADA])], decision(ADA)).next, changed: CHANGED },
    { state: 'changed', change: 'The description changed' },
  ],
  ['a validity that has just ended', closedApproval({ validUntil: START }), { state: 'lapsed' }],
  [
    'an outdated outcome in the archive',
    closedApproval({ outdatedAt: START, shelved: { as: 'archived', at: START } }),
    { state: 'outdated', closed: { outcome: 'approved', isArchived: true } },
  ],
])('describes an approval with %s', (_, approval, expected) => {
  expect(rowOf(approval)).toMatchObject(expected);
});

it('has no row for a deleted approval', () => {
  expect(rowOf(closedApproval({ shelved: { as: 'deleted', at: START } }))).toBeUndefined();
});

it('lets the requester remind and an approver reassign their own seat, and leaves the rest to admins', () => {
  expect(rowOf(SECOND)).toMatchObject({ remind: { needsAdmin: false }, reassign: [{ from: BEN, needsAdmin: true }] });
  expect(rowOf(SECOND, BEN)).toMatchObject({
    remind: { needsAdmin: true },
    reassign: [{ from: BEN, needsAdmin: false }],
  });
});
