import { beforeEach, expect, it } from 'vitest';
import type { Definition, DefinitionDraft } from '../../../src/approvals/core/definition';
import { createDefinitions, type Definitions } from '../../../src/approvals/definition/definitions';
import type { Store } from '../../../src/base/ports';
import { toAccountId, toDefinitionId, toExternalId } from '../../../src/base/shared/brand';
import { findAddressUses } from '../../../src/features/privacy/address-uses';
import { eraseRow } from '../../../src/features/privacy/erase';
import { fakeClock, fakeIds, NO_VOCABULARY } from '../../support/fake-ports';
import { createMemoryStore, type MemoryStore } from '../../support/memory-store';
import { draft, draftStep } from './drafts';

const ADA = toAccountId('ada');
const ID = toDefinitionId('def-1');
const SHOP = { product: 'jira', id: '1', key: 'SHOP', name: 'Shop' } as const;

let store: MemoryStore;
let definitions: Definitions;

const serviceOn = (on: Store, vocabulary = NO_VOCABULARY): Definitions =>
  createDefinitions({ store: on, clock: fakeClock(), correlation: 'test', ids: fakeIds(), vocabulary });

beforeEach(() => {
  store = createMemoryStore({ clock: fakeClock() });
  definitions = serviceOn(store);
});

async function save(more: Partial<DefinitionDraft> = {}, space?: typeof SHOP): Promise<Definition> {
  const result = await definitions.save(draft(more), ADA, undefined, { space });
  if (!result.ok) throw new Error(JSON.stringify(result.error));
  return result.value;
}

const namesOfVersions = (...versions: number[]) =>
  Promise.all(versions.map(async (version) => (await definitions.loadVersion(ID, version))?.name));

it('keeps every version, also after archiving', async () => {
  await save({ name: 'One' });
  await save({ id: ID, name: 'Two' });
  await definitions.archive(ID, ADA);

  expect(await namesOfVersions(0, 1, 2, 3, 4)).toEqual([undefined, 'One', 'Two', 'Two', undefined]);
});

it('keeps the versions that restoring and a renamed space create', async () => {
  await save({}, SHOP);
  await definitions.archive(ID, ADA);
  await definitions.restore(ID, ADA);
  await definitions.updateSpace(ID, { ...SHOP, name: 'Store' });

  expect([...store.all('definition').keys()].sort()).toEqual(['def-1', 'def-1#1', 'def-1#2', 'def-1#3', 'def-1#4']);
  expect((await definitions.loadVersion(ID, 3))?.space?.name).toBe('Shop');
});

it.each(['refreshSpaces', 'refreshValues'] as const)(
  'keeps the version that %s creates for a new name',
  async (refresh) => {
    const named = (name: string): Partial<DefinitionDraft> => ({
      scope: { type: 'chosen', projects: [name], spaces: [] },
      startWhen: { op: 'is', fact: 'field:components', values: [name] },
    });
    await save(named('OLD'));
    const vocabulary = {
      ...NO_VOCABULARY,
      [refresh]: async (definition: object) => ({ ...definition, ...named('NEW') }),
    };

    await serviceOn(store, vocabulary)[refresh](ID);
    await save({ id: ID });

    expect(await definitions.loadVersion(ID, 1)).toMatchObject(named('OLD'));
    expect(await definitions.loadVersion(ID, 2)).toMatchObject(named('NEW'));
  },
);

it('adds looked-up IDs to the kept version, and leaves its audit entry alone', async () => {
  const scope = { type: 'chosen', projects: ['SHOP'], spaces: [] } as const;
  await save({ scope });
  const logged = new Map(store.all('audit'));
  const withIds = { ...scope, projectIds: { SHOP: '1' } };
  const refreshSpaces = async <T>(definition: T): Promise<T> => ({ ...definition, scope: withIds });

  await serviceOn(store, { ...NO_VOCABULARY, refreshSpaces }).refreshSpaces(ID);
  expect(store.all('audit')).toEqual(logged);
  await save({ id: ID });

  expect((await definitions.loadVersion(ID, 1))?.scope).toEqual(withIds);
});

it('finds the current version of a definition from before, and keeps it at the next save', async () => {
  await save({ name: 'One' });
  await save({ id: ID, name: 'Two' });
  for (const key of ['def-1#1', 'def-1#2']) await store.deleteEntity('definition', key);
  expect(await namesOfVersions(1, 2)).toEqual([undefined, 'Two']);

  await save({ id: ID, name: 'Three' });

  expect(await namesOfVersions(1, 2, 3)).toEqual([undefined, 'Two', 'Three']);
});

it('keeps only the winner of two simultaneous saves', async () => {
  await save();

  await Promise.all(['A', 'B'].map((name) => definitions.save({ ...draft({ name }), id: ID }, ADA, 1)));
  const winner = await definitions.load(ID);
  await save({ id: ID, name: 'C' });

  expect(await namesOfVersions(2)).toEqual([winner?.name]);
});

it('never takes a version for a definition', async () => {
  await save({ name: 'One' });
  const id = toDefinitionId('def-1#1');
  const before = new Map(store.all('definition'));

  expect(await definitions.load(id)).toBeUndefined();
  expect(await definitions.loadAll([id])).toEqual([]);
  expect(await definitions.archive(id, ADA)).toMatchObject({ ok: false });
  expect(await definitions.save({ ...draft({ name: 'Two' }), id }, ADA)).toMatchObject({ ok: false });
  expect(await definitions.save(draft({ name: 'Two' }), ADA, undefined, { newId: id })).toMatchObject({ ok: false });
  expect(store.all('definition')).toEqual(before);
});

it('reads no version for a list', async () => {
  await save({ startWhen: { op: 'exists', fact: 'label' } });
  await save({ id: ID, name: 'Two' });
  const keys: string[] = [];
  const watched: Store = {
    ...store,
    async query(query) {
      const page = await store.query(query);
      keys.push(...page.rows.map(({ key }) => key));
      return page;
    },
  };
  const service = serviceOn(watched);

  await Promise.all([service.list(), service.list('archived'), service.listByStartMode('automatic')]);
  await findAddressUses(watched, toExternalId('pat@example.com'));

  expect(new Set(keys)).toEqual(new Set([ID]));
});

it('erases accounts and addresses from a version, which no admin can edit', async () => {
  const steps = [draftStep({ asks: { type: 'external', emails: ['pat@example.com'] } })];
  await save({ description: 'Ask pat@example.com', steps });
  await save({ id: ID });

  await eraseRow(store, 'definition', 'def-1#1', { ada: 'former-1', 'mailto:pat@example.com': 'former-2' });

  expect(await definitions.loadVersion(ID, 1)).toMatchObject({
    owner: 'former-1',
    description: 'Ask [Erased address]',
    steps: [{ asks: { emails: ['former-2'] } }],
  });
});
