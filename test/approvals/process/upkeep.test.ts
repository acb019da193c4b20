import { describe, expect, it } from 'vitest';
import type { Definition, StepDefinition } from '../../../src/approvals/core/definition';
import { APPROVER_LOOKUP_INTERVAL_MS, type RenewalFault } from '../../../src/approvals/core/model';
import { type ApprovalId, toApprovalId } from '../../../src/base/shared/brand';
import { PermanentError, TransientError } from '../../../src/base/shared/errors';
import { fingerprintOf } from '../../../src/site/subjects/content/fingerprint';
import { rule } from '../../site/people/given-delegations';
import {
  ADA,
  ANY,
  BEN,
  CLEO,
  cancelBy,
  changePolicy,
  DAY_MS,
  deadline,
  decision,
  definition,
  EVE,
  externalStep,
  groupStep,
  HOUR_MS,
  MINUTE_MS,
  page,
  RITA,
  step,
  subjectState,
  terms,
  userStep,
} from '../../support/builders';
import { observation } from '../../support/commands';
import { START } from '../../support/fake-ports';
import { type Engine, givenEngine } from '../given-engine';

const asksGroup = definition({ steps: [groupStep()] });
const watched = (onChange: 'tell' | 'mark' | 'ask-again' | 'ignore', steps: readonly StepDefinition[] = [step()]) =>
  definition({ steps, terms: terms({ changes: changePolicy({ onChange }) }) });
const role = { type: 'role' as const, role: { id: 'r-1', name: 'Leads' } };
const changedState = subjectState({ content: { parts: { summary: 'Close the old bridge' } } });

async function askedIn({ stateOf }: Engine, id: ApprovalId, index = 0) {
  const step = (await stateOf(id)).steps[index];
  return step?.approvers.filter(({ left }) => left === undefined).map((each) => each.id);
}

async function givenApproval(what?: Definition, world: Parameters<typeof givenEngine>[0] = {}) {
  const engine = givenEngine(world);
  return { engine, id: await engine.start(what) };
}

async function givenRelayed(...args: Parameters<typeof givenApproval>) {
  const given = await givenApproval(...args);
  await given.engine.relay(given.id);
  return given;
}

const typesOf = ({ relayed }: Engine) => relayed.map(({ type }) => type);

describe('a step that needs a lookup', () => {
  it('opens before its events are relayed', async () => {
    const { engine, id } = await givenRelayed(asksGroup);

    expect(await engine.statusesOf(id)).toEqual(['open']);
    expect(await askedIn(engine, id)).toEqual([ADA, BEN]);
    expect(typesOf(engine)).toEqual(['approval.started', 'step.reached', 'step.opened', 'step.staffed']);
  });

  it('opens in the same run in which the previous step closes', async () => {
    const engine = givenEngine({ groups: { 'g-1': [CLEO] } });
    const first = step({ deadline: deadline({ dueInMinutes: 60, onExpiry: 'approve' }) });
    const id = await engine.start(definition({ steps: [first, groupStep()] }));
    await engine.relay(id);
    engine.clock.advance(1_800_000);
    await engine.upkeep().run(id);
    await engine.relay(id);
    engine.clock.advance(1_800_000);

    await engine.upkeep().run(id);

    expect(await engine.statusesOf(id)).toEqual(['approved', 'open']);
    expect(await askedIn(engine, id, 1)).toEqual([CLEO]);
  });

  it('doesn’t open by silence while the series can’t be read', async () => {
    const engine = givenEngine({ groups: { 'g-1': [CLEO] } });
    const first = step({ deadline: deadline({ dueInMinutes: 60, onExpiry: 'approve' }) });
    const id = await engine.start(definition({ steps: [first, groupStep()] }));
    await engine.relay(id);
    engine.clock.advance(1_800_000);
    await engine.upkeep().run(id);
    await engine.relay(id);
    engine.clock.advance(1_800_000);

    engine.world.isSeriesUnreadable = true;
    await engine.upkeep().run(id);
    expect(await engine.statusesOf(id)).toEqual(['open', 'waiting']);

    engine.world.isSeriesUnreadable = false;
    await engine.upkeep().run(id);
    expect(await engine.statusesOf(id)).toEqual(['approved', 'open']);
  });

  it('waits for the next sweep if the product does not respond', async () => {
    const { engine, id } = await givenRelayed(asksGroup, { down: true });
    expect(await engine.statusesOf(id)).toEqual(['resolving']);
    expect(await engine.due()).toEqual([id]);

    engine.world.down = false;
    await engine.upkeep().run(id);

    expect(await engine.statusesOf(id)).toEqual(['open']);
    expect(await engine.due()).toEqual([]);
  });

  it('does not delay the outbox, and logs one warning', async () => {
    const { engine, id } = await givenRelayed(definition({ steps: [step(), groupStep({ together: true })] }), {
      down: true,
    });

    expect(typesOf(engine)).toEqual(['approval.started', 'step.opened', 'step.reached']);
    expect((await engine.load(id)).outbox).toEqual([]);
    expect(engine.log.events()).toContain('upkeep-failed');
  });

  it('is left unchanged if the product stops responding halfway through', async () => {
    const engine = givenEngine({ groups: {} });
    const reads = groupStep({ together: true, exclude: ['assignee'] });
    const id = await engine.start(definition({ steps: [step(), reads] }));
    engine.world.down = true;

    const present = await engine.upkeep().processWaiting(await engine.load(id));

    expect(present).toEqual(await engine.load(id));
    expect(present.version).toBe(1);
  });
});

