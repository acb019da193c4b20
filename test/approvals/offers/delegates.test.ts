import { expect, it } from 'vitest';
import type { Approval } from '../../../src/approvals/core/model';
import { toApprovalView } from '../../../src/approvals/views/approval-view';
import { delegateTexts } from '../../../static/app/src/approval/steps';
import { BEN, CLEO, DAY_MS, decision, groupStep } from '../../support/builders';
import { delegate, staffing } from '../../support/commands';
import { START } from '../../support/fake-ports';
import { approvalAfter, DEV } from '../../support/running-approvals';

const context = { at: START, may: {}, words: {}, noticeOf: () => undefined, commentOf: () => undefined };
const away = [BEN, CLEO].map((id) => ({ id, until: START + DAY_MS }));
const people = [BEN, CLEO].map((id) => [id, delegate(DEV)] as const);

function rowOfCleo(approval: Approval): string {
  const cleo = toApprovalView(approval, context).steps[0]?.approvers[1];
  return delegateTexts(cleo, String).join();
}

it('names a shared delegate until they have decided for one approver', () => {
  const staffed = staffing(people, { away });

  expect(rowOfCleo(approvalAfter([groupStep()], staffed))).toContain(`${DEV} can decide too`);
  expect(rowOfCleo(approvalAfter([groupStep()], staffed, decision(DEV)))).toBe(`No one can decide for ${CLEO}`);
});

it('names no delegate who can’t open the subject', () => {
  const staffed = staffing(people, { away, withoutAccess: [DEV] });

  expect(rowOfCleo(approvalAfter([groupStep()], staffed))).toBe(`No one can decide for ${CLEO}`);
});
