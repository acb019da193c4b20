/**
 * What is true of each source of approvers. Code asks `kindOf(asks)`, and tests the type only to read a member of that
 * type. CONTRIBUTING.md says how to add a source.
 */

export type SourceKind = {
  /**
   * `listed`: the definition or the requester lists the people. `named`: the subject or a profile names them.
   * `members`: they belong to a list that changes without an event. `rows`: each row of a table has its own source.
   */
  readonly found: 'listed' | 'named' | 'members' | 'rows';
  /** Undefined if it works on both kinds of subject. */
  readonly onlyOn: 'work-item' | 'page' | undefined;
  /** The lookup needs the subject as it is now, which may also have moved to another space. */
  readonly needsSubject: boolean;
  readonly isOnePerson: boolean;
  /** The requester lists the people at the start. */
  readonly isChosen: boolean;
  /** The people need no Atlassian account. */
  readonly isExternal: boolean;
  /** Listing the members uses much of the hourly REST limit. */
  readonly isCostly: boolean;
  /** The people change with a field, which anyone who can edit the subject can set. */
  readonly followsField: boolean;
  readonly followsOwner: boolean;
  /** The members differ between spaces, so a seat counts only in the space that it came from. */
  readonly followsSpace: boolean;
  /** The person depends on the requester, or on the reporter of a portal request. Neither of them is ever asked. */
  readonly followsRequester: boolean;
  /** With `followsRequester`: what the person is to the requester, as in "Ada’s manager". */
  readonly relation?: string;
};

const NO_FACTS = {
  onlyOn: undefined,
  needsSubject: false,
  isOnePerson: false,
  isChosen: false,
  isExternal: false,
  isCostly: false,
  followsField: false,
  followsOwner: false,
  followsSpace: false,
  followsRequester: false,
} as const;

// Each way of finding people asks for the facts in which its sources can differ.
const listed = (facts: Pick<SourceKind, 'isChosen' | 'isExternal'>) =>
  ({ ...NO_FACTS, ...facts, found: 'listed' }) as const;
const members = (facts: Pick<SourceKind, 'followsSpace' | 'isCostly' | 'onlyOn'>) =>
  ({ ...NO_FACTS, ...facts, found: 'members', needsSubject: facts.followsSpace }) as const;
const named = (facts: Pick<SourceKind, 'isOnePerson' | 'followsField' | 'followsOwner' | 'onlyOn'>) =>
  ({ ...NO_FACTS, ...facts, found: 'named', needsSubject: true }) as const;
const relatedToRequester = (relation: string) =>
  ({ ...NO_FACTS, found: 'named', needsSubject: true, isOnePerson: true, followsRequester: true, relation }) as const;

const SOURCE_KINDS = {
  user: listed({ isChosen: false, isExternal: false }),
  group: members({ followsSpace: false, isCostly: false, onlyOn: undefined }),
  field: named({ isOnePerson: false, followsField: true, followsOwner: false, onlyOn: 'work-item' }),
  role: members({ followsSpace: true, isCostly: false, onlyOn: 'work-item' }),
  'space-permission': members({ followsSpace: true, isCostly: true, onlyOn: 'page' }),
  chosen: listed({ isChosen: true, isExternal: false }),
  'page-owner': named({ isOnePerson: true, followsField: false, followsOwner: true, onlyOn: 'page' }),
  external: listed({ isChosen: false, isExternal: true }),
  manager: relatedToRequester('manager'),
  table: { ...NO_FACTS, found: 'rows' },
} as const satisfies Record<string, SourceKind>;

export type SourceType = keyof typeof SOURCE_KINDS;

export const SOURCE_TYPES = Object.keys(SOURCE_KINDS) as readonly SourceType[];

type Source = { readonly type: SourceType; readonly people?: readonly string[]; readonly emails?: readonly string[] };

export const kindOf = ({ type }: Source): SourceKind => SOURCE_KINDS[type];

type FollowingType = {
  [Type in SourceType]: (typeof SOURCE_KINDS)[Type]['followsRequester'] extends true ? Type : never;
}[SourceType];

/** Narrows the source, so that the compiler names the code that can't look up a new one. */
export const followsRequester = <S extends Source>(asks: S): asks is Extract<S, { readonly type: FollowingType }> =>
  kindOf(asks).followsRequester;

/** The number of people or addresses in the source itself. Undefined if it has no such list. */
export const listedCountOf = ({ people, emails }: Source): number | undefined => (people ?? emails)?.length;

/** The number of people that the source asks. Undefined if the definition doesn't tell. */
export const approverCountOf = (asks: Source): number | undefined =>
  kindOf(asks).isOnePerson ? 1 : listedCountOf(asks);
