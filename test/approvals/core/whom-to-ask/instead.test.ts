import { describe, expect, it } from 'vitest';
import type { ApprovalCommand, Staffing } from '../../../../src/approvals/core/command';
import type { NewApproval } from '../../../../src/approvals/core/commands/start';
import type { Quorum, StepDefinition } from '../../../../src/approvals/core/definition';
import { hasTooFewWithout } from '../../../../src/approvals/core/editors/editor-seats';
import type { Approval, Step } from '../../../../src/approvals/core/model';
import { isNeeded, peopleInApproval } from '../../../../src/approvals/core/steps/person-references';
import { dependsOn, obstacleIn } from '../../../../src/approvals/core/steps/replaceable';
import { askNow } from '../../../../src/approvals/core/steps/round';
import { staffingOf } from '../../../../src/approvals/core/steps/staffing';
import { currentApprovers, LOOKUP_DUE } from '../../../../src/approvals/core/steps/steps';
import { mayAskInstead, withInsteadFound } from '../../../../src/approvals/core/whom-to-ask/instead';
import { type AccountId, toAccountId, toDefinitionId } from '../../../../src/base/shared/brand';
import { NEVER } from '../../../../src/base/time/instant';
import { ADA, ALL, ANY, BEN, CLEO, decision, RITA, userStep, vote } from '../../../support/builders';
import { ADMIN, addition, inStep, staffing } from '../../../support/commands';
import { START } from '../../../support/fake-ports';
import { type Replay, replayed, startedApproval } from '../../../support/running-approvals';

/** Rita requests. The CFO, and in some cases the COO, are asked if no one is left. */
const CFO = toAccountId('cfo');
const COO = toAccountId('coo');
const TWO: Quorum = { type: 'number', pass: 2 };

const budget = (people: readonly AccountId[], more: Partial<StepDefinition> = {}): StepDefinition => ({
  ...userStep(people, ANY),
  exclude: ['requester', 'assignee'],
  instead: { type: 'user', people: [CFO] },
  ...more,
});

type Site = { instead?: readonly AccountId[]; gone?: readonly AccountId[]; assignee?: AccountId };

function found(people: readonly AccountId[], { gone = [], assignee }: Site = {}): Staffing {
  return staffingOf(
    { people: people.map((id) => ({ id, active: !gone.includes(id) })) },
    {
      exclude: ['requester', 'assignee'],
      requester: RITA,
      involved: { assignee },
      delegations: new Map(),
      definition: toDefinitionId('purchase'),
      at: START,
      room: 100,
    },
  );
}

function lookup(own: readonly AccountId[], site: Site = {}, more: Partial<Staffing> = {}): ApprovalCommand {
  const wider = found([...own, ...(site.instead ?? [CFO])], site);
  return { type: 'staff', step: 0, staffing: { ...withInsteadFound(found(own, site), wider), ...more } };
}

const play = (step: StepDefinition, commands: readonly ApprovalCommand[], request?: Partial<NewApproval>) =>
  replayed(startedApproval([step], request), commands);
function stepOf({ next }: Replay, index = 0): Step {
  const step = next.steps[index];
  if (step === undefined) throw new Error(`no step ${index}`);
  return step;
}
const askedIn = (replay: Replay, step = 0) => currentApprovers(stepOf(replay, step)).map(({ id }) => id);
const BENS_ITEM: Partial<NewApproval> = { involved: { reporter: BEN } };
const BOTH: Site = { instead: [CFO, COO] };

/** Each quorum that one person can meet. `named` needs its own people, and has its own test. */
const QUORUMS: Record<Exclude<Quorum['type'], 'named'>, Quorum> = {
  all: ALL,
  any: ANY,
  'all-responded': { type: 'all-responded' },
  number: { type: 'number', pass: 1 },
  percent: { type: 'percent', percent: 50 },
  'any-of': { type: 'any-of', rules: [{ type: 'named', people: [ADA] }, { type: 'any' }] },
};

