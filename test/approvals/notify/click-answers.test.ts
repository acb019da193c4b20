import { expect, it } from 'vitest';
import { createClickAnswers } from '../../../src/approvals/notify/slack/click-answers';
import { BEN } from '../../support/builders';
import { fakeClock, START } from '../../support/fake-ports';
import { closedApproval } from '../../support/running-approvals';

const changed = {
  seen: closedApproval().basis,
  changes: [{ part: 'summary', name: 'Summary', before: 'Kettle', after: 'Secret kettle' }],
};

it.each([
  [1, false, true],
  [120, false, false],
  [1, true, false],
])('after %i seconds, with Titles only %s, a refusal quotes the changes: %s', async (seconds, titlesOnly, isQuoted) => {
  const told: string[] = [];
  const unused = () => Promise.reject(new Error('only refusals are expected'));
  const answers = createClickAnswers({
    bridge: {
      answers: {
        showDelay: unused,
        confirm: unused,
        refuse: async (_click, { text }) => void told.push(text(String, String)),
      },
    },
    connections: { all: async () => ({ settings: { titlesOnly } }) },
    clock: fakeClock(START + seconds * 1_000),
  });
  const submission = { by: BEN, command: { type: 'decide', kind: 'approve', step: 0, seen: 'earlier' } };
  const event = { type: 'command.refused', step: 0, by: BEN, because: 'content-changed', submission };

  await answers.sendRefusals(closedApproval({ changed }), [{ at: START, event }]);

  expect(told).toEqual([expect.stringContaining('Read the new version')]);
  expect(told.join().includes('Secret kettle')).toBe(isQuoted);
});
