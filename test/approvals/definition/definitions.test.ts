import { beforeEach, describe, expect, it } from 'vitest';
import { z } from 'zod';
import type { DefinitionDraft, Scope } from '../../../src/approvals/core/definition';
import { createDefinitions, type Definitions } from '../../../src/approvals/definition/definitions';
import { toAccountId, toDefinitionId } from '../../../src/base/shared/brand';
import { UnreadableError } from '../../../src/base/shared/errors';
import { type FakeClock, fakeClock, fakeIds, NO_VOCABULARY, START } from '../../support/fake-ports';
import { createMemoryStore, type MemoryStore, type StoreInterceptor } from '../../support/memory-store';
import { draft, draftStep } from './drafts';

const ADA = toAccountId('ada');
const BEN = toAccountId('ben');
const entity = z.looseObject({ data: z.unknown() });
const NOWHERE = toDefinitionId('def-none');

let clock: FakeClock;
let store: MemoryStore;
let definitions: Definitions;

beforeEach(() => {
  clock = fakeClock();
  store = createMemoryStore({ clock });
  definitions = createDefinitions({ store, clock, correlation: 'test', ids: fakeIds(), vocabulary: NO_VOCABULARY });
});

async function saved(more: Partial<DefinitionDraft> = {}) {
  const result = await definitions.save(draft(more), ADA);
  if (!result.ok) throw new Error(JSON.stringify(result.error));
  return result.value;
}

const namesOf = (found: readonly { readonly name: string }[]) => found.map(({ name }) => name);
const chosen = (projects: readonly string[], spaces: readonly string[] = []): Scope => ({
  type: 'chosen',
  projects,
  spaces,
});

it('stops saving the IDs that work items show before they outgrow the definition’s record', async () => {
  const values = Array.from({ length: 200 }, (_, index) => `Component ${index}`);
  const asks = { type: 'user', people: [BEN] } as const;
  const rows = values.map((value) => ({ values: [value], asks }));
  const { id } = await saved({
    steps: [draftStep({ asks: { type: 'table', fact: 'field:components', rows, otherwise: asks } })],
  });

  // Each of 40 spaces has its own components with these names.
  for (let space = 1; space <= 40; space += 1) {
    const ids = values.map((_, index) => `${space * 1_000 + index}`);
    await definitions.addShownIds(id, { 'field:components': values, 'id:field:components': ids });
  }

  const { definition } = (await definitions.find(id)) ?? {};
  expect(JSON.stringify(definition)).toContain('"id":"1199"');
  expect(await definitions.save({ ...draft(), ...definition }, ADA)).toMatchObject({ ok: true });
});

describe('saving a new definition with a given ID', () => {
  const newId = toDefinitionId('def-imported');
  const saveAs = (name: string, service = definitions) => service.save(draft({ name }), ADA, undefined, { newId });

  it('stores it under that ID', async () => {
    await saveAs('Release');

    expect(await definitions.load(newId)).toMatchObject({ name: 'Release', version: 1 });
  });

  it('refuses the ID of an archived definition', async () => {
    const { id } = await saved({ name: 'Old' });
    await definitions.archive(id, ADA);

    expect(await definitions.save(draft({ name: 'New' }), ADA, undefined, { newId: id })).toMatchObject({ ok: false });
    expect(await definitions.find(id)).toMatchObject({ state: 'archived', definition: { name: 'Old' } });
  });

  it.each(['Release', 'Another name'])('never overwrites “%s”, which is saved at the same moment', async (name) => {
    // Lets the other save come first at each of this save's calls to the store in turn.
    for (let position = 1, hasRaced = true; hasRaced; position += 1) {
      const memory = createMemoryStore({ clock });
      const deps = { clock, correlation: 'test', ids: fakeIds(), vocabulary: NO_VOCABULARY };
      const other = createDefinitions({ ...deps, store: memory });
      const results: Awaited<ReturnType<typeof saveAs>>[] = [];
      let calls = 0;
      const interrupted = memory.through(async (_call, effect) => {
        calls += 1;
        if (calls === position) results.push(await saveAs(name, other));
        return effect();
      });

      results.push(await saveAs('Release', createDefinitions({ ...deps, store: interrupted })));

      const winners = results.flatMap((result) => (result.ok ? [result.value] : []));
      expect(winners, `call ${position}`).toEqual([await other.load(newId)]);
      hasRaced = calls >= position;
    }
  });
});

