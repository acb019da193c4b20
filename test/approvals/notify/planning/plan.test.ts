import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { effectsOf } from '../../../../src/approvals/core/approval';
import type { Definition, StepDefinition } from '../../../../src/approvals/core/definition';
import { editNewsAfter } from '../../../../src/approvals/core/editors/edit-news';
import type { ApprovalEvent } from '../../../../src/approvals/core/event';
import type { Approval } from '../../../../src/approvals/core/model';
import { readersOf, roundOf } from '../../../../src/approvals/core/steps/steps';
import { isAwaited, obsoleteReason } from '../../../../src/approvals/notify/planning/obsolete';
import { type NumberedEvent, plan as planned } from '../../../../src/approvals/notify/planning/plan';
import { isInChannel } from '../../../../src/messaging/core/channel/requests';
import {
  ADA,
  ANY,
  BEN,
  CLEO,
  cancelBy,
  changePolicy,
  DAY_MS,
  decision,
  definition,
  EVE,
  externalStep,
  fingerprint,
  groupStep,
  HOUR_MS,
  OLGA,
  RITA,
  SUBJECT_DELETED,
  step,
  terms,
  userStep,
} from '../../../support/builders';
import {
  ADMIN,
  addition,
  asker,
  delegate,
  inactive,
  observation,
  reassignment,
  reminder,
  resubmission,
  shelving,
  staffing,
  stepClock,
  TICK,
  withdrawal,
} from '../../../support/commands';
import { START } from '../../../support/fake-ports';
import { type Dated, later, replayed, startedApproval } from '../../../support/running-approvals';
import { someDefinition, someHistory } from '../../core/arbitraries';
import { walk } from '../../core/walk';

const plan = (approval: Approval, events: readonly NumberedEvent[]) =>
  planned(approval, events).created.filter((each) => !isInChannel(each));
const planInChannels = (approval: Approval, events: readonly NumberedEvent[]) =>
  planned(approval, events).created.filter(isInChannel);

const numbered = (events: readonly ApprovalEvent[], from = 1): readonly NumberedEvent[] =>
  events.map((event, n) => ({ sequence: from + n, event }));

const named = ({ kind, step: index, recipient, round, topic }: ReturnType<typeof plan>[number]) =>
  [kind, index, recipient ?? '', round === 0 || kind === 'notice' ? '' : `#${round}`, topic ?? '']
    .filter((each) => each !== '')
    .join(' ');

/** The notifications planned for the last command, without the property that follows every change. */
function plannedFor(what: Definition | readonly StepDefinition[], ...commands: readonly Dated[]): readonly string[] {
  const first = startedApproval(what);
  const before = replayed(first, commands.slice(0, -1));
  const after = replayed(first, commands);
  const from = commands.length === 0 ? 0 : before.events.length;
  const events = numbered(after.events.slice(from), from + 1);
  return plan(withEditNews(before.next, after.next, events), events)
    .filter(({ kind }) => kind !== 'state-property')
    .map(named);
}

/** A read of the subject records this after the command that finds the edit. */
function withEditNews(before: Approval, after: Approval, events: readonly NumberedEvent[]): Approval {
  const [edit] = events.flatMap(({ sequence, event }) =>
    event.type === 'content.changed' && event.changes.length > 0 ? [{ sequence, meaning: event.meaning }] : [],
  );
  return edit ? { ...after, editNews: editNewsAfter(before, { ...edit, at: START, authors: [] }) } : after;
}

const request = (index: number, by: string, round = 0) => `request ${index} ${by}${round > 0 ? ` #${round}` : ''}`;
const notice = (to: string, topic: string, index = 0) => `notice ${index} ${to} ${topic}`;
const COMMENT = 'outcome-comment 0';
const asked = [request(0, ADA), request(0, BEN)];
const toCleo = request(1, CLEO);
const askedAgain = [request(0, ADA), request(0, ADA, 1), request(0, BEN), request(0, BEN, 1)];
const NEW = fingerprint({ summary: 'Close it' });
const OLD = fingerprint();

