import { describe, expect, it } from 'vitest';
import { seenOf } from '../../../src/approvals/core/content/seen';
import type { Definition } from '../../../src/approvals/core/definition';
import { queuedCommand } from '../../../src/approvals/slack/commands';
import { toAuditEntry } from '../../../src/approvals/store/entries';
import { PermanentError, TransientError } from '../../../src/base/shared/errors';
import { err, ok } from '../../../src/base/shared/result';
import { createRights } from '../../../src/site/subjects/access/rights';
import {
  ADA,
  ANY,
  BEN,
  CLEO,
  changePolicy,
  crowd,
  deadline,
  decision,
  definition,
  groupStep,
  HOUR_MS,
  MINUTE_MS,
  step,
  subjectState,
  terms,
  userStep,
  vote,
} from '../../support/builders';
import { sweptKeys } from '../../support/swept';
import { givenEngine, type World } from '../given-engine';

const ALONE = definition({ steps: [userStep([ADA])] });
const SILENCE_APPROVES = definition({
  steps: [{ ...userStep([ADA]), deadline: deadline({ dueInMinutes: 60, onExpiry: 'approve' }) }],
});
const paying = (euros: string) => subjectState({ content: { parts: { summary: `Pay ${euros} euros` } } });
const under = (onChange: 'ignore' | 'tell' | 'mark' | 'ask-again', what = ALONE): Definition => ({
  ...what,
  terms: terms({ changes: changePolicy({ onChange }) }),
});

async function given(what = ALONE) {
  const engine = givenEngine({ subject: paying('900') });
  const id = await engine.start(what);
  await engine.relay(id);
  engine.calls.length = 0;
  return {
    ...engine,
    id,
    click: (by = ADA, more: object = {}, clickId?: string) => engine.click(id, by, more, clickId),
    relay: () => engine.relay(id),
    sweep: () => engine.upkeep().run(id),
    status: async () => (await engine.stateOf(id)).status,
  };
}

describe('a click', () => {
  it('doesn’t count if the subject has moved to where the approver has no access', async () => {
    const { click, world, upkeep, id, status } = await given();
    const state = paying('900');
    const rights = createRights({
      access: { fetchAccess: async ({ key }) => (key === state.subject.key ? 'yes' : 'no') },
      profiles: { fetchActiveStatus: async (ids) => new Map(ids.map((each) => [each, true])) },
    });
    await click();

    world.subject = { ...state, subject: { ...state.subject, key: 'SECRET-1', container: 'SECRET' } };
    await upkeep({ rights }).run(id);

    expect(await status()).toBe('pending');
  });

  it('changes no state and calls no product until it is checked', async () => {
    const { click, relay, stateOf, status, id, calls, told } = await given();
    const before = await stateOf(id);

    await click();
    expect([await stateOf(id), calls]).toEqual([before, []]);

    await relay();
    expect([await status(), told]).toEqual(['approved', ['You approved OPS-1. The approval is complete.']]);
  });

  it('is found by the sweep if its task is lost', async () => {
    const { click, store, clock, id } = await given();
    await click();

    expect(await sweptKeys(store, 'owed-events', clock.now() + MINUTE_MS)).toEqual([id]);
  });

  it.each<[string, Partial<World>, string]>([
    ['is deactivated', { gone: [ADA] }, 'account is deactivated'],
    ['has lost access', { access: { [ADA]: 'no' } }, 'no longer have access'],
    ['may or may not have access', { access: { [ADA]: 'unknown' } }, 'can’t confirm your access. Decide in Jira.'],
    ['decides on a subject that Baton can’t read', { subject: undefined }, 'can’t confirm your access'],
    ['has left the group', { groups: { 'g-1': [BEN] } }, 'no longer an approver'],
    [
      'is in a group that Jira no longer lists',
      {
        groups: {
          get 'g-1'(): never {
            throw new PermanentError('jira-403');
          },
        },
      },
      'whether you’re still an approver',
    ],
  ])('is refused, and its comment returned, if the approver %s', async (_what, change, text) => {
    const { click, relay, world, told, relayed } = await given(definition({ steps: [groupStep({ quorum: ANY })] }));
    await click(ADA, { comment: 'Fine by me' });
    Object.assign(world, change);

    await relay();

    expect(relayed.map(({ type }) => type)).not.toContain('decision.made');
    expect(told).toEqual([expect.stringMatching(new RegExp(`${text}.*\\nFine by me`))]);
  });

  it('is accepted from a person who has joined the group since the last lookup', async () => {
    const { click, relay, world, status } = await given(definition({ steps: [groupStep({ quorum: ANY })] }));
    world.groups = { 'g-1': [ADA, CLEO] };

    await click(CLEO);
    await relay();

    expect(await status()).toBe('approved');
  });

  it.each(['tell', 'mark', 'ask-again'] as const)(
    'is refused, showing the change, if the content changes before it is checked and the policy is "%s"',
    async (policy) => {
      const { click, relay, world, status, told } = await given(under(policy));
      await click();
      world.subject = paying('90,000');

      await relay();

      expect([await status(), told]).toEqual(['pending', [expect.stringMatching(/Pay 900 euros.*Pay 90,000 euros/)]]);
    },
  );

  it('is refused if the edit that the person saw was undone', async () => {
    const { click, relay, world, told, changes } = await given(under('tell'));
    world.subject = paying('9');
    await changes().onSubjectChanged(world.subject);
    await click();
    world.subject = paying('900');

    await relay();

    expect(told).toEqual([expect.stringMatching(/from “Pay 9 euros” to “Pay 900 euros”/)]);
  });

  it('does not reveal the change to a person without access', async () => {
    const { click, relay, world, told } = await given(under('tell'));
    await click();
    Object.assign(world, { subject: paying('90,000'), access: { [ADA]: 'no' } });

    await relay();

    expect(told).toEqual([expect.not.stringContaining('90,000')]);
  });

  it('keeps its text and its response URL out of the audit log', async () => {
    const { click, sweep, world, load, id } = await given();
    await click(ADA, { comment: 'Fine by me' });
    world.gone = [ADA];
    await sweep();

    const stored = await load(id);
    const entries = JSON.stringify(stored.outbox.map((each) => toAuditEntry(stored, each)));
    expect(entries).toContain('command.refused');
    expect(entries).not.toMatch(/Fine by me|hooks\.slack/);
  });

  it('is not stored while the record is full of other clicks', async () => {
    const people = crowd(40);
    const { click, relay } = await given(definition({ steps: [userStep(people)] }));
    const refusals = [];
    for (const each of people) refusals.push((await click(each, { comment: 'x'.repeat(2_000) })).refusal);
    expect(new Set(refusals)).toEqual(new Set([undefined, 'too-many-clicks']));

    await relay();
    expect((await click(people.at(-1))).refusal).toBeUndefined();
  });
});

