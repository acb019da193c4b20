import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { type Candidate, chooseCandidate, type RoutingRequest } from '../../../../src/assignments/core/choose/route';
import { nextTurnAt } from '../../../../src/assignments/core/choose/team';
import { STRATEGIES } from '../../../../src/assignments/core/codes';
import { toAccountId } from '../../../../src/base/shared/brand';
import { candidate, HOUR_MS, NOW } from '../given-assignment';

const ANA = toAccountId('ana');
const IN_TURN = { strategy: 'round-robin' } as const;
const BY_LOAD = { strategy: 'least-loaded' } as const;

/** Returns the people who get the next work items. */
function deal(count: number, request: RoutingRequest, people: readonly Candidate[], at = NOW) {
  let pool = people;
  return Array.from({ length: count }, () => {
    const { chosen } = chooseCandidate(request, pool, at);
    const turnAt = nextTurnAt(pool, at);
    pool = pool.map((each) =>
      each.id === chosen?.id
        ? { ...each, open: each.open + 1, turnAt, lap: chosen.lap, headStart: chosen.headStart }
        : each,
    );
    return chosen?.id;
  });
}

it.each<[string, Partial<Candidate>, Partial<RoutingRequest>]>([
  ['inactive', { isActive: false }, {}],
  ['not-assignable', { isAssignable: false }, {}],
  ['cannot-see', {}, { hiddenFrom: [ANA] }],
  ['reporter', {}, { excluded: ANA }],
  ['asked', {}, { asked: [ANA] }],
  ['lacks-skill', { skills: new Set(['german']) }, { skills: ['German', 'Finnish'] }],
  ['away', { isAway: true }, {}],
  ['off-shift', { isWorking: false, layer: 0 }, {}],
  ['off-shift', {}, { strategy: 'on-call' }],
  ['at-capacity', { open: 10 }, { parentHolder: ANA }],
  ['at-capacity', { open: 10, layer: 0 }, { strategy: 'on-call', keepsCapacity: true }],
])('skips a person for the reason "%s"', (exclusion, person, request) => {
  const { chosen, candidates } = chooseCandidate({ ...IN_TURN, ...request }, [candidate('ana', person)], NOW);

  expect([chosen, candidates[0]?.[3]]).toEqual([undefined, exclusion]);
});

it.each<[string, RoutingRequest, Partial<Candidate>, Partial<Candidate>]>([
  ['the person whose last turn was longer ago', IN_TURN, { turnAt: 2 }, { turnAt: 1, open: 9 }],
  ['the person who is using less of their capacity', BY_LOAD, { open: 2, capacity: 4 }, { open: 4 }],
  [
    'the person with fewer open work items when utilization is equal',
    BY_LOAD,
    { open: 4 },
    { open: 2, capacity: 5, turnAt: 9 },
  ],
  ['the person whose last turn was longer ago when the load is equal', BY_LOAD, { turnAt: 2 }, { turnAt: 1 }],
  [
    'the first on-call layer, even outside working hours',
    { strategy: 'on-call' },
    { layer: 1 },
    { layer: 0, isWorking: false, open: 9 },
  ],
  ['the person on call, even at capacity', { strategy: 'on-call' }, { layer: 1 }, { layer: 0, open: 10 }],
  [
    'the person on call over a preferred backup who is at capacity',
    { strategy: 'on-call', parentHolder: ANA },
    { layer: 1, open: 10 },
    { layer: 0 },
  ],
  [
    'the next person over one who knows the reporter but has three more open work items',
    { ...IN_TURN, topics: ['reporter:eva'] },
    { topics: { 'reporter:eva': 1 }, open: 7, turnAt: 2 },
    { open: 4, turnAt: 1 },
  ],
  ['the holder of the parent, whatever their load', { ...BY_LOAD, parentHolder: toAccountId('bert') }, {}, { open: 9 }],
  [
    'a match on the component over a match on the reporter',
    { ...BY_LOAD, topics: ['component:cart', 'reporter:eva'] },
    { topics: { 'reporter:eva': 2 } },
    { topics: { 'component:cart': 1 }, open: 2 },
  ],
])('prefers %s', (_what, request, ana, bert) => {
  expect(chooseCandidate(request, [candidate('ana', ana), candidate('bert', bert)], NOW).chosen?.id).toBe('bert');
});

it('skips people who have left the company, even when it is their turn', () => {
  const pool = [
    candidate('ana', { turnAt: 4 }),
    candidate('bert', { turnAt: 2, isActive: false }),
    candidate('chloe', { turnAt: 3 }),
    candidate('dev', { turnAt: 1, isActive: false }),
  ];

  expect(deal(2, IN_TURN, pool)).toEqual(['chloe', 'ana']);
});

it.each([
  [[1, 0.5], 12, [8, 4]],
  [[0.5, 1], 12, [4, 8]],
  [[1, 0.8], 18, [10, 8]],
  [[1, 0.5, 0.25], 14, [8, 4, 2]],
  [[0.5, 0.5], 12, [6, 6]],
])('gives turns in proportion to the shares %j', (shares, count, expected) => {
  const pool = shares.map((share, n) => candidate(`person${n}`, { share, capacity: 100 }));
  const dealt = deal(count, IN_TURN, pool);

  expect(pool.map(({ id }) => dealt.filter((each) => each === id).length)).toEqual(expected);
});

it.each([
  ['was off shift', 0, ['ana', 'bert']],
  ['was away', NOW, ['bert', 'ana']],
])('doesn’t make up the missed turns of a person who %s, in a pool with a half-time member', (_why, backAt, order) => {
  const pool = [
    candidate('ana', { lap: 0, turnAt: 1, backAt }),
    candidate('bert', { lap: 50_000, turnAt: 2 }),
    candidate('chloe', { lap: 50_000, turnAt: 3, share: 0.5 }),
  ];

  expect(deal(2, IN_TURN, pool)).toEqual(order);
});

const afterVacation = [
  candidate('ana', { capacity: 20, turnAt: 1, backAt: NOW - 60_000 }),
  ...['bert', 'chloe', 'dev'].map((name, n) =>
    candidate(name, { capacity: 20, open: 6, turnAt: NOW - 17 * HOUR_MS + n }),
  ),
];

it.each([IN_TURN, BY_LOAD])('puts a person returning from vacation at the end of the round ($strategy)', (request) => {
  expect(deal(8, request, afterVacation)).toEqual(['bert', 'chloe', 'dev', 'ana', 'bert', 'chloe', 'dev', 'ana']);
});

it('lets a person returning from vacation catch up gradually over five days', () => {
  const inARow = (days: number) =>
    deal(8, BY_LOAD, afterVacation, NOW + days * 24 * HOUR_MS).indexOf(toAccountId('bert'));

  expect([0, 2.5, 5].map(inARow)).toEqual([0, 3, 6]);
});

it('returns the same result regardless of the order of the pool members', async () => {
  const person = fc.record({
    open: fc.nat(3),
    turnAt: fc.nat(2),
    layer: fc.nat(1),
    isAway: fc.boolean(),
    backAt: fc.constantFrom(0, NOW),
  });
  await fc.assert(
    fc.property(fc.array(person), fc.constantFrom(...STRATEGIES), (people, strategy) => {
      const pool = people.map((each, n) => candidate(`person${n}`, each));
      expect(chooseCandidate({ strategy }, pool.toReversed(), NOW)).toEqual(chooseCandidate({ strategy }, pool, NOW));
    }),
  );
});
