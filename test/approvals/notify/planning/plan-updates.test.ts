import { describe, expect, it } from 'vitest';
import type { Definition, StepDefinition } from '../../../../src/approvals/core/definition';
import { isModeratorReminder } from '../../../../src/approvals/notify/keys';
import { isTurnOver } from '../../../../src/approvals/notify/planning/notice-ends';
import { obsoleteReason } from '../../../../src/approvals/notify/planning/obsolete';
import { type NumberedEvent, plan } from '../../../../src/approvals/notify/planning/plan';
import { toSlackTeamId, toSlackUserId } from '../../../../src/base/shared/brand';
import { mayNeedUpdate } from '../../../../src/messaging/core/next-action';
import {
  ADA,
  ALL,
  BEN,
  CLEO,
  cancelBy,
  changePolicy,
  decision,
  definition,
  fingerprint,
  HOUR_MS,
  notification,
  OLGA,
  RITA,
  step,
  terms,
  userStep,
  vote,
} from '../../../support/builders';
import {
  ADMIN,
  asker,
  inStep,
  observation,
  reassignment,
  reminder,
  voteClosing,
  voteFor,
  withdrawal,
} from '../../../support/commands';
import { type Dated, DEV, later, replayed, startedApproval } from '../../../support/running-approvals';

type DefinitionOrSteps = Definition | readonly StepDefinition[];

/** The events of the last command. */
function lastOf(what: DefinitionOrSteps, ...commands: readonly Dated[]) {
  const first = startedApproval(what);
  const known = replayed(first, commands.slice(0, -1)).events.length;
  const { next, events } = replayed(first, commands);
  const numbered = events.map((event, n): NumberedEvent => ({ sequence: n + 1, event }));
  return { next, last: numbered.slice(known), all: numbered };
}

const settled = (what: DefinitionOrSteps, ...commands: readonly Dated[]) => {
  const { next, last } = lastOf(what, ...commands);
  return plan(next, last).updated.map(({ kind, recipient, round }) => `${kind} ${recipient} ${round}`);
};

const both = [userStep([ADA, BEN])];
const remind = reminder(asker(RITA));
const again = later(HOUR_MS, remind);

describe('updates to reminders', () => {
  it.each<[string, DefinitionOrSteps, readonly Dated[], readonly string[]]>([
    ['are not planned if no reminder was sent', both, [decision(ADA)], []],
    ['show a decision to every reader', both, [remind, decision(ADA)], ['reminder ada 1', 'reminder ben 1']],
    [
      'cover each reminder that was sent',
      both,
      [remind, again, decision(ADA)],
      ['reminder ada 1', 'reminder ben 1', 'reminder ada 2', 'reminder ben 2'],
    ],
    [
      'are planned after a decision is withdrawn',
      both,
      [remind, decision(ADA), withdrawal(ADA)],
      ['reminder ada 1', 'reminder ben 1'],
    ],
    ['go to every reader after a cancellation', both, [remind, cancelBy(RITA)], ['reminder ada 1', 'reminder ben 1']],
    [
      'go to every reader when the step closes',
      both,
      [remind, decision(ADA, 'reject')],
      ['reminder ada 1', 'reminder ben 1'],
    ],
    [
      'also go to approvers who had decided',
      both,
      [remind, decision(ADA), cancelBy(RITA)],
      ['reminder ada 1', 'reminder ben 1'],
    ],
    ['are not caused by the next reminder', both, [remind, again], []],
  ])('%s', (_claim, what, commands, rows) => {
    expect(settled(what, ...commands)).toEqual(rows);
  });

  it('identify a reminder by its number, which keeps increasing in later rounds', () => {
    const policy = terms({ changes: changePolicy({ onChange: 'ask-again' }) });
    const what = definition({ steps: both, terms: policy });
    const { events } = replayed(startedApproval(what), [
      remind,
      decision(ADA),
      observation(fingerprint({ summary: 'Close it' })),
      later(2 * HOUR_MS, remind),
    ]);

    expect(events.flatMap((each) => (each.type === 'step.reminded' ? [each.number] : []))).toEqual([1, 2]);
  });

  it.each([
    ['may be needed if the reminder was sent in Slack', { kind: 'reminder', progress: { status: 'sent' } }, true],
    [
      'may be needed after a fallback to email only if a click shows that the Slack message exists',
      { kind: 'reminder', progress: { status: 'fallen-back', reason: 'x' } },
      true,
    ],
    ['are not needed for a notice', { kind: 'notice', topic: 'outcome', progress: { status: 'sent' } }, false],
  ] as const)('%s', (_claim, row, expected) => {
    const slack = { team: toSlackTeamId('T1'), user: toSlackUserId('U1'), posted: { channel: 'D1', ts: '1.2' } };

    expect(mayNeedUpdate(notification({ ...row, asks: false, slack }))).toBe(expected);
    expect(mayNeedUpdate(notification({ ...row, asks: false }))).toBe(false);
    expect(mayNeedUpdate(notification({ ...row, asks: true }))).toBe(true);
  });
});