describe('a second click while the first is waiting to be checked', () => {
  it.each([
    ['is not stored if it is the same decision', {}, { refusal: 'already-saving' }, 'approved'],
    [
      'is not stored if it repeats it on an older message',
      { seen: 'older' },
      { refusal: 'already-saving' },
      'approved',
    ],
    [
      'replaces the first if it is another decision on an older message',
      { kind: 'reject', seen: 'older' },
      { replaced: { id: 'first' } },
      'rejected',
    ],
    ['replaces the first if it is another decision', { kind: 'reject' }, { replaced: { id: 'first' } }, 'rejected'],
    ['removes the first if it is an undo', { type: 'withdraw' }, { replaced: { id: 'first' } }, 'pending'],
    [
      'is refused if the step does not offer its decision',
      { kind: 'vote' },
      { refusal: 'kind-not-offered' },
      'approved',
    ],
  ])('%s, even if Slack redelivers the first click', async (_what, second, answer, outcome) => {
    const { click, relay, status } = await given();
    await click(ADA, {}, 'first');

    expect(await click(ADA, second)).toMatchObject(answer);
    await click(ADA, {}, 'first');
    await relay();

    expect(await status()).toBe(outcome);
  });

  it('does not confirm a decision that an undo in the panel removes in the same write', async () => {
    const { click, load, id, upkeep, told } = await given(definition({ steps: [step()] }));
    await click();

    await upkeep().handle(await load(id), { type: 'withdraw', by: ADA }, { id: 'call', correlation: 'c' });

    expect(told).toEqual(['Your decision on OPS-1 is undone. You can decide again.']);
  });

  it('sends the comment from the replaced decision back to the approver', async () => {
    const { click, relay, told } = await given();
    await click(ADA, { kind: 'reject', comment: 'Too dear' });
    await click();
    await relay();

    expect(told).toContainEqual(expect.stringContaining('Too dear'));
  });
});

