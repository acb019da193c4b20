import { describe, expect, it } from 'vitest';
import type { ApprovalEvent } from '../../../src/approvals/core/event';
import { toAuditEntry } from '../../../src/approvals/store/entries';
import { ADA, EVE, RITA } from '../../support/builders';
import { START } from '../../support/fake-ports';
import { approvalOf, closedApproval, storedOf } from '../../support/running-approvals';

const outboxEntryOf = <E extends ApprovalEvent>(event: E) => ({ sequence: 7, at: START, correlation: 'c-1', event });
const byRita = { type: 'account', accountId: RITA } as const;

describe('toAuditEntry', () => {
  it.each<[string, ApprovalEvent]>([
    [EVE, { type: 'decision.withdrawn', step: 0, by: EVE, inPlaceOf: ADA }],
    [RITA, { type: 'step.reminded', step: 0, number: 1, by: byRita }],
    ['system', { type: 'approval.closed', outcome: 'approved', by: { type: 'system' } }],
    ['system', { type: 'approval.lapsed' }],
  ])('records the event with %s as its actor, and the definition’s version', (actor, event) => {
    expect(toAuditEntry(storedOf(approvalOf()), outboxEntryOf(event))).toEqual({
      record: 'apr-1',
      sequence: 7,
      at: START,
      actor,
      correlation: 'c-1',
      event: { ...event, definition: 'def-1', definitionVersion: 3, subject: '10001' },
    });
  });

  it('records why an approval was not renewed', () => {
    const given = storedOf(closedApproval({ notRenewed: 'out-of-scope' }));

    expect(toAuditEntry(given, outboxEntryOf({ type: 'approval.renewing' })).event).toMatchObject({
      notRenewed: 'out-of-scope',
    });
  });
});
