import { describe, expect, it } from 'vitest';
import type { StepDefinition } from '../../src/approvals/core/definition';
import { plan } from '../../src/approvals/notify/plan';
import { ConflictError, TransientError } from '../../src/shared/errors';
import { rule } from '../people/given-delegations';
import { ADA, BEN, CLEO, decision, definition, groupStep, userStep } from '../support/builders';
import { addition, asker } from '../support/commands';
import { givenEngine } from './given-engine';

async function givenRunning(steps: readonly StepDefinition[], world: Parameters<typeof givenEngine>[0] = {}) {
  const engine = givenEngine(world);
  const id = await engine.start(definition({ steps }));
  await engine.relay(id);
  engine.relayed.length = 0;
  return { engine, id };
}

const ALL = groupStep({ quorum: { type: 'all' } });
const next = userStep([CLEO]);

describe('a new decision', () => {
  it.each([
    ['whose account was deactivated', { gone: [BEN] }, 'inactive'],
    ['who was removed from the group', { groups: { 'g-1': [ADA] } }, 'no-longer-named'],
  ] as const)(
    'is removed before anything follows from it, if made by an approver %s',
    async (_who, change, because) => {
      const { engine, id } = await givenRunning([ALL, next]);
      await engine.do(id, decision(ADA));
      await engine.relay(id);
      Object.assign(engine.world, change);

      await engine.do(id, decision(BEN));
      expect(await engine.statusesOf(id)).toEqual(['approved', 'open']);
      await engine.relay(id);

      expect(await engine.statusesOf(id)).toEqual(['open', 'waiting']);
      expect(engine.relayed).toContainEqual({ type: 'decision.withdrawn', step: 0, by: BEN, because });
      const [first] = (await engine.stateOf(id)).steps;
      expect(first?.approvers[1]).toMatchObject({ id: BEN, left: { reason: because } });
      expect(first).toMatchObject({ deadlock: { reason: 'quorum-out-of-reach' } });
    },
  );

  it.each([
    ['removed', { access: { [ADA]: 'no' } }],
    ['held', { subject: undefined }],
  ] as const)('logs each decision of a later step that is cleared when it is %s', async (_what, change) => {
    const { engine, id } = await givenRunning([userStep([ADA]), next]);
    await engine.do(id, decision(ADA));
    await engine.do(id, { type: 'decide', by: CLEO, kind: 'approve', via: 'jira' });
    Object.assign(engine.world, change);
    await engine.relay(id);

    expect(engine.relayed).toContainEqual({ type: 'decision.withdrawn', step: 1, by: CLEO, because: 'earlier-step' });
  });

  it('reopens an approval that it had closed', async () => {
    const { engine, id } = await givenRunning([userStep([ADA])]);
    engine.world.gone = [ADA];
    await engine.do(id, decision(ADA));
    expect((await engine.stateOf(id)).status).toBe('approved');

    await engine.relay(id);

    expect((await engine.stateOf(id)).status).toBe('pending');
    expect(engine.relayed.map(({ type }) => type)).toContain('approval.reopened');
  });

  it.each([
    ['stands, and is announced once', { gone: [ADA] }, ['skipped', 'rejected'], 1],
    ['is held with it', { subject: undefined }, ['open', 'open'], 0],
  ] as const)(
    'fails its check, and a later rejection in a step beside it %s',
    async (_what, change, statuses, notices) => {
      const { engine, id } = await givenRunning([userStep([ADA]), { ...next, together: true }]);
      await engine.do(id, decision(ADA));
      await engine.do(id, decision(CLEO, 'reject'));
      Object.assign(engine.world, change);
      await engine.relay(id);

      const { told } = plan(
        await engine.stateOf(id),
        engine.relayed.map((event, sequence) => ({ event, sequence })),
      );
      expect(await engine.statusesOf(id)).toEqual(statuses);
      expect(told.filter(({ topic }) => topic === 'outcome')).toHaveLength(notices);
    },
  );

  it('stands if an earlier relay has announced its outcome', async () => {
    const { engine, id } = await givenRunning([userStep([ADA])]);
    await engine.do(id, decision(ADA));
    Object.assign(engine.world, { gone: [ADA], isAnnounced: true });
    await engine.relay(id);

    expect((await engine.stateOf(id)).status).toBe('approved');
  });

  it('stands if another relay announces its outcome during the check', async () => {
    const { engine, id } = await givenRunning([userStep([ADA])]);
    await engine.do(id, decision(ADA));
    const loaded = await engine.load(id);
    await engine.relay(id);
    engine.world.gone = [ADA];

    await expect(engine.upkeep().prepare(loaded)).rejects.toThrow(ConflictError);
    expect((await engine.stateOf(id)).status).toBe('approved');
  });

  it('of a deactivated delegate leaves the approver in place', async () => {
    const { engine, id } = await givenRunning([userStep([ADA])], { rules: [rule(ADA, [CLEO])] });
    engine.world.gone = [CLEO];
    await engine.do(id, decision(CLEO));
    await engine.relay(id);

    const [first] = (await engine.stateOf(id)).steps;
    // Still listed, so that their message loses its buttons.
    expect(first?.approvers).toMatchObject([{ id: ADA, delegates: [{ id: CLEO }] }]);
    expect(await engine.do(id, decision(CLEO), 'again')).toMatchObject({ ok: false });
    expect(first?.approvers[0]).not.toHaveProperty('left');
    await engine.do(id, decision(ADA));
    await engine.relay(id);
    expect((await engine.stateOf(id)).status).toBe('approved');
  });

  it('stands if the approver was added by hand and is in no group', async () => {
    const { engine, id } = await givenRunning([ALL]);
    await engine.do(id, addition(CLEO, asker(ADA)));
    await engine.do(id, decision(CLEO));
    await engine.relay(id);

    expect(engine.relayed.map(({ type }) => type)).not.toContain('decision.withdrawn');
  });

  it('waits for the check if the product does not respond', async () => {
    const { engine, id } = await givenRunning([ALL, next]);
    await engine.do(id, decision(ADA));
    await engine.do(id, decision(BEN));
    engine.world.down = true;

    await expect(engine.relay(id)).rejects.toThrow(TransientError);
    expect(engine.relayed).toEqual([]);

    engine.world.down = false;
    await engine.relay(id);
    expect(engine.relayed.map(({ type }) => type)).toContain('step.closed');
  });
});

