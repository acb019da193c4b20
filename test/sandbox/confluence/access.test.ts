import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { ADA, APP_ID, app, BEN, CLEO, openConfluence, person, world } from '../../support/atlassian-twins';

const PAGE = '/wiki/api/v2/pages/50001';
const pages = z.object({ results: z.array(z.looseObject({ id: z.string() })) });
const permissions = z.object({
  results: z.array(z.looseObject({ operation: z.object({ key: z.string(), targetType: z.string() }) })),
});
const restrictions = z.object({
  results: z.array(
    z.object({
      restrictions: z.object({
        user: z.object({ results: z.array(z.object({ accountId: z.string() })) }),
        group: z.object({ results: z.array(z.object({ id: z.string() })) }),
      }),
    }),
  ),
});
const MANAGERS = world.groups[0]?.id ?? '';
const edit = {
  id: '50001',
  status: 'current',
  title: 'Return policy',
  body: { representation: 'storage', value: '<p>Sixty days.</p>' },
  version: { number: 2 },
};

describe('a page restricted to some readers', () => {
  it.each([
    ['read it', `GET ${PAGE}`, undefined],
    ['edit it', `PUT ${PAGE}`, edit],
    ['delete it', `DELETE ${PAGE}`, undefined],
    ['list its versions', `GET ${PAGE}/versions`, undefined],
    ['list its labels', `GET ${PAGE}/labels`, undefined],
    ['add a label', 'POST /wiki/rest/api/content/50001/label', { prefix: 'global', name: 'policy' }],
    ['list its comments', `GET ${PAGE}/footer-comments`, undefined],
    ['list its properties', `GET ${PAGE}/properties`, undefined],
  ])('lets only its readers %s', async (_what, route, body) => {
    const { ask, confluence, events } = openConfluence();
    confluence.restrict('50001', { users: [BEN] }, ADA);
    const eventCount = events.length;

    const asOthers = [await ask(route, body, person(ADA)), await ask(route, body, app)];

    expect(asOthers.map(({ status }) => status)).toEqual([404, 404]);
    expect(events).toHaveLength(eventCount);
    expect((await ask(route, body, person(BEN))).ok).toBe(true);
  });

  it('is left out of the page list of its space for other people', async () => {
    const { ask, confluence } = openConfluence();
    confluence.restrict('50001', { users: [BEN, APP_ID] }, ADA);
    const titles = async (by: string) => {
      const answer = await ask('GET /wiki/api/v2/spaces/40001/pages', undefined, person(by));
      return pages.parse(await answer.json()).results.map(({ id }) => id);
    };

    expect(await titles(BEN)).toContain('50001');
    expect(await titles(ADA)).not.toContain('50001');
    expect((await ask(`GET ${PAGE}`, undefined, app)).status).toBe(200);
    expect(confluence.page('50001')?.readers.sort()).toEqual([APP_ID, BEN].sort());
  });

  it('lists its restrictions for people who can read it', async () => {
    const { ask, confluence } = openConfluence();
    const path = 'GET /wiki/rest/api/content/50001/restriction';
    confluence.restrict('50001', { users: [BEN], groups: world.groups.slice(0, 1).map(({ id }) => id) }, ADA);

    const answer: unknown = await (await ask(path, undefined, person(BEN))).json();

    expect(answer).toMatchObject({
      results: [
        {
          operation: 'read',
          restrictions: { user: { results: [{ accountId: BEN }] }, group: { results: [{ name: 'release-managers' }] } },
        },
        { operation: 'update', restrictions: { user: { results: [] }, group: { results: [] } } },
      ],
    });
    expect((await ask(path, undefined, person(ADA))).status).toBe(404);
  });

  it('is visible again after the restriction is removed', async () => {
    const { ask, confluence } = openConfluence();
    confluence.restrict('50001', { users: [BEN] }, ADA);
    confluence.restrict('50001', undefined, BEN);

    expect((await ask(`GET ${PAGE}`, undefined, person(ADA))).status).toBe(200);
  });
});

