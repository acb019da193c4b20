import type {
  PlaceCheck,
  PlaceKind,
  PlaceRef,
  ReplaceablePlace,
  ReplacementObstacle,
  ReplacementWarnings,
  Takeover,
} from '../../../../../../src/app/contract';
import type { ShownPerson } from '../../../people/person';

/** What a replacement would do, given the checks and the admin's choices. */

/** By `keyOf`. */
export type Checks = ReadonlyMap<string, PlaceCheck>;

export type Taken = ReplaceablePlace & Takeover & ReplacementWarnings;

/** `otherCheck` is undefined until `other` has been checked. */
export type Conflict = ReplaceablePlace & {
  obstacle: ReplacementObstacle;
  other?: ShownPerson;
  otherCheck?: PlaceCheck;
};

type Choices = {
  readonly leftOut: ReadonlySet<PlaceKind>;
  readonly others: ReadonlyMap<string, ShownPerson>;
  /** The keys of the checked skills. */
  readonly skills: ReadonlySet<string>;
};

/** The skills that could pass on in a pool. `other` is set if someone other than the chosen person takes over there. */
export type SkillChoice = ReplaceablePlace & {
  other?: ShownPerson;
  options: readonly { key: string; skill: string }[];
};

export type Preview = {
  readonly total: number;
  /** The places that the chosen person can take, even if their kind is excluded. */
  readonly taken: readonly Taken[];
  readonly conflicts: readonly Conflict[];
  readonly skillChoices: readonly SkillChoice[];
  /** What the button sends. */
  readonly wanted: readonly (PlaceRef & { to?: string; skills?: string[]; effects?: readonly string[] })[];
};

export const keyOf = ({ kind, id }: PlaceRef): string => `${kind}:${id}`;

export const isSolved = ({ otherCheck }: Conflict): boolean => otherCheck !== undefined && !otherCheck.obstacle;

const withSkills = (place: ReplaceablePlace, { skills = [] }: Takeover = {}, other?: ShownPerson): SkillChoice => ({
  ...place,
  other,
  options: skills.map((skill) => ({ key: [place.id, other?.accountId, skill].join(), skill })),
});

export function previewOf(
  places: readonly ReplaceablePlace[],
  checks: Checks,
  { leftOut, others, skills }: Choices,
  checksOf: (person: ShownPerson) => Checks | undefined,
): Preview {
  const checked = places.map((place) => ({ ...place, ...checks.get(keyOf(place)) }));
  const taken = checked.filter(({ obstacle }) => obstacle === undefined);
  const blocked = checked.flatMap(({ obstacle, ...place }): Conflict[] => {
    if (obstacle === undefined || obstacle === 'gone') return [];
    const other = others.get(keyOf(place));
    return [{ ...place, obstacle, other, otherCheck: other && checksOf(other)?.get(keyOf(place)) }];
  });
  const conflicts = blocked.filter(({ kind }) => !leftOut.has(kind));
  const wanted = [
    ...taken.filter(({ kind }) => !leftOut.has(kind)).map((place) => withSkills(place, place)),
    ...conflicts.filter(isSolved).map((place) => withSkills(place, place.otherCheck, place.other)),
  ];
  return {
    total: taken.length + blocked.length,
    taken,
    conflicts,
    skillChoices: wanted.filter(({ options }) => options.length > 0),
    wanted: wanted.map(({ kind, id, other, options }) => ({
      kind,
      id,
      to: other?.accountId,
      skills: kind === 'pool' ? options.flatMap(({ key, skill }) => (skills.has(key) ? [skill] : [])) : undefined,
      effects:
        kind === 'pool' ? (taken.find((place) => place.kind === kind && place.id === id)?.effects ?? []) : undefined,
    })),
  };
}
