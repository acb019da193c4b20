import { expect, it } from 'vitest';
import type { Approval } from '../../../../src/approvals/core/model';
import { stillValidUntil } from '../../../../src/approvals/core/turns/closed-turns';
import { expectedEffects, hasActionEnded } from '../../../../src/approvals/core/verdict/action-end';
import { toApprovalId } from '../../../../src/base/shared/brand';
import { ADA, deadline, decision, definition, step, terms, userStep } from '../../../support/builders';
import { staffing, stepClock, TICK } from '../../../support/commands';
import { START } from '../../../support/fake-ports';
import { closedApproval, later, played } from '../../../support/running-approvals';

const replacedBy = toApprovalId('apr-newer');
const NOW = 1_000;
const withActions = terms({
  onApproved: [
    { type: 'transition', to: 'Done' },
    { type: 'add-label', label: 'ok' },
  ],
});

it.each<[string, Parameters<typeof closedApproval>[0], boolean, boolean]>([
  ['that holds', {}, false, false],
  ['whose renewal is open', { listing: { replacedBy } }, true, false],
  ['that is replaced', { listing: { replacedBy, setAside: 'replaced' } }, true, true],
  ['that is overruled', { listing: { setAside: 'overruled' } }, true, true],
  ['that is outdated', { outdatedAt: NOW }, true, true],
  ['whose lapse isn’t recorded yet', { validUntil: NOW }, true, true],
])('judges the move and the label of an approval %s', (_state, change, hasMoveEnded, hasLabelEnded) => {
  const approval: Approval = { ...closedApproval(change), terms: withActions };

  expect([0, 1].map((index) => hasActionEnded(approval, index, NOW))).toEqual([hasMoveEnded, hasLabelEnded]);
});

const DUE_IN_MS = 60_000;
const AHEAD = START + 10 * DUE_IN_MS;
const rejecting = definition({
  steps: [step({ deadline: deadline({ onExpiry: 'reject' }) })],
  terms: terms({ onRejected: [{ type: 'transition', to: 'Declined' }] }),
});
const asked = staffing([ADA], { clock: stepClock({ dueAt: START + DUE_IN_MS, onExpiry: 'reject' }) });
const byDeadline = played(rejecting, asked, later(DUE_IN_MS, TICK)).next;
const byAda = played(definition({ steps: [userStep([ADA])], terms: rejecting.terms }), decision(ADA, 'reject')).next;

it.each([
  ['the deadline, while the earlier approval holds', byDeadline, 'approved', AHEAD, false, AHEAD],
  ['the deadline, before the earlier approval lapsed', byDeadline, 'lapsed', AHEAD, false, undefined],
  ['the deadline, after the earlier approval lapsed', byDeadline, 'lapsed', START, true, undefined],
  ['the deadline, after an edit', byDeadline, 'outdated', AHEAD, true, undefined],
  ['a person, before its listing knows', byAda, 'approved', AHEAD, true, undefined],
] as const)(
  'judges the action of a renewal that was rejected by %s',
  (_by, rejected, state, validUntil, runs, told) => {
    const renewal: Approval = {
      ...rejected,
      listing: { renews: { id: toApprovalId('apr-earlier'), validUntil, state } },
    };

    expect(renewal.status).toBe('rejected');
    expect([!hasActionEnded(renewal, 0), expectedEffects(renewal).length > 0]).toEqual([runs, runs]);
    expect(stillValidUntil(renewal)).toBe(told);
  },
);
