import { describe, expect, it } from 'vitest';
import type { ApprovalCommand } from '../../../../src/approvals/core/command';
import type { Definition } from '../../../../src/approvals/core/definition';
import { DIRECT } from '../../../../src/approvals/core/direct';
import type { Approval } from '../../../../src/approvals/core/model';
import { needsRenewal } from '../../../../src/approvals/core/verdict/follow-up';
import { scriptVerdictOf } from '../../../../src/approvals/core/verdict/for-scripts';
import {
  actionClearanceOf,
  approvalsToKeep,
  endedByRejecting,
  overallVerdictOf,
  overruledAmong,
  successorsOf,
  verdictOf,
} from '../../../../src/approvals/core/verdict/verdict';
import { toApprovalId, toDefinitionId } from '../../../../src/base/shared/brand';
import {
  ADA,
  ANY,
  BEN,
  cancelBy,
  DAY_MS,
  deadline,
  decision,
  definition,
  MINUTE_MS,
  RITA,
  terms,
  userStep,
  vote,
} from '../../../support/builders';
import { ADMIN, shelving, voteFor, withdrawal } from '../../../support/commands';
import { START } from '../../../support/fake-ports';
import { later, replayed, startedApproval } from '../../../support/running-approvals';

const ALONE = definition({ steps: [userStep([ADA])] });
const BOTH = definition({ steps: [userStep([ADA, BEN])] });
const ANYONE = definition({ steps: [userStep([ADA, BEN], ANY)] });
const UNDOABLE = { ...ALONE, terms: terms({ undoMinutes: 10 }) };
const FOR_A_DAY = { ...ALONE, terms: terms({ validity: { days: 1, renewDaysBefore: 0 } }) };
const SILENT = definition({ steps: [{ ...userStep([ADA]), deadline: deadline({ onExpiry: 'approve' }) }] });
const POLL = definition({
  steps: [{ ...userStep([ADA]), vote: vote({ choice: 'multiple', tie: 'first' }) }],
});

const [YES, NO] = [decision(ADA), decision(ADA, 'reject')];
const CANCEL = cancelBy(RITA);
const RESTART: ApprovalCommand = { type: 'cancel', by: { id: RITA }, reason: 'restarted' };
const NOW = START + 60 * MINUTE_MS;

/** An approval that starts in minute `start`, which is also its ID. Each command is keyed by its minute. */
function run(
  start: number,
  commands: Readonly<Record<number, ApprovalCommand>> = {},
  of: Definition = ALONE,
): Approval {
  const first = startedApproval(of, { id: toApprovalId(String(start)), at: START + start * MINUTE_MS });
  const dated = Object.entries(commands).map(([minute, command]) => later(Number(minute) * MINUTE_MS, command));
  const { next, answers } = replayed(first, dated);
  if (answers.some((each) => each !== 'accepted')) throw new Error(`refused: ${answers.join(', ')}`);
  return next;
}

const following = (former: number, approval: Approval): Approval => ({
  ...approval,
  follows: toApprovalId(`${former}`),
});
const outdated = (approval: Approval): Approval => ({ ...approval, outdatedAt: START });
const withSteps = (approval: Approval, change: object): Approval => ({
  ...approval,
  steps: approval.steps.map((step) => ({ ...step, ...change })),
});
const byDeadline = (rejected: Approval): Approval => withSteps(rejected, { because: 'expiry' });
const of = (id: string, approval: Approval): Approval => ({
  ...approval,
  definition: { ...approval.definition, id: toDefinitionId(id) },
});
const idsOf = (approvals: readonly Approval[]): string => approvals.map(({ id }) => id).join();

const APPROVED = run(1, { 2: YES });
const objected = (start: number, end: ApprovalCommand) => run(start, { [start + 1]: NO, [start + 2]: end }, ANYONE);

