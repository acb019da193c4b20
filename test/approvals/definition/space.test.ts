import { beforeEach, describe, expect, it } from 'vitest';
import type { DefinitionDraft } from '../../../src/approvals/core/definition';
import { nameInSpace, type OwningSpace } from '../../../src/approvals/core/owning-space';
import { toStored } from '../../../src/approvals/definition/definition-codec';
import { createDefinitions, type Definitions } from '../../../src/approvals/definition/definitions';
import {
  checkSpaceRights,
  type SpaceRights,
  withoutPrivateChannels,
} from '../../../src/approvals/definition/space/check-rights';
import { createConfinement } from '../../../src/approvals/definition/space/confinement';
import { syncSpaces } from '../../../src/approvals/definition/space/sync-spaces';
import { toDefinitionId, toSlackTeamId } from '../../../src/base/shared/brand';
import type { Effect } from '../../../src/site/subjects/core/model';
import { ADA, definition, subjectState } from '../../support/builders';
import { fakeClock, fakeIds, NO_VOCABULARY } from '../../support/fake-ports';
import { createMemoryStore, type MemoryStore } from '../../support/memory-store';
import { draft, draftStep, draftTerms } from './drafts';

const SHOP: OwningSpace = { product: 'jira', id: '1', key: 'SHOP', name: 'Shop' };
const WIKI: OwningSpace = { ...SHOP, product: 'confluence' };

let store: MemoryStore;
let definitions: Definitions;

beforeEach(() => {
  const clock = fakeClock();
  store = createMemoryStore({ clock });
  definitions = createDefinitions({ store, clock, correlation: 'test', ids: fakeIds(), vocabulary: NO_VOCABULARY });
});

const save = (more: Partial<DefinitionDraft>, space?: OwningSpace) =>
  definitions.save(draft(more), ADA, undefined, { space });

async function saved(name: string, space?: OwningSpace) {
  const result = await save({ name }, space);
  if (!result.ok) throw new Error(JSON.stringify(result.error));
  return result.value;
}

