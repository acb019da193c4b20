import { isSameName } from '../../../base/shared/names';
import { SUBJECT_KINDS, type Subject, type SubjectFacts } from './model';

/** A project or space. IDs are unique only within a product. An event may have no ID. */
export type Space = Pick<Subject, 'kind' | 'container' | 'containerId'>;

/**
 * This site's IDs for the keys that are stored next to them. A key that is missing here hasn't been looked up, and null
 * means that the lookup found nothing.
 */
export type SpaceIds = Readonly<Record<string, string | null>>;

/** The spaces that a scope or a condition names. */
export type NamedSpaces = {
  readonly kind: Subject['kind'];
  readonly keys: readonly string[];
  readonly ids?: SpaceIds | undefined;
};

/** The fact that holds the key of a subject's space. */
export const SPACE_FACT = { 'work-item': 'project', page: 'space' } as const;

/** Undefined for a fact that isn't about the space. */
export const kindOfSpaceFact = (fact: string): Subject['kind'] | undefined =>
  SUBJECT_KINDS.find((kind) => SPACE_FACT[kind] === fact);

export const spaceFacts = ({ kind, container, containerId }: Space): SubjectFacts => ({
  [SPACE_FACT[kind]]: [container],
  ...(containerId !== undefined && { [`id:${SPACE_FACT[kind]}`]: [containerId] }),
});

export const spaceIn = (kind: Subject['kind'], facts: SubjectFacts): Space => ({
  kind,
  container: facts[SPACE_FACT[kind]]?.[0] ?? '',
  containerId: facts[`id:${SPACE_FACT[kind]}`]?.[0],
});

export const idOfKey = ({ ids }: Pick<NamedSpaces, 'ids'>, key: string): string | null | undefined =>
  ids !== undefined && Object.hasOwn(ids, key) ? ids[key] : undefined;

export const spacesOf = (named: NamedSpaces): readonly Space[] =>
  named.keys.map((key) => ({ kind: named.kind, container: key, containerId: idOfKey(named, key) ?? undefined }));

/** Compares keys only if an ID is missing, because a space's key can change and be reused by another space. */
export function isInSpace(subject: Space, space: Space): boolean {
  if (subject.kind !== space.kind) return false;
  if (subject.containerId === undefined || space.containerId === undefined)
    return isSameName(subject.container, space.container);
  return subject.containerId === space.containerId;
}

export const namesSpace = (named: NamedSpaces, space: Space): boolean =>
  spacesOf(named).some((each) => isInSpace(space, each));

/** A space's current ID and key. */
export type FoundSpace = { readonly id: string; readonly key: string };

/**
 * Updates the keys and IDs after a lookup. `found` has the result for each key, in the same order. A space that wasn't
 * found keeps its ID, because it may only be hidden.
 */
export function withFoundSpaces(named: NamedSpaces, found: readonly (FoundSpace | undefined)[]): NamedSpaces {
  const pairs = named.keys.map(
    (key, index) => [found[index]?.key ?? key, found[index]?.id ?? idOfKey(named, key) ?? null] as const,
  );
  const foundPairs = pairs.filter((_, index) => found[index] !== undefined);
  // The found spaces come last, so that they win if one has reused the key of a space that is gone.
  const ids = Object.fromEntries([...pairs, ...foundPairs]);
  const keys = [...new Set(pairs.map(([key]) => key))];
  return { kind: named.kind, keys, ids: keys.length === 0 ? undefined : ids };
}
