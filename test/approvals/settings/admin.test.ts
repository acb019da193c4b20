import { describe, expect, it } from 'vitest';
import { InvalidInputError } from '../../../src/base/shared/errors';
import { BEN, groupStep, RITA, userStep } from '../../support/builders';
import { staffing } from '../../support/commands';
import { START } from '../../support/fake-ports';
import { approvalAfter } from '../../support/running-approvals';
import { ADMIN, formOf, givenAdmin } from './given-admin-api';

const GONE = {
  ok: false,
  error: 'This approval definition no longer exists. Reload the page and choose another.',
  field: 'id',
};
const WORK_ITEM = { kind: 'work-item', id: 'OPS-1' };

describe('a definition', () => {
  it('is saved with the caller as its owner', async () => {
    const { api, saved } = givenAdmin({ alone: true });

    const answer = await api['definitions/save'](ADMIN, { definition: formOf(), owner: BEN });

    expect(saved).toEqual([{ draft: formOf(), owner: ADMIN.accountId }]);
    expect(answer).toEqual({ ok: true, value: { id: 'def-9', version: 1, archived: false, form: formOf() } });
  });

  it('is saved under the ID in the call, not the ID in the file', async () => {
    const { api, saved } = givenAdmin({ alone: true });

    await api['definitions/save'](ADMIN, { id: 'def-1', definition: formOf({ id: 'def-2' }) });
    await api['definitions/save'](ADMIN, { definition: formOf({ id: 'def-2' }) });

    expect(saved).toMatchObject([{ draft: { id: 'def-1' } }, { draft: expect.not.objectContaining({ id: 'def-2' }) }]);
  });

  it('needs a unique name', async () => {
    const { api, saved } = givenAdmin();

    expect(await api['definitions/save'](ADMIN, { definition: formOf({ name: '\u00a0release ' }) })).toMatchObject({
      ok: false,
      faults: [
        { field: 'name', problem: 'must be unique: another definition has this name, or one that looks the same' },
      ],
    });
    expect(await api['definitions/save'](ADMIN, { id: 'def-1', definition: formOf() })).toMatchObject({ ok: true });
    expect(saved).toHaveLength(1);
  });

  it('can be exported and imported', async () => {
    const { api, saved } = givenAdmin({ alone: true });

    const file = await api['definitions/export'](ADMIN, { id: 'def-1' });
    if (!file.ok) throw new Error(file.error);
    await api['definitions/save'](ADMIN, { definition: file.value.json });

    expect(file.value.fileName).toBe('release.baton.json');
    expect(JSON.parse(file.value.json)).toMatchObject({ baton: 'approval-definition', name: 'Release' });
    expect(saved).toEqual([{ draft: formOf(), owner: ADMIN.accountId }]);
  });

  it.each<[string, unknown, string]>([
    ['invalid JSON', '{', 'definition'],
    ['not saved as UTF-8', '{"name":"Gr\ufffd\ufffdere"}', 'definition'],
    ['another kind of file with thousands of steps', { name: 'A', steps: Array(10_000).fill({ a: 1 }) }, 'steps'],
    ['a list', [], 'value'],
    ['missing its steps', { name: 'A' }, 'steps'],
    ['an object with an unknown member', formOf({ colour: 'red' }), 'colour'],
  ])('is refused with a list of faults if it is %s', async (_what, written, field) => {
    const { api, saved } = givenAdmin();

    const faults = [{ field, problem: expect.any(String) }];
    const answer = await api['definitions/save'](ADMIN, { definition: written });

    expect(answer).toEqual({ ok: false, error: expect.any(String), field, faults });
    expect(await api['definitions/check'](ADMIN, { definition: written })).toEqual({ ok: true, value: { faults } });
    expect(saved).toEqual([]);
  });

  it('is refused with all faults and their paths', async () => {
    const { api, saved } = givenAdmin();

    expect(await api['definitions/save'](ADMIN, { definition: formOf({ name: '', steps: [userStep([])] }) })).toEqual({
      ok: false,
      error: 'Name must not be empty. Step 1, asks, people must name at least one person.',
      field: 'name',
      faults: [
        { field: 'name', problem: 'must not be empty' },
        { field: 'steps[0].asks.people', problem: 'must name at least one person' },
      ],
    });
    expect(saved).toEqual([]);
  });

  it.each(['definitions/get', 'definitions/export', 'definitions/archive', 'definitions/save'] as const)(
    'is refused by %s if it no longer exists',
    async (call) => {
      const { api } = givenAdmin({ gone: true });

      expect(await api[call](ADMIN, { id: 'def-1', archived: true, definition: formOf() })).toEqual(GONE);
    },
  );

  it('can be archived and restored', async () => {
    const { api, moved } = givenAdmin({ archived: true });

    expect(await api['definitions/archive'](ADMIN, { id: 'def-1', archived: true })).toMatchObject({
      ok: true,
      value: { id: 'def-1', archived: true, flow: [{ asks: { type: 'user' } }] },
    });
    await api['definitions/archive'](ADMIN, { id: 'def-1', archived: false });

    expect(moved).toEqual(['archived', 'active']);
  });

  it('can be tested on a subject, with its reporter as the requester', async () => {
    const { api, asked, ran, saved } = givenAdmin();

    const answer = await api['definitions/dry-run'](ADMIN, { definition: formOf(), subject: WORK_ITEM });

    expect(answer).toMatchObject({ ok: true, value: { subject: { key: 'OPS-1' }, problems: [], steps: [] } });
    expect(asked).toEqual([{ subject: WORK_ITEM, siteUrl: ADMIN.siteUrl }]);
    expect(ran).toMatchObject([{ draft: { name: 'Release', owner: ADMIN.accountId }, requester: RITA }]);
    expect(saved).toEqual([]);
  });

  it('cannot be tested on a subject that the caller cannot see', async () => {
    const { api } = givenAdmin({ visible: false });

    expect(await api['definitions/dry-run'](ADMIN, { definition: formOf(), subject: WORK_ITEM })).toMatchObject({
      ok: false,
      field: 'subject.id',
    });
  });

  it('can be created from the gallery, with blanks to fill in', async () => {
    const answer = await givenAdmin().api['definitions/gallery'](ADMIN, undefined);

    expect(answer).toMatchObject({ ok: true });
    expect(answer.ok && answer.value.find(({ key }) => key === 'change')).toMatchObject({
      blanks: [{ field: 'steps[0].asks.people', choose: expect.stringContaining('Who') }, {}],
      form: { name: 'Change' },
    });
  });
});

