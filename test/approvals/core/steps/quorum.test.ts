import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Quorum, QuorumRule } from '../../../../src/approvals/core/definition';
import type { Approver, DecisionKind } from '../../../../src/approvals/core/model';
import { isVetoed, type QuorumResult, quorumResultOf, tally } from '../../../../src/approvals/core/steps/quorum';
import {
  approver,
  approvers,
  decided,
  personAt,
  someApprovers,
  someQuorum,
  voter,
} from '../../process/given-approvers';

const ALL: Quorum = { type: 'all' };
const ANY: Quorum = { type: 'any' };
const RESPONDED: Quorum = { type: 'all-responded' };
const atLeast = (pass: number, fail?: number): Quorum & QuorumRule => ({
  type: 'number',
  pass,
  ...(fail === undefined ? {} : { fail }),
});
const percent = (share: number): Quorum => ({ type: 'percent', percent: share });
const named = (...people: readonly number[]): Quorum & QuorumRule => ({ type: 'named', people: people.map(personAt) });
const anyOf = (rules: readonly QuorumRule[], fail?: number): Quorum => ({
  type: 'any-of',
  rules,
  ...(fail === undefined ? {} : { fail }),
});

const resultFor = (quorum: Quorum, people: readonly Approver[], places?: number) =>
  quorumResultOf({ quorum, approvers: people, excluded: [], places });
const tallyFor = (quorum: Quorum, people: readonly Approver[]) => tally({ quorum, approvers: people, excluded: [] });