const TWO_STEPS = [userStep([ADA, BEN]), userStep([CLEO])];
const label = { type: 'add-label', label: 'done' } as const;
const full = (more: Partial<Definition['terms']> = {}) =>
  definition({ steps: TWO_STEPS, terms: terms({ onApproved: [label, label], onRejected: [label], ...more }) });
const watching = (onChange: 'tell' | 'mark' | 'ask-again') => full({ changes: changePolicy({ onChange }) });
const toBoth = [decision(ADA), decision(BEN)];
const approved = [...toBoth, decision(CLEO)];
const returned = [decision(ADA, 'request-changes')];

type Row = readonly [string, Definition | readonly StepDefinition[], readonly Dated[], readonly string[]];

describe('plan', () => {
  it.each<Row>([
    ['notifies the first step’s approvers when the approval starts', TWO_STEPS, [], [...asked]],
    ['notifies no one while a step’s approvers are being looked up', [groupStep()], [], []],
    [
      'notifies approvers and delegates',
      [groupStep()],
      [staffing([[ADA, delegate(CLEO)], BEN])],
      [request(0, ADA), request(0, CLEO), request(0, BEN)],
    ],
    [
      'updates the messages of former approvers, and reports the resulting deadlock',
      TWO_STEPS,
      [staffing([ADA], { excluded: [inactive(BEN)] })],
      [...asked, notice(RITA, 'deadlock'), notice(OLGA, 'deadlock')],
    ],
    [
      'notifies a returning approver again',
      TWO_STEPS,
      [staffing([ADA]), staffing([ADA, BEN])],
      [request(0, ADA), request(0, BEN), request(0, BEN, 1)],
    ],
    ['notifies external approvers', [externalStep(['eve@partner.example'])], [], [request(0, EVE)]],
    ['updates an open step’s messages after a decision', TWO_STEPS, [decision(ADA)], [...asked]],
    [
      'updates a delegate’s messages',
      TWO_STEPS,
      [staffing([[ADA, delegate(CLEO)], BEN]), decision(CLEO)],
      [request(0, ADA), request(0, CLEO), request(0, BEN)],
    ],
    ['updates an open step’s messages after a withdrawal', TWO_STEPS, [decision(ADA), withdrawal(ADA)], [...asked]],
    ['updates a closed step’s messages, and notifies the next step’s approvers', TWO_STEPS, toBoth, [...asked, toCleo]],
    ['reports requested changes', TWO_STEPS, returned, [...asked, notice(RITA, 'changes-requested')]],
    [
      'notifies all approvers of a resubmitted step again',
      TWO_STEPS,
      [...returned, resubmission(asker(RITA), NEW)],
      [...askedAgain],
    ],
    [
      'notifies the new and the former approver after a reassignment',
      TWO_STEPS,
      [reassignment(BEN, CLEO)],
      [...asked, request(0, CLEO), 'notice 0 ben place-taken'],
    ],
    ['notifies an added approver', TWO_STEPS, [addition(CLEO)], [...asked, request(0, CLEO)]],
    ['reminds undecided approvers', TWO_STEPS, [decision(ADA), reminder(asker(RITA))], ['reminder 0 ben #1']],
    [
      'plans a message per reminder',
      TWO_STEPS,
      [reminder(asker(RITA)), later(HOUR_MS, reminder(asker(RITA)))],
      ['reminder 0 ada #2', 'reminder 0 ben #2'],
    ],
    [
      'reminds delegates, unless the approver has decided',
      TWO_STEPS,
      [
        staffing([
          [ADA, delegate(CLEO)],
          [BEN, delegate(OLGA)],
        ]),
        decision(ADA),
        reminder(asker(RITA)),
      ],
      ['reminder 0 ben #1', 'reminder 0 olga #1'],
    ],
    [
      'notifies an approver added by escalation',
      TWO_STEPS,
      [staffing([ADA, BEN], { clock: stepClock({ escalations: [{ at: 0, to: CLEO }] }) }), TICK],
      [...asked, request(0, CLEO)],
    ],
    [
      'reports that no escalation level is left',
      [step({ exclude: ['requester'] })],
      [staffing([ADA, BEN], { clock: stepClock({ escalations: [{ at: 0, to: RITA }] }) }), TICK],
      [...asked, notice(RITA, 'deadlock'), notice(OLGA, 'deadlock')],
    ],
    [
      'reports a deadlock',
      [groupStep()],
      [staffing([], { problem: 'nobody-to-ask' })],
      [notice(RITA, 'deadlock'), notice(OLGA, 'deadlock')],
    ],
    [
      'reports a change when the policy is "tell"',
      watching('tell'),
      [observation(NEW)],
      [...asked, notice(RITA, 'content-changed'), notice(ADA, 'content-changed'), notice(BEN, 'content-changed')],
    ],
    [
      'reports an outdated approval',
      watching('mark'),
      [...toBoth, observation(NEW)],
      [...asked, toCleo, notice(RITA, 'outdated')],
    ],
    [
      'updates all messages when the content is restored',
      watching('mark'),
      [observation(NEW), observation(OLD)],
      [...asked],
    ],
    [
      'first only updates the requests of approvers who had decided when the policy is "ask-again"',
      watching('ask-again'),
      [...toBoth, observation(NEW)],
      [...asked, toCleo, notice(RITA, 'asked-again')],
    ],
    [
      'reports the outcome and plans its effects',
      full(),
      approved,
      [toCleo, ...asked, notice(RITA, 'outcome'), COMMENT, 'effect 0', 'effect 0 #1'],
    ],
    [
      'plans no effects during the undo time',
      full({ undoMinutes: 10 }),
      approved,
      [toCleo, ...asked, notice(RITA, 'outcome')],
    ],
    [
      'plans the effects of a final outcome, and removes the buttons',
      full({ undoMinutes: 10 }),
      [...approved, later(600_000, TICK)],
      [...asked, toCleo, COMMENT, 'effect 0', 'effect 0 #1'],
    ],
    [
      'reports a reopened approval',
      full({ undoMinutes: 10 }),
      [...approved, withdrawal(CLEO)],
      [...asked, toCleo, notice(RITA, 'outcome')],
    ],
    [
      'updates the messages of a step that an undo has reset',
      full({ undoMinutes: 10 }),
      [...toBoth, withdrawal(BEN)],
      [...asked, toCleo],
    ],
    [
      'updates a reset step’s messages when the approval closes',
      full({ undoMinutes: 10 }),
      [...toBoth, withdrawal(BEN), cancelBy(RITA)],
      [...asked, toCleo, COMMENT],
    ],
    [
      'updates the messages from all rounds when the approval closes',
      TWO_STEPS,
      [...returned, resubmission(asker(RITA), NEW), cancelBy(RITA)],
      [...askedAgain, COMMENT],
    ],
    [
      'plans nothing for steps that never opened',
      full(),
      [decision(ADA, 'reject')],
      [...asked, notice(RITA, 'outcome'), COMMENT, 'effect 0'],
    ],
    ['does not notify a requester who cancels', full(), [cancelBy(RITA)], [...asked, COMMENT]],
    [
      'reports a cancellation by an administrator',
      full(),
      [{ type: 'cancel', by: ADMIN }],
      [...asked, notice(RITA, 'outcome'), COMMENT],
    ],
    [
      'reports an expired approval',
      full(),
      [staffing([ADA, BEN], { clock: stepClock() }), later(4 * HOUR_MS, TICK)],
      [...asked, notice(RITA, 'outcome'), COMMENT],
    ],
    ['writes nothing on a deleted subject', full(), [SUBJECT_DELETED], [...asked, notice(RITA, 'outcome')]],
    [
      'notifies no one of a renewal that starts',
      full({ validity: { days: 3, renewDaysBefore: 1 } }),
      [...approved, later(2 * DAY_MS, TICK)],
      [],
    ],
    [
      'reports a lapsed approval',
      full({ validity: { days: 3, renewDaysBefore: 1 } }),
      [...approved, later(2 * DAY_MS, TICK), later(3 * DAY_MS, TICK)],
      [notice(RITA, 'lapsed')],
    ],
    ['notifies no one when an approval is archived', full(), [...approved, shelving(ADMIN)], []],
  ])('%s', (_name, what, commands, expected) => {
    expect(plannedFor(what, ...commands)).toEqual(expected);
  });

  it('plans no writes to a deleted work item, even for events from before the deletion', () => {
    const { events } = startedApproval(TWO_STEPS);

    const planned = plan(replayed(startedApproval(TWO_STEPS), [SUBJECT_DELETED]).next, numbered(events));

    expect(planned.map(({ kind }) => kind)).toEqual(['request', 'request']);
  });

  it('plans no notice for a turn that has ended before the relay', () => {
    const again = [...returned, resubmission(asker(RITA), NEW), decision(ADA, 'request-changes')];
    const { next, events } = replayed(startedApproval(TWO_STEPS), again);

    const notices = plan(next, numbered(events)).filter(({ topic }) => topic === 'changes-requested');

    expect(notices).toMatchObject([{ recipient: RITA, round: next.steps[0]?.returnedAt }]);
  });

  it('notifies a person once, even in two roles', () => {
    const own = { ...definition({ steps: [groupStep()] }), owner: RITA };

    expect(plannedFor(own, staffing([], { problem: 'nobody-active' }))).toEqual([notice(RITA, 'deadlock')]);
  });

  it('updates the request from each round that the new events ended', () => {
    const twice = [...returned, resubmission(asker(RITA), NEW), ...returned, resubmission(asker(RITA), OLD)];
    const { next, events } = replayed(startedApproval(TWO_STEPS), twice);
    const toBen = (news: readonly NumberedEvent[]) =>
      plan(next, news).flatMap((each) => (each.kind === 'request' && each.recipient === BEN ? [each.round] : []));

    expect(toBen(numbered(events))).toEqual([0, 1, 2]);
    expect(toBen(numbered(events).slice(-1))).toEqual([1, 2]);
  });

  it('sends no reminders for an outdated approval', () => {
    const { next, events } = replayed(startedApproval(watching('mark')), [reminder(asker(RITA)), observation(NEW)]);

    expect(plan(next, numbered(events)).filter(({ kind }) => kind === 'reminder')).toEqual([]);
  });

  it('returns nothing if there are no events', () => {
    expect(plan(startedApproval().next, [])).toEqual([]);
  });
});

