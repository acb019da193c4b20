import { expect } from 'vitest';
import { accountId } from '../../../sandbox/world/world';
import { utcDay } from '../../support/spread-team';
import { RELEASES, SHOP_2, TEAM } from '../../support/story';
import { offeredInSlack } from './answers';
import { toldSince } from './received';
import type { Site } from './site';
import { requestId, type Writes } from './write';

const [SAM, TOM, LENA] = [accountId('sam'), accountId('tom'), accountId('lena')];
/** The site's story begins on this day at 10:00, in Sam's shift. */
const TODAY = { from: '2026-10-12T10:00', until: '2026-10-12T23:00' };
export const TOMS_SHIFT = [
  'BEGIN:VCALENDAR',
  'BEGIN:VEVENT',
  'DTSTART:20261012T090000Z',
  'DTEND:20261013T090000Z',
  'ATTENDEE:mailto:tom@lighthouse.example',
  'END:VEVENT',
  'END:VCALENDAR',
].join('\n');
const NIGHT_POOL = { name: 'Night', lead: LENA, people: [{ id: TOM }] };

const loadSchedule = ({ ask, pool }: Site) => ask('schedule/get', { poolId: pool });
const countPools = async ({ ask }: Site): Promise<number> => (await ask('pools/list')).pools.length;

async function expectOnCall(site: Site, person: string | undefined): Promise<void> {
  expect((await loadSchedule(site)).now.person).toBe(person);
}

/** The sentences that the lead is asked to confirm. */
async function fetchEffects({ send }: Site, name: 'pools/save' | 'pools/archive', input: object) {
  const answer = await send(name, input, 'lena');
  if (answer.ok || answer.effects === undefined) throw new Error(`${name} has asked for no confirmation`);
  return answer.effects;
}

/** The preview counts the offers that people have in Slack. */
async function expectCountedOffers(site: Site, preview: { open: { offered: { count: number } } }): Promise<void> {
  const offered = [site.offer, site.incident].filter((work) => offeredInSlack(site, work).length > 0);
  expect(preview.open.offered.count).toBe(offered.length);
}