describe('quorumResultOf', () => {
  it.each<[string, Quorum, string, QuorumResult]>([
    ['all: no decisions', ALL, '..', 'open'],
    ['all: one decision missing', ALL, 'aa.', 'open'],
    ['all: all approved', ALL, 'aaa', 'approved'],
    ['all: approved with abstentions', ALL, 'aab', 'approved'],
    ['all: one rejection', ALL, 'ar.', 'rejected'],
    ['all: only abstentions', ALL, 'bb', 'out-of-reach'],
    ['all: one rejection, one abstention', ALL, 'rb', 'rejected'],

    ['any: one approval', ANY, 'a..', 'approved'],
    ['any: one rejection', ANY, 'r..', 'open'],
    ['any: all rejected', ANY, 'rrr', 'rejected'],
    ['any: no approval possible', ANY, 'rb', 'rejected'],
    ['any: only abstentions', ANY, 'bbb', 'out-of-reach'],

    ['number: reached', atLeast(2), 'a.a', 'approved'],
    ['number: one approval missing', atLeast(2), 'ar.', 'open'],
    ['number: out of reach because of rejections', atLeast(2), 'arr', 'rejected'],
    ['number: out of reach because of abstentions', atLeast(2), 'abb', 'out-of-reach'],
    ['number: not lowered by abstentions', atLeast(2), 'ab', 'out-of-reach'],
    ['number: out of reach because of a rejection and an abstention together', atLeast(2), 'arb', 'rejected'],
    ['number: out of reach even without the rejection', atLeast(3), 'abr', 'out-of-reach'],
    ['number: more than there are approvers', atLeast(4), '...', 'out-of-reach'],

    ['percent: rounded up', percent(50), 'a..', 'open'],
    ['percent: reached', percent(50), 'aa.', 'approved'],
    ['percent: abstentions excluded', percent(50), 'ab', 'approved'],
    ['percent: reached exactly', percent(75), 'aaa.', 'approved'],
    ['percent: out of reach', percent(75), 'arr.', 'rejected'],
    ['percent: still reachable', percent(50), 'rr..', 'open'],
    ['percent: at least one approval', percent(1), '..', 'open'],
    ['percent: only abstentions', percent(1), 'bb', 'out-of-reach'],

    ['all responded: one approval, one decision missing', RESPONDED, 'a.', 'open'],
    ['all responded: one approval, one rejection', RESPONDED, 'ar', 'approved'],
    ['all responded: one approval, one abstention', RESPONDED, 'ab', 'approved'],
    ['all responded: all rejected', RESPONDED, 'rr', 'rejected'],
    ['all responded: rejections and abstentions', RESPONDED, 'rb', 'rejected'],
    ['all responded: only abstentions', RESPONDED, 'bb', 'out-of-reach'],
    ['all responded: one rejection, one decision missing', RESPONDED, 'r.', 'open'],

    ['named: approved by the named people', named(0, 1), 'aa.', 'approved'],
    ['named: approved by others', named(0), '.aa', 'open'],
    ['named: rejected by others', named(0), 'arr', 'approved'],
    ['named: one named rejection', named(0, 1), 'r..', 'rejected'],
    ['named: one named abstention', named(0, 1), 'b..', 'out-of-reach'],
    ['named: one named person is not an approver', named(0, 9), '...', 'out-of-reach'],
    ['named: one is not an approver, the other rejected', named(0, 9), 'r..', 'out-of-reach'],

    ['fail: enough rejections', atLeast(1, 2), 'rr.', 'rejected'],
    ['fail: too few rejections so far', atLeast(1, 2), 'r..', 'open'],
    ['fail: enough rejections despite approvals', { type: 'all-responded', fail: 2 }, 'arr', 'rejected'],
    ['fail: one rejection with "all"', { type: 'all', fail: 1 }, 'r..', 'rejected'],
    ['fail: approval out of reach, one more rejection needed to fail', { type: 'all', fail: 2 }, 'r..', 'open'],
    ['fail: approval and failure out of reach', { type: 'all', fail: 3 }, 'ra.', 'out-of-reach'],
    ['fail: all decided with too few rejections', { type: 'all-responded', fail: 3 }, 'rr', 'out-of-reach'],

    ['any of: first rule met', anyOf([named(0), atLeast(3)]), 'a...', 'approved'],
    ['any of: second rule met', anyOf([named(0), atLeast(2)]), '.aa.', 'approved'],
    ['any of: one rule failed, one reachable', anyOf([named(0), atLeast(2)]), 'r...', 'open'],
    ['any of: all rules failed', anyOf([named(0), atLeast(2)]), 'rr.', 'rejected'],
    ['any of: one rule failed, one out of reach', anyOf([named(0), named(9)]), 'r..', 'rejected'],
    ['any of: all rules out of reach', anyOf([named(8), named(9)]), '...', 'out-of-reach'],
    ['any of: enough rejections', anyOf([named(0), atLeast(2)], 2), '.rr..', 'rejected'],
    ['any of: out of reach with too few rejections', anyOf([named(0)], 3), 'ra.', 'out-of-reach'],

    ['no approvers', ANY, '', 'out-of-reach'],
    ['no approvers, with a rejection threshold', atLeast(1, 1), '', 'out-of-reach'],
    ['a quorum of zero', atLeast(0), '.', 'open'],
    ['a named rule without names', named(), 'r.', 'open'],
    ['a request for changes', ANY, 'c', 'open'],
  ])('%s', (_title, quorum, answers, result) => {
    expect(resultFor(quorum, approvers(answers))).toBe(result);
  });

  it('counts each vote as an approval', () => {
    expect(resultFor(ALL, [voter(0, 1), voter(1, 0)])).toBe('approved');
  });
});

describe('people outside the quorum', () => {
  const gone = approver(7, 'r', { left: { reason: 'reassigned', at: 1, to: personAt(0) } });
  const chief = approver(8, 'r', { added: 'escalation' });
  const helper = approver(9, '.', { added: 'by-hand' });

  it.each<[string, Approver, QuorumResult]>([
    ['include approvers who left', gone, 'approved'],
    ['include approvers added by escalation', chief, 'approved'],
    ['do not include approvers added by hand', helper, 'open'],
  ])('%s', (_title, more, result) => {
    expect(resultFor(ALL, [...approvers('aa'), more])).toBe(result);
  });

  it('leave the quorum out of reach if there are no other approvers', () => {
    expect(resultFor(ANY, [gone, chief])).toBe('out-of-reach');
  });

  it('make a named rule unreachable if they are named in it and have left', () => {
    expect(resultFor(named(0, 7), [...approvers('a'), { ...gone, decision: decided('approve') }])).toBe('out-of-reach');
  });
});