describe('plan, after any sequence of commands', () => {
  const always = (claim: (rows: ReturnType<typeof plan>, approval: Approval, news: readonly NumberedEvent[]) => void) =>
    fc.assert(
      fc.property(someDefinition, someHistory, (what, history) => {
        const { first, begun, turns } = walk(what, history);
        claim(plan(first, numbered(begun)), first, numbered(begun));
        for (const { after: approval, events, sequence } of turns) {
          const news = numbered(events, sequence);
          claim(plan(approval, news), approval, news);
        }
      }),
      { numRuns: 400 },
    );

  const isSubjectDeleted = (approval: Approval) =>
    approval.subjectDeleted === true || (approval.status === 'cancelled' && approval.cancelled === 'subject-deleted');

  it('plans each notification once, and updates the subject unless it is deleted', async () => {
    await always((rows, approval, news) => {
      const isDeleted = isSubjectDeleted(approval);
      const mayChangeVerdict = news.some(({ event }) => event.type !== 'approval.renewing');
      const hasSettled = !isDeleted && news.some(({ event }) => event.type === 'approval.settled');
      const effects = approval.outdatedAt === undefined ? effectsOf(approval).length : 0;
      const count = (...kinds: readonly string[]) => rows.filter(({ kind }) => kinds.includes(kind)).length;

      expect(new Set(rows.map((each) => JSON.stringify(each))).size).toBe(rows.length);
      expect(rows.filter(({ kind, topic }) => kind === 'state-property' && topic !== 'comments')).toHaveLength(
        isDeleted || !mayChangeVerdict ? 0 : 1,
      );
      expect(count('outcome-comment', 'effect')).toBe(hasSettled ? 1 + effects : 0);
    });
  });

  it('sends a request to each person who has become able to decide', async () => {
    await fc.assert(
      fc.property(someDefinition, someHistory, (what, history) => {
        const asking = (approval: Approval) =>
          approval.steps.flatMap((each, index) =>
            [...readersOf(each)].flatMap(([recipient, round]) => {
              const row = { kind: 'request', step: index, recipient, round } as const;
              return isAwaited(approval, row) ? [JSON.stringify(row)] : [];
            }),
          );
        for (const { before, after: approval, events, sequence } of walk(what, history).turns) {
          const known = new Set(asking(before));
          const rows = new Set(
            plan(approval, numbered(events, sequence)).map(({ kind, step: index, recipient, round }) =>
              JSON.stringify({ kind, step: index, recipient, round }),
            ),
          );

          expect(asking(approval).filter((each) => !known.has(each) && !rows.has(each))).toEqual([]);
        }
      }),
      { numRuns: 400 },
    );
  });

  it('updates the request of each person who can no longer decide', async () => {
    await fc.assert(
      fc.property(someDefinition, someHistory, (what, history) => {
        for (const { before, after: approval, events, sequence } of walk(what, history).turns) {
          const rows = plan(approval, numbered(events, sequence));
          const stale = before.steps.flatMap((each, index) =>
            [...readersOf(each)].filter(([recipient, round]) => {
              const row = { kind: 'request', step: index, recipient, round } as const;
              const present = approval.steps[index];
              const remains = present !== undefined && readersOf(present).has(recipient);
              const changed = isAwaited(before, row) && !isAwaited(approval, row);
              const plannedFor = rows.some(
                (one) =>
                  one.kind === row.kind && one.step === index && one.recipient === recipient && one.round === round,
              );
              return remains && changed && !plannedFor;
            }),
          );

          expect(stale).toEqual([]);
        }
      }),
      { numRuns: 400 },
    );
  });
});

