import * as fc from 'fast-check';
import { type Pool, pool } from '../../../../src/assignments/schema/pool-schema';
import { poolRule, type RoutingRule } from '../../../../src/assignments/schema/table-schema';
import { type AccountId, toAccountId } from '../../../../src/base/shared/brand';
import { OFFICE_HOURS, type RotationKind } from './calendar';

/**
 * Ana, Ben, and Chloe take turns on call in the pool Incidents, which Lea leads. Dev and Eva do ordinary work in
 * Support, which Max leads. Sam stands in for a lead who is away. The first rule asks the person on call about Highest
 * work, and the last one gives all other work to Support.
 */

export const NAMES = ['Ana', 'Ben', 'Chloe', 'Dev', 'Eva', 'Lea', 'Max'] as const;
export type Name = (typeof NAMES)[number];

export const ROTATION = ['Ana', 'Ben', 'Chloe'].map(toAccountId);
const SUPPORT = ['Dev', 'Eva'].map(toAccountId);
export const STAND_IN = toAccountId('Sam');
export const LEADS = [toAccountId('Lea'), toAccountId('Max'), STAND_IN];

export const POOLS = ['Incidents', 'Support'] as const;
export type PoolName = (typeof POOLS)[number];

export const ORDINARY_ACCEPT_MINUTES = 30;

/** What publishing can change. */
export type RuleOptions = {
  readonly mode: RoutingRule['mode'];
  readonly lastMode: RoutingRule['mode'];
  readonly acceptMinutes: number;
  /** The first rule also matches Medium work. */
  readonly matchesAll?: boolean;
  readonly hasFallback?: boolean;
  /** The last rule falls back to Incidents. */
  readonly lastHasFallback?: boolean;
  readonly assignsWithoutAsking?: boolean;
  readonly lastAssignsWithoutAsking?: boolean;
  readonly takesBack?: boolean;
  readonly handsOver?: boolean;
  readonly hasTimeToStart?: boolean;
};

export type Setup = RuleOptions & {
  readonly rotation: RotationKind;
  readonly poolsWithoutHours: readonly PoolName[];
};

export const USUAL_SETUP: Setup = {
  mode: 'automatic',
  lastMode: 'automatic',
  acceptMinutes: 10,
  rotation: 'one layer',
  poolsWithoutHours: [],
};

/** Shrinks toward `usual`, which has `weight` times the chance of each other value. */
export const mostly = <const T>(weight: number, usual: T, ...others: readonly T[]): fc.Arbitrary<T> =>
  fc.constantFrom(...Array.from({ length: weight }, () => usual), ...others);

const sometimes = (weight: number): fc.Arbitrary<true | undefined> => mostly(weight, undefined, true);

export const anySetup: fc.Arbitrary<Setup> = fc.record({
  mode: mostly<Setup['mode']>(14, 'automatic', 'suggest', 'suggest', 'suggest', 'shadow', 'off'),
  lastMode: mostly<Setup['mode']>(6, 'automatic', 'shadow', 'shadow', 'suggest', 'off'),
  acceptMinutes: fc.constantFrom(10, 2, 5, 15, 30, 45, 60),
  hasFallback: sometimes(2),
  assignsWithoutAsking: sometimes(15),
  lastAssignsWithoutAsking: sometimes(5),
  takesBack: sometimes(4),
  handsOver: sometimes(4),
  hasTimeToStart: sometimes(4),
  rotation: mostly<RotationKind>(4, 'one layer', 'with a backup', 'with a backup', 'from 8:00 to 20:00'),
  poolsWithoutHours: mostly<readonly PoolName[]>(3, [], ['Incidents'], ['Support'], POOLS),
});

export const anyOrdinarySetup: fc.Arbitrary<Setup> = fc
  .record({
    lastHasFallback: mostly(5, true, false),
    lastAssignsWithoutAsking: sometimes(8),
    poolsWithoutHours: mostly<readonly PoolName[]>(3, [], ['Incidents'], ['Support'], ['Support'], POOLS),
  })
  .map((options) => ({ ...USUAL_SETUP, ...options }));

export function rulesOf(options: RuleOptions): readonly RoutingRule[] {
  const { takesBack, handsOver, hasTimeToStart } = options;
  const shared = { takesBack, handsOver: handsOver || undefined, startMinutes: hasTimeToStart ? 60 : undefined };
  return [
    poolRule.parse({
      ...shared,
      name: 'Incidents',
      when: { op: 'is', fact: 'priority', values: options.matchesAll ? ['Highest', 'Medium'] : ['Highest'] },
      pool: 'Incidents',
      strategy: 'on-call',
      mode: options.mode,
      acceptMinutes: options.acceptMinutes,
      needsAcceptance: !options.assignsWithoutAsking,
      fallbackPool: options.hasFallback ? 'Support' : undefined,
    }),
    poolRule.parse({
      ...shared,
      name: 'Everything else',
      pool: 'Support',
      strategy: 'round-robin',
      mode: options.lastMode,
      acceptMinutes: ORDINARY_ACCEPT_MINUTES,
      needsAcceptance: !options.lastAssignsWithoutAsking,
      fallbackPool: options.lastHasFallback ? 'Incidents' : undefined,
    }),
  ];
}

/** The people who can join and leave each pool. At first, all of them are members. */
export const STAFF: Record<PoolName, readonly AccountId[]> = { Incidents: ROTATION, Support: SUPPORT };

export const CAPACITY = 2;

const poolOf = (name: PoolName, lead: Name, members: readonly AccountId[]): Pool =>
  pool.parse({
    id: name,
    name,
    lead,
    capacity: CAPACITY,
    hours: OFFICE_HOURS,
    members: members.map((id) => ({ id, joinedAt: 0 })),
  });

const POOLS_WITH_HOURS = [poolOf('Incidents', 'Lea', ROTATION), poolOf('Support', 'Max', SUPPORT)];

export const poolsOf = ({ poolsWithoutHours }: Setup): readonly Pool[] =>
  POOLS_WITH_HOURS.map((each) =>
    poolsWithoutHours.some((id) => id === each.id) ? { ...each, hours: undefined } : each,
  );
