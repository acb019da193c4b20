import { describe, expect, it } from 'vitest';
import type { Store } from '../../../src/base/ports';
import { type PersonId, toAccountId, toDefinitionId } from '../../../src/base/shared/brand';
import { ConflictError, UnreadableError } from '../../../src/base/shared/errors';
import { NEVER } from '../../../src/base/time/instant';
import type { DelegationDraft } from '../../../src/site/people/core/delegation';
import { createDelegations, type Delegations } from '../../../src/site/people/delegations';
import { ADA, BEN, CLEO, crowd, DAY_MS, EVE, HOUR_MS, OLGA } from '../../support/builders';
import { fakeClock, START } from '../../support/fake-ports';
import { createMemoryStore, type StoreCall } from '../../support/memory-store';

const draft = (more: Partial<DelegationDraft> = {}): DelegationDraft => ({
  from: START,
  until: START + DAY_MS,
  definitions: 'all',
  to: [BEN],
  ...more,
});

/** `meanwhile` runs once, between the read and the write of the first change. */
function given({ meanwhile }: { meanwhile?: () => Promise<unknown> } = {}) {
  const clock = fakeClock();
  const store = createMemoryStore({ clock });
  const calls: StoreCall[] = [];
  let other = meanwhile;
  const watched = store.through(async (call, effect) => {
    calls.push(call);
    const first = other;
    if (call.operation !== 'createEntity' && call.operation !== 'commit') return effect();
    other = undefined;
    await first?.();
    return effect();
  });
  const counts = new Map<string, number>();
  const ids = {
    next: (prefix: string) => `${prefix}-${counts.set(prefix, (counts.get(prefix) ?? 0) + 1).get(prefix)}`,
  };
  return { clock, store, calls, ids, delegations: createDelegations({ store: watched, ids, clock }) };
}

describe('saving a delegation', () => {
  it('records who saved it and when', async () => {
    const { delegations } = given();

    const saved = await delegations.save(ADA, draft({ definitions: [toDefinitionId('def-1')], to: [BEN, CLEO] }), OLGA);

    const rule = {
      id: 'dlg-1',
      person: ADA,
      from: START,
      until: START + DAY_MS,
      definitions: ['def-1'],
      to: [BEN, CLEO],
      createdAt: START,
      createdBy: OLGA,
    };
    expect(saved).toEqual({ ok: true, value: rule });
    expect(await delegations.loadRules([ADA, BEN])).toEqual(new Map([[ADA, [rule]]]));
  });

  it('keeps the person’s other rules', async () => {
    const { delegations } = given();

    await delegations.save(ADA, draft(), ADA);
    await delegations.save(ADA, draft({ from: START + DAY_MS, until: START + 2 * DAY_MS, to: [CLEO] }), ADA);

    const rules = (await delegations.loadRules([ADA])).get(ADA);
    expect(rules?.map(({ id, to }) => [id, ...to])).toEqual([
      ['dlg-1', BEN],
      ['dlg-2', CLEO],
    ]);
  });

  it('replaces the rule with the same id', async () => {
    const { delegations } = given();
    await delegations.save(ADA, draft(), ADA);

    const saved = await delegations.save(ADA, draft({ id: 'dlg-1', to: [CLEO] }), ADA);

    expect(saved).toMatchObject({ ok: true, value: { id: 'dlg-1', to: [CLEO] } });
    expect((await delegations.loadRules([ADA])).get(ADA)).toHaveLength(1);
  });

  it('is refused if the rule to replace no longer exists', async () => {
    const { delegations } = given();

    expect(await delegations.save(ADA, draft({ id: 'dlg-9' }), ADA)).toEqual({ ok: false, error: { type: 'gone' } });
  });

  it('drops rules that ended 30 days ago', async () => {
    const { delegations, clock } = given();
    await delegations.save(ADA, draft({ until: START + HOUR_MS }), ADA);
    clock.advance(HOUR_MS + 30 * DAY_MS);

    await delegations.save(ADA, draft({ until: START + 31 * DAY_MS }), ADA);

    expect((await delegations.loadRules([ADA])).get(ADA)?.map(({ id }) => id)).toEqual(['dlg-2']);
  });

  it('reports problems without writing anything', async () => {
    const { delegations, store } = given();

    const saved = await delegations.save(ADA, draft({ to: [BEN, BEN] }), ADA);

    expect(saved).toMatchObject({ ok: false, error: { type: 'faults', faults: [{ field: 'to' }] } });
    expect(store.all('delegation').size).toBe(0);
  });

  it('lets two people name each other', async () => {
    const { delegations } = given();
    await delegations.save(BEN, draft({ to: [ADA] }), BEN);

    expect(await delegations.save(ADA, draft(), ADA)).toMatchObject({ ok: true });
  });
});