describe('readersOf', () => {
  it('returns current and former approvers and their delegates', () => {
    const { next } = replayed(startedApproval(TWO_STEPS), [
      staffing([
        [ADA, delegate(CLEO)],
        [BEN, delegate(OLGA)],
      ]),
      decision(CLEO),
      staffing([ADA]),
    ]);
    const [first] = next.steps;

    expect([...(first === undefined ? [] : readersOf(first).keys())].sort()).toEqual([ADA, BEN, CLEO, OLGA].sort());
  });

  it('returns the latest round of each reader', () => {
    const { next } = replayed(startedApproval(TWO_STEPS), [
      staffing([[ADA, delegate(CLEO)]]),
      staffing([
        [ADA, delegate(CLEO)],
        [BEN, delegate(CLEO)],
      ]),
    ]);
    const [first] = next.steps;

    expect(first === undefined ? undefined : readersOf(first).get(CLEO)).toBe(1);
  });
});

describe('an unsent notification', () => {
  const either = userStep([ADA, BEN], ANY);
  const again = [...returned, resubmission(asker(RITA), NEW)];

  it.each<[string, readonly StepDefinition[], readonly Dated[], number, string | undefined]>([
    ['is sent if it is a request and its step is open', TWO_STEPS, [], 0, undefined],
    ['is sent after another approver has decided', TWO_STEPS, [decision(BEN)], 0, undefined],
    ['is dropped if the reader has decided', TWO_STEPS, [decision(ADA)], 0, 'decided-before-sent'],
    ['is dropped if the step has passed', [either, userStep([CLEO])], [decision(BEN)], 0, 'settled-before-sent'],
    ['is dropped if the approval is closed', TWO_STEPS, [cancelBy(RITA)], 0, 'settled-before-sent'],
    ['is dropped if the step was returned', TWO_STEPS, [decision(BEN, 'request-changes')], 0, 'settled-before-sent'],
    ['is dropped if there is a later round', TWO_STEPS, again, 0, 'asked-anew-before-sent'],
    ['is dropped if the reader is no longer an approver', TWO_STEPS, [staffing([BEN])], 0, 'no-longer-asked'],
    ['is dropped if the step is missing', TWO_STEPS, [], 9, 'settled-before-sent'],
  ])('%s', (_name, steps, commands, index, reason) => {
    const { next } = replayed(startedApproval(steps), commands);
    const planned = { kind: 'request' as const, step: index, recipient: ADA, round: 0 };

    expect(obsoleteReason(next, planned)).toBe(reason);
    expect(isAwaited(next, planned)).toBe(reason === undefined);
  });

  it('is dropped if it is the email copy of a request for an outdated approval', () => {
    const copy = { kind: 'request', step: 0, recipient: ADA, round: 0, isCopy: true } as const;
    const outdated = replayed(startedApproval(watching('mark')), [observation(NEW)]).next;

    expect(obsoleteReason(outdated, copy)).toBe('outdated-before-sent');
  });

  it('is sent if it is a request for an outdated approval, but expects no answer', () => {
    const planned = { kind: 'request' as const, step: 0, recipient: ADA, round: 0 };
    const outdated = replayed(startedApproval(watching('mark')), [observation(NEW)]).next;
    const back = replayed(startedApproval(watching('mark')), [observation(NEW), observation(OLD)]).next;

    expect([obsoleteReason(outdated, planned), isAwaited(outdated, planned)]).toEqual([undefined, false]);
    expect(isAwaited(back, planned)).toBe(true);
  });

  it.each<[string, readonly Dated[], string | undefined]>([
    ['is sent if it is a reminder to an undecided approver', [], undefined],
    ['is dropped if it is a reminder to an approver who has decided', [decision(ADA)], 'decided-before-sent'],
    ['is dropped if it is a reminder for an outdated approval', [observation(NEW)], 'outdated-before-sent'],
  ])('%s', (_name, commands, reason) => {
    const { next } = replayed(startedApproval(watching('mark')), commands);

    expect(obsoleteReason(next, { kind: 'reminder', step: 0, recipient: ADA, round: 1 })).toBe(reason);
  });

  it.each(['outcome-comment', 'state-property', 'effect', 'notice'] as const)(
    'is never dropped if its kind is "%s"',
    (kind) => {
      const { next } = replayed(startedApproval([step()]), [cancelBy(RITA)]);

      expect(obsoleteReason(next, { kind, step: 0, round: 0, recipient: RITA })).toBeUndefined();
    },
  );
});

