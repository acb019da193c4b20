import { describe, expect, it } from 'vitest';
import type { Approval } from '../../src/approvals/core/model';
import { assignment } from '../assignments/core/given-assignment';
import { ADA, BEN, EVE, page, workItem } from '../support/builders';
import { type APPROVAL_RULES, brokenApprovalRules } from './approval-rules';
import { type ASSIGNMENT_RULES, brokenAssignmentRules } from './assignment-rules';
import type { APPROVER_RULES, STEP_RULES } from './step-rules';

// These records have only what the rules read, and `{}` stands for any value of a member.
const PENDING: Partial<Approval> = { status: 'pending', subject: page(), steps: [] };
const APPROVED = { status: 'approved', closedAt: 0, settled: false };
const FINAL = { ...APPROVED, settled: true };
const SEAT = { id: ADA, round: 0 };
const OPEN = { status: 'open', openedAt: 0, places: 1, approvers: [SEAT] };
const WAITING = { status: 'waiting', openedAt: undefined };
const EXPIRED = { ...OPEN, status: 'expired', closedAt: 0, because: 'expiry' };
const DUE = { cause: 'created', phase: { type: 'due' } };

const checkApproval = (members: object) => brokenApprovalRules({ ...PENDING, ...members } as Approval);
const checkStep = (members: object) => checkApproval({ steps: [{ ...OPEN, ...members }] });
const checkApprover = (members: object) => checkStep({ approvers: [{ ...SEAT, ...members }] });
const checkAssignment = (members: object) =>
  brokenAssignmentRules({ ...assignment({ search: undefined }), ...members });

const BY_RULE = { ...FINAL, byRule: true, terms: { approveWhen: {} }, steps: [] };

const ILLEGAL_APPROVALS: Record<keyof typeof APPROVAL_RULES, object> = {
  'restart needs follows': { restart: {} },
  'line needs follows': { line: 'first' },
  'objectors needs follows': { objectors: [ADA] },
  'wasRequestedByHand needs follows': { wasRequestedByHand: true },
  'runBy needs automatic': { runBy: ADA },
  'requesterSince needs formerRequesters': { requesterSince: 0 },
  'outdatedAt needs a cause': { outdatedAt: 0 },
  'missingSteps needs outdatedAt': { ...APPROVED, missingSteps: [0] },
  'missingSteps only if approved': { missingSteps: [0], outdatedAt: 0 },
  'hasOtherReporter only if approved': { hasOtherReporter: true, reporter: null },
  'hasOtherReporter needs reporter': { ...APPROVED, hasOtherReporter: true },
  'edited only if approved': { edited: {} },
  'only a page has earlier editors': { subject: workItem(), earlierEditors: [] },
  'an answer follows its question': { questions: [{ by: BEN, sequence: 5, answer: { sequence: 4 } }] },
  'a question that has ended for good has no answer': {
    questions: [{ by: BEN, sequence: 4, endedAt: 1, answer: { sequence: 5 } }],
  },
  'an address asks no internal question': { questions: [{ by: EVE, isInternal: true }] },
  'startedClosed excludes subjectClosedAt, except in an archive': {
    subject: workItem(),
    startedClosed: true,
    subjectClosedAt: 0,
  },
  'subjectArchive needs subjectClosedAt': { subjectArchive: 'page' },
  'a closed page needs subjectArchive': { subjectClosedAt: 0 },
  'subjectDeleted only if closed': { subjectDeleted: true },
  'isSuspended only if closed': { isSuspended: true },
  'closedAt exactly if closed': { closedAt: 0 },
  'cancelled exactly in that status': { ...FINAL, status: 'cancelled' },
  'cancellation needs cancelled': { cancellation: {} },
  'subjectRestored needs a deletion': { ...FINAL, subjectRestored: true },
  'settled if cancelled or expired': { ...APPROVED, status: 'expired' },
  'shelved needs settled': { ...APPROVED, shelved: {} },
  'nameAtClose needs settled': { ...APPROVED, nameAtClose: {} },
  'keepsStatus only if approved': { keepsStatus: true },
  'validity goes with validUntil': { ...APPROVED, validUntil: 0 },
  'validity only if approved': { validity: 'valid', validUntil: 0 },
  'notRenewed needs validity': { ...FINAL, notRenewed: 'has-successor' },
  'closed only if every step is': { ...FINAL, status: 'expired', steps: [OPEN] },
  'approved only if every step has passed, or by rule': { ...APPROVED, steps: [EXPIRED] },
  'byRule only if approved and final': { ...BY_RULE, settled: false },
  'byRule needs a rule': { ...BY_RULE, terms: {} },
  'byRule excludes decisions': { ...BY_RULE, steps: [{ ...EXPIRED, approvers: [{ ...SEAT, decision: {} }] }] },
};