describe.each(Object.entries(QUORUMS))('with the quorum %s, the people of “instead”', (_type, quorum) => {
  it.each<[string, readonly AccountId[], Site]>([
    ['has requested', [RITA], {}],
    ['is the assignee', [BEN], { assignee: BEN }],
    ['is deactivated', [BEN], { gone: [BEN] }],
    ['is missing', [], {}],
  ])('decide alone if the only approver %s', (_case, own, site) => {
    const replay = play(budget(own, { quorum }), [lookup(own, site), decision(BEN), decision(CFO)]);

    expect(replay.answers[1]).not.toBe('accepted');
    expect(replay.next).toMatchObject({ status: 'approved' });
    expect(currentApprovers(stepOf(replay))).toMatchObject([{ id: CFO, isInstead: true }]);
  });

  it('must approve if the only approver is the author, who is still asked where he has a veto', () => {
    const replay = play(budget([BEN], { quorum }), [lookup([BEN]), decision(BEN)], BENS_ITEM);

    expect(askedIn(replay)).toEqual(quorum === ALL ? [BEN, CFO] : [CFO]);
    expect(replay.next.status).toBe('pending');
    expect(replayed(replay, [decision(CFO)]).next.status).toBe('approved');
  });

  it('are neither looked up nor asked while an approver is left', () => {
    const step = budget([RITA, BEN], { quorum });

    expect(mayAskInstead(startedApproval([step]).next, 0, found([RITA, BEN]))).toBe(false);
    expect(askedIn(play(step, [lookup([RITA, BEN])]))).toEqual([BEN]);
  });

  it('take over when the approver is excluded later, and leave when he no longer is', () => {
    const joined = play(budget([BEN], { quorum }), [lookup([BEN]), lookup([BEN], { assignee: BEN })]);

    expect(askedIn(joined)).toEqual([CFO]);
    expect(replayed(joined, [decision(CFO)]).next.status).toBe('approved');
    expect(askedIn(replayed(joined, [lookup([BEN])]))).toEqual([BEN]);
  });
});

