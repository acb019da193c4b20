import { expect, it } from 'vitest';
import { decidedTopic } from '../../../../src/approvals/notify/messages/thread';
import { obsoleteReason } from '../../../../src/approvals/notify/planning/obsolete';
import { inThread } from '../../../support/approval-messages';
import { BEN, CLEO, decision, userStep } from '../../../support/builders';
import { withdrawal } from '../../../support/commands';
import { START } from '../../../support/fake-ports';
import { later, played } from '../../../support/running-approvals';
import { wordsOf } from '../../../support/slack-reading';

const both = [userStep([BEN, CLEO])];
const approved = played(both, decision(BEN), later(600_000, decision(CLEO))).next;
const reply = { kind: 'channel-outcome', step: 0, round: 0, topic: decidedTopic(START) } as const;

it.each([reply.topic, 'progress-0'])(
  'shows the approval count as of the decision, even if the reply is sent late (%s)',
  (topic) => {
    expect(obsoleteReason(approved, { ...reply, topic })).toBeUndefined();
    expect(wordsOf(inThread(approved, { topic }))).toBe('Ben approved. 1 of 2 approvals.');
  },
);

it('drops an unsent reply to a decision that was undone', () => {
  expect(obsoleteReason(played(both, decision(BEN), withdrawal(BEN)).next, reply)).toBe('settled-before-sent');
});

it.each([
  [{}, 'Approved by Ben and Cleo.'],
  [{ outdatedAt: START }, 'The approval is outdated.'],
  [{ outdatedAt: START, missingSteps: [0] }, expect.stringContaining('The approval is outdated: step')],
  [{ validity: 'lapsed' as const }, 'The approval is no longer valid.'],
])('says in a late reply whether the approval still counts (%j)', (since, words) => {
  expect(wordsOf(inThread({ ...approved, ...since }))).toEqual(words);
});
