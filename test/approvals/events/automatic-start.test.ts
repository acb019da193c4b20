import { describe, expect, it } from 'vitest';
import type { Definition } from '../../../src/approvals/core/definition';
import { type AccountId, toDefinitionId } from '../../../src/base/shared/brand';
import { TransientError } from '../../../src/base/shared/errors';
import {
  ADA,
  BEN,
  CLEO,
  decision,
  definition,
  OLGA,
  RITA,
  step,
  subjectState,
  userStep,
  workItem,
} from '../../support/builders';
import { START } from '../../support/fake-ports';
import { BATON, type Engine, givenEngine, type World } from '../given-engine';

const SUBJECT = workItem();
const inStatus = (status: string) => subjectState({ facts: { project: ['OPS'], status: [status] } });

const automatic = (more: Partial<Definition> = {}) =>
  definition({ startWhen: { op: 'is', fact: 'status', values: ['Review'] }, steps: [userStep([ADA])], ...more });

/** A work item in the status Operation, and a definition that starts automatically in the status Review. */
const given = (more: Partial<World> = {}, ...around: Parameters<typeof givenEngine>[1][]) =>
  givenEngine({ definitions: [automatic()], subject: inStatus('Operation'), ...more }, ...around);

/** Changes the status without sending the event, which may arrive much later. */
function move({ world, clock }: Engine, status: string, by: AccountId | undefined = BEN) {
  clock.advance(1_000);
  const { facts = {} } = world.subject ?? {};
  const id = `change-${world.past.length + 1}`;
  world.past = [{ id, at: clock.now(), facts, ...(by === undefined ? {} : { by }) }, ...world.past];
  world.subject = inStatus(status);
}

const event = ({ changes }: Engine) => changes().onSubjectChanged({ subject: SUBJECT });

/** A work item that has just moved to Review. */
function givenReview(more?: Partial<World>, by?: AccountId) {
  const engine = given(more);
  move(engine, 'Review', by);
  return engine;
}

async function givenStart(...args: Parameters<typeof givenReview>) {
  const engine = givenReview(...args);
  await event(engine);
  return engine;
}

async function startedOn({ subjectIndex, queries }: Engine) {
  return (await queries.loadMany((await subjectIndex.load(SUBJECT)).approvals)).map(({ state }) => state);
}

async function decideAll(engine: Engine) {
  for (const { id, status } of await startedOn(engine)) if (status === 'pending') await engine.do(id, decision(ADA));
}