describe('the verdict', () => {
  it.each<[string, readonly Approval[], string]>([
    ['nothing has started', [], 'not-started'],
    ['the only approval is approved', [APPROVED], 'approved by 1'],
    ['its decision can still be undone', [run(1, { 2: YES }, UNDOABLE)], 'provisional by 1'],
    ['it is outdated', [outdated(APPROVED)], 'outdated by 1'],
    ['it is archived', [run(1, { 2: YES, 3: shelving(ADMIN) })], 'approved by 1'],
    ['it is deleted', [run(1, { 2: YES, 3: shelving(ADMIN, 'deleted') })], 'cancelled by 1'],
    ['a new request is open', [APPROVED, run(5)], 'pending by 5, open 5'],
    ['a restart is open', [APPROVED, following(1, run(5))], 'approved by 1, open 5'],
    ['a restart can still be undone', [APPROVED, following(1, run(5, { 6: YES }, UNDOABLE))], 'approved by 1'],
    ['an outdated approval is restarted', [outdated(APPROVED), following(1, run(5))], 'pending by 5, open 5'],
    ['an older approval is still open', [run(1), run(5, { 6: YES })], 'approved by 5, open 1'],
    ['a restart skips a rejection', [APPROVED, run(3, { 4: NO }), following(1, run(5))], 'pending by 5, open 5'],
    ['a restart skips an open request', [APPROVED, run(3), following(1, run(5))], 'pending by 5, open 5'],
    ['that restart is cancelled', [APPROVED, run(3, { 4: NO }), following(1, run(5, { 6: CANCEL }))], 'rejected by 3'],
    ['a rejection is archived', [APPROVED, run(3, { 4: NO, 5: shelving(ADMIN) })], 'rejected by 3'],
    ['a rejection is deleted', [APPROVED, run(3, { 4: NO, 5: shelving(ADMIN, 'deleted') })], 'rejected by 3'],
    ['a request without objection is cancelled', [APPROVED, run(3, { 4: CANCEL })], 'approved by 1'],
    ['an objection is cancelled', [APPROVED, objected(3, CANCEL)], 'cancelled by 3'],
    [
      'a request for changes is cancelled',
      [APPROVED, run(3, { 4: decision(ADA, 'request-changes'), 5: CANCEL })],
      'cancelled by 3',
    ],
    [
      'an objection that a new round cleared is cancelled',
      [APPROVED, withSteps(run(3, { 4: CANCEL }), { approvers: [{ id: ADA, hasObjected: true }] })],
      'cancelled by 3',
    ],
    [
      'an undone objection is cancelled',
      [APPROVED, run(3, { 4: NO, 5: withdrawal(ADA), 6: CANCEL }, ANYONE)],
      'approved by 1',
    ],
    [
      'an objection is restarted, and the restart cancelled',
      [APPROVED, objected(3, RESTART), following(3, run(6, { 7: CANCEL }))],
      'cancelled by 3',
    ],
    ['a restart has cancelled, but not yet started', [APPROVED, run(3, { 4: RESTART })], 'cancelled by 3'],
    [
      'the same happens behind a cancelled request',
      [APPROVED, run(3, { 6: RESTART }), run(4, { 5: CANCEL })],
      'cancelled by 3',
    ],
    [
      'a restart is cancelled in turn',
      [APPROVED, run(3, { 4: RESTART }), following(3, run(5, { 6: CANCEL }))],
      'approved by 1',
    ],
    [
      'an older approval is rejected after a newer one passed',
      [run(1, { 5: NO }), run(2, { 3: YES })],
      'rejected by 1',
    ],
    [
      'the newer one passed by a vote for both Yes and No',
      [run(1, { 5: NO }), run(2, { 3: voteFor(ADA, 0, 1) }, POLL)],
      'rejected by 1',
    ],
    ['that rejection can be undone', [run(1, { 5: NO }, UNDOABLE), run(2, { 3: YES })], 'rejected by 1'],
    [
      'that rejection is undone',
      [run(1, { 5: NO, 6: withdrawal(ADA) }, UNDOABLE), run(2, { 3: YES })],
      'approved by 2, open 1',
    ],
    ['that rejection is the deadline’s', [byDeadline(run(1, { 5: NO })), run(2, { 3: YES })], 'approved by 2'],
    [
      'a newer one had one of its approvals before the rejection',
      [run(1, { 5: NO }), run(2, { 3: YES, 7: decision(BEN) }, BOTH)],
      'rejected by 1',
    ],
    [
      'a newer one’s silence ran before the rejection',
      [run(1, { 5: NO }), run(2, {}, SILENT)],
      'rejected by 1, open 2',
    ],
    ['a newer one is approved only after the rejection', [run(1, { 5: NO }), run(2, { 6: YES })], 'approved by 2'],
    ['a silence begins with the rejection', [run(1, { 5: NO }), run(5, {}, SILENT)], 'pending by 5, open 5'],
  ])('is correct if %s', (_what, series, expected) => {
    for (const order of [series, series.toReversed()]) {
      const { state, holds, by, open } = verdictOf(order, NOW);

      expect(`${state}${by ? ` by ${by}` : ''}${open ? `, open ${open}` : ''}`).toBe(expected);
      expect(holds).toBe(expected.startsWith('approved'));
    }
  });

  it('lapses on time, even while a renewal is open', () => {
    const [valid, end] = [run(1, { 2: YES }, FOR_A_DAY), START + 2 * MINUTE_MS + DAY_MS];

    expect([end - 1, end].map((at) => verdictOf([valid], at).state)).toEqual(['approved', 'lapsed']);
    expect(verdictOf([valid, following(1, run(5))], end).state).toBe('lapsed');
  });
});