describe('the name of a space’s definition', () => {
  const TAKEN = { ok: false, error: { type: 'name-taken' } };

  it.each([
    'GRÖSSE CHECK',
    ' Größe\u00a0 check',
    'Gro\u0308ße check',
    'Ｇröße check',
    'Größe\u3164 che\u200bck\ufe0f',
    'Ｄirect request',
  ])('can’t be %j', async (name) => {
    await saved('Größe check');

    expect(await save({ name }, SHOP)).toEqual(TAKEN);
  });

  it.each([
    ['Fin', 'F\u0456n', 'a Cyrillic letter'],
    ['Budget', '\u0412udget', 'a capital that looks different in lower case'],
    ['Hiring', '\u0397iring', 'a Greek letter'],
    ['Fin', 'F\u0406N', 'a Cyrillic letter in another case'],
    ['Payments', 'Payrnents', 'two letters that look like one'],
    ['Legal', 'LegaI', 'a capital I'],
    ['Café', 'C\u0430fe\u0301', 'a Cyrillic letter and a separate accent'],
    ['\u041e\u0442\u0447\u0435\u0442', 'O\u0442\u0447e\u0442', 'Latin letters in a Russian name'],
    ['Other', 'D\u0456rect request', 'a Cyrillic letter in a reserved name'],
  ])('can’t be a lookalike of %j, such as %j with %s', async (name, alike) => {
    await saved(name);

    expect(await save({ name: alike }, SHOP)).toEqual(TAKEN);
  });

  it('can differ from another by an accent, a digit, or its alphabet', async () => {
    for (const name of ['Resume', 'Résumé', 'Level 1', 'Level 2', 'Финансы', 'Finance']) await saved(name, SHOP);

    expect(await save({ name: 'Level 2' }, WIKI)).toEqual(TAKEN);
  });

  it('prevents the site from using a lookalike name', async () => {
    await saved('F\u0456n', SHOP);

    expect(await save({ name: 'Fin' })).toEqual(TAKEN);
  });

  it('stays editable if an earlier version of Baton allowed it despite a lookalike', async () => {
    const old = definition({ id: toDefinitionId('def-old'), name: 'F\u0456n', space: SHOP });
    const site = definition({ id: toDefinitionId('def-site'), name: 'Fin' });
    for (const each of [old, site]) await store.createEntity('definition', each.id, toStored(each, 'active'));

    expect([await definitions.isNameTaken(old), await definitions.isNameTaken(site)]).toEqual([false, false]);
    expect(await definitions.isNameTaken({ ...old, name: 'F\u0406N' })).toBe(true);
  });

  it.each(['review', 'R\u0435view'])(
    'is granted to only one of two simultaneous saves, even if neither is indexed yet: %j',
    async (other) => {
      const lagging = { ...store, query: async () => ({ rows: [] }) };
      definitions = createDefinitions({
        store: lagging,
        clock: fakeClock(),
        correlation: 'test',
        ids: fakeIds(),
        vocabulary: NO_VOCABULARY,
      });

      const both = await Promise.all([save({ name: 'Review' }, SHOP), save({ name: other }, WIKI)]);

      expect(both.filter(({ ok }) => ok)).toHaveLength(1);
      expect(both).toContainEqual(TAKEN);
    },
  );

  it('is checked on rename, and the old name becomes available again', async () => {
    const [first, second] = [await saved('First', SHOP), await saved('Second', SHOP)];
    expect(await save({ id: second.id, name: 'First' }, SHOP)).toEqual(TAKEN);

    await save({ id: first.id, name: 'Third' }, SHOP);

    expect(await save({ id: second.id, name: 'First' }, SHOP)).toMatchObject({ ok: true });
  });

  it('can’t be a site definition’s former name, which its approvals still use', async () => {
    const { id } = await saved('Release');
    await save({ id, name: 'Launch' });

    expect(await save({ name: 'release' }, SHOP)).toEqual(TAKEN);
    expect(await save({ name: 'ReIease' }, SHOP)).toEqual(TAKEN);
    expect(await save({ name: 'Release' })).toMatchObject({ ok: true });
  });

  it('can’t be the former name of a definition saved by an earlier version of Baton', async () => {
    const old = definition({ id: toDefinitionId('def-old'), name: 'Release' });
    await store.createEntity('definition', old.id, toStored(old, 'active'));
    expect(await save({ id: old.id, name: 'Launch' })).toMatchObject({ ok: true });

    expect(await save({ name: 'Release' }, SHOP)).toEqual(TAKEN);
  });

  it('can’t be an ID, which rules and scripts accept in place of a name', async () => {
    const { id } = await saved('Release');

    for (const name of [id, ` ${id.toUpperCase()}`, 'def-direct']) expect(await save({ name }, SHOP)).toEqual(TAKEN);
    await saved('Def-con review', SHOP);
  });

  it('can reuse an archived definition’s name only in the same space, which blocks restoring that definition', async () => {
    const { id } = await saved('Review', SHOP);
    await definitions.archive(id, ADA);

    expect(await save({ name: 'Review' }, WIKI)).toEqual(TAKEN);
    await saved('Review', SHOP);
    expect(await definitions.restore(id, ADA)).toEqual(TAKEN);
  });

  it.each([
    ['Review', SHOP, 'Review (SHOP)'],
    ['Review (SHOP)', SHOP, 'Review (SHOP)'],
    ['Review', { ...WIKI, key: '~712020ab', name: 'Ada Brook' }, 'Review (Ada Brook)'],
    ['x'.repeat(100), SHOP, `${'x'.repeat(93)} (SHOP)`],
  ])('is suggested with the space as a suffix, given the name %j', (name, space, proposed) => {
    expect(nameInSpace(name, space)).toBe(proposed);
  });
});

describe('the space of a definition', () => {
  const offeredIn = async (container: string) =>
    (await definitions.listForSubject({ kind: 'work-item', container })).length;
  const follow = (byId: OwningSpace | undefined, byKey: OwningSpace | undefined) =>
    syncSpaces({
      definitions,
      spaces: { fetchAll: async (by, wanted) => wanted.map(() => (by === 'id' ? byId : byKey)) },
      vocabulary: { prefetchSpaces: async () => {} },
    });

  it.each([undefined, WIKI, { ...SHOP, id: '2' }])('never changes to %j', async (other) => {
    const { id } = await saved('Review', SHOP);

    expect(await save({ id }, other)).toEqual({ ok: false, error: { type: 'gone' } });
  });

  it('is still tracked after its key changes', async () => {
    await saved('Review', SHOP);

    await follow({ ...SHOP, key: 'STORE' }, undefined);

    expect([await offeredIn('SHOP'), await offeredIn('STORE')]).toEqual([0, 1]);
  });

  it('counts as gone only once another space has its key', async () => {
    await saved('Review', SHOP);

    await follow(undefined, undefined);
    expect(await offeredIn('SHOP')).toBe(1);
    await follow(undefined, { ...SHOP, id: '2' });
    expect(await offeredIn('SHOP')).toBe(0);
  });

  it.each([
    [SHOP, '1', 'yes', undefined],
    [SHOP, '2', 'yes', 'outside-space'],
    [WIKI, '1', 'yes', 'outside-space'],
    [SHOP, undefined, 'yes', 'owner-without-access'],
    [SHOP, '1', 'no', 'owner-without-access'],
    [SHOP, '1', 'unknown', 'owner-without-access'],
  ] as const)(
    'is enforced at the start (space: %j, work item in: %s, owner’s access: %s, refusal: %s)',
    async (space, id, access, refusal) => {
      const { findStartRefusal } = createConfinement({
        store,
        access: { fetchAccess: async () => access },
        spaces: { fetchCurrentSpaceId: async () => id },
      });

      expect(await findStartRefusal(definition({ space }), subjectState().subject)).toBe(refusal);
    },
  );
});

