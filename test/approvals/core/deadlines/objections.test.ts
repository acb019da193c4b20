import { describe, expect, it } from 'vitest';
import type { ApprovalCommand } from '../../../../src/approvals/core/command';
import { objectedSince, standingObjectionIn } from '../../../../src/approvals/core/deadlines/objections';
import { withEarlierRejecters } from '../../../../src/approvals/core/deadlines/series-rejections';
import { noteObjection } from '../../../../src/approvals/core/deadlines/silence';
import { noteRejectionsElsewhere } from '../../../../src/approvals/core/deadlines/spread-rejections';
import { timeToObject } from '../../../../src/approvals/core/deadlines/time-to-object';
import type { Quorum, StepDefinition } from '../../../../src/approvals/core/definition';
import type { Approval } from '../../../../src/approvals/core/model';
import { askNow } from '../../../../src/approvals/core/steps/round';
import { type PersonId, toApprovalId } from '../../../../src/base/shared/brand';
import {
  ADA,
  ALL,
  ANY,
  BEN,
  CLEO,
  cancelBy,
  deadline,
  decision,
  definition,
  fingerprint,
  HOUR_MS,
  OLGA,
  RITA,
  terms,
  userStep,
  vote,
} from '../../../support/builders';
import {
  asker,
  delegate,
  inStep,
  reachedInTime,
  reassignment,
  resubmission,
  staffing,
  stepClock,
  voteFor,
  withdrawal,
} from '../../../support/commands';
import { START } from '../../../support/fake-ports';
import { type Dated, DEV, later, type Replay, replayed, startedApproval } from '../../../support/running-approvals';

const THREE = [ADA, BEN, CLEO];
const TWO: Quorum = { type: 'number', pass: 2 };
const YES = 0;
const NO = 1;

const silent = (quorum: Quorum, more: Partial<StepDefinition> = {}): StepDefinition => ({
  ...userStep(THREE, quorum),
  deadline: deadline({ onExpiry: 'approve' }),
  ...more,
});
const lookUp = (people: Parameters<typeof staffing>[0] = [ADA, [BEN, delegate(DEV)], CLEO], step = 0) =>
  staffing(people, { step, clock: stepClock({ onExpiry: 'approve' }) });
const AT_DEADLINE = later(4 * HOUR_MS, { type: 'tick', reached: reachedInTime([...THREE, OLGA], [0, 1]) });
const CANCEL = cancelBy(RITA);
const NEW_ROUND = [{ startsOver: true }, lookUp()] as const;
const RESUBMIT = [resubmission(asker(RITA), fingerprint()), lookUp()];
const SEND_BACK = decision(ADA, 'request-changes');

/** A rejection that Baton had to refuse. */
type Attempt = { readonly tried: PersonId };
/** The first step starts over, as after an edit. */
type StartOver = { readonly startsOver: true };
type Move = Dated | Attempt | StartOver;

function move(replay: Replay, next: Move): Replay {
  if ('startsOver' in next) {
    const steps = replay.next.steps.map((step, index) => (index === 0 ? askNow(step, START) : step));
    return { ...replay, next: { ...replay.next, steps } };
  }
  if ('tried' in next)
    return { ...replay, next: noteObjection(replay.next, { by: next.tried, kind: 'reject' }, START) };
  const result = replayed(replay, [next]);
  expect(result.answers).toEqual(['accepted']);
  return result;
}

const continued = (first: Replay, moves: readonly Move[]): Replay => moves.reduce(move, first);

function begin(steps: readonly StepDefinition[], earlier: readonly Approval[] = []): Replay {
  const id = toApprovalId(`apr-${earlier.length + 1}`);
  const started = startedApproval(definition({ steps, terms: terms({ undoMinutes: 10 }) }), { id });
  const next = withEarlierRejecters({ ...started.next, startedAt: START + earlier.length }, earlier);
  return replayed({ ...started, next }, [lookUp()]);
}