describe('a vote with a moderator', () => {
  const asks = { type: 'user', people: [ADA, BEN, CLEO] } as const;
  const election = [step({ asks, quorum: ALL, vote: vote({ tie: 'moderator', moderator: DEV }) })];
  const all = [voteFor(ADA, 0), voteFor(BEN, 1), voteFor(CLEO, 0)];
  const turns = (...commands: readonly Dated[]) => {
    const { next, last } = lastOf(election, ...commands);
    return plan(next, last).created.filter(({ topic }) => topic === 'vote-turn');
  };

  it('notifies the moderator after all have voted', () => {
    expect(turns(...all)).toMatchObject([{ kind: 'notice', step: 0, recipient: DEV }]);
    expect(turns(...all.slice(0, 2))).toEqual([]);
  });

  it('notifies a new moderator of each vote that is waiting', () => {
    const parallel = [...election, ...election.map((each) => ({ ...each, together: true }))];
    const votes = [0, 1].flatMap((index) => all.map((each) => inStep(index, each)));
    const replacement = { type: 'replace', by: ADMIN, from: DEV, to: OLGA, reason: 'Has left.', involved: {} } as const;
    const { next, last } = lastOf(parallel, ...votes, replacement);

    expect(plan(next, last).created.filter(({ topic }) => topic === 'vote-turn')).toMatchObject([
      { step: 0, recipient: OLGA },
      { step: 1, recipient: OLGA },
    ]);
  });

  it('notifies the moderator once for several events', () => {
    const { next, all: events } = lastOf(election, ...all);
    const told = plan(next, events).created.filter(({ topic }) => topic === 'vote-turn');

    expect(told).toContainEqual(turns(...all)[0]);
    expect(new Set(told.map((each) => JSON.stringify(each))).size).toBe(1);
  });

  it('ends a turn whose last vote was cleared, even if the remaining votes wait for the moderator', () => {
    const { next } = lastOf(election, ...all);
    const isOver = (offset: number) =>
      turns(...all).map((notice) => isTurnOver(next, { ...notice, round: notice.round + offset }));

    expect([isOver(0), isOver(1)]).toEqual([[false], [true]]);
  });

  it('notifies the moderator again after a vote was withdrawn and cast again', () => {
    const [first] = turns(...all);
    const anew = [...all, withdrawal(CLEO)];

    expect(turns(...anew)).toEqual([]);
    expect(turns(...anew, voteFor(CLEO, 1))).toHaveLength(1);
    expect(turns(...anew, voteFor(CLEO, 1))[0]?.round).not.toBe(first?.round);
  });

  it.each([ADA, CLEO])('updates the moderator’s notice when %s withdraws a vote', (voter) => {
    const { next, last } = lastOf(election, ...all, withdrawal(voter));

    expect(plan(next, last).updated).toContainEqual(turns(...all)[0]);
  });

  it('does not notify the moderator once the vote has closed', () => {
    const [turn] = turns(...all);
    if (turn === undefined) throw new Error('nobody is told');

    expect(obsoleteReason(lastOf(election, ...all).next, turn)).toBeUndefined();
    expect(obsoleteReason(lastOf(election, ...all, voteClosing(DEV)).next, turn)).toBe('settled-before-sent');
  });

  it.each([
    ['the vote closes', voteClosing(DEV)],
    ['a vote is withdrawn', withdrawal(CLEO)],
  ])('updates each reminder to the moderator when %s', (_when, command) => {
    const reminders = [...turns(...all, remind), ...turns(...all, remind, again)].filter(({ round }) =>
      isModeratorReminder({ round }),
    );
    const { next, last } = lastOf(election, ...all, remind, again, command);

    expect(new Set(reminders.map(({ round }) => round)).size).toBe(2);
    expect(plan(next, last).updated).toEqual(expect.arrayContaining(reminders));
  });

  it('updates the moderator’s notice when the vote closes', () => {
    const [turn] = turns(...all);
    const { next, last } = lastOf(election, ...all, voteClosing(DEV));

    expect(plan(next, last).updated).toEqual([{ ...turn, topic: 'vote-closable', round: 0 }, turn]);
  });
});

describe('the request of an approver who has left a step', () => {
  const steps = [userStep([ADA]), userStep([BEN])];
  const askAgain = definition({ steps, terms: terms({ changes: changePolicy({ onChange: 'ask-again' }) }) });

  it.each([1, 2])('is updated if %i change(s) in the same batch send the step back to waiting', (count) => {
    const changes = ['Close it', 'Keep it'].slice(0, count).map((summary) => observation(fingerprint({ summary })));
    const { next, all } = lastOf(askAgain, decision(ADA), reassignment(BEN, CLEO, undefined, 1), ...changes);

    expect(next.steps[1]?.status).toBe('waiting');
    expect(plan(next, all).updated).toContainEqual({ kind: 'request', step: 1, recipient: BEN, round: 0 });
  });
});