describe('an approver lookup', () => {
  it.each<[string, StepDefinition, readonly string[]]>([
    ['listed people', userStep([ADA, BEN]), []],
    ['external approvers', externalStep(['eve@partner.example']), []],
    ['listed people except the requester', step({ exclude: ['requester'] }), []],
    ['a group', groupStep(), ['group g-1']],
    ['listed people except the assignee', step({ exclude: ['assignee'] }), ['subject']],
    ['a field', step({ asks: { type: 'field', field: { id: 'f-1', name: 'Approvers' } } }), ['subject']],
    ['a role in the current project of the work item', step({ asks: role }), ['subject', 'role']],
  ])('makes only the calls it needs for %s', async (_who, asked, calls) => {
    const { engine } = await givenRelayed(watched('ignore', [asked]));

    expect(engine.calls).toEqual(calls);
  });

  it('reads the subject once for all steps', async () => {
    const engine = givenEngine();
    const excluding = step({ exclude: ['assignee'] });
    const id = await engine.start(watched('mark', [excluding, { ...excluding, together: true }]));

    await engine.relay(id);

    expect(engine.calls).toEqual(['subject']);
  });

  it('changes nothing if repeated', async () => {
    const { engine, id } = await givenRelayed(asksGroup);
    const before = await engine.load(id);

    await engine.upkeep().processWaiting(before);
    await engine.upkeep().refresh(before, subjectState());

    expect(await engine.load(id)).toEqual(before);
  });

  it('is repeated after six hours', async () => {
    const { engine, id } = await givenRelayed(asksGroup);
    engine.world.groups = { 'g-1': [ADA, BEN, CLEO] };

    engine.clock.advance(APPROVER_LOOKUP_INTERVAL_MS - 1);
    expect(await engine.due()).toEqual([]);
    await engine.upkeep().run(id);
    expect(await askedIn(engine, id)).toEqual([ADA, BEN]);

    engine.clock.advance(1);
    expect(await engine.due()).toEqual([id]);
    await engine.upkeep().run(id);
    expect(await askedIn(engine, id)).toEqual([ADA, BEN, CLEO]);
    expect(await engine.due()).toEqual([]);
  });

  it('finds delegates even for listed people', async () => {
    const { engine, id } = await givenRelayed(undefined, { rules: [rule(ADA, [CLEO])] });

    const [first] = (await engine.stateOf(id)).steps[0]?.approvers ?? [];
    expect(first?.delegates).toEqual([{ id: CLEO, until: START + DAY_MS }]);
  });

  it('removes inactive accounts, but never external approvers', async () => {
    const { engine, id } = await givenRelayed(
      definition({ steps: [step(), externalStep(['eve@partner.example'], { together: true })] }),
      { gone: [BEN] },
    );

    expect([await askedIn(engine, id), await askedIn(engine, id, 1)]).toEqual([[ADA], [EVE]]);
  });

  it('is applied once if two run at the same time', async () => {
    const { engine, id } = await givenApproval(asksGroup);

    await Promise.all([engine.relay(id), engine.relay(id)]);

    expect(await engine.statusesOf(id)).toEqual(['open']);
    const opened = (await engine.load(id)).sequence;
    expect(opened).toBe(4);
  });
});

