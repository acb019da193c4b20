import { describe, expect, it } from 'vitest';
import { ADA, BEN } from '../../../support/atlassian-twins';
import { confluenceReturning, emulatedConfluence, SPACE } from './given-confluence';

describe('allowedIn()', () => {
  it('returns the people with exactly the requested permission', async () => {
    const { confluence } = emulatedConfluence();

    expect(await confluence.allowedIn(SPACE.key, 'administer-space')).toEqual({ users: [ADA], groups: [] });
    expect((await confluence.allowedIn(SPACE.key, 'create-page')).users).toContain(BEN);
    expect((await confluence.allowedIn(SPACE.key, 'delete-page')).users).toContain(BEN);
  });

  it('returns nothing for a space that does not exist', async () => {
    expect(await emulatedConfluence().confluence.allowedIn('NONE', 'create-page')).toEqual({ users: [], groups: [] });
  });

  it('ignores the same operation on another target type', async () => {
    const principal = { type: 'user', id: 'ada' };
    const { confluence } = confluenceReturning(({ path }) => {
      const results =
        path.at(-1) === 'permissions' ? [{ principal, operation: { key: 'create', targetType: 'comment' } }] : [SPACE];
      return { status: 200, body: { results } };
    });

    expect(await confluence.allowedIn(SPACE.key, 'create-page')).toEqual({ users: [], groups: [] });
  });

  it('returns nothing if the site has no Confluence', async () => {
    const { confluence } = confluenceReturning(() => ({ status: 404, body: {} }));

    expect(await confluence.allowedIn(SPACE.key, 'create-page')).toEqual({ users: [], groups: [] });
  });

  it('reads all pages of the list and separates people from groups', async () => {
    const line = (type: string, id: string) => ({
      principal: { type, id },
      operation: { key: 'administer', targetType: 'space' },
    });
    const { confluence, requests } = confluenceReturning(({ path, query = [] }) => {
      if (path.at(-1) !== 'permissions') return { status: 200, body: { results: [SPACE] } };
      const cursor = new Map(query).get('cursor');
      if (cursor === 'a=b') return { status: 200, body: { results: [line('group', 'g-1'), line('role', 'r-1')] } };
      const next = '/wiki/api/v2/spaces/40001/permissions?limit=250&cursor=a%3Db';
      return { status: 200, body: { results: [line('user', 'ada')], _links: { next } } };
    });

    expect(await confluence.allowedIn(SPACE.key, 'administer-space')).toEqual({ users: ['ada'], groups: ['g-1'] });
    expect(requests).toHaveLength(3);
  });
});

it('lists the spaces that the current person can see', async () => {
  expect(await emulatedConfluence().confluence.spaces({ type: 'global' })).toContainEqual(SPACE);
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
