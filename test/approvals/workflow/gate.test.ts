import { expect, it } from 'vitest';
import { createGate } from '../../../src/approvals/workflow/gate';
import { ADA, definition, subjectState, userStep } from '../../support/builders';
import { givenEngine } from '../given-engine';

async function given() {
  const engine = givenEngine();
  const id = await engine.start(definition({ steps: [userStep([ADA])] }));
  await engine.relay(id);
  await engine.click(id, ADA);
  const gate = createGate({
    now: engine.clock.now,
    readWorkItem: async () => subjectState(),
    loadApprovals: async () => [await engine.load(id)],
    refreshApprovals: async (_state, stored, wanted) =>
      stored.map(({ state }) => state).filter((approval) => approval.definition.id === wanted),
    loadDefinition: async (wanted) => (wanted === definition().id ? definition({ name: 'Release' }) : undefined),
    markMissing: async (state) => state,
  });
  return { relay: () => engine.relay(id), gate };
}

const SETTINGS = { definitionId: definition().id };

it('blocks the transition until the last approver’s right to decide has been checked', async () => {
  const { gate, relay } = await given();
  expect(await gate('OPS-1', SETTINGS)).toMatchObject({ errorMessage: expect.stringContaining('is still pending') });

  await relay();
  expect(await gate('OPS-1', SETTINGS)).toEqual({ result: true });
});

it('reads settings that arrive as a JSON string', async () => {
  const { gate, relay } = await given();
  await relay();

  expect(await gate('OPS-1', JSON.stringify(SETTINGS))).toEqual({ result: true });
  expect(await gate('OPS-1', 'sign-off')).toMatchObject({ errorMessage: expect.stringContaining('no approval defin') });
});

it('sends people to a Jira admin if the site has no active definition with the rule’s ID', async () => {
  const { gate, relay } = await given();
  await relay();

  expect(await gate('OPS-1', { definitionId: 'def-of-another-site' })).toEqual({
    result: false,
    errorMessage: expect.stringMatching(/archived or doesn’t exist.*Ask a Jira admin/),
  });
});
