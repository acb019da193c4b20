import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decide } from '../../../src/approvals/core/decide';
import type { ApprovalEvent } from '../../../src/approvals/core/event';
import type { Approval, OpenStep, Step } from '../../../src/approvals/core/model';
import { seatOf } from '../../../src/approvals/core/steps/seat';
import { deciderOf, groupsOf, isDelegate } from '../../../src/approvals/core/steps/steps';
import { resultOf } from '../../../src/approvals/core/steps/vote';
import { DAY_MS } from '../../support/builders';
import { START } from '../../support/fake-ports';
import { someDefinition, someHistory } from './arbitraries';
import { isApprovedBy } from './recount';
import { runToEnd } from './run-to-end';
import { eventsOf, lastOf, statesOf, statusesFromEvents, statusesIn, type Turn, type Walk, walk } from './walk';

const RUNS = Number(process.env.RUNS ?? 300);

const always = (claim: (story: Walk) => void) =>
  fc.assert(
    fc.property(someDefinition, someHistory, (definition, history) => claim(walk(definition, history))),
    { numRuns: RUNS },
  );
const eachStep = (claim: (step: Step, state: Approval, index: number) => void) =>
  always((story) => {
    for (const state of statesOf(story)) for (const [index, step] of state.steps.entries()) claim(step, state, index);
  });
const eachTurn = (claim: (turn: Turn) => void) =>
  always(({ turns }) => {
    for (const turn of turns) claim(turn);
  });

const asked = (step: Step) => step.approvers.filter(({ left }) => left === undefined);
const decidedIn = ({ steps }: Approval, events: readonly ApprovalEvent[]) =>
  events.flatMap((each) => (each.type === 'decision.made' ? (steps[each.step] ?? []) : []))[0];
const isActive = ({ status }: Step) => status === 'open' || status === 'resolving' || status === 'returned';
const hasPassed = ({ status }: Step) => status === 'approved' || status === 'left-out';

describe('the person who decides', () => {
  it('is an approver or a delegate, and is not excluded', async () => {
    await eachTurn(({ before, command, at, answer, events }) => {
      if (command.type !== 'decide' || answer !== 'accepted') return;
      const step = decidedIn(before, events);
      const may =
        step !== undefined && asked(step).some((each) => each.id === command.by || isDelegate(each, command.by, at));
      const excluded = step?.excluded.some(({ id }) => id === command.by) === true;
      const requester = step?.exclude.includes('requester') === true && command.by === before.requester;

      expect({ may, excluded, requester }).toEqual({ may: true, excluded: false, requester: false });
    });
  });

  it('has decided no other step, if they are a delegate or the step excludes earlier deciders', async () => {
    await eachStep((step, { steps }) => {
      const elsewhere = steps.flatMap((each) => (each === step ? [] : each.approvers));
      for (const { id, decision } of step.approvers) {
        if (decision === undefined || (decision.by === undefined && !step.exclude.includes('earlier-deciders')))
          continue;
        const earlier = elsewhere.filter((each) => each.decision && each.decision.sequence < decision.sequence);

        expect(earlier.map(deciderOf)).not.toContain(decision.by ?? id);
      }
    });
  });

  it('decides at most once per step', async () => {
    await eachStep((step) => {
      const voices = step.approvers.map(deciderOf).filter((id) => id !== undefined);

      expect(new Set(voices).size).toBe(voices.length);
    });
  });

  it('remains an approver, so no former approver has a decision', async () => {
    await eachStep(({ approvers }) => {
      expect(approvers.filter(({ left, decision }) => left !== undefined && decision !== undefined)).toEqual([]);
    });
  });

  it('decides before the deadline, or while one that approves waits, on content that is not outdated', async () => {
    await eachTurn(({ before, command, at, answer, events }) => {
      if (command.type !== 'decide' || answer !== 'accepted') return;
      const step = decidedIn(before, events);

      expect(before.outdatedAt).toBeUndefined();
      const waitMs = step?.status === 'open' && step.clock?.onExpiry === 'approve' ? 3 * DAY_MS : 0;
      expect(step?.status === 'open' && (step.clock === undefined || at < step.clock.dueAt + waitMs)).toBe(true);
    });
  });
});

