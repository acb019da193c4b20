import { describe, expect, it } from 'vitest';
import type { StepDefinition } from '../../../../src/approvals/core/definition';
import type { Approval } from '../../../../src/approvals/core/model';
import { carriedOver } from '../../../../src/approvals/core/steps/chosen';
import { cardOf } from '../../../../src/approvals/notify/card';
import { decidedTopic } from '../../../../src/approvals/notify/messages/thread';
import { listEntryIn } from '../../../../src/approvals/notify/planning/list-entry';
import { doneText } from '../../../../src/approvals/notify/slack/confirmations';
import { sentenceIn } from '../../../../src/messaging/blocks/elements';
import { editedByPhrase } from '../../../../src/messaging/templates/changes';
import { editorsAsReadBy } from '../../../../src/site/subjects/core/comparison/change-section';
import { inChannel, inMail, inSlack, inThread, noticeTo, type Shown } from '../../../support/approval-messages';
import {
  ADA,
  ALL,
  ANY,
  BEN,
  CLEO,
  decision,
  definition,
  EVE,
  externalStep,
  HOUR_MS,
  RITA,
  step,
  terms,
  userStep,
  vote,
} from '../../../support/builders';
import { staffing, stepClock, TICK, voteFor } from '../../../support/commands';
import { START } from '../../../support/fake-ports';
import { type Dated, later, played } from '../../../support/running-approvals';
import { wordsOf } from '../../../support/slack-reading';

const made = (steps: StepDefinition[], ...commands: readonly Dated[]): Approval => played(steps, ...commands).next;
const withUndo = (undoMinutes: number, only: StepDefinition, command: Dated): Approval =>
  played(definition({ steps: [only], terms: terms({ undoMinutes }) }), command).next;
/** Shows each time as its format. */
const withFormats = (text: string): string => text.replace(/<!date\^\d+\^([^|]*)[^>]*>/g, '$1');
const lastReplyTo = (approval: Approval): string =>
  withFormats(inThread(approval, { topic: decidedTopic(START) }).text);

const both = userStep([BEN, CLEO], ALL, 'Review');
const poll = step({ name: 'Team', asks: { type: 'user', people: [BEN] }, quorum: ALL, vote: vote() });

describe('the request of a second step', () => {
  const approval = made([both, userStep([ADA])], decision(BEN), decision(CLEO));
  const toAda = { step: 1, recipient: ADA };

  it('says how the first step passed', () => {
    expect(wordsOf(inSlack(approval, toAda))).toContain('Review: 2 approved.');
  });

  it.each<Shown>([{ outside: true }, { hidden: true }])('leaves that out for a reader with %j', (shown) => {
    expect(wordsOf(inSlack(approval, { ...toAda, ...shown }))).not.toContain('Review');
  });

  it('doesn’t call an earlier vote approved', async () => {
    const voted = made([poll, userStep([ADA])], voteFor(BEN, 0));

    expect(wordsOf(inSlack(voted, toAda))).toContain('Team: “Yes” won.');
    expect((await inMail(voted, toAda)).text).toContain('So far: Team voted on');
  });
});

it('says below an email’s quote that its author rejected', async () => {
  const twoOfThree = userStep([ADA, BEN, CLEO], { type: 'number', pass: 2 });
  const rejection = { type: 'decide', by: CLEO, kind: 'reject', via: 'slack', comment: 'Risky.' } as const;
  const approval = made([twoOfThree], rejection, decision(ADA), decision(BEN));

  expect((await inMail(approval, noticeTo('outcome', { comment: 'Risky.' }))).text).toContain(
    '> Risky.\n> (Cleo rejected)',
  );
});

it.each([
  [0, 'The result is final.', 'The vote is closed.'],
  [5, 'Final at {time}.', 'The result is final at {time}.'],
  [120, 'Final as of {date_short_pretty} at {time}.', 'The result is final as of {date_short_pretty} at {time}.'],
])('ends a vote with %i minutes to undo without calling it approved', (minutes, reply, answer) => {
  const approval = withUndo(minutes, poll, voteFor(BEN, 0));
  const done = doneText({ type: 'decide', kind: 'vote' }, { approval, step: 0, by: BEN });

  expect(lastReplyTo(approval)).toContain(`Votes: Yes 1. ${reply}`);
  expect(withFormats(sentenceIn(new Map(), done))).toBe(`You voted for “Yes” on OPS-1. ${answer}`);
});

it.each([
  [5, 'Approved, final at {time}.'],
  [120, 'Approved, final as of {date_short_pretty} at {time}.'],
])('never says "at today" with %i minutes to undo', (minutes, reply) => {
  expect(lastReplyTo(withUndo(minutes, userStep([BEN]), decision(BEN)))).toContain(reply);
});

