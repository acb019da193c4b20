import { expect, it } from 'vitest';
import type { SwitchTarget } from '../../../src/app/contract';
import { parseSiteFile } from '../../../src/features/site-file/file-schema';
import { openApi } from '../../support/api-client';
import { accepted, openStory, PEOPLE } from '../../support/story';
import { openWorkStory, type WorkStory } from '../../support/work-story';

const [ADA, BEN, CLEO] = [PEOPLE.ada.accountId, PEOPLE.ben.accountId, PEOPLE.cleo.accountId];

type Shop = WorkStory & Record<'space' | 'support' | 'backup', SwitchTarget>;

/** Bugs go to Support, where Ben takes one at a time, and then to Backup. Everything else goes to Cleo in Backup. */
async function givenShop({ hasFallback = true } = {}): Promise<Shop> {
  const story = await openWorkStory({ members: ['ben'], pool: { capacity: 1 } });
  await story.admin('pools/save', { pool: { name: 'Backup', lead: ADA, people: [{ id: CLEO }], capacity: 1 } });
  const [space, backup, support] = accepted(await story.admin('switches/list'));
  if (!space || !backup || !support) throw new Error('a switch is missing');
  const rules = [
    {
      name: 'Bugs',
      when: { op: 'is', fact: 'type', values: ['Bug'] },
      pool: support.id,
      fallbackPool: hasFallback ? backup.id : undefined,
      strategy: 'round-robin',
    },
    { name: 'Others', pool: backup.id, strategy: 'round-robin' },
  ];
  accepted(await story.admin('routing/save', { space: 'SHOP', version: 1, table: { rules } }));
  return { ...story, space, support, backup };
}

async function turn(story: WorkStory, { kind, id }: SwitchTarget, position: string): Promise<void> {
  if (kind === 'pool') accepted(await story.admin('pools/switch', { id, position }));
  else
    accepted(
      await story.admin('routing/switch', { space: id, isOn: position !== 'off', isShadow: position === 'shadow' }),
    );
  await story.settle(1);
}

const offered = (key: string): unknown => expect.stringMatching(new RegExp(`${key}.*\\[accept\\]`, 's'));

it.each(['space', 'support'] as const)(
  'records choices but sends no offers while the "%s" switch is in shadow mode',
  async (which) => {
    const shop = await givenShop();
    await turn(shop, shop[which], 'shadow');
    await shop.report();

    expect([shop.read('ben'), shop.read('cleo')]).toEqual([[], []]);
    expect(accepted(await shop.admin('switches/preview', shop[which])).choices).toEqual([
      { key: 'SHOP-3', title: 'Cart is empty', rule: 'Bugs', chosen: BEN },
    ]);
    expect(accepted(await shop.admin('settings/history')).rows).toContainEqual(
      expect.objectContaining({ by: ADA, before: 'on', after: 'shadow' }),
    );

    await turn(shop, shop[which], 'on');
    await shop.report();
    expect(shop.read('ben')).toEqual([offered('SHOP-4')]);
  },
);

it.each([
  ['space', ['shadow']],
  ['space', ['off', 'shadow']],
  ['pool', ['shadow']],
  ['pool', ['off']],
])('resumes waiting work when its %s is switched to %j and then back on', async (kind, positions) => {
  const story = await openWorkStory({ members: ['ben'] });
  const target = accepted(await story.admin('switches/list')).find((each) => each.kind === kind);
  if (!target) throw new Error('a switch is missing');
  await story.command('ben', 'away until friday');
  await story.report();
  for (const position of positions) await turn(story, target, position);
  await story.command('ben', 'back');
  await story.report();
  const paused = story.stored('assignment');
  await turn(story, target, positions.at(-1) ?? '');
  expect([story.read('ben'), story.stored('assignment')]).toEqual([[], paused]);

  await turn(story, target, 'on');

  expect(story.read('ben')).toEqual([offered('SHOP-3')]);
});

it.each(['shadow', 'off'])(
  'resumes work when its pool is back on, while the next rule’s pool stays %s',
  async (position) => {
    const shop = await givenShop();
    await shop.command('ben', 'away until friday');
    await turn(shop, shop.backup, position);
    await shop.report();
    await turn(shop, shop.support, 'off');
    await shop.command('ben', 'back');
    await shop.settle(1);
    expect(shop.read('ben').filter((text) => text.includes('[accept]'))).toEqual([]);

    await turn(shop, shop.support, 'on');

    expect(shop.read('ben')).toContainEqual(offered('SHOP-3'));
  },
);

it('keeps offers and moves waiting work when a pool is turned off, as the preview predicted', async () => {
  const shop = await givenShop({ hasFallback: false });
  await shop.report(2);
  const { open, destinations } = accepted(await shop.admin('switches/preview', shop.support));
  expect(open).toMatchObject({ offered: { count: 1 }, waiting: { count: 1 } });
  expect(destinations).toEqual([
    { pool: 'Support', isShadow: false, counts: { on: 2, shadow: 0, off: 0 } },
    { pool: 'Backup', isShadow: false, counts: { on: 2, shadow: 2, off: 4 } },
    { pool: 'Support', isShadow: true, counts: { on: 0, shadow: 2, off: 0 } },
  ]);

  await turn(shop, shop.support, 'off');
  expect([shop.read('ben'), shop.read('cleo')]).toEqual([[offered('SHOP-3')], [offered('SHOP-4')]]);
});