describe('a step', () => {
  it('lists each person once', async () => {
    await eachStep(({ approvers }) => {
      expect(new Set(approvers.map(({ id }) => id)).size).toBe(approvers.length);
    });
  });

  it('stays open only if an approver can answer, the moderator can close the vote, or a deadlock was reported', async () => {
    await eachStep((step, state, index) => {
      if (step.status !== 'open' || state.outdatedAt !== undefined) return;
      // A lookup after the deadline is followed by the tick that closes the step.
      if (step.clock !== undefined && step.staffedAt >= step.clock.dueAt) return;

      expect(canContinue(step, state, index) || step.deadlock !== undefined).toBe(true);
    });
  });

  it('ends when everyone does their part, unless a deadlock or a content change was reported', async () => {
    await always((story) => {
      const last = story.turns.at(-1);
      const end = runToEnd(lastOf(story), last?.at ?? START);
      const stuck = end.steps.some((step) => step.status === 'open' && step.deadlock !== undefined);

      expect(end.status !== 'pending' || end.outdatedAt !== undefined || stuck).toBe(true);
    });
  });

  it('reports the reason for its deadlock', async () => {
    await always((story) => {
      const told = eventsOf(story).flatMap((event) =>
        event.type === 'step.deadlocked' ? [`${event.step} ${event.reason}`] : [],
      );
      for (const [index, step] of lastOf(story).steps.entries()) {
        if (step.status === 'open' && step.deadlock !== undefined)
          expect(told).toContain(`${index} ${step.deadlock.reason}`);
      }
    });
  });

  it('is approved only by its quorum, an escalation, the moderator or its deadline', async () => {
    await eachTurn((turn) => {
      for (const event of turn.events) {
        if (event.type === 'step.closed' && event.status === 'approved')
          expect(isApprovalJustified(turn, event)).toBe(true);
      }
    });
  });
});

describe('an approval', () => {
  it('runs one group of steps at a time', async () => {
    await always((story) => {
      for (const { status, steps } of statesOf(story)) {
        const groups = groupsOf(steps).map((indexes) => indexes.flatMap((index) => steps[index] ?? []));
        const running = groups.findIndex((group) => !group.every(hasPassed));
        if (status === 'pending') {
          expect(groups[running]?.some(isActive)).toBe(true);
          expect(groups[running]?.every((step) => isActive(step) || hasPassed(step))).toBe(true);
          expect(
            groups
              .slice(running + 1)
              .flat()
              .every(({ status: each }) => each === 'waiting' || each === 'left-out'),
          ).toBe(true);
        } else expect(steps.some((step) => isActive(step) || step.status === 'waiting')).toBe(false);
      }
    });
  });

  it('is approved only when no step is left, at least one is approved, and the content is not outdated', async () => {
    await eachTurn(({ before, after, events }) => {
      if (!events.some((event) => event.type === 'approval.closed' && event.outcome === 'approved')) return;

      expect(after.steps.every(hasPassed)).toBe(true);
      expect(after.steps.some(({ status }) => status === 'approved')).toBe(true);
      expect(before.outdatedAt === undefined || after.outdatedAt === undefined).toBe(true);
    });
  });

  it('never changes a settled outcome or its decisions', async () => {
    await eachTurn(({ before, after }) => {
      if (before.status === 'pending' || !before.settled) return;

      expect([after.status, after.steps]).toEqual([before.status, before.steps]);
    });
  });

  it('settles each outcome once', async () => {
    await always((story) => {
      const closings = eventsOf(story).filter(
        ({ type }) => type === 'approval.closed' || type === 'approval.reopened' || type === 'approval.settled',
      );
      const settled = closings.filter(({ type }) => type === 'approval.settled');

      expect(settled.length).toBeLessThanOrEqual(1);
      if (settled.length === 1) expect(closings.at(-1)).toBe(settled[0]);
    });
  });

  it('has the same statuses as a replay of its events', async () => {
    await always((story) => {
      expect(statusesIn(lastOf(story))).toEqual(statusesFromEvents(story.first, eventsOf(story)));
    });
  });

  it('numbers each decision with the sequence number of its event, in time order', async () => {
    await always((story) => {
      const events = eventsOf(story);
      const made = lastOf(story)
        .steps.flatMap(({ approvers }) => approvers.flatMap(({ decision }) => decision ?? []))
        .sort((one, other) => one.sequence - other.sequence);

      expect(new Set(made.map(({ sequence }) => sequence)).size).toBe(made.length);
      expect(made.map(({ at }) => at)).toEqual(made.map(({ at }) => at).sort((one, other) => one - other));
      expect(made.map(({ sequence }) => events[sequence - 1]?.type)).toEqual(made.map(() => 'decision.made'));
    });
  });

  it('survives a JSON round trip, and so do its events', async () => {
    await always((story) => {
      const whole = [...statesOf(story), eventsOf(story)];

      expect(JSON.parse(JSON.stringify(whole))).toEqual(whole);
    });
  });
});

