import { describe, expect, it } from 'vitest';
import { ADA, BEN } from '../../../support/atlassian-twins';
import { confluenceReturning, emulatedConfluence, SPACE } from './given-confluence';

describe('fetchPermissionHolders()', () => {
  const row = (type: string, id: string, key = 'administer', targetType = 'space') => ({
    principal: { type, id },
    operation: { key, targetType },
  });
  const holdersBy = (bodies: Record<string, unknown>) =>
    confluenceReturning(({ path }) => {
      const body = bodies[path.at(-1) ?? ''];
      return { status: body === undefined ? 404 : 200, body };
    }).confluence.fetchPermissionHolders(SPACE.id);

  it('returns the people with each permission, from all pages of the list', async () => {
    const holders = await emulatedConfluence().confluence.fetchPermissionHolders(SPACE.id);

    expect(holders['administer-space']).toEqual({ users: [ADA], groups: [], others: [] });
    expect(holders['create-page'].users).toContain(BEN);
    expect(holders['delete-page'].users).toContain(BEN);
  });

  it('separates people, groups and others, and ignores the same operation on another target', async () => {
    const results = [
      row('user', 'ada'),
      row('group', 'g-1'),
      row('team', '7'),
      row('user', 'ben', 'create', 'comment'),
    ];

    expect(await holdersBy({ permissions: { results } })).toMatchObject({
      'administer-space': { users: ['ada'], groups: ['g-1'], others: ['7'] },
      'create-page': { users: [] },
    });
  });

  it.each([
    ['ROLES', 'admin', { users: [], others: ['ALL_PRODUCT_ADMINS'] }],
    ['ROLES', 'unknown', { users: ['ada'] }],
    ['ROLES', undefined, { users: ['ada'] }],
    ['ROLES_TRANSITION', 'admin', { users: ['ada'] }],
  ])('relies on roles only if they explain all access: mode %s, role %s', async (mode, roleId, admins) => {
    const principal = { principalType: 'ACCESS_CLASS', principalId: 'all-product-admins' };
    const holders = await holdersBy({
      'space-role-mode': { mode },
      'space-roles': { results: [{ id: 'admin', spacePermissions: ['administer/space'] }] },
      'role-assignments': { results: [{ principal, roleId }] },
      permissions: { results: [row('user', 'ada')] },
    });

    expect(holders['administer-space']).toMatchObject(admins);
  });
});

it('lists the spaces that the current person can see', async () => {
  expect(await emulatedConfluence().confluence.listSpaces({ type: 'global' })).toContainEqual(SPACE);
});

describe('isSpaceAdmin()', () => {
  const answering = (operations: { status: number; body: unknown }) =>
    confluenceReturning(({ path }) =>
      path.at(-1) === 'operations' ? operations : { status: 200, body: { results: [SPACE] } },
    );
  const permitted = (operation: string, targetType: string) => ({
    status: 200,
    body: { operations: [{ operation, targetType }] },
  });

  it.each([
    ['can administer the space', true, permitted('administer', 'space')],
    ['can only read the space', false, permitted('read', 'space')],
    ['can only administer pages', false, permitted('administer', 'page')],
    ['has no permissions', false, { status: 200, body: {} }],
    ['cannot see the space', false, { status: 404, body: {} }],
  ])('for a person who %s returns %s', async (_who, isAdmin, answer) => {
    expect(await answering(answer).confluence.isSpaceAdmin(SPACE.key)).toBe(isAdmin);
  });

  it('returns false for a space that does not exist', async () => {
    const { confluence } = confluenceReturning(() => ({ status: 200, body: { results: [] } }));

    expect(await confluence.isSpaceAdmin('NONE')).toBe(false);
  });
});
