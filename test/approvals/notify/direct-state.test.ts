import { expect, it } from 'vitest';
import type { ClosedApproval } from '../../../src/approvals/core/model';
import { approvalView } from '../../../src/approvals/notify/hidden';
import { toLozenge, toSearchProperty, toStateProperty } from '../../../src/approvals/notify/subject/state-property';
import { RITA } from '../../support/builders';
import { closedDirect, pendingDirect } from '../../support/direct-requests';
import { closedApproval } from '../../support/running-approvals';

const REJECTED: Partial<ClosedApproval> = { status: 'rejected' };
const ACCEPTED = 'Approved (direct request)';
const OTHER_CONTENT = { basis: { digest: 'other', parts: {} } };

it.each([
  ['an open one beside a newer approved one', [pendingDirect(1), closedDirect(2)], 'Waiting for approval'],
  ['a cancelled one after an approved one', [closedDirect(1), closedDirect(2, { status: 'cancelled' })], ACCEPTED],
  ['only a cancelled one', [closedDirect(1, { status: 'cancelled' })], 'Approval cancelled'],
  ['an approval of content that another rejected', [closedDirect(1, REJECTED), closedDirect(2)], 'Rejected'],
  ['an approval of corrected content', [closedDirect(1, { ...REJECTED, ...OTHER_CONTENT }), closedDirect(2)], ACCEPTED],
  ['an approved restart', [closedDirect(1, REJECTED), closedDirect(2, { line: 'apr-direct-1' })], ACCEPTED],
  ['an approval after an outdated one', [closedDirect(1, { outdatedAt: 1 }), closedDirect(2)], ACCEPTED],
  ['an approval after a definition’s rejection', [closedApproval(REJECTED), closedDirect(2)], 'Rejected'],
  ['a rejection after a definition’s approval', [closedApproval(), closedDirect(2, REJECTED)], 'Approved'],
  ['an open one after a definition’s approval', [closedApproval(), pendingDirect(2)], 'Approved'],
])('labels the lozenge for direct requests: %s', (_, approvals, label) => {
  expect(toLozenge(approvals)?.label).toBe(label);
});

it('lets searches find an approved direct request as accepted, and never as approved', () => {
  expect(toStateProperty([closedDirect(1)])).toMatchObject({ state: 'accepted', states: ['accepted'] });
  expect(toSearchProperty([closedDirect(1)])).toEqual({ state: 'accepted' });
  expect(toLozenge([closedDirect(1)])?.type).toBe('success');
});

it('lists the states of direct requests, but never lists one as an approved definition', () => {
  expect(toStateProperty([closedDirect(1), pendingDirect(2)])).toMatchObject({
    states: ['pending', 'accepted'],
    definitions: ['Direct request'],
    approved: [],
  });
});

it.each([
  ['yes', 'Urgent'],
  ['no', undefined],
  ['unknown', undefined],
] as const)('shows the note only to a reader who can open the subject (%s)', (access, comment) => {
  const approval = pendingDirect(1, { note: { by: RITA, comment: 'Urgent' } });

  expect(approvalView(approval, access).note?.comment).toBe(comment);
});