const played = (step: StepDefinition, ...moves: readonly Move[]): Approval => continued(begin([step]), moves).next;

/** The approval as a version without `rejectedBy` stores it. */
const unrecorded = (approval: Approval): Approval => ({
  ...approval,
  steps: approval.steps.map(({ rejectedBy, ...step }) => step),
});

const atDeadlineBeside = (series: readonly Approval[]) =>
  later(4 * HOUR_MS, { type: 'tick', reached: reachedInTime(THREE, [0]), series });

function resultOf({ steps }: Approval, index = 0): string | undefined {
  const step = steps[index];
  return (step?.status === 'expired' && step.noConsent) || step?.status;
}

describe('silence beside an objection of the same round', () => {
  it.each<Quorum>([
    ANY,
    TWO,
    { type: 'percent', percent: 60 },
    { type: 'all-responded' },
    { type: 'named', people: [CLEO] },
    { type: 'any-of', rules: [TWO, { type: 'named', people: [CLEO] }] },
    { ...ANY, fail: 2 },
  ])('passes no step with the quorum %j', (quorum) => {
    expect(resultOf(played(silent(quorum), AT_DEADLINE))).toBe('approved');
    expect(resultOf(played(silent(quorum), decision(ADA, 'reject'), AT_DEADLINE))).toBe('rejection');
    expect(resultOf(played(silent(quorum), { tried: ADA }, AT_DEADLINE))).toBe('objection');
  });

  it.each<[string, readonly Move[], string]>([
    ['a delegate rejected', [decision(DEV, 'reject')], 'rejection'],
    ['the rejecter has left the group', [decision(ADA, 'reject'), lookUp([BEN, CLEO])], 'rejection'],
    ['the rejection was undone', [decision(ADA, 'reject'), withdrawal(ADA)], 'approved'],
    ['a delegate tried to reject', [{ tried: DEV }], 'objection'],
    ['the one who tried has left the group', [{ tried: ADA }, lookUp([BEN, CLEO])], 'objection'],
    ['they have left it, and are back', [{ tried: ADA }, lookUp([BEN, CLEO]), lookUp()], 'objection'],
    ['they were replaced', [{ tried: ADA }, reassignment(ADA, OLGA)], 'objection'],
    ['they got their place back', [{ tried: ADA }, reassignment(ADA, OLGA), reassignment(OLGA, ADA)], 'objection'],
    ['they abstained afterward', [{ tried: ADA }, decision(ADA, 'abstain')], 'objection'],
    ['they approved afterward', [{ tried: ADA }, decision(ADA)], 'approved'],
    ['they rejected, and undid that', [{ tried: ADA }, decision(ADA, 'reject'), withdrawal(ADA)], 'approved'],
    ['their delegate approved afterward', [{ tried: BEN }, decision(DEV)], 'objection'],
    ['both had tried, and the delegate approved', [{ tried: DEV }, { tried: BEN }, decision(DEV)], 'objection'],
    ['the delegate tried, and then approved', [{ tried: DEV }, decision(DEV)], 'approved'],
  ])('when %s', (_name, moves, result) => {
    expect(resultOf(played(silent(TWO), ...moves, AT_DEADLINE))).toBe(result);
  });

  it('takes nothing from a colleague’s approval', () => {
    expect(played(silent(ANY), decision(ADA, 'reject'), decision(BEN)).status).toBe('approved');
  });

  it.each<[string, Quorum, readonly ApprovalCommand[], string]>([
    ['a rejecting option leads', ALL, [voteFor(ADA, NO)], 'rejected'],
    [
      'another option leads without silent voters',
      { type: 'number', pass: 4 },
      [voteFor(ADA, NO), voteFor(BEN, YES), voteFor(CLEO, YES)],
      'approved',
    ],
    [
      'another option leads, but needs silent voters',
      ALL,
      [voteFor(ADA, NO), voteFor(BEN, YES), voteFor(CLEO, YES)],
      'rejection',
    ],
    ['no one has voted against', ALL, [voteFor(BEN, YES)], 'approved'],
  ])('ends a vote in which %s', (_name, quorum, votes, result) => {
    const step = silent(quorum, { vote: vote() });

    expect(resultOf(played(step, lookUp([...THREE, OLGA]), ...votes, AT_DEADLINE))).toBe(result);
  });

  it.each<[string, readonly number[], string]>([
    ['three to one', [YES, YES, YES, NO], 'approved'],
    ['two to one', [YES, YES, NO], 'rejection'],
  ])('ends a vote of five that stands %s', (_name, options, result) => {
    const five = [...THREE, OLGA, DEV];
    const votes = options.map((option, position) => voteFor(five[position], option));
    const atDeadline = later(4 * HOUR_MS, { type: 'tick', reached: reachedInTime(five, [0]) });

    expect(resultOf(played(silent(ALL, { vote: vote() }), lookUp(five), ...votes, atDeadline))).toBe(result);
  });

  it.each<[Quorum, string]>([
    [{ type: 'all-responded' }, 'approved'],
    [{ type: 'all-responded', fail: 2 }, 'rejection'],
    [TWO, 'rejection'],
  ])('ends %j after a yes and a no as the silent person’s no would allow', (quorum, result) => {
    expect(resultOf(played(silent(quorum), decision(ADA, 'reject'), decision(BEN), AT_DEADLINE))).toBe(result);
  });

  it('counts no time to object while one stood', () => {
    const readers = new Map(THREE.map((id) => [id, { arrivedAt: START, rules: [] }]));
    const moves = [
      later(HOUR_MS, decision(ADA, 'reject')),
      later(2 * HOUR_MS, decision(BEN, 'reject')),
      later(2.5 * HOUR_MS, withdrawal(ADA)),
      later(3 * HOUR_MS, withdrawal(BEN)),
    ];
    const step = silent(ANY, { deadline: deadline({ onExpiry: 'approve', dueInMinutes: 240 }) });

    expect(timeToObject(played(step, ...moves), 0, readers).get(CLEO)).toBe(0.5);
  });

  it('takes no time to object away for a request for changes that was undone, since the clock stood still', () => {
    const readers = new Map(THREE.map((id) => [id, { arrivedAt: START, rules: [] }]));
    const step = silent(ANY, { deadline: deadline({ onExpiry: 'approve', dueInMinutes: 240 }) });
    const undone = played(step, later(HOUR_MS, SEND_BACK), later(HOUR_MS + 5 * 60_000, withdrawal(ADA)));

    expect(timeToObject(undone, 0, readers).get(CLEO)).toBe(1);
    expect(objectedSince(played(step, SEND_BACK).steps[0])).toBe(Number.POSITIVE_INFINITY);
  });
});