describe('a page below a restricted one', () => {
  function openNested() {
    const site = openConfluence();
    const write = (title: string, parentId: string) =>
      site.confluence.create({ spaceId: '40001', parentId, title, text: 'x', by: ADA });
    const middle = write('Exchanges', '50001');
    const below = write('Vouchers', middle);
    site.events.length = 0;
    return { ...site, middle, below };
  }

  it('is hidden as well, and sends the app no events', async () => {
    const { ask, confluence, events, below } = openNested();
    confluence.restrict('50001', { users: [BEN] }, ADA);

    const statuses = await Promise.all(
      [person(BEN), person(ADA), app].map(
        async (by) => (await ask(`GET /wiki/api/v2/pages/${below}`, undefined, by)).status,
      ),
    );
    const comment = { pageId: below, body: { representation: 'storage', value: '<p>Hi</p>' } };
    await ask('POST /wiki/api/v2/footer-comments', comment, person(BEN));
    confluence.trash(below, BEN);

    expect(statuses).toEqual([200, 404, 404]);
    expect(events).toEqual([]);
  });

  it('lists its ancestors, whose restrictions need separate requests', async () => {
    const { ask, confluence, middle, below } = openNested();
    confluence.restrict('50001', { users: [BEN, APP_ID], groups: [MANAGERS] }, ADA);

    expect(await (await ask(`GET /wiki/api/v2/pages/${below}`)).json()).toMatchObject({ parentId: middle });
    expect(await (await ask(`GET /wiki/api/v2/pages/${below}/ancestors`)).json()).toMatchObject({
      results: [{ id: '50001', type: 'page' }, { id: middle }],
    });
    const readersOf = async (id: string) => {
      const answer: unknown = await (await ask(`GET /wiki/rest/api/content/${id}/restriction`)).json();
      return restrictions.parse(answer).results[0]?.restrictions;
    };
    expect(await readersOf(below)).toEqual({ user: { results: [] }, group: { results: [] } });
    expect(await readersOf('50001')).toEqual({
      user: { results: [{ accountId: BEN }, { accountId: APP_ID }] },
      group: { results: [{ id: MANAGERS }] },
    });
  });

  it('moves to another space along with its ancestor', () => {
    const { confluence, below } = openNested();

    confluence.move('50001', '40002', ADA);

    expect(confluence.page(below)?.spaceId).toBe('40002');
  });
});

describe('a permission check', () => {
  it.each([
    ['the app about itself', app, APP_ID, 200, false],
    ['the app about a page that it can’t see', app, BEN, 404, undefined],
    ['a person about someone else', person(CLEO), BEN, 403, undefined],
    ['an administrator about a reader', person(ADA), BEN, 200, true],
    ['an administrator about someone else', person(ADA), CLEO, 200, false],
  ])('answers a request from %s', async (_who, caller, identifier, status, hasPermission) => {
    const { ask, confluence } = openConfluence();
    confluence.restrict('50001', { users: [BEN] }, ADA);
    const body = { subject: { type: 'user', identifier }, operation: 'read' };

    const answer = await ask('POST /wiki/rest/api/content/50001/permission/check', body, caller);

    expect(answer.status).toBe(status);
    expect(JSON.parse(await answer.text()).hasPermission).toBe(hasPermission);
  });
});

describe('a space', () => {
  it('is hidden, along with its pages, from people without permission but not from the app', async () => {
    const { ask, confluence } = openConfluence();
    confluence.restrictSpace('40001', { users: [ADA] });
    const statuses = async (path: string) => [
      (await ask(`GET ${path}`, undefined, person(ADA))).status,
      (await ask(`GET ${path}`, undefined, person(BEN))).status,
      (await ask(`GET ${path}`)).status,
    ];

    expect(await statuses(PAGE)).toEqual([200, 404, 200]);
    expect(await statuses('/wiki/api/v2/spaces/40001')).toEqual([200, 404, 200]);
    expect(await statuses('/wiki/api/v2/spaces/40001/permissions')).toEqual([200, 404, 200]);
    const list: unknown = await (await ask('GET /wiki/api/v2/spaces?keys=POL', undefined, person(BEN))).json();
    expect(list).toMatchObject({ results: [] });
  });

  it('can be made visible to a group', async () => {
    const { ask, confluence } = openConfluence();
    confluence.seed({ ...world, groups: [{ id: 'g-1', name: 'shop', members: [BEN] }] });
    confluence.restrictSpace('40001', { groups: ['g-1'] });
    confluence.setPermissionRows('40001', 0);

    expect((await ask(`GET ${PAGE}`, undefined, person(BEN))).status).toBe(200);
    expect((await ask(`GET ${PAGE}`, undefined, person(ADA))).status).toBe(404);
    const list: unknown = await (await ask('GET /wiki/api/v2/spaces/40001/permissions')).json();
    expect(list).toMatchObject({
      results: [{ principal: { type: 'group', id: 'g-1' }, operation: { key: 'read', targetType: 'space' } }],
    });
  });

  it('lists its administrators', async () => {
    const { ask, confluence } = openConfluence();
    confluence.setPermissionRows('40001', 250);

    const answer = await ask('GET /wiki/api/v2/spaces/40001/permissions?limit=250');

    const { results } = permissions.parse(await answer.json());
    expect(results.filter(({ operation }) => operation.key === 'administer')).toMatchObject([
      { principal: { type: 'user', id: ADA } },
    ]);
  });
});

it('emails people who are mentioned in a comment and can see the page', async () => {
  const { ask, confluence, mailbox } = openConfluence();
  confluence.restrict('50001', { users: [ADA, BEN, APP_ID] }, ADA);
  const mentions = [BEN, CLEO].map((id) => ({ type: 'mention', attrs: { id } }));
  const value = JSON.stringify({ version: 1, type: 'doc', content: [{ type: 'paragraph', content: mentions }] });

  await ask('POST /wiki/api/v2/footer-comments', {
    pageId: '50001',
    body: { representation: 'atlas_doc_format', value },
  });

  expect(mailbox.ofProducts()).toMatchObject([{ to: { accountId: BEN }, via: 'confluence-mention' }]);
});
