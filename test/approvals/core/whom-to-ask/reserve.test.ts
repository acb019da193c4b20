import { describe, expect, it } from 'vitest';
import type { ApprovalCommand, Staffing } from '../../../../src/approvals/core/command';
import type { NewApproval } from '../../../../src/approvals/core/commands/start';
import type { Quorum, StepDefinition } from '../../../../src/approvals/core/definition';
import { directDefinition } from '../../../../src/approvals/core/direct';
import { askLater } from '../../../../src/approvals/core/steps/round';
import { currentApprovers, LOOKUP_DUE } from '../../../../src/approvals/core/steps/steps';
import { followReserve } from '../../../../src/approvals/core/whom-to-ask/follow-reserve';
import { aboutToJoinReserve, reserveCandidates } from '../../../../src/approvals/core/whom-to-ask/reserve';
import { type AccountId, type PersonId, toFormerId } from '../../../../src/base/shared/brand';
import { NEVER } from '../../../../src/base/time/instant';
import {
  ADA,
  ALL,
  ANY,
  BEN,
  CLEO,
  deadline,
  decision,
  OLGA,
  page,
  RITA,
  userStep,
  vote,
} from '../../../support/builders';
import { ADMIN, addition, asker, delegate, inactive, inStep, staffing, withdrawal } from '../../../support/commands';
import { START } from '../../../support/fake-ports';
import { type Replay, replayed, startedApproval } from '../../../support/running-approvals';

/** `delegates-in-reserve.test.ts` has the limits of the rule, such as colleagues who abstain or lack access. */

const TWO: Quorum = { type: 'number', pass: 2 };
const PAIR = [BEN, CLEO];

const review = (people: readonly AccountId[], more: Partial<StepDefinition> = {}): StepDefinition => ({
  ...userStep(people, ANY),
  exclude: ['requester'],
  ...more,
});
const askedIn = ({ next }: Replay, step = 0) =>
  currentApprovers(next.steps[step])
    .map(({ id }) => id)
    .toSorted();
const away = (...people: readonly PersonId[]): Partial<Staffing> => ({
  away: people.map((id) => ({ id, until: NEVER })),
});
const newReporter = (reporter: AccountId): ApprovalCommand => ({
  type: 'sync-reporter',
  involved: { reporter },
  content: { parts: {} },
});

const BENS_ITEM: Partial<NewApproval> = { involved: { reporter: BEN } };
const onBensItem = (steps: readonly StepDefinition[], ...commands: readonly ApprovalCommand[]) =>
  replayed(startedApproval(steps, BENS_ITEM), commands);

describe.each<[string, Partial<NewApproval>, string]>([
  ['a work item’s reporter', BENS_ITEM, 'reported'],
  ['a page’s creator', { subject: page(), creator: BEN }, 'wrote'],
  ['the writer of a page’s version', { subject: page(), involved: { 'last-editor': BEN } }, 'wrote'],
])('%s', (_name, subject, because) => {
  const play = (step: StepDefinition, ...commands: readonly ApprovalCommand[]) =>
    replayed(startedApproval([step], subject), commands);

  it('is left out while a colleague can decide', () => {
    const replay = play(review(PAIR), staffing(PAIR), decision(BEN), decision(CLEO));

    expect(replay.answers).toEqual(['accepted', 'person-excluded', 'accepted']);
    expect(replay.next).toMatchObject({ status: 'approved', steps: [{ excluded: [{ id: BEN, because }] }] });
  });

  it.each<[string, ApprovalCommand]>([
    ['is away', staffing(PAIR, away(CLEO))],
    ['has no access', staffing(PAIR, { withoutAccess: [CLEO] })],
    ['has left', staffing([BEN], { excluded: [inactive(CLEO)] })],
  ])('decides once the only colleague %s', (_case, lookup) => {
    expect(play(review(PAIR), staffing(PAIR), lookup, decision(BEN)).next.status).toBe('approved');
  });

  it.each<[string, Partial<StepDefinition>]>([
    ['doesn’t exclude the requester', { exclude: [] }],
    ['needs everyone', { quorum: ALL }],
    ['needs both approvals', { quorum: TWO }],
    ['one rejection can fail', { quorum: { ...ANY, fail: 1 } }],
    ['is a vote', { vote: vote() }],
    ['escalates to them', { deadline: deadline({ escalate: [{ afterMinutes: 60, to: BEN }] }) }],
  ])('is asked in a step that %s', (_case, more) => {
    expect(askedIn(play(review(PAIR, more), staffing(PAIR)))).toEqual(PAIR);
  });

  it('can be given a seat', () => {
    const commands = [staffing(PAIR), addition(BEN, ADMIN), staffing(PAIR), decision(BEN)];

    expect(play(review(PAIR), ...commands).next.status).toBe('approved');
  });

  it('decides as a delegate only if no colleague can', () => {
    const lookup = (...absent: readonly PersonId[]) => staffing([[CLEO, delegate(BEN)], ADA], away(...absent));

    expect(play(review([CLEO, ADA]), lookup(CLEO), decision(BEN)).answers.at(-1)).toBe('person-excluded');
    expect(play(review([CLEO, ADA]), lookup(CLEO), lookup(CLEO, ADA), decision(BEN)).next.status).toBe('approved');
  });
});