describe('silence after an objection in an earlier round', () => {
  it.each<[string, readonly Move[], readonly Move[], string]>([
    ['a rejection that didn’t fail the step', [decision(ADA, 'reject')], [], 'earlier-rejection'],
    ['no objection', [], [], 'approved'],
    ['a request for changes', [SEND_BACK, ...RESUBMIT], [], 'earlier-rejection'],
    ['a delegate’s request for changes', [decision(DEV, 'request-changes'), ...RESUBMIT], [], 'earlier-rejection'],
    ['a request for changes that was undone', [SEND_BACK, withdrawal(ADA)], [], 'approved'],
    ['a request for changes whose maker has approved since', [SEND_BACK, ...RESUBMIT], [decision(ADA)], 'approved'],
    ['a refused objection', [{ tried: ADA }], [], 'approved'],
    ['a rejection whose maker has approved since', [decision(ADA, 'reject')], [decision(ADA)], 'approved'],
    [
      'one whose maker undid that approval',
      [decision(ADA, 'reject')],
      [decision(ADA), withdrawal(ADA)],
      'earlier-rejection',
    ],
    [
      'one whose maker abstained in between',
      [decision(ADA, 'reject')],
      [decision(ADA, 'abstain'), ...NEW_ROUND],
      'earlier-rejection',
    ],
    ['one whose maker approved in between', [decision(ADA, 'reject')], [decision(ADA), ...NEW_ROUND], 'approved'],
    ['one whose maker is no longer asked', [decision(ADA, 'reject')], [lookUp([BEN, CLEO])], 'earlier-rejection'],
  ])('after %s', (_name, before, since, result) => {
    expect(resultOf(played(silent(TWO), ...before, ...NEW_ROUND, ...since, AT_DEADLINE))).toBe(result);
  });

  it('finds a rejection that only its seat has recorded', () => {
    const replay = continued(begin([silent(ANY)]), [decision(ADA, 'reject'), ...NEW_ROUND]);

    expect(resultOf(continued({ ...replay, next: unrecorded(replay.next) }, [AT_DEADLINE]).next)).toBe(
      'earlier-rejection',
    );
  });

  it('remembers a vote against, in a moderated vote', () => {
    const step = silent(ALL, { vote: vote({ moderator: OLGA }) });

    expect(resultOf(played(step, voteFor(ADA, NO), ...NEW_ROUND, AT_DEADLINE))).toBe('earlier-rejection');
  });
});