const ILLEGAL_STEPS: Record<keyof typeof STEP_RULES, object> = {
  'a person is listed once': { approvers: [SEAT, SEAT] },
  'openedAt needs places': { places: undefined },
  'clock needs openedAt': { ...WAITING, clock: {} },
  'nextRequest needs openedAt': { ...WAITING, nextRequest: {} },
  'aheadOf excludes waiting': { ...WAITING, aheadOf: [0] },
  'remindedAt goes with remindedBy': { remindedAt: 0 },
  'deadlock only while running': { ...EXPIRED, deadlock: {} },
  'because exactly if it ran to its end': { ...EXPIRED, status: 'skipped' },
  'expired only by expiry': { ...EXPIRED, because: 'quorum' },
  'basis only by expiry': { basis: 'digest' },
  'approval by expiry needs basis': { ...EXPIRED, status: 'approved' },
  'noConsent only if expired': { noConsent: 'stuck' },
  'unreached needs not-reached': { ...EXPIRED, unreached: [0] },
  'winner needs vote': { winner: 0 },
  'a row has values unless it is retired': { row: { values: [] } },
  'a retired row is left out for good': { row: { values: [], isRetired: true } },
  'isConditionUnknown only if left out': { isConditionUnknown: true },
};

const ILLEGAL_APPROVERS: Record<keyof typeof APPROVER_RULES, object> = {
  'a seat given by hand needs called': { added: 'by-hand' },
  'onTop only if added by hand': { onTop: true, added: 'escalation' },
  'inPlaceOf needs called': { inPlaceOf: BEN },
  'byAdmin needs called': { byAdmin: true },
  'ineligible needs called': { ineligible: 'inactive' },
  'objectedIn is no future round': { objectedIn: 1 },
  'left excludes decision': { left: { reason: 'inactive' }, decision: {} },
  'left.to exactly if reassigned': { left: { reason: 'reassigned' } },
  'removal exactly if removed': { removal: {} },
  'leftBefore is a reassignment': { leftBefore: { reason: 'inactive' } },
};

const ILLEGAL_ASSIGNMENTS: Record<keyof typeof ASSIGNMENT_RULES, object> = {
  'closed excludes search': { closed: {}, search: DUE },
  'closed excludes escalation': { closed: {}, escalation: {} },
  'closed excludes write': { closed: {}, write: {}, targets: [null] },
  'only a finished write is found': { write: { status: 'owed', isFound: true }, targets: [null] },
  'an obstacle needs a refusal': { write: { status: 'done', obstacle: 'may-not-assign' }, targets: [null] },
  'closed excludes urgent': { closed: {}, urgent: { state: 'over' } },
  'closed excludes a yes': { closed: {}, holder: { yes: {} } },
  'urgent.askedAt only while unanswered': { urgent: { state: 'quiet', askedAt: 0 } },
  'closed excludes a time to start': { closed: {}, holder: { startClock: {} } },
  'search excludes released': { search: DUE, released: {} },
  'search excludes withdrawn': { search: DUE, withdrawn: 'no-rule' },
  'an offer or a suggestion needs routing': { search: { phase: { type: 'offered' } }, routing: undefined },
  'escalation needs routing': { escalation: {}, routing: undefined },
  'search.reason needs its author': { search: { ...DUE, reason: 'Busy' } },
  'search.isPoolChosen needs a pool that is no fallback': { search: { ...DUE, isPoolChosen: true } },
  'search.isFallback needs a pool': { search: { ...DUE, isFallback: true } },
  'search.release only in a take-back': { search: { ...DUE, release: {} } },
  'released excludes holder': { released: {}, holder: {} },
  'write needs targets': { write: {} },
  'an owed write is for the holder': { write: { status: 'owed' }, holder: { id: ADA }, targets: [BEN] },
};

describe.each([
  ['an approval', checkApproval, ILLEGAL_APPROVALS],
  ['a step', checkStep, ILLEGAL_STEPS],
  ['an approver', checkApprover, ILLEGAL_APPROVERS],
  ['an assignment', checkAssignment, ILLEGAL_ASSIGNMENTS],
])('the rules of %s', (_, check, illegal) => {
  it.each(Object.entries(illegal))('report a record that breaks only "%s"', (rule, members) => {
    expect(check(members)).toEqual([rule]);
  });
});

it.each([
  ['editors together with edited', { ...APPROVED, editors: [], edited: {}, changed: {} }],
  ['edited without changed', { ...APPROVED, edited: {} }],
  ['changed without outdatedAt', { changed: {} }],
  ['outdatedAt without changed', { ...APPROVED, outdatedAt: 0, missingSteps: [0] }],
  ['firstRequester without afterEdit', { firstRequester: ADA }],
  ['afterEdit without firstRequester', { afterEdit: 'request' }],
  ['addedFiles and resumedAt after an undo', { addedFiles: {}, resumedAt: 0 }],
])('allows %s', (_, members) => {
  expect(checkApproval(members)).toEqual([]);
});