it('asks a page’s creator rather than its writer', () => {
  const started = startedApproval([review(PAIR)], { subject: page(), creator: CLEO, involved: { 'last-editor': BEN } });

  expect(askedIn(replayed(started, [staffing(PAIR)]))).toEqual([CLEO]);
});

it('leaves out a page’s earlier editor, who is neither its creator nor its last writer', () => {
  const started = startedApproval([review(PAIR)], { subject: page(), creator: ADA });
  const edited = { ...started, next: { ...started.next, earlierEditors: [BEN] } };

  expect(askedIn(replayed(edited, [staffing(PAIR)]))).toEqual([CLEO]);
});

it('asks the author in a step that allows the requester, although a later one doesn’t', () => {
  expect(askedIn(onBensItem([review(PAIR, { exclude: [] }), review(PAIR)], staffing(PAIR)))).toEqual(PAIR);
});

it('asks the author if the only colleague holds a seat in which she may not decide', () => {
  const { next } = startedApproval([review(PAIR)]);
  const [step] = replayed({ next, events: [] }, [staffing(PAIR)]).next.steps;
  const approvers = step.approvers.map((seat) =>
    seat.id === CLEO ? { ...seat, ineligible: 'assignee' as const } : seat,
  );

  expect(aboutToJoinReserve({ ...next, authors: [BEN], steps: [step] }, 0)).toEqual([BEN]);
  expect(aboutToJoinReserve({ ...next, authors: [BEN], steps: [{ ...step, approvers }] }, 0)).toEqual([]);
});

it('records no erased account as an author', () => {
  const { next } = startedApproval([review(PAIR)], { involved: { reporter: toFormerId('1a2b') } });

  expect(next.authors).toEqual([]);
});

describe('a change of reporter', () => {
  const TRIO = [ADA, BEN, CLEO];

  it('leaves out both the first and the new one, at once', () => {
    const changed = [staffing(TRIO), newReporter(ADA)];

    expect(onBensItem([review(TRIO)], ...changed).next.steps[0]).toMatchObject({ staffedAt: LOOKUP_DUE });
    expect(askedIn(onBensItem([review(TRIO)], ...changed, staffing(TRIO)))).toEqual([CLEO]);
  });

  it('doesn’t let the author in by naming his only colleague', () => {
    expect(askedIn(onBensItem([review(PAIR)], staffing(PAIR), newReporter(CLEO), staffing(PAIR)))).toEqual([CLEO]);
  });

  it('leaves a page’s authors as they are', () => {
    const started = startedApproval([review(TRIO)], {
      subject: page(),
      creator: CLEO,
      involved: { 'last-editor': BEN },
    });

    expect(replayed(started, [newReporter(ADA)]).next.authors).toEqual([BEN, CLEO]);
  });

  it('asks a person again who was the reporter by mistake', () => {
    const corrected = [newReporter(ADA), staffing(TRIO), newReporter(BEN)];

    expect(onBensItem([review(TRIO)], ...corrected).next.steps[0]).toMatchObject({ staffedAt: LOOKUP_DUE });
    expect(askedIn(onBensItem([review(TRIO)], ...corrected, staffing(TRIO)))).toEqual([ADA, CLEO]);
  });
});

