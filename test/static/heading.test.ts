import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { ApprovalView, ApproverView, DecisionView, StepView } from '../../src/app/contract';
import type { ClosedState, ClosedStateName } from '../../src/base/shared/text/closed-states';
import { headingOf, needsOwnDueDate } from '../../static/app/src/approval/heading';
import { formatTime } from '../../static/app/src/ui/dates';
import { approval, nothing, step } from './views';

const at = (day: number, hour = 12): number => new Date(2026, 9, day, hour).getTime();
const LATER = at(12, 15);

beforeEach(() => void vi.useFakeTimers({ now: at(12), toFake: ['Date'] }));
afterEach(() => void vi.useRealTimers());

type Case = Partial<ApprovalView>;

const READER = { viewer: 'Eva', nameOf: String };

const closedAs = (state: ClosedStateName, more?: Partial<ClosedState>): Case => ({
  state: state === 'rejected' || state === 'expired' || state === 'cancelled' ? state : 'approved',
  closed: { state, by: 'people', ...more },
});

const APPROVED: Case = { ...closedAs('approved'), closedAt: at(1), approvedVersion: { version: 2, url: '' } };

const turn = (task: ApprovalView['turns'][number]['task'], who: string[], more?: Partial<StepView>): Case => ({
  turns: [{ task, who, step: 0, since: at(1) }],
  wait: { holdUp: 'waiting', task, waitingFor: who },
  steps: [step('Review', more)],
});

function decided(state: StepView['state'], kind: DecisionView['kind'], by?: string): Case {
  const ben: ApproverView = { id: 'Ben', delegates: [], decision: { kind, by, at: at(1), via: 'slack' } };
  return { steps: [step('Review', { state, approvers: [ben] })] };
}

it.each<[string, string, Case]>([
  ['Waiting for Ben and Cleo', 'waiting', turn('decide', ['Ben', 'Cleo'])],
  ['Waiting for Ben or Cleo', 'waiting', turn('decide', ['Ben', 'Cleo'], { needsAnyOne: true })],
  ['Waiting for A, B, and 2 others', 'waiting', turn('decide', [...'ABCD'])],
  [`Waiting for Ben, due Oct 14, ${formatTime(at(14))}`, 'waiting', turn('decide', ['Ben'], { dueAt: at(14) })],
  [`Waiting for Ben, was due Oct 9, ${formatTime(at(9))}`, 'warning', turn('decide', ['Ben'], { dueAt: at(9) })],
  [
    'Waiting for you',
    'waiting',
    { ...turn('decide', ['Ben']), may: { ...nothing, decide: { step: 0, kinds: [], explain: [] } } },
  ],
  ['Waiting for you to close the vote', 'waiting', turn('close-vote', ['Eva'])],
  ['Waiting for your answer', 'waiting', turn('answer', ['Eva'])],
  ['Looking up the approvers', 'waiting', { steps: [step('Review', { state: 'resolving' })] }],
  ['Ben rejected it', 'bad', { ...closedAs('rejected'), ...decided('rejected', 'reject') }],
  ['You rejected it', 'bad', { ...closedAs('rejected'), ...decided('rejected', 'reject', 'Eva') }],
  ['Rejected', 'bad', { ...closedAs('rejected'), ...decided('rejected', 'vote') }],
  ['Expired undecided', 'warning', closedAs('expired')],
  ['Cancelled', 'quiet', closedAs('cancelled')],
  ['Approved', 'good', closedAs('approved')],
  ['Version 2 is approved', 'good', APPROVED],
  ['Approved (direct request)', 'quiet', { ...APPROVED, isBesideDefinition: true }],
  ['Approved, renewal open', 'good', { ...APPROVED, hasOpenRenewal: true }],
  ['Renewal: Waiting for Ben', 'waiting', { ...turn('decide', ['Ben']), isRenewal: true }],
  [
    `Approved, final at ${formatTime(LATER)}`,
    'waiting',
    { ...APPROVED, ...closedAs('provisional', { finalAt: LATER }) },
  ],
  [
    `Approved, final at ${formatTime(at(12, 13))}`,
    'waiting',
    { ...closedAs('provisional', { finalAt: at(12, 13) }), may: { ...nothing, withdraw: { step: 0 } } },
  ],
  ['Outdated: changed since version 2 was approved', 'warning', { ...APPROVED, ...closedAs('outdated') }],
  ['Approved, changed since', 'warning', { ...APPROVED, ...closedAs('changed') }],
  ['Vote closed, changed since', 'warning', { ...APPROVED, ...closedAs('changed', { by: 'vote' }) }],
  ['Outdated: changed since it was approved', 'warning', closedAs('outdated')],
  [
    `Outdated: the change goes to the approvers at ${formatTime(LATER)}`,
    'waiting',
    { ...APPROVED, ...closedAs('outdated'), renewsAt: LATER },
  ],
  [
    'Outdated: the change goes to the approvers soon',
    'waiting',
    { ...APPROVED, ...closedAs('outdated'), renewsAt: at(12, 11) },
  ],
  ['Baton can’t check this page', 'warning', { ...APPROVED, unreadable: 'Add Baton under Restrictions.' }],
  ['The approval is no longer valid', 'warning', { ...APPROVED, ...closedAs('lapsed') }],
  [
    'Overruled by a rejection',
    'bad',
    { wait: { holdUp: 'waiting', task: 'decide', waitingFor: [], isOverruled: true } },
  ],
  ['Overruled by a rejection', 'bad', { ...APPROVED, ...closedAs('overruled') }],
])('says “%s”', (label, tone, more) => {
  expect(headingOf(approval('a', more), READER)).toMatchObject({ label, tone });
});

it.each<Case>([{ ...APPROVED, ...closedAs('outdated') }, { ...APPROVED, ...closedAs('lapsed') }, closedAs('expired')])(
  'does not warn of an earlier approval with %o',
  (more) => {
    expect(headingOf(approval('a', more), READER, { isEarlier: true }).tone).toBe('quiet');
  },
);

it('names who approved an outdated version, and no definition for a direct request', () => {
  const outdated = approval('a', {
    ...APPROVED,
    ...decided('approved', 'approve'),
    ...closedAs('outdated'),
    isDirect: true,
  });

  expect(headingOf(outdated, READER).facts.filter(Boolean)).toEqual(['Ben approved it on Oct 1']);
});

it.each([
  ['decide', false],
  ['answer', true],
  ['close-vote', false],
] as const)('leaves the due date to the step when the turn is "%s": %s', (task, isLeft) => {
  const review = step('Review', { dueAt: at(14) });
  const open = approval('a', turn(task, ['Eva'], review));

  expect(needsOwnDueDate(review, open, headingOf(open, READER))).toBe(isLeft);
});

it.each(['cancelled', 'expired'] as const)('names the requester of an approval that is %s', (state) => {
  expect(headingOf(approval('a', { ...closedAs(state), isDirect: true }), READER).facts).toContain('Requested by ada');
});

it('names the option that won a vote', () => {
  const options = ['Tuesday', 'Thursday'].map((name, votes) => ({ name, votes, won: votes > 0, rejects: false }));
  const steps = [step('Day', { state: 'approved', vote: { options, voters: 1, choice: 'single', tie: '' } })];

  expect(headingOf(approval('a', { ...APPROVED, steps }), READER).facts).toContain('“Thursday” won');
});