describe('the audit log', () => {
  const terms = { from: START, until: START + DAY_MS, definitions: 'all', delegates: [BEN] };
  const planned = { from: START + 2 * DAY_MS, until: START + 3 * DAY_MS };

  it.each<[string, (delegations: Delegations) => Promise<unknown>, readonly object[]]>([
    [
      'another delegate',
      (all) => all.save(ADA, draft({ id: 'dlg-1', to: [CLEO] }), ADA),
      [{ before: terms, after: { ...terms, delegates: [CLEO] } }],
    ],
    ['a removal', (all) => all.remove(ADA, 'dlg-1'), [{ before: terms }]],
    ['a return', (all) => all.setBack(ADA, ADA), [{ before: terms }]],
    [
      'an earlier return',
      (all) => all.setAway(ADA, START + HOUR_MS, ADA),
      [{ before: terms, after: { ...terms, until: START + HOUR_MS } }],
    ],
    [
      'a planned delegation that is cancelled',
      (all) => all.save(ADA, draft(planned), ADA).then(() => all.cancelPlanned(ADA)),
      [{ after: { ...terms, ...planned } }, { before: { ...terms, ...planned } }],
    ],
    ['an absence without a delegate', (all) => all.save(ADA, draft({ ...planned, to: [] }), ADA), []],
    ['saving the same again', (all) => all.save(ADA, draft({ id: 'dlg-1' }), ADA), []],
  ])('follows %s', async (_name, change, expected) => {
    const { delegations, store } = given();
    await delegations.save(ADA, draft(), ADA);

    await change(delegations);

    const entries = [...store.all('audit').values()].map((row) => [Object(row).actor, Object(row).data.event]);
    const events = [{ after: terms }, ...expected].map((each) => ({ type: 'absence.changed', account: ADA, ...each }));
    expect(entries).toEqual(events.map((event) => [ADA, event]));
  });
});

describe('removing a delegation', () => {
  it('returns the removed rule', async () => {
    const { delegations } = given();
    await delegations.save(ADA, draft(), ADA);

    expect(await delegations.remove(ADA, 'dlg-1')).toMatchObject({ ok: true, value: { id: 'dlg-1' } });
    expect((await delegations.loadRules([ADA])).get(ADA)).toEqual([]);
  });

  it.each([
    ['that belongs to another person', BEN, 'dlg-1'],
    ['that does not exist', ADA, 'dlg-9'],
  ])('is refused for a rule %s', async (_name, person, id) => {
    const { delegations } = given();
    await delegations.save(ADA, draft(), ADA);

    expect(await delegations.remove(person, id)).toEqual({ ok: false, error: { type: 'gone' } });
    expect((await delegations.loadRules([ADA])).get(ADA)).toHaveLength(1);
  });
});

describe('absences', () => {
  const day = (nth: number) => START + nth * DAY_MS;
  const days = (from: number, until: number) => ({ from: day(from), until: day(until) });

  it('include only rules that cover all definitions, and are loaded in one read', async () => {
    const { delegations, calls } = given();
    await delegations.save(ADA, draft({ to: [] }), ADA);
    await delegations.save(CLEO, draft({ definitions: [toDefinitionId('def-1')] }), CLEO);
    calls.length = 0;

    expect([...(await delegations.loadAbsences([ADA, BEN, CLEO]))]).toEqual([
      [ADA, [days(0, 1)]],
      [CLEO, []],
    ]);
    expect(calls).toHaveLength(1);
  });

  it('merge rules that overlap or touch', async () => {
    const { delegations } = given();
    for (const span of [days(8, 9), days(4, 5), days(1, 2)]) await delegations.save(ADA, draft(span), ADA);
    await delegations.save(ADA, draft({ ...days(0, 4), to: [] }), ADA);

    expect((await delegations.loadAbsences([ADA])).get(ADA)).toEqual([days(0, 5), days(8, 9)]);
  });

  it('end when the person is back, except for planned ones', async () => {
    const { delegations, clock } = given();
    await delegations.setAway(ADA, NEVER, OLGA);
    for (const span of [days(0, 5), days(8, 9)]) await delegations.save(ADA, draft(span), ADA);
    clock.advance(2 * DAY_MS);

    expect(await delegations.setBack(ADA, OLGA)).toMatchObject({ ok: true });
    expect((await delegations.loadAbsences([ADA])).get(ADA)).toEqual([days(0, 2), days(8, 9)]);
    expect(await delegations.setBack(ADA, OLGA)).toEqual({ ok: false, error: { type: 'gone' } });
  });

  it.each([2, 9])('keep their start date when the end date moves to day %i', async (until) => {
    const { delegations, clock } = given();
    await delegations.setAway(ADA, day(5), ADA);
    clock.advance(DAY_MS);
    await delegations.setAway(ADA, day(until), ADA);

    expect((await delegations.loadAbsences([ADA])).get(ADA)).toEqual([days(0, until)]);
  });

  it.each([
    ['shorten', 2, [{ to: [BEN], until: day(2) }]],
    [
      'never extend',
      9,
      [
        { to: [BEN], until: day(5) },
        { to: [], until: day(9), createdBy: OLGA },
      ],
    ],
  ])('%s an active delegation', async (_name, until, rules) => {
    const { delegations } = given();
    await delegations.save(ADA, draft(days(0, 5)), ADA);
    await delegations.setAway(ADA, day(until), OLGA);

    expect((await delegations.loadRules([ADA])).get(ADA)).toMatchObject(rules);
  });

  it.each([0, 367, Number.NaN])('are refused if they end on day %d', async (until) => {
    expect(await given().delegations.setAway(ADA, day(until), ADA)).toMatchObject({
      error: { faults: [{ field: 'until' }] },
    });
  });

  it('cannot be open-ended with a delegate', async () => {
    expect(await given().delegations.save(ADA, draft({ until: NEVER }), ADA)).toMatchObject({ ok: false });
  });

  it('are pruned so that at most 20 ended rules are stored', async () => {
    const { delegations, clock } = given();
    for (let nth = 0; nth < 25; nth++) {
      await delegations.setAway(ADA, NEVER, ADA);
      clock.advance(HOUR_MS);
    }

    expect((await delegations.loadRules([ADA])).get(ADA)).toHaveLength(21);
  });
});