describe('silence after a rejection in an earlier request', () => {
  /** Plays one request after the other, and returns the last. */
  function series(steps: readonly StepDefinition[], ...requests: readonly (readonly Move[])[]): Approval {
    const newestFirst: Approval[] = [];
    for (const moves of requests) newestFirst.unshift(continued(begin(steps, newestFirst), moves).next);
    return newestFirst[0];
  }

  it.each<[string, readonly (readonly Move[])[], string]>([
    ['it was restarted', [[decision(ADA, 'reject'), CANCEL]], 'earlier-rejection'],
    ['it was a request for changes', [[SEND_BACK, CANCEL]], 'earlier-rejection'],
    ['another request has expired since', [[decision(ADA, 'reject'), CANCEL], [AT_DEADLINE]], 'earlier-rejection'],
    ['it was undone', [[decision(ADA, 'reject'), withdrawal(ADA), CANCEL]], 'approved'],
    ['people passed the step all the same', [[decision(ADA, 'reject'), decision(BEN)]], 'approved'],
    ['people have passed the step since', [[decision(ADA, 'reject'), CANCEL], [decision(BEN)]], 'approved'],
  ])('if %s', (_name, requests, result) => {
    expect(resultOf(series([silent(ANY)], ...requests, [AT_DEADLINE]))).toBe(result);
  });

  it('finds one behind a request that didn’t record it', () => {
    const first = played(silent(ANY), decision(ADA, 'reject'), CANCEL);
    const second = unrecorded(continued(begin([silent(ANY)], [first]), [CANCEL]).next);
    const third = begin([silent(ANY)], [second, first]);
    const upgraded = { ...third, next: unrecorded(third.next) };

    expect(third.next.steps[0].rejectedBy).toEqual([ADA]);
    expect(resultOf(continued(upgraded, [atDeadlineBeside([first, second])]).next)).toBe('earlier-rejection');
  });

  it('forgets one whose maker has approved in an earlier round of this request', () => {
    const first = played(silent(TWO), decision(ADA, 'reject'), CANCEL);
    const moves = [decision(ADA), ...NEW_ROUND, atDeadlineBeside([first])];

    expect(resultOf(continued(begin([silent(TWO)], [first]), moves).next)).toBe('approved');
  });

  it('isn’t held up by a deadline’s rejection', () => {
    const asked = staffing(THREE, { clock: stepClock({ onExpiry: 'reject' }) });
    const rejected = replayed(startedApproval([userStep(THREE)]), [asked, AT_DEADLINE]).next;

    expect(rejected.status).toBe('rejected');
    expect(resultOf(continued(begin([silent(ANY)], [rejected]), [AT_DEADLINE]).next)).toBe('approved');
  });

  it.each([
    ['Legal', 'Finance'],
    ['Review', 'Review'],
  ])('still passes the step %s, if only the next one, %s, was rejected', (first, second) => {
    const steps = [silent(ANY, { name: first }), silent(ALL, { name: second })];
    const rejected = [decision(BEN), lookUp(THREE, 1), inStep(1, decision(ADA, 'reject'))];

    const again = series(steps, rejected, [AT_DEADLINE]);

    expect([resultOf(again), again.steps[1]?.rejectedBy]).toEqual(['approved', [ADA]]);
  });

  it('follows a step that has moved in the definition', () => {
    const rejected = played(silent(ALL, { name: 'Legal' }), decision(ADA, 'reject'));

    const { steps } = begin([silent(ALL, { name: 'Finance' }), silent(ALL, { name: 'Legal' })], [rejected]).next;

    expect(steps.map(({ rejectedBy }) => rejectedBy)).toEqual([undefined, [ADA]]);
  });
});

