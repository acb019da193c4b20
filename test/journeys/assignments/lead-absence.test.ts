import { afterEach, beforeEach, expect, it } from 'vitest';
import { accountId } from '../../../sandbox/world/world';
import { type Checkout, openCheckout } from '../../support/checkout';
import { utcDay } from '../../support/spread-team';
import { accepted } from '../../support/story';

const [BEN, CLEO, TOM] = [accountId('ben'), accountId('cleo'), accountId('tom')];
const FRIDAY = Date.UTC(2026, 9, 16);

let story: Checkout;
/** Lena leads this pool. An admin chose Ben, and she added Cleo and Tom. Tom is also in Checkout, which Ada leads. */
let id: string;

beforeEach(async () => {
  story = await openCheckout();
  const pool = { name: 'Platform', lead: accountId('lena'), people: [{ id: BEN }] };
  id = accepted(await story.call('ada', 'pools/save', { pool })).id;
  const people = [BEN, CLEO, TOM].map((each) => ({ id: each }));
  accepted(await story.call('lena', 'pools/save', { id, version: 1, pool: { ...pool, people } }));
});
afterEach(() => story.sandbox.close());

const member = async (viewer: string, person: string, pool = id) =>
  accepted(await story.call(viewer, 'pools/get', { id: pool })).members.find((each) => each.id === person);
const setAway = (by: string, person: string, until: number | null) =>
  story.call(by, 'pools/set-away', { id, person, backOn: until && utcDay(until) });

it.each([
  ['a lead’s entry only in that lead’s pools', 'lena', 'available'],
  ['an admin’s entry in every pool', 'ada', 'away'],
])('applies %s', async (_, by, elsewhere) => {
  accepted(await setAway(by, TOM, FRIDAY));

  expect(await member(by, TOM)).toMatchObject({ status: 'away', backAt: FRIDAY, mayEndAbsence: true });
  expect(await member('ada', TOM, story.pool)).toMatchObject({ status: elsewhere });
  accepted(await setAway(by, TOM, null));
  expect(await member(by, TOM)).toMatchObject({ status: 'available' });
});

it('hides a person’s own absence from a lead who added them', async () => {
  const layers = [{ people: [CLEO], start: '2026-10-12', handOver: '09:00' }];
  accepted(await story.call('lena', 'schedule/save', { poolId: id, rotation: { timeZone: 'UTC', layers } }));
  for (const name of ['ben', 'cleo'] as const) await story.command(name, 'away until friday');

  const [chosen, added] = [await member('lena', BEN), await member('lena', CLEO)];
  const { shifts } = accepted(await story.call('lena', 'schedule/get', { poolId: id }));

  expect([chosen?.status, added?.status, added?.backAt]).toEqual(['away', 'not-available', undefined]);
  expect(shifts.flatMap(({ missing }) => missing ?? [])).toEqual([{ person: CLEO }]);
  expect(await member('ada', CLEO)).toMatchObject({ status: 'away' });
});

it.each([
  ['without a delegate', []],
  ['with a delegate', [BEN]],
])('keeps a person’s own absence %s when a lead sets or clears one for them', async (_, to) => {
  const own = { from: story.sandbox.clock.now(), until: FRIDAY, definitions: 'all', to };
  const saved = accepted(await story.call('cleo', 'delegations/save', own));

  expect(await setAway('lena', CLEO, null)).toEqual(await setAway('lena', TOM, null));
  accepted(await setAway('lena', CLEO, FRIDAY - 86_400_000));
  expect(await member('lena', CLEO)).toMatchObject({ backAt: FRIDAY - 86_400_000 });
  accepted(await setAway('lena', CLEO, null));

  expect(accepted(await story.call('cleo', 'delegations/list'))).toEqual(saved);
});

it('lets a person enter their own absence during one entered by a lead, and end both', async () => {
  accepted(await setAway('lena', CLEO, FRIDAY));
  const own = { from: story.sandbox.clock.now(), until: FRIDAY, definitions: 'all', to: [] };

  expect(accepted(await story.call('cleo', 'delegations/save', own))).toHaveLength(2);
  await story.command('cleo', 'back');
  expect(await member('lena', CLEO)).toMatchObject({ status: 'available' });
});