describe('approvers who left an open step', () => {
  const left = (reason: 'inactive' | 'no-longer-named') => approver(7, '.', { left: { reason, at: 1 } });

  it.each<[string, Quorum, string, QuorumResult]>([
    ['all: the others approved', ALL, 'aa', 'out-of-reach'],
    ['all: a replacement was added', ALL, 'aaa', 'approved'],
    ['percent: enough without them', percent(50), 'aa', 'approved'],
    ['percent: too few without them', percent(100), 'aa', 'out-of-reach'],
    ['all responded', RESPONDED, 'aa', 'out-of-reach'],
    ['number: enough without them', atLeast(2), 'aa', 'approved'],
  ])('still count toward the quorum size (%s)', (_title, quorum, answers, result) => {
    expect(resultFor(quorum, [...approvers(answers), left('inactive')], 3)).toBe(result);
  });

  it.each(['inactive', 'no-longer-named'] as const)(
    'still count toward the quorum size in records without a number of seats: %s',
    (reason) => {
      expect(resultFor(ALL, [...approvers('aa'), left(reason)])).toBe('out-of-reach');
    },
  );

  it('do not count in records without a number of seats if the definition excludes them', () => {
    const excluded = [{ id: personAt(7), because: 'assignee' }] as const;
    const people = [...approvers('aa'), left('no-longer-named')];
    expect(quorumResultOf({ quorum: ALL, approvers: people, excluded })).toBe('approved');
  });
});

describe('tally', () => {
  it('counts the decisions of current approvers', () => {
    const people = [
      ...approvers('aarb..'),
      approver(7, 'a', { left: { reason: 'reassigned', at: 1 } }),
      approver(8, 'a', { added: 'escalation' }),
    ];

    expect(tallyFor(ALL, people)).toEqual({
      approved: 2,
      rejected: 1,
      abstained: 1,
      responded: 4,
      undecided: 2,
      people: 6,
      needed: 5,
    });
  });

  it.each<[string, Quorum, string, number]>([
    ['every approver for the rule "all"', ALL, '...', 3],
    ['all approvers who do not abstain', ALL, 'b..', 2],
    ['one approval for the rule "any"', ANY, '...', 1],
    ['the given number of approvals', atLeast(2), 'b..', 2],
    ['a percentage of the approvers, rounded up', percent(50), '...', 2],
    ['at least one approval, even if all abstain', percent(50), 'bb', 1],
    ['the missing responses', RESPONDED, 'ar..', 3],
    ['the named approvers in addition to the approvals already given', named(0, 1), 'a.aa', 4],
    ['as many approvals as the rule that is closest to being met', anyOf([atLeast(3), named(0)]), '...', 1],
    ['as many approvals as the closest rule that is still reachable', anyOf([named(0), atLeast(3)]), 'r...', 3],
    ['as many approvals as the closest rule if none is reachable', anyOf([named(0), atLeast(3)]), 'rr', 1],
  ])('requires %s', (_title, quorum, answers, needed) => {
    expect(tallyFor(quorum, approvers(answers)).needed).toBe(needed);
  });
});

const answering = (people: readonly Approver[], kind: 'approve' | 'reject' | 'abstain') => {
  const next = people.findIndex(({ decision }) => decision === undefined);
  return people.map((each, index) => (index === next ? { ...each, decision: decided(kind) } : each));
};
const answerForUndecided = (kind: DecisionKind) => (people: readonly Approver[]) =>
  people.map((each) => (each.decision === undefined ? { ...each, decision: decided(kind) } : each));