describe('a renewal', () => {
  const VALID = run(1, { 2: YES }, FOR_A_DAY);
  const END = START + 2 * MINUTE_MS + DAY_MS;
  const expired = (approval: Approval) => ({ ...approval, status: 'expired', cancelled: undefined }) as Approval;
  const UNANSWERED = following(1, expired(run(3, { 4: CANCEL })));
  const rejectedByDeadline = withSteps(byDeadline(run(3, { 4: NO })), { approvers: [{ id: ADA }] });

  function shown(onSubject: readonly Approval[], at: number): string {
    const { state, approval, renewal } = overallVerdictOf(onSubject, at) ?? {};
    return `${state} by ${approval?.id}${renewal ? `, renewal ${renewal.id}` : ''}`;
  }

  it.each<[string, readonly Approval[], string, string]>([
    ['is open', [following(1, run(3))], 'approved by 1, renewal 3', 'lapsed by 1, renewal 3'],
    ['can be undone', [following(1, run(3, { 4: YES }, UNDOABLE))], 'approved by 1, renewal 3', 'provisional by 3'],
    ['is approved', [following(1, run(3, { 4: YES }))], 'approved by 3', 'approved by 3'],
    ['is rejected', [following(1, run(3, { 4: NO }))], 'rejected by 3', 'rejected by 3'],
    ['expires unanswered', [UNANSWERED], 'approved by 1', 'lapsed by 1'],
    ['is rejected by its deadline', [following(1, rejectedByDeadline)], 'approved by 1', 'lapsed by 1'],
    ['expires after an objection', [following(1, expired(objected(3, CANCEL)))], 'expired by 3', 'expired by 3'],
    ['is requested again', [UNANSWERED, following(3, run(5))], 'approved by 1, renewal 5', 'lapsed by 1, renewal 5'],
    ['expires twice', [UNANSWERED, following(3, expired(run(5, { 6: CANCEL })))], 'approved by 1', 'lapsed by 1'],
    ['expires, and a new request starts', [UNANSWERED, run(5)], 'pending by 5', 'pending by 5'],
    ['is a new request that expires', [{ ...UNANSWERED, follows: undefined }], 'expired by 3', 'expired by 3'],
    ['is about an edit, and expires', [{ ...UNANSWERED, afterEdit: 'renewal' }], 'expired by 3', 'expired by 3'],
    ['skips another approval, and expires', [run(2, { 3: YES }), UNANSWERED], 'expired by 3', 'expired by 3'],
  ])('that %s gives one state before the validity ends, and one after', (_what, later, before, after) => {
    const onSubject = [VALID, ...later];

    expect([END - 1, END].map((at) => shown(onSubject, at))).toEqual([before, after]);
    expect(shown(approvalsToKeep(onSubject), END - 1)).toBe(before);
  });

  it('that expires ends an approval without a validity', () => {
    expect(shown([APPROVED, UNANSWERED], NOW)).toBe('expired by 3');
  });

  it('that expires doesn’t hide an edit', () => {
    expect(shown([outdated(VALID), UNANSWERED], NOW)).toBe('outdated by 1');
  });

  it('shows beside another definition’s approval, unless that doesn’t hold', () => {
    const renewing = [VALID, following(1, run(3))];

    expect(shown([...renewing, of('def-other', run(5, { 6: YES }))], NOW)).toBe('approved by 1, renewal 3');
    expect(shown([...renewing, of('def-other', run(0, { 1: NO }))], NOW)).toBe('rejected by 0');
  });
});

