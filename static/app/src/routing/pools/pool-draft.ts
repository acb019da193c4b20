import type { PoolInput } from '../../../../../src/assignments/settings/contract';

export type PoolEntry = PoolInput['people'][number];

export const newPool = (hours: PoolInput['hours']): PoolInput => ({
  name: '',
  lead: '',
  people: [],
  groups: [],
  capacity: 10,
  hours,
});

export const newEntry = (id: string): PoolEntry => ({ id, skills: [], sharePercent: 100 });

/** Returns the people who were added to the pool individually, rather than only through a group. */
export const directMemberIds = ({ people }: PoolInput): readonly string[] =>
  people.filter(({ viaGroup }) => !viaGroup).map(({ id }) => id);

/**
 * Sets the individually added members. A name that is removed and added again gets its `saved` skills and limits back.
 * The save keeps those of a person who stays through a group.
 */
export function withDirectMembers(pool: PoolInput, ids: readonly string[], saved: readonly PoolEntry[]): PoolInput {
  const named = ids.map((id) => ({
    ...([...pool.people, ...saved].find((entry) => entry.id === id) ?? newEntry(id)),
    viaGroup: undefined,
  }));
  return { ...pool, people: [...named, ...pool.people.filter(({ id, viaGroup }) => viaGroup && !ids.includes(id))] };
}

/**
 * Adds an entry so that a group member can have skills or limits. They still leave the pool when they leave the group.
 */
export const withEntryFor = (pool: PoolInput, id: string): PoolInput =>
  pool.people.some((entry) => entry.id === id)
    ? pool
    : { ...pool, people: [...pool.people, { ...newEntry(id), viaGroup: true }] };

/** The members whose own hours lack one of these holidays. */
export const membersWithout = ({ people }: PoolInput, holidays: readonly string[]): readonly string[] =>
  people.filter(({ hours }) => hours && holidays.some((date) => !hours.holidays.includes(date))).map(({ id }) => id);

/** Adds holidays to these members' own hours. */
export function withOwnHolidays(pool: PoolInput, ids: readonly string[], added: readonly string[]): PoolInput {
  const people = pool.people.map((entry) => {
    if (entry.hours === undefined || !ids.includes(entry.id)) return entry;
    const holidays = [...new Set([...entry.hours.holidays, ...added])].sort();
    return { ...entry, hours: { ...entry.hours, holidays } };
  });
  return { ...pool, people };
}