describe('the rights of a space’s admin', () => {
  const team = toSlackTeamId('T1');
  const channels = [
    { id: 'C1', name: 'open', kind: 'public', isDefault: false },
    { id: 'C2', name: 'board', kind: 'private', isDefault: true },
  ] as const;
  const confirmed = [{ team, name: 'Shop', isDefault: true, channels }];
  const allowance: SpaceRights = {
    allowsExternal: false,
    fieldTypes: new Map(
      Object.entries({ security: 'securitylevel', reporter: 'user', team: 'group[]', fixVersions: 'version[]' }),
    ),
    permissions: ['EDIT_ISSUES'],
    workspaces: withoutPrivateChannels(confirmed),
  };
  const acting = (effect: Effect): Partial<DefinitionDraft> => ({ terms: draftTerms({ onRejected: [effect] }) });
  const setting = (field: string) => acting({ type: 'set-field', field, value: '' });
  const posting = (id?: string): Partial<DefinitionDraft> => ({
    terms: draftTerms({ delivery: { mode: 'both', channel: id === undefined ? undefined : { id, name: '' } } }),
  });
  const startingOn = (count: number, prefix: string): Partial<DefinitionDraft> => ({
    startWhen: {
      op: 'any',
      of: Array.from({ length: count }, (_, n) => ({ op: 'exists', fact: `field:${prefix}${n}` })),
    },
  });
  const named = { id: 'team', name: 'Team' };

  it.each<[string, Partial<DefinitionDraft>, string | undefined]>([
    ['setting a version', setting('fixVersions'), undefined],
    ['clearing the security level', setting('security'), 'terms.onRejected[0].field'],
    ['setting the reporter', setting('reporter'), 'terms.onRejected[0].field'],
    ['setting a group', setting('team'), 'terms.onRejected[0].field'],
    ['assigning without that permission', setting('assignee'), 'terms.onRejected[0]'],
    ['a transition without that permission', acting({ type: 'transition', to: 'Done' }), 'terms.onRejected[0]'],
    ['a comment without that permission', acting({ type: 'comment', text: 'Hi' }), 'terms.onRejected[0]'],
    [
      'a group they can’t browse',
      { steps: [draftStep({ asks: { type: 'group', groups: [named] } })] },
      'steps[0].asks',
    ],
    ['a field with such groups', { steps: [draftStep({ asks: { type: 'field', field: named } })] }, 'steps[0].asks'],
    [
      'a condition on comments',
      { startWhen: { op: 'contains', fact: 'field:comment', values: ['merger'] } },
      'startWhen',
    ],
    ['a start condition on 20 custom fields', startingOn(20, 'customfield_100'), undefined],
    ['a start condition that would fill the site’s list', startingOn(50, 'x'.repeat(98)), 'startWhen'],
    [
      'watching links',
      { terms: draftTerms({ changes: { ...draftTerms().changes, parts: ['issuelinks'] } }) },
      'terms.changes.parts[0]',
    ],
    ['a confirmed public channel', posting('C1'), undefined],
    ['a private channel', posting('C2'), 'terms.delivery.channel'],
    ['a private default channel', posting(), 'terms.delivery.channel'],
    ['an unconfirmed channel', posting('C3'), 'terms.delivery.channel'],
  ])('are checked for %s', (_what, more, field) => {
    expect(checkSpaceRights(draft(more), allowance).map((each) => each.field)).toEqual(field ? [field] : []);
  });

  it('allow keeping a private channel that a Jira admin chose', () => {
    const stored = draft(posting('C2'));

    expect(checkSpaceRights(stored, { ...allowance, workspaces: withoutPrivateChannels(confirmed, stored) })).toEqual(
      [],
    );
  });
});