/** Channel messages: one per step and round. */
function plannedInChannels(what: Definition | readonly StepDefinition[], ...commands: readonly Dated[]) {
  const first = startedApproval(what);
  const before = replayed(first, commands.slice(0, -1));
  const after = replayed(first, commands);
  const from = commands.length === 0 ? 0 : before.events.length;
  return planInChannels(after.next, numbered(after.events.slice(from), from + 1)).map(named);
}

/** Requests that are new in the open steps. */
const newRequests = (before: Approval, after: Approval) =>
  after.steps.flatMap((each, index) => {
    const former = before.steps[index];
    const wasAsked = former?.status === 'open' && roundOf(former) === roundOf(each);
    return each.status !== 'open' || wasAsked || each.approvers.length === 0
      ? []
      : [{ kind: 'channel-request' as const, step: index, round: roundOf(each) }];
  });

describe('the plan for channels', () => {
  const [FIRST, SECOND] = ['channel-request 0', 'channel-request 1'];
  const replyIn = (index: number) => `channel-outcome ${index} decided-${START}`;

  it.each<Row>([
    ['posts the first step when the approval starts', TWO_STEPS, [], [FIRST]],
    ['posts nothing while a step’s approvers are being looked up', [groupStep()], [], []],
    ['posts a step after its approver lookup', [groupStep()], [staffing([ADA])], [FIRST]],
    ['updates the message after a decision, and replies', TWO_STEPS, [decision(ADA)], [FIRST, replyIn(0)]],
    ['updates a closed step’s message, and posts the next step', TWO_STEPS, toBoth, [FIRST, SECOND, replyIn(0)]],
    [
      'posts a resubmitted step again, and updates the old message',
      TWO_STEPS,
      [...returned, resubmission(asker(RITA), NEW)],
      [FIRST, `${FIRST} #1`],
    ],
    ['updates the message after an approver was added', TWO_STEPS, [addition(CLEO)], [FIRST]],
    ['posts again for returning approvers', TWO_STEPS, [staffing([ADA]), staffing([ADA, BEN])], [FIRST, `${FIRST} #1`]],
    ['posts no reminders', TWO_STEPS, [reminder(asker(RITA))], []],
    [
      'updates all messages of a closed approval, and posts the outcome',
      full(),
      approved,
      [SECOND, FIRST, replyIn(1), 'channel-outcome 0', 'channel-outcome 1'],
    ],
    [
      'replies only to the decision while it can be undone',
      full({ undoMinutes: 10 }),
      approved,
      [SECOND, FIRST, replyIn(1)],
    ],
    [
      'posts the outcome once it is final',
      full({ undoMinutes: 10 }),
      [...approved, later(600_000, TICK)],
      [FIRST, SECOND, replyIn(1), 'channel-outcome 0', 'channel-outcome 1'],
    ],
    [
      'posts no outcome for a step that never opened',
      full(),
      [decision(ADA, 'reject')],
      [FIRST, replyIn(0), 'channel-outcome 0'],
    ],
  ])('%s', (_name, what, commands, expected) => {
    expect(plannedInChannels(what, ...commands)).toEqual(expected);
  });

  it('posts a message whenever a step opens or starts a new round', async () => {
    await fc.assert(
      fc.property(someDefinition, someHistory, (what, history) => {
        for (const { before, after: approval, events, sequence } of walk(what, history).turns) {
          const rows = planInChannels(approval, numbered(events, sequence));
          const keys = rows.map((each) => JSON.stringify(each));
          expect(new Set(keys).size).toBe(keys.length);

          for (const each of newRequests(before, approval)) expect(keys).toContain(JSON.stringify(each));
        }
      }),
      { numRuns: 200 },
    );
  });
});