export const ROUTING_WRITES: Writes = {
  'pools/save': {
    async 'without the people who are asked'(site) {
      const { version, draft } = await site.ask('pools/get', { id: site.pool });
      const asked = [site.offer, site.incident].flatMap((work) => offeredInSlack(site, work));
      const people = draft?.people.filter(({ id }) => !asked.includes(id));
      const input = { id: site.pool, version, pool: { ...draft, people } };
      const confirmed = await fetchEffects(site, 'pools/save', input);
      expect(confirmed[0]).toMatch(/^2 open offers .* end, and Baton looks for someone else/);
      const askedNow = () => [site.offer, site.incident].flatMap((work) => offeredInSlack(site, work));
      return {
        by: 'lena',
        input: { ...input, confirmed },
        check: () => expect(askedNow().filter((person) => asked.includes(person))).toEqual([]),
      };
    },
    'a new pool': (site) => ({ input: { pool: NIGHT_POOL, requestId }, count: () => countPools(site) }),
  },
  'pools/archive': {
    async 'a pool that the rules have just left'(site) {
      const { ask, pool } = site;
      const night = await ask('pools/save', { pool: NIGHT_POOL });
      const layers = [{ people: [TOM], start: '2026-10-11', handOver: '09:00' }];
      await ask('schedule/save', { poolId: night.id, rotation: { timeZone: 'UTC', layers } });
      const { space, table } = await ask('routing/get', { space: 'SHOP' });
      const rules = table?.rules.map((rule) => ({ ...rule, pool: night.id }));
      await ask('routing/save', { space: 'SHOP', version: space?.version, table: { rules } });
      const confirmed = await fetchEffects(site, 'pools/archive', { id: pool });
      const announced = Number(/(\d+) offers? stays? open/.exec(confirmed.join())?.[1] ?? 0);
      const stillInPool = () => [site.offer, site.incident].filter((work) => !offeredInSlack(site, work).includes(TOM));
      return { by: 'lena', input: { id: pool, confirmed }, check: () => expect(stillInPool()).toHaveLength(announced) };
    },
  },
  'pools/refresh': {
    'after the person on call was deactivated'({ sandbox, pool }) {
      sandbox.jira.setActive(SAM, false);
      return { by: 'lena', input: { id: pool } };
    },
  },
  'pools/set-away': {
    'the person who is paged': ({ ask, pool, sandbox }) => ({
      by: 'lena',
      input: { id: pool, person: SAM, backOn: utcDay(sandbox.clock.now() + 3 * 86_400_000) },
      count: async () => (await ask('person/get', { accountId: SAM })).absences.length,
    }),
  },
  'pools/confirm-channel': { 'a channel': () => ({ input: { teamId: TEAM, channel: RELEASES } }) },
  'pools/switch': {
    async 'off, which leaves the offers open'(site) {
      await expectCountedOffers(site, await site.ask('switches/preview', { kind: 'pool', id: site.pool }));
      return { input: { id: site.pool, position: 'off' }, ends: 'paging' };
    },
  },
  'routing/switch': {
    async 'off, which ends the offers'(site) {
      await expectCountedOffers(site, await site.ask('routing/preview-switch', { space: 'SHOP' }));
      return { by: 'priya', input: { space: 'SHOP', isOn: false }, ends: 'offers' };
    },
  },
  'routing/save': {
    async 'a new rule before those of the open offers'({ ask, pool }) {
      const { space, table } = await ask('routing/get', { space: 'SHOP' });
      const when = { op: 'is', fact: 'type', values: ['Task'] };
      const rules = [{ name: 'Tasks', when, pool, strategy: 'round-robin' }, ...(table?.rules ?? [])];
      return { by: 'priya', input: { space: 'SHOP', version: space?.version, table: { rules } } };
    },
  },
  'routing/set-up': {
    'a second space with a pool of its own': (site) => ({
      input: {
        space: 'WARE',
        setup: { people: [{ id: SAM }, { id: TOM }], rules: [{ name: 'Everything', strategy: 'least-loaded' }] },
        requestId,
      },
      count: () => countPools(site),
    }),
  },
  'unrouted/start': {
    async 'work that has an open approval'(site) {
      const { items } = await site.ask('unrouted/preview', { space: 'SHOP' });
      const work = { place: SHOP_2, name: 'SHOP-2' };
      expect(items).toMatchObject([{ key: work.name }]);
      return {
        input: { space: 'SHOP', ids: items.map(({ id }) => id) },
        count: () => offeredInSlack(site, work).length,
        check: () => expect(offeredInSlack(site, work)).toEqual(items.map(({ to }) => to)),
      };
    },
  },
  'reconciliation/start': {
    'while offers are open': ({ ask }) => ({
      check: async () => expect(await ask('reconciliation/get')).toMatchObject({ check: { state: 'done' }, drift: [] }),
    }),
  },

  'schedule/save': {
    'a rotation without the person who is paged': (site) => ({
      by: 'lena',
      input: {
        poolId: site.pool,
        rotation: { timeZone: 'UTC', layers: [{ people: [TOM], start: '2026-10-11', handOver: '09:00' }] },
      },
      check: () => expectOnCall(site, TOM),
    }),
  },
  'schedule/override': {
    'of the person who is paged': (site) => ({
      by: 'lena',
      input: { poolId: site.pool, ...TODAY, person: TOM, requestId },
      count: async () => (await loadSchedule(site)).overrides.length,
      check: () => expect(toldSince(site, site.incident, 0)).toContain(TOM),
    }),
  },
  'schedule/remove-override': {
    async 'the current one'(site) {
      const { overrides } = await site.ask('schedule/override', { poolId: site.pool, ...TODAY, person: TOM });
      return { by: 'lena', input: { poolId: site.pool, id: overrides[0]?.id }, check: () => expectOnCall(site, SAM) };
    },
  },
  'schedule/request-swap': {
    'of the shift that is paged': (site) => ({
      by: 'sam',
      input: { poolId: site.pool, ...TODAY, person: TOM, requestId },
      count: async () => (await site.ask('schedule/get', { poolId: site.pool }, 'tom')).swaps.length,
    }),
  },
  'schedule/answer-swap': {
    async 'of the shift that is paged'(site) {
      const { swaps } = await site.ask('schedule/request-swap', { poolId: site.pool, ...TODAY, person: TOM }, 'sam');
      return {
        by: 'tom',
        input: { poolId: site.pool, id: swaps[0]?.id, answer: 'accepted', requestId },
        count: async () => (await loadSchedule(site)).overrides.length,
      };
    },
  },
  'schedule/import': {
    async 'a calendar with another person on call'(site) {
      const file = { poolId: site.pool, text: TOMS_SHIFT };
      const { names } = await site.ask('schedule/preview-import', file);
      return { by: 'lena', input: { ...file, names, requestId }, check: () => expectOnCall(site, names[0]?.person) };
    },
  },
  'schedule/remove-import': {
    async 'a calendar with the current shift'(site) {
      const file = { poolId: site.pool, text: TOMS_SHIFT };
      await site.ask('schedule/import', { ...file, names: (await site.ask('schedule/preview-import', file)).names });
      return { by: 'lena', input: { poolId: site.pool }, check: () => expectOnCall(site, SAM) };
    },
  },
  'schedule/set-user-group': {
    'a new group': (site) => ({
      by: 'lena',
      input: { poolId: site.pool, handle: 'checkout-on-call', requestId },
      count: async () => ((await loadSchedule(site)).userGroup === undefined ? 0 : 1),
    }),
  },
};