describe('a content check', () => {
  it.each(['tell', 'mark', 'ask-again'] as const)(
    'detects in the first relay a change made while the approval was starting, with the policy "%s"',
    async (onChange) => {
      const { engine, id } = await givenApproval(watched(onChange));
      engine.world.subject = changedState;

      await engine.relay(id);

      expect(engine.relayed).toContainEqual(expect.objectContaining({ type: 'content.changed', meaning: onChange }));
      expect(typesOf(engine)[0]).toBe('approval.started');
    },
  );

  it.each([
    ['a page', page(), 1],
    ['a work item', subjectState().subject, 7],
  ])('detects a change to %s even without an event', async (_what, subject, days) => {
    const { engine, id } = await givenRelayed(watched('mark'), { subject: subjectState({ subject }) });
    engine.world.subject = { ...changedState, subject };

    for (let day = 1; day <= days; day += 1) {
      expect(await engine.stateOf(id)).not.toHaveProperty('outdatedAt');
      engine.clock.advance(APPROVER_LOOKUP_INTERVAL_MS);
      await engine.upkeep().run(id);
    }
    expect(await engine.stateOf(id)).toHaveProperty('outdatedAt');
  });

  it('detects a change made while the approval was rejected, once it reopens', async () => {
    const undoable = terms({ changes: changePolicy({ onChange: 'mark' }), undoMinutes: 5 });
    const { engine, id } = await givenRelayed(definition({ terms: undoable }));
    await engine.do(id, decision(ADA, 'reject'));
    engine.world.subject = changedState;
    await engine.click(id, ADA, { type: 'withdraw' });

    await engine.relay(id);

    expect(await engine.stateOf(id)).toMatchObject({ status: 'pending', outdatedAt: engine.clock.now() });
  });

  it('emits no event if the content is the same', async () => {
    const { engine } = await givenRelayed(watched('mark'));

    expect(typesOf(engine)).not.toContain('content.changed');
  });

  it('is not repeated by later relays', async () => {
    const { engine, id } = await givenRelayed(watched('mark'));
    engine.calls.length = 0;
    await engine.do(id, decision(ADA));

    await engine.relay(id);

    expect(engine.calls).toEqual([]);
  });

  it('keeps the later of two simultaneous results', async () => {
    const engine = givenEngine();
    const id = await engine.start(watched('mark'));
    await engine.relay(id);
    const loaded = await engine.load(id);
    const later = subjectState({ content: { parts: { summary: 'Leave all bridges alone' } } });

    await engine.upkeep().refresh(loaded, changedState);
    // The slower run may have read old content and has to read again.
    engine.world.subject = later;
    await engine.upkeep().refresh(loaded, changedState);

    const { changed, terms } = await engine.stateOf(id);
    expect(changed?.digest).toBe(fingerprintOf(later.content, terms.changes).digest);
  });

  it('detects each time that the content is restored', async () => {
    const { engine, id } = await givenApproval(watched('mark'));
    const digests: (string | undefined)[] = [];

    for (const state of [changedState, subjectState(), changedState]) {
      await engine.upkeep().refresh(await engine.load(id), state);
      digests.push((await engine.stateOf(id)).changed?.digest);
    }

    expect([digests[1], digests[0] === digests[2], digests[0] === undefined]).toEqual([undefined, true, false]);
  });

  it('queues the relay only if something changed', async () => {
    const { engine, id } = await givenRelayed(watched('mark'));
    engine.queue.take('relay');

    await engine.upkeep().refresh(await engine.load(id), subjectState());
    expect(engine.queue.take('relay')).toEqual([]);
    await engine.upkeep().refresh(await engine.load(id), changedState);

    expect(engine.queue.take('relay').map(({ task }) => task)).toEqual([{ id }]);
  });
});

