import { describe, expect, it } from 'vitest';
import type { DefinitionDraft } from '../../../src/approvals/core/definition';
import { DIRECT } from '../../../src/approvals/core/direct';
import { type DefinitionState, toStored } from '../../../src/approvals/definition/definition-codec';
import { createDefinitions } from '../../../src/approvals/definition/definitions';
import { createDirectSettings } from '../../../src/approvals/definition/direct-settings';
import { ADA, definition, step } from '../../support/builders';
import { fakeClock, fakeIds, NO_VOCABULARY } from '../../support/fake-ports';
import { createMemoryStore } from '../../support/memory-store';
import { draft } from './drafts';

const OLD = definition({ name: 'Direct request' });

/** `state` is that of a definition that an earlier version of Baton saved. */
async function givenSite(state?: DefinitionState) {
  const clock = fakeClock();
  const ports = { store: createMemoryStore({ clock }), clock, correlation: 'test', ids: fakeIds() };
  if (state !== undefined) await ports.store.createEntity('definition', OLD.id, toStored(OLD, state));
  const [definitions, settings] = [
    createDefinitions({ ...ports, vocabulary: NO_VOCABULARY }),
    createDirectSettings(ports),
  ];
  async function faultsOf(more: Partial<DefinitionDraft>): Promise<readonly string[]> {
    const saved = await definitions.save(draft(more), ADA);
    if (saved.ok) return [];
    return saved.error.type === 'faults' ? saved.error.faults.map(({ field }) => field) : [saved.error.type];
  }
  /** As a start sees it, and as the panel does. */
  const isOn = async () => [
    (await settings.load()).isOn,
    (await definitions.listOffered({ kind: 'page', container: 'HR' })).allowsDirect,
  ];
  return { definitions, settings, faultsOf, isOn };
}

describe('the switch', () => {
  it.each([
    [undefined, true],
    ['active', false],
    ['archived', false],
  ] as const)('keeps its default when a definition is added (earlier definition: %s)', async (state, expected) => {
    const { isOn, faultsOf } = await givenSite(state);
    expect(await isOn()).toEqual([expected, expected]);

    expect(await faultsOf({})).toEqual([]);
    expect(await isOn()).toEqual([expected, expected]);
  });

  it.each([undefined, 'active'] as const)(
    'is unchanged when only the detail fields are saved (earlier definition: %s)',
    async (state) => {
      const { isOn, settings } = await givenSite(state);
      const before = await isOn();

      await settings.save({ details: ['priority'] }, ADA);

      expect(await isOn()).toEqual(before);
    },
  );

  it('stays off when the first definition is added, if an admin turned it off', async () => {
    const { isOn, settings, faultsOf } = await givenSite();
    await settings.save({ isOn: false }, ADA);
    await faultsOf({});

    expect(await isOn()).toEqual([false, false]);
  });
});

describe('saving a definition', () => {
  it.each(['Direct request', ' direct  REQUEST', 'Direct\u00a0request'])('refuses the name %j', async (name) => {
    expect(await (await givenSite()).faultsOf({ name })).toEqual(['name']);
  });

  it('lets an existing definition keep a reserved name, but not reclaim it after a rename', async () => {
    const { faultsOf } = await givenSite('active');

    expect(await faultsOf({ id: OLD.id, name: OLD.name })).toEqual([]);
    expect(await faultsOf({ id: OLD.id, name: 'Review' })).toEqual([]);
    expect(await faultsOf({ id: OLD.id, name: OLD.name })).toEqual(['name']);
  });

  it('refuses the built-in definition’s ID', async () => {
    expect(await (await givenSite()).faultsOf({ id: DIRECT })).toEqual(['gone']);
  });

  const chosen = step({ asks: { type: 'chosen' } });
  const owner = step({ asks: { type: 'page-owner' } });
  const IN_JIRA = { type: 'chosen', projects: ['OPS'], spaces: [] } as const;

  it.each<[string, Partial<DefinitionDraft>, readonly string[]]>([
    ['chosen people and the owner', { steps: [chosen, owner] }, []],
    ['chosen people with a start', { steps: [chosen], startWhen: { op: 'exists', fact: 'label' } }, ['steps[0].asks']],
    ['the owner with a start', { steps: [owner], startWhen: { op: 'exists', fact: 'label' } }, []],
    ['the owner in a scope without pages', { steps: [owner], scope: IN_JIRA }, ['steps[0].asks']],
    ['two owners', { steps: [{ ...owner, quorum: { type: 'number', pass: 2 } }] }, ['steps[0].quorum.pass']],
    [
      'a named chosen person',
      { steps: [{ ...chosen, quorum: { type: 'named', people: [ADA] } }] },
      ['steps[0].quorum.type'],
    ],
  ])('checks %s', async (_, more, fields) => {
    expect(await (await givenSite()).faultsOf({ scope: { type: 'global' }, ...more })).toEqual(fields);
  });
});
