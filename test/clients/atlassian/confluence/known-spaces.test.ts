import { expect, it } from 'vitest';
import type { ProductApi } from '../../../../src/base/ports';
import { TransientError } from '../../../../src/base/shared/errors';
import { createConfluence } from '../../../../src/clients/atlassian/confluence/confluence';
import { createMemoryStore, type StoreInterceptor } from '../../../support/memory-store';

const AT = '2026-10-12T09:00:00Z';

/** The person can read the page, but not its space. `asked` lists the spaces that were read. */
function given(around: StoreInterceptor = async (_, effect) => effect()) {
  const space = { id: '1', key: 'POL', name: 'Policies' };
  const asked: string[] = [];
  const send =
    (seesSpace: boolean): ProductApi['asApp'] =>
    async ({ path }) => {
      if (path.includes('spaces')) {
        asked.push(space.key);
        return seesSpace ? { status: 200, body: space } : { status: 404, body: {} };
      }
      const body = {
        ...{ id: '5', status: 'current', title: 'Returns', spaceId: space.id, createdAt: AT },
        ...{ version: { number: 1, createdAt: AT }, body: { storage: { value: '' } }, labels: { results: [] } },
        _links: { base: 'https://lighthouse.example/wiki', webui: `/spaces/${space.key}/pages/5` },
      };
      return { status: 200, body };
    };
  const clock = { now: () => 0 };
  const store = createMemoryStore({ clock }).through(around);
  return { space, asked, confluence: createConfluence({ asApp: send(true), asUser: send(false) }, { store, clock }) };
}

it('reads a page’s space only once as the app', async () => {
  const { confluence, asked } = given();
  await confluence.fetchPageAsApp('5');

  expect(await confluence.fetchPageAsApp('5')).toMatchObject({ spaceKey: 'POL', spaceName: 'Policies' });
  expect(asked).toEqual(['POL']);
});

it.each([
  ['the space gets a new key', { key: 'RULES', name: 'Rules' }],
  ['the page moves to a space that took over the key', { id: '2', key: 'POL', name: 'Politics' }],
])('reads the space again if %s', async (_, change) => {
  const { confluence, space } = given();
  await confluence.fetchPageAsApp('5');

  Object.assign(space, change);

  expect(await confluence.fetchPageAsApp('5')).toMatchObject({ spaceKey: change.key, spaceName: change.name });
});

it('doesn’t show a cached space to a person who can’t see it', async () => {
  const { confluence } = given();
  await confluence.fetchPageAsApp('5');

  expect(await confluence.fetchPageAsUser('5')).toBeUndefined();
});

it('reads a page while the cache is down', async () => {
  const { confluence } = given(() => Promise.reject(new TransientError('store')));

  expect(await confluence.fetchPageAsApp('5')).toMatchObject({ spaceKey: 'POL' });
});