describe('silence beside another open request', () => {
  const rejection = later(2 * HOUR_MS, decision(ADA, 'reject'));

  it.each<[string, readonly Move[], readonly Move[], string]>([
    ['no one has objected', [], [], 'approved'],
    ['someone has rejected there', [rejection], [], 'earlier-rejection'],
    ['they did so in a past round', [rejection, ...NEW_ROUND], [], 'earlier-rejection'],
    ['they have undone it', [rejection, withdrawal(ADA)], [], 'approved'],
    ['people have passed that step', [rejection, decision(BEN), decision(CLEO)], [], 'approved'],
    ['they had approved here before', [rejection], [later(HOUR_MS, decision(ADA))], 'earlier-rejection'],
    ['they have approved here since', [rejection], [later(3 * HOUR_MS, decision(ADA))], 'approved'],
    ['they have requested changes there', [SEND_BACK], [], 'earlier-rejection'],
    [
      'they had approved here before they sent back a past round there',
      [later(2 * HOUR_MS, SEND_BACK), ...RESUBMIT],
      [later(HOUR_MS, decision(ADA))],
      'earlier-rejection',
    ],
  ])('if %s', (_name, there, here, result) => {
    const other = begin([silent(TWO)]);
    const own = continued(begin([silent(TWO)], [other.next]), here);
    const series = [own.next, continued(other, there).next];

    expect(resultOf(continued(own, [atDeadlineBeside(series)]).next)).toBe(result);
  });

  it('doesn’t take an undone rejection back from a request that copied it', () => {
    const first = continued(begin([silent(TWO)]), [decision(ADA, 'reject')]);
    const second = begin([silent(TWO)], [first.next]);
    const undone = continued(first, [withdrawal(ADA)]);
    const atDeadline = atDeadlineBeside([undone.next, second.next]);

    expect(resultOf(continued(undone, [atDeadline]).next)).toBe('approved');
    expect(resultOf(continued(second, [atDeadline]).next)).toBe('earlier-rejection');
    expect(begin([silent(TWO)], [second.next, undone.next]).next.steps[0].rejectedBy).toBeUndefined();
  });

  it('keeps a copied rejection whose own request is no longer stored', () => {
    const first = played(silent(TWO), decision(ADA, 'reject'), CANCEL);
    const second = continued(begin([silent(TWO)], [first]), [CANCEL]).next;
    const third = withEarlierRejecters({ ...begin([silent(TWO)]).next, startedAt: START + HOUR_MS }, [second]);

    expect(third.steps[0].rejectedBy).toEqual([ADA]);
  });
});

