import type { PoolInput } from '../../../../../src/assignments/api/contract';

export type PoolEntry = PoolInput['people'][number];

export const newPool = (hours: PoolInput['hours']): PoolInput => ({
  name: '',
  lead: '',
  people: [],
  groups: [],
  capacity: 10,
  hours,
});

const newEntry = (id: string): PoolEntry => ({ id, skills: [], sharePercent: 100 });

/** The people who are in the pool by name, and not only through a group. */
export const namedIn = ({ people }: PoolInput): readonly string[] =>
  people.filter(({ viaGroup }) => !viaGroup).map(({ id }) => id);

/** Keeps the skills and limits of people who stay, and of members of groups. */
export function withNamed(pool: PoolInput, ids: readonly string[]): PoolInput {
  const named = ids.map((id) => ({
    ...(pool.people.find((entry) => entry.id === id) ?? newEntry(id)),
    viaGroup: undefined,
  }));
  return { ...pool, people: [...named, ...pool.people.filter(({ id, viaGroup }) => viaGroup && !ids.includes(id))] };
}

/** A member of a group needs an entry to have skills or limits, but still leaves the pool with the group. */
export const withEntryFor = (pool: PoolInput, id: string): PoolInput =>
  pool.people.some((entry) => entry.id === id)
    ? pool
    : { ...pool, people: [...pool.people, { ...newEntry(id), viaGroup: true }] };