describe('a subject that Baton can’t read', () => {
  it.each<[string, StepDefinition, 'mark' | 'ignore']>([
    ['in an approver lookup', step({ exclude: ['assignee'] }), 'ignore'],
    ['in a content check', step(), 'mark'],
  ])(
    'keeps its approval pending, and is reported once, if the problem is noticed %s',
    async (_when, asked, onChange) => {
      const { engine, id } = await givenApproval(watched(onChange, [asked]));
      engine.world.subject = undefined;

      await engine.relay(id);
      engine.clock.advance(DAY_MS);
      await engine.upkeep().run(id);
      await engine.relay(id);

      expect(await engine.stateOf(id)).toMatchObject({ status: 'pending', unreadable: { since: START } });
      expect(typesOf(engine).filter((type) => type === 'subject.unreadable')).toHaveLength(1);
    },
  );

  it('is read again after five minutes, and then less and less often', async () => {
    const { engine, id } = await givenRelayed(watched('mark'), { subject: undefined });
    engine.calls.length = 0;

    const readAt: number[] = [];
    for (let minute = 0; minute < 3 * 24 * 60; minute += 5) {
      engine.clock.advance(5 * MINUTE_MS);
      if ((await engine.due()).includes(id)) await engine.upkeep().run(id);
      if (engine.calls.splice(0).length > 0) readAt.push((minute + 5) / 60);
    }

    expect(readAt.slice(0, 4)).toEqual([5 / 60, 10 / 60, 20 / 60, 40 / 60]);
    expect(readAt.length).toBeLessThan(14);
  });

  it('keeps steps from closing until its content is compared', async () => {
    const { engine, id } = await givenRelayed(watched('mark', [userStep([ADA], { type: 'all' })]));
    engine.world.subject = undefined;
    for (let day = 0; day < 7; day += 1) {
      engine.clock.advance(APPROVER_LOOKUP_INTERVAL_MS);
      await engine.upkeep().run(id);
    }
    await engine.do(id, decision(ADA));
    await engine.relay(id);
    expect(await engine.stateOf(id)).toMatchObject({ status: 'pending', steps: [{ status: 'open' }] });

    engine.world.subject = changedState;
    await engine.upkeep().visit(await engine.load(id), ADA);
    const changed = await engine.stateOf(id);
    expect(changed).toMatchObject({ status: 'pending', outdatedAt: engine.clock.now() });
    expect(changed).not.toHaveProperty('unreadable');

    engine.world.subject = subjectState();
    await engine.changes().onSubjectChanged({ subject: subjectState().subject });
    expect((await engine.stateOf(id)).status).toBe('approved');
  });
});

it('starts no new approvals without a license, but lets open ones finish', async () => {
  const engine = givenEngine();
  const id = await engine.start(definition({ steps: [userStep([ADA])] }));
  engine.world.licensed = false;

  await expect(engine.start(definition(), 'request-2')).rejects.toThrow('not-licensed');
  expect(await engine.start(definition({ steps: [userStep([ADA])] }))).toBe(id);
  await engine.do(id, decision(ADA));
  expect((await engine.stateOf(id)).status).toBe('approved');
});

it('reminds the requester of requested changes only on working days', async () => {
  const hours = [1, 2, 3, 4, 5].map((day) => ({ day, from: '09:00', to: '17:00' }));
  const calendar = { timeZone: 'Etc/UTC', hours, holidays: ['2026-03-09'] };
  const friday = Date.parse('2026-03-06T16:00:00Z');
  const engine = givenEngine();
  const id = await engine.start(definition({ steps: [userStep([ADA])], terms: terms({ calendar }) }));
  engine.clock.advance(friday - engine.clock.now());
  await engine.do(id, decision(ADA, 'request-changes', 'Name the owner.'));
  await engine.relay(id);

  const [step] = (await engine.stateOf(id)).steps;
  const days = step?.status === 'returned' ? step.promptAt?.map((at) => new Date(at).toISOString().slice(0, 13)) : [];
  expect(days).toEqual(['2026-03-10T16', '2026-03-11T16', '2026-03-12T16', '2026-03-13T16', '2026-03-16T16']);
});