describe('concurrent saves for one person', () => {
  const later = draft({ from: START + DAY_MS, until: START + 2 * DAY_MS, to: [CLEO] });

  it.each([
    ['the person had no rules', false],
    ['the person already had a rule', true],
  ])('keep both rules if %s', async (_name, before) => {
    const { delegations, store, clock, ids } = given({
      meanwhile: () => createDelegations({ store, clock, ids }).save(ADA, later, OLGA),
    });
    const first = draft({ from: START + 5 * DAY_MS, until: START + 6 * DAY_MS });
    if (before) await createDelegations({ store, clock, ids }).save(ADA, first, ADA);

    expect(await delegations.save(ADA, draft(), ADA)).toMatchObject({ ok: true });
    expect((await delegations.loadRules([ADA])).get(ADA)).toHaveLength(before ? 3 : 2);
  });

  it('refuse rules that overlap', async () => {
    const { delegations, store, clock, ids } = given({
      meanwhile: () => createDelegations({ store, clock, ids }).save(ADA, draft({ to: [CLEO] }), OLGA),
    });

    expect(await delegations.save(ADA, draft(), ADA)).toMatchObject({ ok: false, error: { type: 'faults' } });
    expect((await delegations.loadRules([ADA])).get(ADA)).toMatchObject([{ to: [CLEO] }]);
  });

  it('throw a ConflictError if every attempt conflicts', async () => {
    const { store, clock, ids } = given();
    const losing: Store = { ...store, createEntity: async () => 'exists' };

    await expect(createDelegations({ store: losing, clock, ids }).save(ADA, draft(), ADA)).rejects.toThrow(
      ConflictError,
    );
  });
});

describe('delegation records', () => {
  it('are read together with other keys, once per person', async () => {
    const { delegations, store } = given();
    await delegations.save(ADA, draft(), ADA);

    const refs = delegations.refs([ADA, EVE, ADA]);
    const values = await store.getMany([...refs, { key: 'something-else' }]);

    expect(refs).toHaveLength(2);
    expect([...delegations.rulesIn([ADA, EVE], values).keys()]).toEqual([ADA]);
  });

  it('need one store call for a hundred people and none for an empty list', async () => {
    const { delegations, calls } = given();

    await delegations.loadRules(crowd(100));
    await delegations.loadRules([]);

    expect(calls).toHaveLength(1);
  });

  it.each<[string, PersonId]>([
    ['without an account', EVE],
    ['with a regular account id', toAccountId('712020:1b2c3d4e-0000-4000-8000-5f6a7b8c9d0e')],
    ['with an account id that is not a valid key', toAccountId('a/b 😀')],
    ['with a very long account id', toAccountId('x'.repeat(600))],
  ])('are stored under a valid key with no email address for a person %s', async (_name, person) => {
    const { delegations, store } = given();

    await delegations.save(person, draft(), OLGA);

    expect((await delegations.loadRules([person])).get(person)).toHaveLength(1);
    expect([...store.all('delegation').keys()].join()).not.toContain('@');
  });

  it('cause an error if they have an unknown format', async () => {
    const { delegations, store } = given();
    await store.createEntity('delegation', ADA, { version: 1, data: { v: 2 } });

    await expect(delegations.loadRules([ADA])).rejects.toThrow(UnreadableError);
  });
});
