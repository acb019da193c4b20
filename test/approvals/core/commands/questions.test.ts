import { expect, it } from 'vitest';
import { askQuestion } from '../../../../src/approvals/core/commands/questions';
import { BEN, crowd, EVE, externalStep, userStep } from '../../../support/builders';
import { START } from '../../../support/fake-ports';
import { pendingApproval } from '../../../support/running-approvals';

it.each([
  ['colleagues', EVE, true],
  ['colleagues', BEN, true],
  ['outside', EVE, false],
  ['outside', BEN, true],
])('after 20 questions from %s, lets %s ask: %s', (from, asker, isAccepted) => {
  const approval = pendingApproval([asker === EVE ? externalStep(['eve@partner.example']) : userStep([BEN])]);
  const isInternal = from === 'colleagues' || undefined;
  const questions = crowd(20).map((by, sequence) => ({ step: 0, by, at: START, sequence, isInternal }));
  const command = { type: 'ask', by: asker, step: 0, comment: 'Why?' } as const;

  expect(askQuestion({ ...approval, questions }, command, { at: START, sequence: 21 }).ok).toBe(isAccepted);
});