describe('the access of the person who decided', () => {
  it('is needed, and they can decide again once they have it back', async () => {
    const { engine, id } = await givenRunning([userStep([ADA])], { access: { [ADA]: 'no' } });
    await engine.do(id, decision(ADA));
    await engine.relay(id);
    expect(await engine.stateOf(id)).toMatchObject({ status: 'pending', lostAccess: [ADA] });

    engine.world.access = {};
    await engine.do(id, decision(ADA), 'second click');
    await engine.relay(id);
    expect(await engine.stateOf(id)).toMatchObject({ status: 'approved', lostAccess: [] });
  });

  it.each([
    [CLEO, 'pending'],
    [ADA, 'approved'],
  ])('is that of the delegate: if %s has none, the approval is %s', async (who, status) => {
    const { engine, id } = await givenRunning([userStep([ADA])], {
      rules: [rule(ADA, [CLEO])],
      access: { [who]: 'no' },
    });
    await engine.do(id, decision(CLEO));
    await engine.relay(id);

    expect(await engine.stateOf(id)).toMatchObject({ status, steps: [{ approvers: [{ delegates: [{ id: CLEO }] }] }] });
  });

  it.each([
    ['no', 'jira'],
    ['unknown', 'slack'],
  ] as const)('does not matter if it is "%s" for a decision in %s', async (access, via) => {
    const { engine, id } = await givenRunning([userStep([ADA])], { access: { [ADA]: access } });
    await engine.do(id, { type: 'decide', by: ADA, kind: 'approve', via });
    await engine.relay(id);

    expect((await engine.stateOf(id)).status).toBe('approved');
  });

  it.each([
    ['yes', ['approved', 'open']],
    ['no', ['open', 'waiting']],
  ] as const)('is checked when Baton sees the subject again: %s', async (access, statuses) => {
    const { engine, id } = await givenRunning([userStep([ADA]), next]);
    const { subject } = engine.world;
    engine.world.subject = undefined;
    await engine.do(id, decision(ADA));
    engine.clock.advance(1_000);
    await engine.relay(id);
    expect(await engine.statusesOf(id)).toEqual(['open', 'waiting']);

    Object.assign(engine.world, { subject, access: { [ADA]: access } });
    await engine.upkeep().retryAccess([await engine.load(id)]);
    expect(await engine.statusesOf(id)).toEqual(statuses);
  });

  it('is also checked for a decision that arrives during the check of another', async () => {
    const { engine, id } = await givenRunning([ALL], { access: { [ADA]: 'no', [BEN]: 'no' } });
    await engine.do(id, decision(ADA));
    const loaded = await engine.load(id);
    await engine.do(id, decision(BEN));

    expect((await engine.upkeep().prepare(loaded)).state.lostAccess).toEqual([ADA, BEN]);
  });
});