describe('the people of “instead”', () => {
  it('make up a number, beside the author if it takes him too', () => {
    expect(askedIn(play(budget([RITA, BEN], { quorum: TWO }), [lookup([RITA, BEN])]))).toEqual([BEN, CFO]);
    expect(askedIn(play(budget([RITA, BEN], { quorum: TWO }), [lookup([RITA, BEN])], BENS_ITEM))).toEqual([BEN, CFO]);
  });

  it('fill the seat of a leaver whom all must join', () => {
    const commands = [lookup([ADA, BEN], { gone: [BEN] }), decision(ADA)];
    const replay = play(budget([ADA, BEN], { quorum: ALL }), commands);

    expect(replay.next.status).toBe('pending');
    expect(replayed(replay, [decision(CFO)]).next.status).toBe('approved');
  });

  it('don’t lower what is needed by taking the place of two', () => {
    const commands = [lookup([ADA, BEN]), lookup([ADA, BEN], { gone: [ADA, BEN] }), decision(CFO)];

    expect(play(budget([ADA, BEN], { quorum: ALL }), commands).next).toMatchObject({
      status: 'pending',
      steps: [{ deadlock: { reason: 'nobody-active' } }],
    });
  });

  it('must all approve under “all”, even after one has left', () => {
    const site = { ...BOTH, assignee: BEN };
    const commands = [lookup([BEN], BOTH), lookup([BEN], site), decision(CFO), lookup([BEN], { ...site, gone: [COO] })];

    expect(play(budget([BEN], { quorum: ALL }), commands).next.status).toBe('pending');
  });

  it('don’t stand in for a person whom the quorum names', () => {
    const step = budget([RITA, BEN], { quorum: { type: 'named', people: [RITA] } });

    expect(askedIn(play(step, [lookup([RITA, BEN])]))).toEqual([BEN]);
  });

  it('vote in place of the author', () => {
    expect(askedIn(play(budget([BEN], { vote: vote() }), [lookup([BEN])], BENS_ITEM))).toEqual([CFO]);
  });

  it('are excluded like anyone, which the stuck step shows', () => {
    expect(play(budget([RITA]), [lookup([RITA], { assignee: CFO })]).next.steps[0]).toMatchObject({
      deadlock: { reason: 'nobody-active' },
      excluded: [{ id: RITA }, { id: CFO, because: 'assignee' }],
    });
  });

  it('leave no seat empty if one of them was deactivated before being asked', () => {
    const commands = [lookup([RITA], { ...BOTH, gone: [COO] }), decision(CFO)];

    expect(play(budget([RITA], { quorum: ALL }), commands).next.status).toBe('approved');
  });

  it.each(['reject', 'abstain'] as const)('aren’t brought in by the answer %s', (kind) => {
    const step = budget([ADA, BEN], { quorum: { ...TWO, fail: 2 }, allow: { abstain: true, requestChanges: true } });
    const replay = play(step, [lookup([ADA, BEN]), decision(ADA, kind), lookup([ADA, BEN])]);

    expect(replay.answers[1]).toBe('accepted');
    expect(askedIn(replay)).toEqual([ADA, BEN]);
  });

  it.each<[string, Partial<Staffing>, readonly ApprovalCommand[]]>([
    ['are away', { away: [{ id: CFO, until: NEVER }] }, []],
    ['have no access', { withoutAccess: [CFO] }, []],
    ['abstain', {}, [decision(CFO, 'abstain')]],
  ])('keep the author out if they %s', (_case, more, answers) => {
    const step = budget([BEN], { allow: { abstain: true, requestChanges: true } });
    const replay = play(step, [lookup([BEN], {}, more), ...answers, lookup([BEN], {}, more)], BENS_ITEM);

    expect(askedIn(replay)).toEqual([CFO]);
    expect(replay.next.steps[0]).not.toMatchObject({ staffedAt: LOOKUP_DUE });
  });

  it('leave the step stuck rather than to the author if Baton can’t see them', () => {
    const hidden = withInsteadFound(found([BEN]), { people: [], excluded: [], problem: 'group-hidden' });
    const replay = play(budget([BEN]), [staffing([], hidden), decision(BEN)], BENS_ITEM);

    expect(replay.next).toMatchObject({ status: 'pending', steps: [{ deadlock: { reason: 'group-hidden' } }] });
  });

  it('stay after an objection, also in a new round with the approver back', () => {
    const rejected = play(budget([BEN]), [lookup([BEN], { ...BOTH, assignee: BEN }), decision(CFO, 'reject')]).next;
    const newRound: Approval = { ...rejected, steps: rejected.steps.map((step) => askNow(step, START)) };

    expect(askedIn(replayed({ next: newRound, events: [] }, [lookup([BEN], BOTH)]))).toEqual([BEN, CFO, COO]);
  });

  it('don’t replace an objector who is then named as the reporter', () => {
    const rejected = play(budget([ADA, BEN]), [lookup([ADA, BEN]), decision(BEN, 'reject')]).next;
    const newRound: Approval = {
      ...rejected,
      authors: [BEN],
      steps: rejected.steps.map((step) => askNow(step, START)),
    };

    expect(askedIn(replayed({ next: newRound, events: [] }, [lookup([BEN])]))).toEqual([BEN]);
  });

  it('stay beside a person whom an admin adds', () => {
    expect(askedIn(play(budget([RITA]), [lookup([RITA]), addition(ADA), lookup([RITA, ADA])]))).toEqual([CFO, ADA]);
  });

  it('are looked up before a step that has lost its approver to another step counts as stuck', () => {
    const steps = [budget([BEN], { exclude: ['earlier-deciders'] }), { ...userStep([BEN], ANY), together: true }];
    const replay = replayed(startedApproval(steps), [lookup([BEN]), inStep(1, decision(BEN))]);

    expect(replay.next.steps[0]).toMatchObject({ status: 'open', staffedAt: LOOKUP_DUE });
    expect(replay.next.steps[0]).not.toHaveProperty('deadlock');
    expect(askedIn(replayed(replay, [lookup([BEN])]))).toEqual([CFO]);
  });

  it('count as approvers who are left after an edit', () => {
    const isTooFew = (instead: StepDefinition['instead'], editors: readonly AccountId[]) =>
      hasTooFewWithout(startedApproval([budget([BEN], { instead })]).next, editors);

    expect(isTooFew({ type: 'user', people: [CFO] }, [BEN])).toBe(false);
    expect(isTooFew({ type: 'group', groups: [{ id: 'finance', name: 'finance' }] }, [BEN])).toBe(false);
    expect(isTooFew({ type: 'user', people: [CFO] }, [BEN, CFO])).toBe(true);
  });
});