describe('a person who has approved another step', () => {
  const SECOND = staffing(PAIR, { step: 1 });
  const play = (steps: readonly StepDefinition[], ...commands: readonly ApprovalCommand[]) =>
    replayed(startedApproval(steps), commands);
  const inOrder = [review(PAIR), review(PAIR)];
  const together = [review(PAIR), review(PAIR, { together: true })];

  it('is left out of a later one', () => {
    const replay = play(inOrder, staffing(PAIR), decision(BEN), SECOND, inStep(1, decision(BEN)), decision(CLEO));

    expect(replay.answers.slice(-2)).toEqual(['decided-other-step', 'accepted']);
    expect(replay.next.status).toBe('approved');
  });

  it('is the delegate who decided, and not the approver whom he stood in for', () => {
    const first = [staffing([[CLEO, delegate(BEN)]]), decision(BEN)];

    expect(askedIn(play([review([CLEO]), review(PAIR)], ...first, SECOND), 1)).toEqual([CLEO]);
  });

  it('is in reserve only in the other steps', () => {
    const { next } = play([review(PAIR, { quorum: TWO }), review(PAIR)], staffing(PAIR), decision(BEN));

    expect([reserveCandidates(next, 0), reserveCandidates(next, 1)]).toEqual([[], [BEN]]);
  });

  it('has his seat back in a step that waits again, once his approval is gone', () => {
    const before = play(inOrder, staffing(PAIR), decision(BEN), SECOND).next;
    const after = { ...before, steps: before.steps.map((step) => askLater(step, START)) };

    const [, second] = followReserve(before, after).steps;

    expect([currentApprovers(second).map(({ id }) => id), second.excluded]).toEqual([PAIR, []]);
  });

  it('passes both if the second has no one else', () => {
    const commands = [staffing(PAIR), decision(BEN), staffing([BEN], { step: 1 }), decision(BEN)];

    expect(play([review(PAIR), review([BEN])], ...commands).next.status).toBe('approved');
  });

  it('is asked rather than the author', () => {
    const replay = onBensItem(inOrder, staffing(PAIR), decision(CLEO), SECOND);

    expect(askedIn(replay, 1)).toEqual([CLEO]);
  });

  it('can’t approve a parallel one, even before its next lookup', () => {
    const commands = [staffing(PAIR), SECOND, inStep(0, decision(BEN)), inStep(1, decision(BEN))];
    const replay = play(together, ...commands);

    expect(replay.answers.at(-1)).toBe('decided-other-step');
    expect(replay.next.steps[1]).toMatchObject({ staffedAt: LOOKUP_DUE });
    expect(askedIn(play(together, ...commands, SECOND), 1)).toEqual([CLEO]);
  });

  it('is asked again once the only colleague has approved another step too, and her rejection is no veto', () => {
    const steps = [review(PAIR, { quorum: ALL }), review(PAIR, { together: true })];
    const both = [staffing(PAIR), SECOND, inStep(0, decision(BEN)), SECOND, inStep(0, decision(CLEO))];
    const answers = [SECOND, decision(CLEO, 'reject'), SECOND, decision(BEN)];

    expect(play(steps, ...both).next.steps[1]).toMatchObject({ staffedAt: LOOKUP_DUE });
    expect(play(steps, ...both, ...answers).next.status).toBe('approved');
  });

  it('is asked in a parallel one again after an undo', () => {
    const steps = [review([BEN, OLGA], { quorum: ALL }), review(PAIR, { together: true })];
    const undone = [staffing([BEN, OLGA]), SECOND, inStep(0, decision(BEN)), SECOND, withdrawal(BEN)];

    expect(play(steps, ...undone).next.steps[1]).toMatchObject({ staffedAt: LOOKUP_DUE });
    expect(askedIn(play(steps, ...undone, SECOND), 1)).toEqual(PAIR);
  });
});

it('keeps an author among the people of a direct request when its requester adds someone', () => {
  const direct = directDefinition(
    { details: [], watched: [], version: 1 },
    { requester: RITA, mustApprove: 'anyone', people: 2 },
  );
  const started = startedApproval(direct, { ...BENS_ITEM, chosen: [{ step: 0, people: PAIR }] });
  const { next } = replayed(started, [staffing(PAIR), addition(ADA, asker(RITA))]);

  expect(next.chosen).toEqual([{ step: 0, people: [BEN, CLEO, ADA] }]);
});

it('keeps the terms of an approval that has no authors on record', () => {
  const { next, events } = startedApproval([review(PAIR), review(PAIR)], BENS_ITEM);
  const commands = [newReporter(BEN), staffing(PAIR), decision(BEN), staffing(PAIR, { step: 1 }), decision(BEN)];

  expect(replayed({ next: { ...next, authors: undefined }, events }, commands).next.status).toBe('approved');
});
