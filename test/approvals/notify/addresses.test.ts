import { expect, it } from 'vitest';
import { colleaguesAddresses } from '../../../src/approvals/notify/words/addresses';
import { ADA, BEN } from '../../support/builders';
import { approver, DEV, pendingApproval } from '../../support/running-approvals';

const ADDRESS = 'https://files.example/offer';
const EXTERNAL = 'mailto:auditor@other.example';
const base = { ...pendingApproval(), requester: BEN };
const ref = { at: 1, sequence: 7, step: 0 };
const seat = (id, more) => ({
  steps: [{ ...base.steps[0], outsiders: { domains: [] }, approvers: [approver(id, more)] }],
});
const decision = { ...ref, kind: 'approve', commented: true };
const answered = (by, isPublic?: true) => ({
  questions: [{ ...ref, sequence: 6, by: ADA, isPublic, answer: { ...ref, by } }],
});
const found = (more) =>
  colleaguesAddresses(
    { ...base, ...more },
    new Map([
      [7, ADDRESS],
      [-7, ADDRESS],
    ]),
  );
const rejectedBy = (by) => ({ listing: { rejected: { decisions: [{ ...ref, by }] } } });

it.each([
  ['a note', { note: { by: BEN, comment: ADDRESS } }],
  ['the reason for a restart', { restart: { by: BEN, reason: ADDRESS } }],
  ['the reason for cancelling', { cancellation: { by: BEN, reason: ADDRESS } }],
  ['the reason for adding an approver', seat(ADA, { called: { by: BEN, reason: ADDRESS } })],
  ['a comment', seat(ADA, { decision })],
  ['a comment of an earlier round', seat(ADA, { earlier: decision })],
  ['an earlier rejection', rejectedBy(ADA)],
  ['a question', { questions: [{ ...ref, by: ADA }] }],
  ['an answer', answered(BEN)],
  ['an agent’s answer for a customer', answered(BEN, true)],
  ['the note of a new submission', { replies: [{ ...ref, by: BEN }] }],
])('links a colleague’s address in %s', (_, more) => {
  expect(found(more)).toEqual([ADDRESS]);
});

it.each([
  ['an external approver’s comment', seat(EXTERNAL, { decision })],
  ['an external approver’s question', { questions: [{ ...ref, by: EXTERNAL }] }],
  ['an external approver’s earlier rejection', rejectedBy(EXTERNAL)],
  ['an outsider’s comment', seat(ADA, { decision, outside: true })],
  ['a customer’s answer', answered(DEV, true)],
  ['the answer of a customer who is the requester', { ...answered(BEN, true), automatic: true }],
  ['a note from the portal', { replies: [{ ...ref, by: BEN, inPortal: true }] }],
])('links nothing in %s', (_, more) => {
  expect(found(more)).toBeUndefined();
});