it.each([
  ['goes back to waiting', []],
  ['is skipped after that', [cancelBy(RITA)]],
])('updates the messages of a step whose approvers have all left when it %s', (_what, more) => {
  const steps = [userStep([ADA]), userStep([BEN])];
  const first = startedApproval({ ...watching('ask-again'), steps });
  const commands = [
    staffing([ADA]),
    decision(ADA),
    staffing([BEN], { step: 1 }),
    staffing([], { step: 1, excluded: [inactive(BEN)] }),
    observation(NEW),
    ...more,
  ];
  const from = replayed(first, commands.slice(0, -1)).events.length;
  const { next, events } = replayed(first, commands);

  const { updated } = planned(next, numbered(events.slice(from), from + 1));

  expect(updated.map(named)).toEqual(expect.arrayContaining(['channel-request 1', `request 1 ${BEN}`]));
});

it('tells the editor of a failed request, even if its event is written after the time of its outcome', () => {
  const { next, events } = replayed(startedApproval([step()]), [decision(ADA, 'reject')]);
  const written = events.map((event, index) => ({ event, sequence: index + 1, at: START + 2_000 }));

  const { created } = planned({ ...next, afterEdit: 'request' }, written);

  expect(created).toContainEqual(expect.objectContaining({ topic: 'not-approved', recipient: RITA }));
});