describe.each<[string, Approval]>([
  ['open', run(5)],
  ['approved', run(5, { 6: YES })],
  ['rejected', run(5, { 6: NO })],
])('a direct request that is %s', (_what, request) => {
  const direct = of(DIRECT, request);

  it.each([APPROVED, run(1), run(1, { 2: NO }), outdated(APPROVED)])('changes no definition’s state (%#)', (other) => {
    expect(overallVerdictOf([other, direct], NOW)).toEqual(overallVerdictOf([other], NOW));
  });

  it('shows if the definition is archived, or its request was only cancelled', () => {
    expect(overallVerdictOf([APPROVED, direct], NOW, [APPROVED.definition.id])?.approval).toBe(direct);
    expect(overallVerdictOf([run(7, { 8: CANCEL }), direct], NOW)?.approval).toBe(direct);
  });
});

describe('a rejection', () => {
  const [older, consented, untouched] = [run(1), run(3, { 4: YES }, BOTH), run(4)];

  it.each([
    ['final', run(2, { 5: NO }), '1,3', 'never'],
    ['undoable', run(2, { 5: NO }, UNDOABLE), '', 'wait'],
    ['the deadline’s', byDeadline(run(2, { 5: NO })), '', 'run'],
  ])(
    'that is %s determines whether overruled approvals are canceled and whether their actions run',
    (_kind, rejected, cancelled, actions) => {
      const series = [older, rejected, consented, untouched];

      expect(idsOf(overruledAmong(series))).toBe(cancelled);
      expect(actionClearanceOf(APPROVED, [APPROVED, rejected])).toBe(actions);
      expect(actionClearanceOf(rejected, series)).toBe('run');
    },
  );

  it('leaves other definitions and other direct requests alone', () => {
    expect(overruledAmong([of('def-other', older), run(2, { 5: NO })])).toEqual([]);
    expect(overruledAmong([of(DIRECT, older), of(DIRECT, run(2, { 5: NO }))])).toEqual([]);
  });

  it('is preceded by a warning that lists the approvals it would overrule', () => {
    const asked = run(2);

    expect(idsOf(endedByRejecting(asked, [older, asked, consented, untouched]))).toBe('3,1');
    expect(endedByRejecting(asked, [outdated(APPROVED), asked])).toEqual([]);
  });

  it('replaces a newer approval that it overrules, and stops that approval’s renewal', () => {
    const [rejected, overruled] = [run(1, { 5: NO }), run(2, { 3: YES }, FOR_A_DAY)];
    const series = [rejected, overruled];

    expect(series.map((each) => idsOf(successorsOf(each, series)))).toEqual(['', '1']);
    expect([series, [overruled]].map((each) => needsRenewal(overruled, each, toApprovalId('9')))).toEqual([
      false,
      true,
    ]);
  });
});

it.each<[string, readonly Approval[], number, object]>([
  ['approved', [APPROVED], NOW, { holds: true, outdated: false }],
  ['followed by another build’s request', [APPROVED, run(5)], NOW, { holds: true, verdict: { holds: false } }],
  ['undoable', [run(1, { 2: YES }, UNDOABLE)], NOW, { holds: false, outdated: false }],
  ['lapsed', [run(1, { 2: YES }, FOR_A_DAY)], START + 3 * DAY_MS, { holds: false, outdated: true }],
  ['overruled', [APPROVED, run(3, { 4: NO })], NOW, { holds: false, outdated: true }],
  ['overruled before a later one passed', [APPROVED, run(3, { 4: NO }), run(5, { 6: YES })], NOW, { holds: false }],
])('tells scripts the state of an approval that is %s', (_what, [first = APPROVED, ...others], at, expected) => {
  expect(scriptVerdictOf(first, [first, ...others], at)).toMatchObject(expected);
});