describe('a command', () => {
  it('is refused the second time', async () => {
    await eachTurn(({ after, command, at, sequence, events, answer }) => {
      // If a lookup causes an escalation, the added person has to be looked up too.
      const isLookedUpNext = command.type === 'staff' && events.some(({ type }) => type === 'step.escalated');
      if (answer !== 'accepted' || isLookedUpNext) return;

      expect(decide(after, command, { at, sequence: sequence + events.length }).ok).toBe(false);
    });
  });

  it('always gives the same result for the same state', async () => {
    await eachTurn(({ before, after, command, at, sequence, answer }) => {
      const again = decide(structuredClone(before), command, { at, sequence });

      expect(again.ok ? again.value.next : again.error).toEqual(answer === 'accepted' ? after : answer);
    });
  });

  it('emits an event if it comes from a person and is accepted', async () => {
    await eachTurn(({ command, answer, events }) => {
      if (command.type === 'cancel' && !('id' in command.by)) return;
      if (answer !== 'accepted' || ['staff', 'observe', 'tick'].includes(command.type)) return;

      expect(events.length).toBeGreaterThan(0);
    });
  });
});

describe('the random histories', () => {
  it('produce every type of event', async () => {
    const seen = new Set<string>();
    await fc.assert(
      fc.property(someDefinition, someHistory, (definition, history) => {
        for (const event of eventsOf(walk(definition, history))) seen.add(named(event));
      }),
      { numRuns: 4_000, seed: 1 },
    );

    expect([...seen].sort()).toEqual([...ALL_EVENTS].sort());
  });
});

function canContinue(step: OpenStep, state: Approval, index: number): boolean {
  const answerable = asked(step).some(
    ({ id, decision }) => decision === undefined && seatOf(state, id, { only: index }).ok,
  );
  const moderated = step.vote?.moderator !== undefined && resultOf(step.vote, step.approvers).type !== 'none';
  return answerable || moderated;
}

type StepClosed = Extract<ApprovalEvent, { type: 'step.closed' }>;

function isApprovalJustified(turn: Turn, { step, because, winner }: StepClosed): boolean {
  const [was, is] = [turn.before.steps[step], turn.after.steps[step]];
  return was?.status === 'open' && is !== undefined && MAY_APPROVE[because](is, was, turn, winner);
}

/** For each reason that a step can be approved, the condition that must be true. */
const MAY_APPROVE: Record<StepClosed['because'], (is: Step, was: OpenStep, turn: Turn, winner?: number) => boolean> = {
  quorum: (is, _was, _turn, winner) => isApprovedBy(is, winner),
  escalation: (is, { clock }) => {
    const named = clock?.escalations.map(({ to }) => to) ?? [];
    return asked(is).some(
      ({ id, added, decision }) =>
        (decision?.kind === 'approve' || decision?.kind === 'vote') &&
        (added === 'escalation' || named.some((each) => each === id)),
    );
  },
  moderator: (is, _was, { command }) => command.type === 'close-vote' && command.by.id === is.vote?.moderator,
  admin: (_is, _was, { command }) => command.type === 'close-vote' && command.by.role !== undefined,
  expiry: (is, was, { before, at }, winner) =>
    (was.deadlock === undefined || isApprovedBy(is, winner)) &&
    before.outdatedAt === undefined &&
    was.clock !== undefined &&
    at >= was.clock.dueAt,
};

const named = (event: ApprovalEvent): string => {
  switch (event.type) {
    case 'step.closed':
      return `${event.type}: ${event.because}, ${event.status}`;
    case 'step.deadlocked':
      return `${event.type}: ${event.reason}`;
    case 'content.changed':
      return `${event.type}: ${event.meaning}`;
    case 'approval.closed':
      return `${event.type}: ${event.outcome}`;
    default:
      return event.type;
  }
};

const ALL_EVENTS: readonly string[] = [
  'approval.started',
  'approval.reopened',
  'approval.settled',
  'approval.renewing',
  'requester.reminded',
  'step.asked-again',
  'approval.lapsed',
  'approval.shelved',
  'approval.closed: approved',
  'approval.closed: rejected',
  'approval.closed: expired',
  'approval.closed: cancelled',
  'approver.added',
  'approver.reassigned',
  'content.changed: tell',
  'content.changed: mark',
  'content.changed: ask-again',
  'decision.made',
  'decision.withdrawn',
  'step.reached',
  'step.opened',
  'step.reopened',
  'step.staffed',
  'step.undo-ended',
  'steps.left-out',
  'turns.changed',
  'step.reminded',
  'step.escalated',
  'step.extended',
  'step.returned',
  'step.resubmitted',
  'step.deadlocked: nobody-to-ask',
  'step.deadlocked: nobody-active',
  'step.deadlocked: too-many-people',
  'step.deadlocked: quorum-out-of-reach',
  'step.deadlocked: tie',
  'step.deadlocked: no-moderator',
  'step.closed: quorum, approved',
  'step.closed: quorum, rejected',
  'step.closed: escalation, approved',
  'step.closed: escalation, rejected',
  'step.closed: moderator, approved',
  'step.closed: moderator, rejected',
  'step.closed: expiry, approved',
  'step.closed: expiry, rejected',
  'step.closed: expiry, expired',
];