describe('a request that has noted a rejection in another one', () => {
  const noting = (own: Replay, other: Replay): Replay => {
    const now = { at: START, sequence: own.events.length + 1 };
    const { next, events } = noteRejectionsElsewhere(own.next, [own.next, other.next], now);
    return { ...own, next, events: [...own.events, ...events] };
  };
  const open = begin([silent(TWO)]);
  const rejected = continued(open, [later(HOUR_MS, decision(ADA, 'reject'))]);
  const undone = continued(rejected, [later(HOUR_MS, withdrawal(ADA))]);
  const APPROVAL = later(2 * HOUR_MS, decision(ADA));

  it.each<[string, readonly Move[], readonly Move[], string | undefined]>([
    ['nothing else has happened', [], [], 'earlier-rejection'],
    ['its maker had approved here before', [decision(ADA)], [], 'earlier-rejection'],
    ['the step has started over', [], NEW_ROUND, 'earlier-rejection'],
    ['its maker has approved here since', [], [APPROVAL], undefined],
    ['they did so in a past round', [], [APPROVAL, ...NEW_ROUND], undefined],
    ['they have undone that approval', [], [APPROVAL, later(2 * HOUR_MS, withdrawal(ADA))], 'earlier-rejection'],
  ])('knows whether it stands if %s', (_name, before, since, objection) => {
    const noted = noting(continued(begin([silent(TWO)], [open.next]), before), rejected);

    const { next } = noting(continued(noted, since), rejected);

    expect(standingObjectionIn(next.steps[0])).toBe(objection);
    expect(noteRejectionsElsewhere(next, [next, rejected.next], { at: START, sequence: 99 }).next).toBe(next);
  });

  it('expires as it has said, if the rejection is undone, and doesn’t hand it back', () => {
    const own = noting(noting(begin([silent(TWO)], [open.next]), rejected), undone);
    const atDeadline = atDeadlineBeside([own.next, undone.next]);

    expect(resultOf(continued(own, [atDeadline]).next)).toBe('earlier-rejection');
    expect(resultOf(continued(noting(undone, own), [atDeadline]).next)).toBe('approved');
  });

  it('forgets an undone rejection of a step that hasn’t asked anyone', () => {
    const noted = noting(begin([silent(ALL, { name: 'Legal' }), silent(TWO)], [open.next]), rejected);

    expect(standingObjectionIn(noted.next.steps[1])).toBe('earlier-rejection');
    expect(standingObjectionIn(noting(noted, undone).next.steps[1])).toBeUndefined();
  });
});

describe('a request for changes from a version in which silence could follow it', () => {
  function asStoredThen(replay: Replay): Replay {
    const text = JSON.stringify(unrecorded(replay.next), (name, value) =>
      name === 'holdsSilence' ? undefined : value,
    );
    return { ...replay, next: JSON.parse(text) };
  }
  const returned = asStoredThen(continued(begin([silent(ANY)]), [SEND_BACK]));
  const resubmitted = asStoredThen(continued(returned, RESUBMIT));

  it('leaves the running round its promise', () => {
    expect(standingObjectionIn(resubmitted.next.steps[0])).toBeUndefined();
    expect(resultOf(continued(resubmitted, [atDeadlineBeside([resubmitted.next])]).next)).toBe('approved');
  });

  it.each([returned, resubmitted])('leaves another open request its promise, and holds up a new one', (earlier) => {
    const cancelled = continued(earlier, [CANCEL]).next;
    const started = begin([silent(ANY)], [cancelled]);
    const old = asStoredThen(started);
    const series = [old.next, cancelled];

    expect(noteRejectionsElsewhere(old.next, series, { at: START, sequence: 9 }).next).toBe(old.next);
    expect(resultOf(continued(old, [atDeadlineBeside(series)]).next)).toBe('approved');
    expect(resultOf(continued(started, [AT_DEADLINE]).next)).toBe('earlier-rejection');
  });

  it('holds up a round that begins later', () => {
    expect(resultOf(continued(returned, [...RESUBMIT, AT_DEADLINE]).next)).toBe('earlier-rejection');
    expect(resultOf(continued(resubmitted, [...NEW_ROUND, AT_DEADLINE]).next)).toBe('earlier-rejection');
  });
});