describe('saving', () => {
  it('creates new versions under the same ID', async () => {
    const first = await saved({ name: 'Change' });

    const next = await definitions.save({ ...draft({ name: 'Change of plans' }), id: first.id }, BEN);

    expect(first).toStrictEqual({
      ...draft({ name: 'Change' }),
      id: 'def-1',
      version: 1,
      owner: 'ada',
      startsSince: START,
    });
    expect(next).toMatchObject({ ok: true, value: { id: 'def-1', version: 2, owner: 'ben', name: 'Change of plans' } });
    expect(await definitions.load(first.id)).toStrictEqual(next.ok ? next.value : undefined);
  });

  it('refuses an invalid draft and lists all its faults', async () => {
    const refused = await definitions.save(draft({ name: '', steps: [] }), ADA);

    expect(refused).toMatchObject({
      ok: false,
      error: { type: 'faults', faults: [{ field: 'name' }, { field: 'steps' }] },
    });
    expect(await definitions.list()).toEqual([]);
  });

  it('refuses an unknown time zone', async () => {
    const calendar = { hours: [{ day: 1, from: '09:00', to: '17:00' }], holidays: [] };
    const inZone = (timeZone: string) => draft({ terms: { ...draft().terms, calendar: { ...calendar, timeZone } } });

    expect(await definitions.save(inZone('Asia/Kathmandu'), ADA)).toMatchObject({ ok: true });
    expect(await definitions.save(inZone('Asia/Atlantis'), ADA)).toMatchObject({
      error: { faults: [{ field: 'terms.calendar.timeZone' }] },
    });
  });

  it('refuses to update a definition that does not exist', async () => {
    expect(await definitions.save({ ...draft(), id: NOWHERE }, ADA)).toEqual({ ok: false, error: { type: 'gone' } });
  });

  it('refuses an edit based on an outdated version, unless the caller chooses to overwrite', async () => {
    const { id, version } = await saved({ name: 'Change' });
    await definitions.save({ ...draft({ name: 'Change of plans' }), id }, BEN, version);

    const late = { ...draft({ name: 'Changes' }), id };

    expect(await definitions.save(late, ADA, version)).toEqual({
      ok: false,
      error: { type: 'changed', by: BEN, version: 2 },
    });
    expect(await definitions.save(late, ADA)).toMatchObject({ ok: true, value: { name: 'Changes', version: 3 } });
  });

  it('accepts one of two simultaneous changes, and tells the other author who saved first', async () => {
    const { id } = await saved();

    const both = await Promise.all([
      definitions.save({ ...draft({ name: 'One' }), id }, ADA),
      definitions.save({ ...draft({ name: 'Two' }), id }, BEN),
    ]);

    const stored = await definitions.load(id);
    expect(stored).toMatchObject({ version: 2 });
    expect(both.filter(({ ok }) => !ok)).toEqual([
      { ok: false, error: { type: 'changed', by: stored?.owner, version: 2 } },
    ]);
  });

  it('accepts two simultaneous requests to archive it', async () => {
    const { id } = await saved();

    const [, archived] = await Promise.all([definitions.archive(id, BEN), definitions.archive(id, ADA)]);

    expect(archived).toMatchObject({ ok: true, value: { version: 2 } });
  });
});

describe('an archived definition', () => {
  it('is not loaded, listed or started until it is restored', async () => {
    const { id } = await saved({ startWhen: { op: 'all', of: [] } });

    expect(await definitions.archive(id, ADA)).toMatchObject({ ok: true });

    expect(await definitions.load(id)).toBeUndefined();
    expect(await definitions.list()).toEqual([]);
    expect(await definitions.listAutomatic({ kind: 'work-item' })).toEqual([]);
    expect(await definitions.listForSubject({ kind: 'page', container: 'DOCS' })).toEqual([]);
    expect(namesOf(await definitions.list('archived'))).toEqual(['Change']);

    expect(await definitions.restore(id, ADA)).toMatchObject({ ok: true });

    expect(await definitions.load(id)).toMatchObject({ version: 3 });
    expect(namesOf(await definitions.listAutomatic({ kind: 'work-item' }))).toEqual(['Change']);
    expect(await definitions.list('archived')).toEqual([]);
  });

  it('cannot be saved', async () => {
    const { id } = await saved();
    await definitions.archive(id, ADA);

    expect(await definitions.save({ ...draft(), id }, ADA)).toEqual({ ok: false, error: { type: 'gone' } });
  });

  it('is unchanged when archived again', async () => {
    const { id } = await saved();
    await definitions.archive(id, ADA);
    const before = store.all('definition').get(id);

    expect(await definitions.archive(id, ADA)).toMatchObject({ ok: true });
    expect(store.all('definition').get(id)).toEqual(before);
  });

  it('must already exist, so archiving or restoring an unknown ID returns false', async () => {
    expect(await definitions.archive(NOWHERE, ADA)).toMatchObject({ ok: false });
    expect(await definitions.restore(NOWHERE, ADA)).toMatchObject({ ok: false });
  });
});

