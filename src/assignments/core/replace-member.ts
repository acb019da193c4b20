import type { AccountId } from '../../base/shared/brand';
import type { Pool, PoolDraft } from '../schema/pool-schema';

/** How a pool changes when one person takes over from another. */

/** `skills` limits the skills that pass on. */
type Replacement = { readonly from: AccountId; readonly to: AccountId; readonly skills?: readonly string[] };
type Entry = PoolDraft['people'][number];

export const isMember = ({ members }: Pool, person: AccountId): boolean => members.some(({ id }) => id === person);

/** Undefined for someone who is in the pool only through a group, which Baton doesn't change. */
export const namedEntryOf = ({ people }: PoolDraft, person: AccountId): Entry | undefined =>
  people.find(({ id, viaGroup }) => id === person && !viaGroup);

const draftOf = ({ id: _id, members: _members, ...draft }: Pool): PoolDraft => draft;

export const skillsToPassOn = (pool: PoolDraft, { from, to, skills }: Replacement): readonly string[] => {
  const successorSkills = pool.people.find(({ id }) => id === to)?.skills ?? [];
  return (
    namedEntryOf(pool, from)?.skills.filter(
      (skill) => !successorSkills.includes(skill) && (skills?.includes(skill) ?? true),
    ) ?? []
  );
};

/** A member whose name is removed, but who stays through a group, keeps their skills and limits. */
export function withKeptSettings(draft: PoolDraft, before: Pool, members: readonly AccountId[]): PoolDraft {
  const kept = before.people
    .filter(({ id }) => members.includes(id) && !draft.people.some((entry) => entry.id === id))
    .map((entry): Entry => ({ ...entry, viaGroup: true }));
  return { ...draft, people: [...draft.people, ...kept] };
}

/** Adds the person as a named member, and keeps any settings from when they were a member through a group. */
export function withMember(pool: Pool, person: AccountId): PoolDraft {
  const existing = pool.people.find(({ id }) => id === person);
  const entry: Entry = { skills: [], sharePercent: 100, ...existing, id: person, viaGroup: undefined };
  return { ...draftOf(pool), people: [...pool.people.filter((each) => each !== existing), entry] };
}

/**
 * Skills can pass on, because rules may need them. Hours, capacity and share are personal, so they don't. An
 * existing member isn't added twice.
 */
export const withReplacedMember = (pool: Pool, replacement: Replacement): PoolDraft =>
  replaceInDraft(draftOf(pool), replacement);

export function replaceInDraft(pool: PoolDraft, replacement: Replacement): PoolDraft {
  const { from, to } = replacement;
  const lead = pool.lead === from ? to : pool.lead;
  if (namedEntryOf(pool, from) === undefined) return { ...pool, lead };

  const successorEntry = pool.people.find(({ id }) => id === to);
  const skills = [...(successorEntry?.skills ?? []), ...skillsToPassOn(pool, replacement)];
  const entry: Entry = { sharePercent: 100, ...successorEntry, id: to, skills, viaGroup: undefined };
  // A successor who is already listed keeps their position. A new one takes the position of the person who leaves.
  const remaining = successorEntry === undefined ? pool.people : pool.people.filter(({ id }) => id !== from);
  const people = remaining.map((person) => (person.id === from || person === successorEntry ? entry : person));
  return { ...pool, lead, people };
}