describe('an expired step', () => {
  const clock = stepClock({ dueAt: START + HOUR_MS });
  const expired = made([both], staffing([BEN, CLEO], { clock }), decision(BEN), later(HOUR_MS, TICK));

  it('ends its thread with the outcome', () => {
    expect(wordsOf(inThread(expired))).toMatch(/^Only Ben decided by .*\nThe approval expired\.$/);
  });

  it('counts those who didn’t decide, unlike a step that didn’t need them', () => {
    expect(inSlack(expired).text).toContain('1 approved, 1 didn’t decide');
    expect(inSlack(made([userStep([BEN, CLEO], ANY)], decision(BEN))).text).not.toContain('didn’t decide');
  });
});

it('says "You approved" once, and keeps the time and the comment', () => {
  const words = wordsOf(inSlack(made([both], decision(BEN)), { comment: 'Fine.' }));

  expect(words.match(/You approved/g)).toHaveLength(1);
  expect(words).toMatch(/Decided .+: “Fine\.”/);
});

it.each([
  [BEN, ['Last edited by ', 'you', ', and earlier', ' by ', { person: CLEO }]],
  [CLEO, ['Last edited by ', { person: BEN }, ', and earlier', ' by ', 'you']],
])('calls the editor %s "you"', (reader, words) => {
  expect(editedByPhrase(editorsAsReadBy([BEN, CLEO], reader))).toEqual(words);
});

describe('a reminder by hand', () => {
  const reminded = made([both], { type: 'remind', by: { id: RITA }, step: 0 });
  const reminder = { kind: 'reminder', step: 0, round: 1, asking: 0, recipient: BEN } as const;

  it('names its sender in Slack, by email, and in a list', async () => {
    expect(inSlack(reminded, reminder).text).toContain('Rita sent you a reminder.');
    expect((await inMail(reminded, reminder)).text).toContain('Rita sent you a reminder.');
    expect(listEntryIn(reminded, reminder)?.facts).toEqual([{ text: ['Reminder from ', { person: RITA }] }]);
  });

  it.each<[string, Shown]>([
    ['in the next scheduled reminder', { round: 2 }],
    ['to an outsider', { outside: true }],
  ])('names no sender %s', (_, shown) => {
    expect(inSlack(reminded, { ...reminder, ...shown }).text).not.toContain('sent you');
  });
});

it('shows the reason for asking again in place of the old note, once the reader has decided', () => {
  const again: Approval = {
    ...made([both], decision(BEN)),
    note: { by: RITA, comment: 'Before noon.', carriedFrom: START },
    restart: { by: RITA, reason: 'Now in stages.' },
  };

  expect(cardOf(again, { id: BEN })).toMatchObject({
    note: 'Now in stages.',
    noteLabel: 'Reason for this request',
    noteAt: undefined,
  });
});

it('dates a note by its first request, even after two restarts', async () => {
  const restart = (former: Approval): Approval => {
    const startedAt = former.startedAt + 24 * HOUR_MS;
    return { ...former, startedAt, note: carriedOver(former, { steps: [both] }, startedAt).note };
  };
  const third = restart(restart({ ...made([both]), note: { by: RITA, comment: 'Before noon.' } }));

  expect(withFormats(inSlack(third).text)).toContain('Note on an earlier request ({date_short}): Before noon.');
  expect((await inMail(third)).text).toMatch(/Note on an earlier request \(Mon, Mar 2, .*\): Before noon/);
});

describe('a person without a name', () => {
  const externals = externalStep(['eve@partner.example', 'zoe@rival.example'], { quorum: ALL });
  const approval = made([externals], decision(EVE));

  it('gets a capital at the start of a line, and only there', () => {
    const post = inChannel(approval);

    for (const words of [post.text, wordsOf(post)]) {
      expect(words).toContain('An external approver approved');
      expect(words).toContain('Waiting for an external approver');
    }
    expect(lastReplyTo(approval)).toMatch(/^An external approver approved/);
  });

  it('gets a capital in the message to another external approver', () => {
    const recipient = approval.steps[0]?.approvers[1]?.id;

    expect(wordsOf(inSlack(approval, { recipient }))).toContain('An external approver approved');
  });

  it('gets a capital in both parts of an email, and in the answer to a click', async () => {
    const { text, html } = await inMail(made([both]), { people: new Map() });

    for (const part of [text, html]) expect(part).toContain('A colleague needs your approval');
    expect(sentenceIn(new Map(), (nameOf) => `Too late. ${nameOf(BEN)} decided for ${nameOf(CLEO)}.`)).toBe(
      'Too late. A colleague decided for a colleague.',
    );
  });
});