it('escalates to the lead instead of a fallback pool in shadow mode, and shows a warning on the rule', async () => {
  const shop = await givenShop();
  await turn(shop, shop.backup, 'shadow');
  await shop.report();
  await shop.settle(35);

  expect([shop.read('cleo'), shop.read('ada')]).toEqual([[], [expect.stringContaining('Nobody in Support accepted')]]);
  const { table } = accepted(await shop.admin('routing/get', { space: 'SHOP' }));
  expect(JSON.stringify(await shop.admin('routing/check', { space: 'SHOP', table }))).toContain(
    'Backup is in shadow mode',
  );
});

it('takes waiting work out of a fallback pool that is turned off', async () => {
  const shop = await givenShop();
  await shop.command('cleo', 'away until friday');
  await shop.report();
  await shop.settle(32);
  const waiting = async () => accepted(await shop.admin('switches/preview', shop.backup)).open.waiting.count;
  expect(await waiting()).toBe(1);

  await turn(shop, shop.backup, 'off');
  expect(await waiting()).toBe(0);
});

it('lets the members of a pool that is off hand over their work', async () => {
  const story = await openWorkStory();
  await story.report();
  await story.answer('ben', 'accept');
  for (const pool of accepted(await story.admin('switches/list')).slice(1)) await turn(story, pool, 'off');
  await story.answer('ben', 'reassign', { reason: 'Busy' });

  expect(story.read('cleo')).toEqual([offered('SHOP-3')]);
});

it.each(['off', 'shadow'])('passes no work to a pool that is %s, except to a member by name', async (position) => {
  const shop = await givenShop();
  const pool = shop.backup.id;
  const api = await openApi(shop);
  await shop.report();
  await shop.answer('ben', 'reassign');
  await turn(shop, shop.backup, position);

  await shop.submit('ben', { who: `pool:${pool}` });
  await shop.settle(1);
  await shop.answer('ben', 'reassign');
  expect(JSON.stringify(shop.modal('ben'))).not.toContain(pool);
  expect(accepted(await shop.own('assignments/pools', 'ben'))).toMatchObject([{ name: 'Support' }]);
  expect((await api.post('/v1/assignments/SHOP-3/reassign', { pool: 'Backup' })).outcome).toBe('409 pool-off');
  expect((await api.get('/v1/assignments?list=open&pool=Backup')).outcome).toBe('200');
  expect(shop.read('cleo')).toEqual([]);

  await api.post('/v1/assignments/SHOP-3/reassign', { to: CLEO });
  await shop.settle(1);
  expect(shop.read('cleo')).toEqual([offered('SHOP-3')]);
});

it('passes no hand-over to a fallback pool that is off', async () => {
  const shop = await givenShop();
  await shop.report();
  await shop.answer('ben', 'accept');
  await turn(shop, shop.backup, 'off');

  await shop.answer('ben', 'reassign', { reason: 'Busy' });

  expect([shop.read('cleo'), shop.read('ada')]).toEqual([[], [expect.stringContaining('Assignee needed')]]);
});

it.each([
  ['an offer', 'ada', 'Nobody in Support accepted'],
  ['accepted work', 'ben', 'stayed with you'],
] as const)('passes no waiting work to a pool that was turned off since: %s', async (what, reader, text) => {
  const shop = await givenShop({ hasFallback: false });
  await shop.command('cleo', 'away until friday');
  await shop.report();
  if (what === 'accepted work') await shop.answer('ben', 'accept');
  await shop.answer('ben', 'reassign', { who: `pool:${shop.backup.id}`, reason: 'Theirs' });

  await turn(shop, shop.backup, 'off');
  await shop.command('cleo', 'back');
  await shop.settle(1);

  expect([shop.read('cleo'), shop.read(reader).at(-1)]).toEqual([[], expect.stringContaining(text)]);
});

it('publishes the first rules in shadow mode on request', async () => {
  const { admin } = await openStory();
  const { id } = accepted(await admin('pools/save', { pool: { name: 'Support', lead: ADA, people: [{ id: BEN }] } }));
  const table = { rules: [{ name: 'Everything', pool: id, strategy: 'round-robin' }] };
  await admin('routing/save', { space: 'SHOP', version: 0, table, isShadow: true });

  expect(accepted(await admin('switches/list'))[0]?.position).toBe('shadow');
});

it('stays in shadow mode when new rules are saved and when routing is turned off and on', async () => {
  const shop = await givenShop();
  await turn(shop, shop.space, 'shadow');
  const { table } = accepted(await shop.admin('routing/get', { space: 'SHOP' }));
  accepted(await shop.admin('routing/save', { space: 'SHOP', version: 2, table }));
  for (const isOn of [false, true]) await shop.admin('routing/switch', { space: 'SHOP', isOn });

  expect(accepted(await shop.admin('switches/list'))[0]?.position).toBe('shadow');
});

it('transfers the switches to another site in the site file', async () => {
  const [shop, other] = [await givenShop(), await openStory()];
  await turn(shop, shop.space, 'shadow');
  await turn(shop, shop.backup, 'off');
  const { json } = accepted(await shop.admin('site/export'));
  for (const item of accepted(parseSiteFile(json))) await other.admin('site/import', { item });

  expect(accepted(await other.admin('switches/list')).map(({ position }) => position)).toEqual(['shadow', 'off', 'on']);
});

it('previews only work items that the admin may see', async () => {
  const shop = await givenShop();
  await turn(shop, shop.space, 'shadow');
  await shop.report();
  shop.sandbox.jira.hideProject('SHOP', [ADA]);

  expect(accepted(await shop.admin('switches/preview', shop.space))).toMatchObject({ tested: 0, choices: [] });
});