describe('Replace everywhere', () => {
  const replacement: ApprovalCommand = {
    type: 'replace',
    by: ADMIN,
    from: CFO,
    to: CLEO,
    reason: 'Left',
    involved: {},
  };

  it('reaches a person of “instead” who hasn’t been asked', () => {
    const open = play(budget([BEN]), [lookup([BEN])]);

    expect(peopleInApproval(open.next)).toContain(CFO);
    expect(stepOf(replayed(open, [replacement])).instead).toEqual({ type: 'user', people: [CLEO] });
  });

  it('passes on the seat of one who has, and keeps the author out', () => {
    const replay = play(budget([BEN]), [lookup([BEN]), replacement, lookup([BEN, CLEO], { instead: [] })], BENS_ITEM);

    expect(askedIn(replay)).toEqual([CLEO]);
  });
});

describe('the seat of a leaver', () => {
  const handover = { by: ADMIN, from: BEN, to: CLEO, reason: 'Left' };
  const replace = { ...handover, type: 'replace', involved: {} } as const;
  const reassign = { ...handover, type: 'reassign', step: 0, active: true } as const;
  const site = { ...BOTH, gone: [BEN] };

  describe.each([replace, reassign])('after a $type', (command) => {
    it.each(Object.entries(QUORUMS))('goes to the successor alone under %s', (_type, quorum) => {
      for (const before of [[], [lookup([BEN], BOTH)]]) {
        const handed = play(budget([BEN], { quorum }), [...before, lookup([BEN], site), command]);
        const after = replayed(handed, [lookup([CLEO], site)]);

        expect([askedIn(handed), askedIn(after)]).toEqual([[CLEO], [CLEO]]);
        expect(replayed(after, [decision(CLEO)]).next.status).toBe('approved');
      }
    });

    it('leaves the people of “instead” in place of a second leaver', () => {
      const both = { ...BOTH, gone: [ADA, BEN] };
      const commands = [lookup([ADA, BEN], BOTH), lookup([ADA, BEN], both), command, lookup([ADA, CLEO], both)];
      const replay = play(budget([ADA, BEN], { quorum: ALL }), [...commands, decision(CLEO)]);

      expect(askedIn(replay)).toEqual([CFO, COO, CLEO]);
      expect(replay.next.status).toBe('pending');
    });
  });

  it('can go to a person of “instead”', () => {
    const joined = play(budget([BEN], { quorum: ALL }), [lookup([BEN], site)]);

    expect(obstacleIn(joined.next, { from: BEN, to: CFO }, {})).toBeUndefined();
    expect(askedIn(replayed(joined, [{ ...replace, to: CFO }, lookup([CFO], site)]))).toEqual([CFO]);
  });

  it('passes on if they have dropped out of their group', () => {
    const step = budget([], { asks: { type: 'group', groups: [{ id: 'budget', name: 'budget' }] } });

    const { next } = play(step, [lookup([BEN])]);
    const openedEarlier: Approval = { ...next, steps: next.steps.map((open) => ({ ...open, openedAt: START - 1 })) };

    expect(askedIn(replayed({ next: openedEarlier, events: [] }, [lookup([]), replace]))).toEqual([CLEO]);
  });

  it('isn’t offered once a person of “instead” has answered, nor for a person whom the step excludes', () => {
    const answered = play(budget([BEN], { quorum: ALL }), [lookup([BEN], site), decision(CFO)]);
    const excluded = play(budget([BEN]), [lookup([BEN]), lookup([BEN], { assignee: BEN })]);

    expect([answered, excluded].map(({ next }) => dependsOn(next, BEN))).toEqual([false, false]);
  });

  it('counts as needed only if the people of “instead” can’t take it', () => {
    const needsBen = (more: Partial<StepDefinition>) =>
      isNeeded(stepOf(play(budget([BEN], more), [lookup([BEN])])), 'approver', BEN);

    expect(needsBen({})).toBe(false);
    expect(needsBen({ instead: { type: 'user', people: [BEN] } })).toBe(true);
    expect(needsBen({ quorum: { type: 'named', people: [BEN] } })).toBe(true);
  });
});