describe('run', () => {
  it('performs the work that is due, and leaves the resulting events to the relay', async () => {
    const engine = givenEngine();
    const reminding = deadline({ dueInMinutes: 240, remindBeforeMinutes: [60] });
    const id = await engine.start(definition({ steps: [step({ deadline: reminding })] }));
    await engine.relay(id);
    engine.queue.take('relay');

    engine.clock.advance(3 * HOUR_MS);
    expect(await engine.due()).toEqual([id]);
    await engine.upkeep().run(id);
    await engine.upkeep().run(id);
    await engine.relay(id);

    expect(typesOf(engine).filter((type) => type === 'step.reminded')).toHaveLength(1);
    expect(engine.queue.take('relay')[0]?.task).toEqual({ id });
  });

  it('delays a deadline until the product responds', async () => {
    const engine = givenEngine();
    const steps = [step({ deadline: deadline() }), groupStep({ together: true })];
    const id = await engine.start(definition({ steps }));
    await engine.relay(id);
    engine.clock.advance(4 * HOUR_MS);
    engine.queue.take('relay');

    engine.world.down = true;
    await engine.upkeep().run(id);
    expect((await engine.stateOf(id)).status).toBe('pending');
    engine.world.down = false;
    await engine.upkeep().run(id);

    expect((await engine.stateOf(id)).status).toBe('expired');
    expect(engine.queue.take('relay')).toHaveLength(1);
  });

  it('settles the outcome after the undo time', async () => {
    const { engine, id } = await givenApproval(
      definition({ steps: [userStep([ADA])], terms: terms({ undoMinutes: 10 }) }),
    );
    await engine.do(id, decision(ADA));
    expect(await engine.due()).toEqual([]);

    engine.clock.advance(600_000);
    expect(await engine.due()).toEqual([id]);
    await engine.upkeep().run(id);

    expect(await engine.stateOf(id)).toMatchObject({ status: 'approved', settled: true });
  });

  it('ignores an approval that does not exist', async () => {
    const engine = givenEngine();

    await engine.upkeep().run(toApprovalId('apr-9'));

    expect(engine.queue.tasks).toEqual([]);
  });
});