it('reports to scripts that an approval doesn’t hold once its subject no longer lists it', () => {
  expect(scriptVerdictOf(APPROVED, [run(5, { 6: YES })], NOW)).toMatchObject({ holds: false, outdated: true });
});

it.each<[string, readonly Approval[], string]>([
  ['the newest', [APPROVED, run(3, { 4: YES })], '3'],
  ['one behind an open request, which may be cancelled', [APPROVED, run(3), run(4, { 5: CANCEL })], '1,3'],
  ['a cancelled objection', [APPROVED, objected(3, CANCEL)], '3'],
  ['a deleted rejection', [APPROVED, run(3, { 4: NO, 5: shelving(ADMIN, 'deleted') })], '3'],
  ['an older rejection that overrules the newest', [run(1, { 5: NO }), run(2, { 3: YES })], '1,2'],
  [
    'the rejection of a direct request whose restart it overrules',
    [of(DIRECT, run(1, { 5: NO })), { ...of(DIRECT, run(2, { 3: YES })), line: '1' }],
    '1',
  ],
])('keeps the approvals that the verdict depends on: %s', (_what, series, needed) => {
  expect(idsOf(series.filter((each) => approvalsToKeep(series).includes(each)))).toBe(needed);
});

it.each<[string, Approval, string]>([
  ['open', run(0), 'pending'],
  ['rejected', run(0, { 1: NO }), 'rejected'],
  ['outdated', outdated(run(0, { 1: YES })), 'outdated'],
  ['undoable', run(0, { 1: YES }, UNDOABLE), 'provisional'],
  ['only cancelled', run(0, { 1: CANCEL }), 'approved'],
  ['cancelled after a rejection', objected(0, CANCEL), 'cancelled'],
  ['cancelled after a request for changes', run(0, { 1: decision(ADA, 'request-changes'), 2: CANCEL }), 'cancelled'],
  [
    'cancelled after a rejection, and deleted',
    run(0, { 1: NO, 2: CANCEL, 3: shelving(ADMIN, 'deleted') }, ANYONE),
    'cancelled',
  ],
  ['cancelled after a rejection was undone', run(0, { 1: NO, 2: withdrawal(ADA), 3: CANCEL }, ANYONE), 'approved'],
])('summarizes an approved series and an older series that is %s', (_what, older, state) => {
  const other = of('def-other', older);

  expect(overallVerdictOf([other, APPROVED], NOW)?.state).toBe(state);
  expect(overallVerdictOf([other, APPROVED], NOW, [other.definition.id])?.state).toBe(
    state === 'pending' ? state : 'approved',
  );
});

it.each<[string, readonly Approval[]]>([
  ['cancels', [objected(0, CANCEL)]],
  ['restarts, and then cancels', [objected(0, RESTART), following(0, run(4, { 5: CANCEL }))]],
])('doesn’t let a direct request hide an objection if the requester %s', (_what, series) => {
  expect(overallVerdictOf([...series, of(DIRECT, APPROVED)], NOW)?.state).toBe('cancelled');
});

it.each<[string, Approval, string, string]>([
  ['after an objection to the same content', objected(0, CANCEL), APPROVED.basis.digest, 'cancelled'],
  ['after an objection to other content', objected(0, CANCEL), 'other', 'approved'],
  ['without an objection', run(0, { 1: CANCEL }), APPROVED.basis.digest, 'approved'],
])('summarizes an approved direct request and one that was cancelled %s', (_what, cancelled, digest, state) => {
  const approved = { ...APPROVED, basis: { ...APPROVED.basis, digest } };

  expect(overallVerdictOf([of(DIRECT, cancelled), of(DIRECT, approved)], NOW)?.state).toBe(state);
});

it.each([
  ['the same', APPROVED.basis.digest, 'rejected'],
  ['other', 'other', 'approved'],
])('compares a direct request with a rejection of %s content in the former scheme', (_what, formerDigest, state) => {
  const direct = (approval: Approval) => of(DIRECT, approval);
  const approved = { ...APPROVED, basis: { ...APPROVED.basis, digest: 'new', formerDigest } };

  expect(overallVerdictOf([run(0, { 1: NO }), approved].map(direct), NOW)?.state).toBe(state);
});