describe('the options for pickers', () => {
  it('identify projects and spaces by their keys', async () => {
    const { api } = givenAdmin();

    expect(await api['choices/projects'](ADMIN, { query: 's' })).toEqual({
      ok: true,
      value: [{ id: 'SHOP', name: 'Shop' }],
    });
    expect(await api['choices/spaces'](ADMIN, { query: 'PEO' })).toEqual({
      ok: true,
      value: [{ id: 'HR', name: 'People' }],
    });
  });

  it('mark the fields that contain people', async () => {
    const answer = await givenAdmin().api['choices/fields'](ADMIN, undefined);

    expect(answer.ok && answer.value.map(({ people }) => people)).toEqual([true, true, false]);
  });
});

it('lists stuck approvals with the reason and the remedy', async () => {
  const stuck = approvalAfter([groupStep()], staffing([], { problem: 'nobody-to-ask' }));
  const { api } = givenAdmin({ approvals: [stuck] });

  const entry = { approvalId: 'apr-1', step: 'Review', since: START };
  const rows = [{ ...entry, problem: expect.stringContaining('can add an approver') }];
  expect(await api['approvals/stuck'](ADMIN, { cursor: 'first' })).toMatchObject({
    value: { rows, cursor: 'after first' },
  });
});

describe('an invalid payload', () => {
  it.each([
    ['definitions/list', { archived: 'yes' }, 'archived'],
    ['definitions/get', {}, 'id'],
    ['definitions/save', { id: 7, definition: formOf() }, 'id'],
    ['definitions/save', {}, 'definition'],
    ['definitions/check', {}, 'definition'],
    ['definitions/archive', { id: 'def-1' }, 'archived'],
    ['definitions/export', { id: '' }, 'id'],
    ['definitions/dry-run', { definition: formOf(), subject: { kind: 'board', id: '1' } }, 'subject.kind'],
    ['definitions/dry-run', { definition: formOf(), subject: { kind: 'page', id: '../1' } }, 'subject.id'],
    ['choices/groups', {}, 'query'],
    ['choices/roles', { project: ' ' }, 'project'],
    ['choices/projects', { query: 7 }, 'query'],
    ['choices/spaces', { query: 'x'.repeat(256) }, 'query'],
  ] as const)('is refused by %s with the name of the invalid field: %j', async (call, payload, field) => {
    const { api, saved, asked, moved } = givenAdmin();

    const error: unknown = await api[call](ADMIN, payload).catch((thrown: unknown) => thrown);

    expect(error).toBeInstanceOf(InvalidInputError);
    expect(error).toMatchObject({ issues: expect.arrayContaining([expect.objectContaining({ field })]) });
    expect([saved, asked, moved]).toEqual([[], [], []]);
  });
});