describe('a renewal', () => {
  const yearly = definition({
    steps: [userStep([ADA, BEN], ANY)],
    terms: terms({ validity: { days: 30, renewDaysBefore: 5 } }),
  });

  async function givenRenewing(more: Parameters<typeof givenEngine>[0] = {}) {
    const { engine, id } = await givenApproval(yearly, { definitions: [yearly], ...more });
    await engine.do(id, decision(ADA));
    await engine.relay(id);
    engine.clock.advance(25 * DAY_MS);
    return { engine, id };
  }

  async function lapse(engine: Engine, id: ApprovalId): Promise<void> {
    engine.clock.advance(5 * DAY_MS);
    await engine.upkeep().run(id);
    await engine.relay(id);
  }

  it('starts one new approval, however often it runs', async () => {
    const { engine, id } = await givenRenewing();
    expect(await engine.due()).toEqual([id]);

    await engine.upkeep().run(id);
    const stored = await engine.load(id);
    await engine.upkeep().run(id);
    await Promise.all([
      engine.upkeep().processWaiting(stored),
      engine.upkeep().processWaiting(stored),
      engine.relay(id),
    ]);

    const [, ...others] = await engine.queries.loadMany(
      (await engine.subjectIndex.load(subjectState().subject)).approvals,
    );
    expect(others.map(({ state }) => [state.follows, state.requester, state.status])).toEqual([[id, RITA, 'pending']]);
    expect(engine.all()).toHaveLength(2);
  });

  it('is postponed, together with its notice, while the product does not respond', async () => {
    const { engine, id } = await givenRenewing();
    engine.world.down = true;

    await engine.upkeep().run(id);
    await expect(engine.relay(id)).rejects.toBeInstanceOf(TransientError);
    expect(typesOf(engine)).not.toContain('approval.renewing');

    engine.world.down = false;
    await engine.relay(id);
    expect(typesOf(engine)).toContain('approval.renewing');
    expect(engine.all()).toHaveLength(2);
  });

  it.each<[string, RenewalFault, (engine: Engine) => void]>([
    ['the definition is archived', 'definition-archived', ({ world }) => Object.assign(world, { definitions: [] })],
    ['the subject is gone', 'subject-gone', ({ world }) => Object.assign(world, { subject: undefined })],
    ['the license has ended', 'not-licensed', ({ world }) => Object.assign(world, { licensed: false })],
    [
      'the product refuses the read',
      'subject-gone',
      ({ world }) => Object.assign(world, { down: new PermanentError('jira-400') }),
    ],
    [
      'the subject has left the scope',
      'out-of-scope',
      ({ world }) =>
        Object.assign(world, {
          definitions: [definition({ ...yearly, scope: { type: 'chosen', projects: ['ELSE'], spaces: [] } })],
        }),
    ],
    [
      'no step applies',
      'no-step-applies',
      ({ world }) =>
        Object.assign(world, {
          definitions: [definition({ ...yearly, steps: [step({ when: { op: 'exists', fact: 'label' } })] })],
        }),
    ],
  ])('is not started if %s, says why, and starts at the lapse if that has passed', async (_which, fault, change) => {
    const { engine, id } = await givenRenewing();
    const unobstructed = { ...engine.world };
    change(engine);

    await engine.upkeep().run(id);
    await engine.relay(id);

    expect(engine.all()).toEqual([id]);
    expect((await engine.load(id)).state).toMatchObject({ notRenewed: fault });
    expect(engine.log.events()).toContain('renewal-failed');

    Object.assign(engine.world, unobstructed);
    await lapse(engine, id);

    expect(engine.all()).toHaveLength(2);
    expect(await engine.stateOf(id)).not.toHaveProperty('notRenewed');
  });

  it.each<[string, RenewalFault, (engine: Engine) => unknown]>([
    ['the new obstacle', 'definition-archived', ({ world }) => Object.assign(world, { definitions: [] })],
    [
      'the reported obstacle if a person has asked since',
      'not-licensed',
      (engine) => engine.start(yearly, 'request-2'),
    ],
  ])('is not started at the lapse, and names %s', async (_which, notRenewed, change) => {
    const { engine, id } = await givenRenewing();
    engine.world.licensed = false;
    await engine.upkeep().run(id);
    await engine.relay(id);
    engine.world.licensed = true;
    await change(engine);
    const before = engine.all();

    await lapse(engine, id);

    expect([engine.all(), await engine.stateOf(id)]).toMatchObject([before, { validity: 'lapsed', notRenewed }]);
  });

  it('offers a new request at the next visit once the license is back, and starts nothing', async () => {
    const { engine, id } = await givenRenewing();
    engine.world.licensed = false;
    await lapse(engine, id);
    const stored = await engine.load(id);
    const state = { ...stored.state, startObstacle: 'not-licensed' } as const;
    await engine.approvals.records.save({ ...stored, state }, [], engine.clock.now());
    engine.world.licensed = true;

    const visited = await engine.upkeep().visit(await engine.load(id), RITA);
    await engine.relay(id);

    expect([visited.state.startObstacle, engine.all()]).toEqual([undefined, [id]]);
  });

  it('is not started, and sends no notice, if a newer approval supersedes the old one', async () => {
    const { engine, id } = await givenRenewing();
    const newer = await engine.start(yearly, 'request-2');

    await engine.upkeep().run(id);
    await engine.relay(id);

    expect(engine.all()).toEqual([id, newer]);
    expect((await engine.load(id)).state).toMatchObject({ validity: 'renewing', notRenewed: 'has-successor' });
  });

  it('is started when the old approval lapses if the newer one was canceled', async () => {
    const { engine, id } = await givenRenewing();
    const newer = await engine.start(yearly, 'request-2');
    await engine.upkeep().run(id);
    await engine.relay(id);
    await engine.do(newer, cancelBy(RITA));

    engine.clock.advance(5 * DAY_MS);
    await engine.upkeep().run(id);
    await engine.relay(id);

    expect(engine.all()).toHaveLength(3);
    expect((await engine.load(id)).state).toMatchObject({ validity: 'lapsed' });
    expect((await engine.load(id)).state).not.toHaveProperty('notRenewed');
  });

  it('is not retried before the lapse after it has failed', async () => {
    const { engine, id } = await givenRenewing();
    engine.world.definitions = [];
    await engine.upkeep().run(id);
    await engine.upkeep().processWaiting(await engine.load(id));
    engine.world.definitions = [yearly];

    await engine.relay(id);

    expect(engine.all()).toEqual([id]);
  });
});

it('retries on the latest state after a write conflict', async () => {
  const { engine, id } = await givenApproval(watched('mark', [groupStep()]));
  const stale = await engine.load(id);
  await engine.do(id, observation(fingerprintOf(changedState.content, changePolicy())));

  const present = await engine.upkeep().processWaiting(stale);

  expect(present.state.steps.map(({ status }) => status)).toEqual(['open']);
});