describe('a deadline that approves automatically', () => {
  it('approves on behalf of an approver who has not responded', async () => {
    const { clock, relay, sweep, status } = await given(SILENCE_APPROVES);
    clock.advance(HOUR_MS / 2);
    await sweep();
    await relay();
    clock.advance(HOUR_MS / 2);
    await sweep();

    expect(await status()).toBe('approved');
  });

  it.each<[string, Partial<World>, string]>([
    ['is applied', {}, 'rejected'],
    ['has to be refused', { subject: paying('90,000') }, 'expired'],
  ])('does not override a rejection that arrived in time and %s hours later', async (_what, change, outcome) => {
    const { click, clock, sweep, status, world } = await given(under('tell', SILENCE_APPROVES));
    clock.advance(HOUR_MS - 1);
    await click(ADA, { kind: 'reject' });
    clock.advance(5 * HOUR_MS);
    Object.assign(world, change);

    await sweep();

    expect(await status()).toBe(outcome);
  });

  it('does not approve if a rejection was refused earlier', async () => {
    const { click, clock, relay, sweep, status } = await given(under('tell', SILENCE_APPROVES));
    await click(ADA, { kind: 'reject', seen: 'something else' });
    await relay();
    clock.advance(HOUR_MS);

    await sweep();

    expect(await status()).toBe('expired');
  });

  it('gives precedence to a click that is stored in time, after the approval was loaded', async () => {
    const { click, clock, load, id, upkeep, status } = await given(SILENCE_APPROVES);
    const loaded = await load(id);
    await click(ADA, { kind: 'reject' });
    clock.advance(HOUR_MS);

    await upkeep().processWaiting(loaded);

    expect(await status()).toBe('rejected');
  });
});

describe('the undo time', () => {
  it('starts when the decision is applied, and is compared with the time when the undo arrived', async () => {
    const { click, clock, relay, sweep, status } = await given({ ...ALONE, terms: terms({ undoMinutes: 5 }) });
    await click();
    clock.advance(HOUR_MS);
    await relay();
    clock.advance(4 * MINUTE_MS);
    await click(ADA, { type: 'withdraw' });
    await click(ADA, { kind: 'reject' });
    clock.advance(HOUR_MS);

    await sweep();

    expect(await status()).toBe('rejected');
  });
});

describe('two relays', () => {
  it.each([
    ['loses', 'yes', 'no', 'approved'],
    ['regains', 'no', 'yes', 'pending'],
  ] as const)(
    'agree on one outcome if the approver %s access between their checks',
    async (_what, first, second, outcome) => {
      const { click, load, id, upkeep, relay, world, told, status } = await given();
      await click();
      const loaded = await load(id);

      world.access = { [ADA]: first };
      await relay();
      world.access = { [ADA]: second };
      await upkeep().processWaiting(loaded);
      await relay();

      expect([await status(), told.length]).toEqual([outcome, 1]);
    },
  );
});

describe('a product outage', () => {
  it('delays a click until the product’s retry time, and shows the delay once', async () => {
    const { click, relay, world, clock, calls, told, status, queue } = await given();
    await click();
    world.down = new TransientError('jira 429', { retryAfterMs: 10 * MINUTE_MS });
    await relay();
    await relay();
    expect([calls, told]).toEqual([['subject'], ['(shows the delay)']]);
    expect(queue.take('relay').at(-1)?.delaySeconds).toBe(600);

    world.down = false;
    clock.advance(10 * MINUTE_MS);
    await relay();
    expect(await status()).toBe('approved');
  });

  it('makes a decision in the panel fail without storing anything', async () => {
    const { world, load, id, upkeep } = await given(definition({ steps: [step()] }));
    const stored = await load(id);
    const command = { type: 'decide', by: ADA, kind: 'approve', via: 'jira', seen: seenOf(stored.state) } as const;
    world.down = true;

    await expect(upkeep().handle(stored, command, { id: 'call', correlation: 'c' })).rejects.toThrow('jira-503');
    expect(await load(id)).toEqual(stored);
  });
});

describe('a rejection that is waiting to be checked', () => {
  it.each([
    ['an older click from the queue', -1_000, {}, 'replaced'],
    ['an undo after the deadline', HOUR_MS, { type: 'withdraw' }, 'step-expired'],
  ])('is not replaced by %s', async (_what, afterMs, second, refusal) => {
    const { click, clock, sweep, status } = await given(SILENCE_APPROVES);
    await click(ADA, { kind: 'reject' });
    clock.advance(afterMs);

    expect(await click(ADA, second)).toMatchObject({ refusal });
    await sweep();
    expect(await status()).toBe('rejected');
  });
});