const [approvedByRest, rejectedByRest] = [answerForUndecided('approve'), answerForUndecided('reject')];

describe('the result for any quorum and any decisions', () => {
  const given = [someQuorum, someApprovers] as const;

  it('ignores the order of approvers', async () => {
    const shuffled = someApprovers.chain((people) =>
      fc.tuple(fc.constant(people), fc.shuffledSubarray([...people], { minLength: people.length })),
    );
    await fc.assert(
      fc.property(someQuorum, shuffled, (quorum, [people, others]) => {
        expect(resultFor(quorum, others)).toBe(resultFor(quorum, people));
        expect(tallyFor(quorum, others)).toEqual(tallyFor(quorum, people));
      }),
    );
  });

  it('keeps a step approved after another approval', async () => {
    await fc.assert(
      fc.property(...given, (quorum, people) => {
        fc.pre(resultFor(quorum, people) === 'approved');
        expect(resultFor(quorum, answering(people, 'approve'))).toBe('approved');
      }),
    );
  });

  it('never reopens or approves a rejected or deadlocked step after another decision', async () => {
    await fc.assert(
      fc.property(...given, fc.constantFrom('approve', 'reject', 'abstain'), (quorum, people, kind) => {
        const result = resultFor(quorum, people);
        fc.pre(result === 'rejected' || result === 'out-of-reach');
        expect(['rejected', 'out-of-reach']).toContain(resultFor(quorum, answering(people, kind)));
      }),
    );
  });

  it('keeps a step rejected if all others approve', async () => {
    await fc.assert(
      fc.property(...given, (quorum, people) => {
        fc.pre(resultFor(quorum, people) === 'rejected');
        expect(resultFor(quorum, approvedByRest(people))).toBe('rejected');
      }),
    );
  });

  it('leaves a step open only if the undecided approvers can still approve or reject it', async () => {
    await fc.assert(
      fc.property(...given, (quorum, people) => {
        fc.pre(resultFor(quorum, people) === 'open');
        const ends = [resultFor(quorum, approvedByRest(people)), resultFor(quorum, rejectedByRest(people))];
        expect(ends[0] === 'approved' || ends[1] === 'rejected').toBe(true);
      }),
    );
  });

  it('leaves no step open after all have decided', async () => {
    await fc.assert(
      fc.property(...given, (quorum, people) => {
        expect(resultFor(quorum, approvedByRest(people))).not.toBe('open');
      }),
    );
  });

  it('never approves without an approval or rejects without a rejection', async () => {
    await fc.assert(
      fc.property(...given, (quorum, people) => {
        const { approved, rejected } = tallyFor(quorum, people);
        const result = resultFor(quorum, people);
        if (result === 'approved') expect(approved).toBeGreaterThan(0);
        if (result === 'rejected') expect(rejected).toBeGreaterThan(0);
      }),
    );
  });

  it('approves exactly when the required approvals are in, unless rejections fail the step', async () => {
    await fc.assert(
      fc.property(...given, (quorum, people) => {
        const { approved, needed, people: count } = tallyFor(quorum, people);
        fc.pre(count > 0 && quorum.fail === undefined);
        expect(approved > 0 && approved >= needed).toBe(resultFor(quorum, people) === 'approved');
      }),
    );
  });
});

it.each([
  [ALL, true],
  [percent(100), true],
  [named(0), true],
  [named(1), false],
  [percent(90), false],
  [ANY, false],
  [RESPONDED, false],
  [atLeast(2), false],
  [anyOf([named(0), atLeast(2)]), false],
])('knows whether the first person’s rejection is a veto under %j: %s', (quorum, expected) => {
  const approvers = answering([{ id: personAt(0), round: 0, delegates: [] }], 'reject');

  expect(isVetoed({ quorum, approvers, excluded: [] })).toBe(expected);
});
