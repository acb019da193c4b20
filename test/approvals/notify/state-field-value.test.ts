import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { DIRECT } from '../../../src/approvals/core/direct';
import { append, eventsOf, startRun } from '../../../src/approvals/core/run';
import { withEndedTurns } from '../../../src/approvals/core/turns/sync-turns';
import { PROPERTY_WRITE } from '../../../src/approvals/notify/keys';
import { subjectUpdates } from '../../../src/approvals/notify/planning/subject-writes';
import { STATE_FIELD_VALUES, toStateFieldValue } from '../../../src/approvals/notify/subject/state-field-value';
import { ADA, BEN, decision, definition, userStep } from '../../support/builders';
import { approvalOf, played } from '../../support/running-approvals';

/** Customers' filters name these. Add to the list, but never change an entry. */
const RELEASED = [
  'Waiting for approval',
  'Approval overdue',
  'Waiting for an answer',
  'Changes requested',
  'Approval stuck',
  'Approval on hold',
  'Approval outdated',
  'Not final yet',
  'Approved',
  'Approved, changed since',
  'Vote closed',
  'Direct request accepted',
  'Rejected',
  'Approval expired',
  'Approval cancelled',
  'No longer valid',
];

it('keeps the released values, and lists each in the reference', () => {
  const reference = readFileSync('docs/reference/definitions.md', 'utf8');

  expect(Object.values(STATE_FIELD_VALUES)).toEqual(RELEASED);
  expect(RELEASED.filter((value) => !reference.includes(`\`${value}\``))).toEqual([]);
});

const final = { ...played(definition({ steps: [userStep([ADA])] }), decision(ADA)).next, settled: true };
const changed = { at: final.closedAt + 1, digest: 'other', changes: [] };

it.each([
  ['Approved', {}],
  ['Approved, changed since', { changed }],
  ['Not final yet', { settled: false, finalAt: final.closedAt + 60_000 }],
  ['Vote closed', { steps: final.steps.map((step) => ({ ...step, winner: 0 })) }],
  ['Direct request accepted', { definition: { ...final.definition, id: DIRECT } }],
  ['Approval outdated', { changed, outdatedAt: changed.at }],
  ['No longer valid', { validity: 'lapsed', validUntil: final.closedAt }],
  ['Approval cancelled', { shelved: { as: 'deleted' } }],
  ['Rejected', { status: 'rejected' }],
  ['Approval expired', { status: 'expired' }],
  [null, { definition: { ...final.definition, id: 'trial' } }],
])('is %j for a closed approval with %j', (value, more) => {
  expect(toStateFieldValue([{ ...final, ...more }])).toBe(value);
});

it('is written when a hold-up ends without an event', () => {
  const returned = approvalOf({ decisions: [[BEN, 'request-changes']] });
  const at = returned.startedAt;
  const stuck = { ...returned, requesterCheck: { at, goneSince: at } };
  const run = append(startRun({ state: stuck, sequence: 9 }, at), { next: returned, events: [] });

  expect([stuck, returned].map((each) => toStateFieldValue([each]))).toEqual(['Approval stuck', 'Changes requested']);
  expect(subjectUpdates(returned, eventsOf(withEndedTurns(stuck, run)))).toEqual([PROPERTY_WRITE]);
});