describe('an automatic start', () => {
  it('happens when the condition becomes true, and records who changed the subject', async () => {
    const engine = await givenStart();

    const [started] = await startedOn(engine);
    expect(started).toMatchObject({ requester: BEN, status: 'pending', automatic: true });
    expect((await engine.load(started?.id ?? fail())).outbox[0]?.event).toEqual({
      ...{ type: 'approval.started', by: BEN, automatic: true, changedBy: BEN },
    });
  });

  it('ignores changes from before the definition was saved', async () => {
    const engine = givenReview();
    engine.world.definitions = [automatic({ startsSince: engine.clock.now() + 1 })];
    engine.world.past = [
      { id: 'typo', at: engine.clock.now() + 5, facts: inStatus('Review').facts },
      ...engine.world.past,
    ];

    await event(engine);

    expect(engine.all()).toEqual([]);
  });

  it('considers only the last 24 hours of changes if the definition has no start date', async () => {
    const [late, tooLate] = [given(), given()];
    for (const engine of [late, tooLate]) move(engine, 'Review');
    late.clock.advance(23 * 3_600_000);
    tooLate.clock.advance(25 * 3_600_000);

    await Promise.all([event(late), event(tooLate)]);

    expect([late.all().length, tooLate.all().length]).toEqual([1, 0]);
  });

  it('happens once while the condition stays true, even after the approval closes', async () => {
    const engine = await givenStart();
    await decideAll(engine);

    await event(engine);
    await event(engine);

    expect(engine.all()).toHaveLength(1);
  });

  it('happens each time the condition becomes true', async () => {
    const engine = given();

    for (const status of ['Review', 'Operation', 'Review', 'Operation', 'Review']) {
      move(engine, status);
      await event(engine);
      await decideAll(engine);
    }

    expect((await startedOn(engine)).map(({ status }) => status)).toEqual(['approved', 'approved', 'approved']);
  });

  it('happens when the condition was false only briefly, even if the event for that change is late or lost', async () => {
    const engine = await givenStart();
    await decideAll(engine);

    move(engine, 'Operation');
    move(engine, 'Review');
    await event(engine);

    expect((await startedOn(engine)).map(({ status }) => status)).toEqual(['approved', 'pending']);
  });

  it('makes up for a lost event at the next change', async () => {
    const engine = givenReview({}, CLEO);

    move(engine, 'Review', BEN);
    await event(engine);

    expect(await startedOn(engine)).toMatchObject([{ requester: CLEO }]);
  });

  it('does not happen while an approval with the same definition is pending, or after that approval closes', async () => {
    const engine = given();
    await engine.start(automatic());
    move(engine, 'Review');
    await event(engine);
    await decideAll(engine);

    await event(engine);

    expect(engine.all()).toHaveLength(1);
  });

  it('happens alongside an approval with another definition', async () => {
    const engine = await givenStart({
      definitions: [automatic(), automatic({ id: toDefinitionId('def-2'), name: 'Other' })],
    });

    expect(engine.all()).toHaveLength(2);
  });

  it('happens once for repeated and simultaneous events', async () => {
    const engine = givenReview();

    await Promise.all([event(engine), event(engine)]);
    await event(engine);

    expect(engine.all()).toHaveLength(1);
  });

  it('reuses its approval ID after a crash', async () => {
    let dies = true;
    const engine = given({}, async ({ operation, keys }, effect) => {
      const remembering = operation === 'commit' && keys[0] === 'work-item:10001';
      if (remembering && dies) throw new TransientError('died');
      return effect();
    });
    move(engine, 'Review');
    await expect(event(engine)).rejects.toBeInstanceOf(TransientError);
    dies = false;

    await event(engine);

    expect(engine.all()).toHaveLength(1);
    expect((await engine.subjectIndex.load(SUBJECT)).starts).toMatchObject([{ change: 'change-1', times: 1 }]);
  });

  it('stays due while no step applies', async () => {
    const engine = await givenStart({
      definitions: [automatic({ steps: [step({ when: { op: 'exists', fact: 'label' } })] })],
    });
    expect(engine.all()).toEqual([]);

    move(engine, 'Review', CLEO);
    engine.world.subject = subjectState({ facts: { ...inStatus('Review').facts, label: ['large'] } });
    await event(engine);

    expect(await startedOn(engine)).toMatchObject([{ requester: CLEO }]);
  });
});

describe('the requester of an automatic start', () => {
  it.each<[string, AccountId | undefined, Partial<World>, AccountId]>([
    ['is the person who made the change', BEN, {}, BEN],
    ['is the owner of the subject after a change by an app', BATON, {}, RITA],
    ['is the owner of the subject after a change by a person who is now inactive', BEN, { gone: [BEN] }, RITA],
    ['is the owner of the subject if the author of the change is unknown', undefined, {}, RITA],
    ['is the next owner of the subject if the first is inactive', BATON, { owners: [RITA, CLEO], gone: [RITA] }, CLEO],
    ['is the owner of the definition if all others are inactive', BATON, { gone: [RITA] }, OLGA],
  ])('%s', async (_who, by, more, requester) => {
    const engine = givenReview(more);
    engine.world.past = [{ id: 'change-1', at: START + 1_000, facts: inStatus('Operation').facts, ...(by && { by }) }];

    await event(engine);

    expect(await startedOn(engine)).toMatchObject([{ requester }]);
  });
});

describe('a change made by Baton', () => {
  it('can start an approval automatically', async () => {
    const engine = await givenStart({}, BATON);

    expect(await startedOn(engine)).toHaveLength(1);
  });

  it('does not restart the same definition until a person changes the work item', async () => {
    const engine = await givenStart();
    await decideAll(engine);
    const [first] = await startedOn(engine);
    for (const status of ['Done', 'Review']) move(engine, status, BATON);

    await event(engine);
    await event(engine);

    expect(engine.all()).toHaveLength(1);
    const events = (await engine.load(first?.id ?? fail())).outbox.map(({ event: { type } }) => type);
    expect(events.filter((type) => type === 'approval.loop-stopped')).toHaveLength(1);
  });

  it('restarts the same definition after a person has changed the work item', async () => {
    const engine = await givenStart();
    await decideAll(engine);
    move(engine, 'Operation', CLEO);
    move(engine, 'Review', BATON);

    await event(engine);

    expect(engine.all()).toHaveLength(2);
  });
});

function fail(): never {
  throw new Error('nothing was started');
}