describe('queries', () => {
  it('return all definitions sorted by name, across result pages', async () => {
    const names = Array.from({ length: 103 }, (_, n) => `D ${String(n).padStart(3, '0')}`);
    for (const name of [...names].reverse()) await saved({ name });

    expect(namesOf(await definitions.list())).toEqual(names);
  });

  it('return definitions that start automatically', async () => {
    const { id } = await saved({ name: 'Changed later', startWhen: { op: 'exists', fact: 'label' } });
    await saved({ name: 'By hand' });
    await saved({ name: 'By label', startWhen: { op: 'exists', fact: 'label' } });

    expect(namesOf(await definitions.listAutomatic({ kind: 'work-item' }))).toEqual(['By label', 'Changed later']);

    await definitions.save({ ...draft({ name: 'Changed later' }), id }, ADA);

    expect(namesOf(await definitions.listAutomatic({ kind: 'work-item' }))).toEqual(['By label']);
  });

  it.each([
    ['a work item', { kind: 'work-item' as const, container: 'OPS' }, ['Everywhere', 'Operations', 'Two']],
    ['a work item in another project', { kind: 'work-item' as const, container: 'DOCS' }, ['Everywhere']],
    ['a page', { kind: 'page' as const, container: 'docs' }, ['Documents', 'Everywhere', 'Two']],
    ['a page in another space', { kind: 'page' as const, container: 'OPS' }, ['Everywhere']],
  ])('return definitions whose scope includes %s', async (_title, subject, names) => {
    await saved({ name: 'Everywhere' });
    await saved({ name: 'Operations', scope: chosen(['OPS']) });
    await saved({ name: 'Documents', scope: chosen([], ['DOCS']) });
    await saved({ name: 'Two', scope: chosen(['SHOP', 'OPS'], ['HR', 'DOCS']) });

    expect(namesOf(await definitions.listForSubject(subject))).toEqual(names);
  });

  it('read only the definitions in scope', async () => {
    const read: string[] = [];
    await saved({ name: 'Operations', scope: chosen(['OPS']) });
    await saved({ name: 'Shop', scope: chosen(['SHOP']) });
    const around: StoreInterceptor = async ({ keys }, effect) => {
      read.push(...keys);
      return effect();
    };
    const watched = createDefinitions({
      store: store.through(around),
      clock,
      correlation: 'test',
      ids: fakeIds(),
      vocabulary: NO_VOCABULARY,
    });

    expect(namesOf(await watched.listForSubject({ kind: 'work-item', container: 'SHOP' }))).toEqual(['Shop']);
    expect(read).toEqual(['definitions:manual', 'definitions:automatic', 'def-2']);
  });

  it('return definitions saved by app versions that kept no scope lists', async () => {
    await saved({ name: 'By hand' });
    await saved({ name: 'By label', startWhen: { op: 'exists', fact: 'label' } });
    const before = createMemoryStore({ clock });
    for (const [key, value] of store.all('definition'))
      await before.createEntity('definition', key, entity.parse(value));
    definitions = createDefinitions({
      store: before,
      clock,
      correlation: 'test',
      ids: { next: () => 'def-3' },
      vocabulary: NO_VOCABULARY,
    });

    await saved({ name: 'New' });

    expect(namesOf(await definitions.listForSubject({ kind: 'page' }))).toEqual(['By hand', 'By label', 'New']);
  });

  it('return definitions that an earlier app version saved, once the scope lists are rebuilt', async () => {
    const { id } = await saved({ name: 'Moved', scope: chosen(['OPS']) });
    const moved = entity.parse(store.all('definition').get(id));
    const value = JSON.parse(JSON.stringify(moved).replace('OPS', 'SHOP'));
    const other = JSON.parse(JSON.stringify(value).replaceAll(id, 'def-9').replace('Moved', 'Other'));
    await store.commit([
      { entity: 'definition', key: id, value },
      { entity: 'definition', key: 'def-9', value: other },
    ]);
    const inShop = () => definitions.listForSubject({ kind: 'work-item', container: 'SHOP' });
    expect(await inShop()).toEqual([]);

    await definitions.relist();

    expect(namesOf(await inShop())).toEqual(['Moved', 'Other']);
  });

  it('return definitions that were saved at the same time', async () => {
    await Promise.all(['A', 'B', 'C'].map((name) => saved({ name })));

    expect(namesOf(await definitions.listForSubject({ kind: 'page' }))).toEqual(['A', 'B', 'C']);
  });

  it('fail on data written by a newer app version', async () => {
    const value = { version: 1, name: 'New', state: 'active', trigger: 'manual', data: { v: 99 } };
    await store.createEntity('definition', 'def-new', value);

    await expect(definitions.load(toDefinitionId('def-new'))).rejects.toBeInstanceOf(UnreadableError);
  });
});