it('undoes an applied decision together with a later one that is waiting to be checked', async () => {
  const { click, relay, stateOf, id } = await given(definition({ steps: [userStep([ADA, BEN, CLEO])] }));
  for (const each of [ADA, BEN]) await click(each);
  await relay();
  await click(BEN, { type: 'withdraw' });
  await click(ADA, { kind: 'reject' });

  await click(ADA, { type: 'withdraw' });
  await relay();

  expect((await stateOf(id)).steps[0]?.approvers[0]?.decision).toBeUndefined();
});

it('refuses a decision that was queued without `seen` once the content has changed', async () => {
  const { click, relay, world, changes, stateOf, id, status } = await given(under('tell'));
  world.subject = paying('90,000');
  await changes().onSubjectChanged(world.subject);

  await click(ADA, queuedCommand(await stateOf(id), { ...decision(ADA), step: 0 }));
  await relay();

  expect(await status()).toBe('pending');
});

describe('a deadline that would otherwise approve automatically', () => {
  it('expires the step after a rejecting vote was refused', async () => {
    const steps = SILENCE_APPROVES.steps.map((each) => ({ ...each, vote: vote() }));
    const { click, clock, sweep, status } = await given(under('tell', definition({ steps })));
    await click(ADA, { kind: 'vote', options: [1], seen: 'something else' });
    clock.advance(HOUR_MS);

    await sweep();

    expect(await status()).toBe('expired');
  });

  it('expires the step if it finds an edit while a click is being stored', async () => {
    const { click, clock, load, id, upkeep, world, status } = await given(under('tell', SILENCE_APPROVES));
    const loaded = await load(id);
    await click();
    world.subject = paying('90,000');
    clock.advance(HOUR_MS);

    await upkeep().processWaiting(loaded);

    expect(await status()).toBe('expired');
  });
});

describe('a click during a failing read', () => {
  const refuse = () => Promise.reject(new PermanentError('jira-403'));

  it('is applied even if Jira refuses to return user profiles', async () => {
    const { click, relay, profiles, status } = await given();
    profiles.fetchActiveStatus = refuse;
    await click();
    await relay();

    expect(await status()).toBe('approved');
  });

  it('is answered without a retry if any other read is permanently refused', async () => {
    const { click, relay, upkeep, id, told } = await given();
    await click(ADA, { comment: 'Fine by me' });

    await upkeep({ rights: { checkRights: refuse } }).run(id);
    await relay();

    expect(told).toEqual([expect.stringMatching(/Decide in Jira.*Fine by me/s)]);
  });

  it('is applied while another person’s reassignment is still waiting for an account lookup', async () => {
    const { click, upkeep, id, status } = await given(definition({ steps: [groupStep({ quorum: ANY })] }));
    await click(BEN, { type: 'reassign-in-slack', team: 'T1', user: 'U1', reason: 'Away' });
    await click();

    await upkeep({
      people: {
        trust: { resolveAccount: async () => err('still-looking') },
        findDeactivated: async () => [],
        findDisconnected: async () => [],
      },
    }).run(id);

    expect(await status()).toBe('approved');
  });
});

it.each([
  ['no', 'This person has no access.'],
  ['unknown', 'Baton can’t confirm that this person has access.'],
] as const)('refuses to reassign in Slack, and says why, if the person’s access is "%s"', async (access, reason) => {
  const { click, upkeep, relay, world, told, id } = await given();
  world.access = { [BEN]: access };
  await click(ADA, { type: 'reassign-in-slack', team: 'T1', user: 'U1', reason: 'Away' });

  await upkeep({
    people: {
      trust: { resolveAccount: async () => ok(BEN) },
      findDeactivated: async () => [],
      findDisconnected: async () => [],
    },
  }).run(id);
  await relay();

  expect(told.join()).toContain(reason);
});

it('doesn’t let a moderator close a vote on content that they haven’t seen', async () => {
  const steps = [{ ...userStep([ADA]), vote: vote({ moderator: BEN }) }];
  const { click, relay, load, id, upkeep, world } = await given(under('tell', definition({ steps })));
  await click(ADA, { kind: 'vote', options: [0] });
  await relay();
  const stored = await load(id);
  const command = { type: 'close-vote', by: { id: BEN }, step: 0, seen: seenOf(stored.state) } as const;
  world.subject = paying('90,000');

  const result = await upkeep().handle(stored, command, { id: 'call', correlation: 'c' });

  expect(result).toMatchObject({ error: { code: 'content-changed' } });
});
