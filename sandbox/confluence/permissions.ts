import type { Audience, Groups } from '../atlassian/groups';
import type { Actor } from '../atlassian/people';
import type { World } from '../world/world';
import type { SpacePermission, SpaceStrictness } from './strictness';

export const ACCESS_CLASSES = ['ALL_LICENSED_USERS', 'ALL_PRODUCT_ADMINS'] as const;

/** A guest belongs to no access class. `none`: the person uses only Jira. */
export const LICENSES = ['member', 'guest', 'none'] as const;
export type ConfluenceLicense = (typeof LICENSES)[number];

type MembersById = Readonly<Record<string, readonly string[]>>;

export type SpaceReaders = Partial<
  Audience & {
    classes: readonly (typeof ACCESS_CLASSES)[number][];
    roles: MembersById;
    teams: MembersById;
    admins: readonly string[];
  }
>;

/** A space permission in the REST v2 format. */
export type Assignment = {
  id: string;
  /** Real sites also return access classes and teams, although the specification lists neither. */
  principal: { type: 'user' | 'group' | 'role' | 'team' | 'access-class'; id: string };
  /** The people in a role or team, which the API doesn't show. */
  members?: readonly string[];
  operation: { key: string; targetType: string };
};

const READ = { key: 'read', targetType: 'space' };
const COLLABORATE = [
  { key: 'create', targetType: 'page' },
  { key: 'create', targetType: 'comment' },
  { key: 'delete', targetType: 'page' },
];
const ADMINISTER = { key: 'administer', targetType: 'space' };

/** Confluence's 14 space permissions, which a space's admin usually has. */
export const ALL_OPERATIONS = [
  ...['read', 'administer', 'delete', 'export', 'restrict_content'].map((key) => ({ key, targetType: 'space' })),
  ...['page', 'blogpost', 'comment', 'attachment'].flatMap((targetType) =>
    ['create', 'delete'].map((key) => ({ key, targetType })),
  ),
  { key: 'archive', targetType: 'page' },
];

/** Gives everyone except customers read and write access. Administrators can also administer the space. */
export function seedPermissions(world: World, spaceId: string): Assignment[] {
  const colleagues = world.people.filter(({ type }) => type !== 'customer');
  const admins = world.spaces.find(({ id }) => id === spaceId)?.admins ?? [];
  const assignments = colleagues.flatMap(({ accountId, admin }) =>
    [READ, ...COLLABORATE, ...(admin || admins.includes(accountId) ? [ADMINISTER] : [])].map((operation) => ({
      accountId,
      operation,
    })),
  );
  return assignments.map(({ accountId, operation }, n) => {
    return { id: `${spaceId}${n + 1}`, principal: { type: 'user', id: accountId }, operation };
  });
}

/** Read-only permissions for these readers. `admins` can also administer the space. */
export function readPermissions(readers: SpaceReaders, spaceId: string): Assignment[] {
  const named = (type: Assignment['principal']['type'], ids: readonly string[] = []) =>
    ids.map((id) => ({ principal: { type, id } }));
  const unlisted = (type: 'role' | 'team', all: MembersById = {}) =>
    Object.entries(all).map(([id, members]) => ({ principal: { type, id }, members }));
  return [
    ...named('user', readers.users),
    ...named('user', readers.admins).flatMap((each) => [each, { ...each, operation: ADMINISTER }]),
    ...named('group', readers.groups),
    ...named('access-class', readers.classes),
    ...unlisted('role', readers.roles),
    ...unlisted('team', readers.teams),
  ].map((each, n) => ({ id: `${spaceId}${n + 1}`, operation: READ, ...each }));
}

/** A new space on a site with two people has about this many rows, most of them for apps and default groups. */
const DEFAULT_ROWS = 480;
const ROWS_PER_PRINCIPAL = 24;

/** The rows that the API lists. Those that fill the list come first, so that a reader who stops early misses people. */
export function listedPermissions(permissions: readonly Assignment[], rows = DEFAULT_ROWS): Assignment[] {
  const filling = Array.from(
    { length: Math.max(0, rows - permissions.length) },
    (_, n): Assignment => ({
      id: String(9_000_000 + n),
      principal: { type: 'user', id: `other-app-${Math.floor(n / ROWS_PER_PRINCIPAL)}` },
      operation: { key: 'create', targetType: 'attachment' },
    }),
  );
  return [...filling, ...permissions.map(({ members: _unlisted, ...each }) => each)];
}

export type ConfluenceReader = Pick<Actor, 'accountId' | 'type' | 'admin'>;
type Space = { permissions: readonly Assignment[]; strictness?: SpaceStrictness };
type Directory = { groups: Pick<Groups, 'includes'>; licenseOf(reader: ConfluenceReader): ConfluenceLicense };

export const isDeniedToApp = (reader: ConfluenceReader, permission: SpacePermission, space?: Space): boolean =>
  reader.type === 'app' && space?.strictness?.denied?.includes(permission) === true;

/** What an installed app may do in a space, unless an admin takes away one of the permissions that it needs. */
const APP_OPERATIONS: readonly [readonly SpacePermission[], Assignment['operation']][] = [
  [['view'], READ],
  [['create', 'edit'], { key: 'create', targetType: 'page' }],
  [['comment'], { key: 'create', targetType: 'comment' }],
];

export const canSeeSpace = (reader: ConfluenceReader, space: Space, directory: Directory): boolean =>
  operationsOf(reader, space, directory).some(({ key }) => key === 'read');

/** The reader's permissions in the space, without duplicates. */
export function operationsOf(reader: ConfluenceReader, space: Space, directory: Directory): Assignment['operation'][] {
  if (reader.type === 'app')
    return APP_OPERATIONS.filter(([needed]) => !needed.some((each) => isDeniedToApp(reader, each, space))).map(
      ([, operation]) => operation,
    );
  if (directory.licenseOf(reader) === 'none') return [];
  const matching = candidatesFor(reader, space.permissions).filter((each) => appliesTo(reader, each, directory));
  const byName = matching.map(({ operation }) => [`${operation.key} ${operation.targetType}`, operation] as const);
  return [...new Map(byName).values()];
}

/** A large site's space has thousands of rows, nearly all for single users. A stored list never changes. */
const candidates = new WeakMap<readonly Assignment[], Map<string, readonly Assignment[]>>();

/** Leaves out the permissions of other users. */
function candidatesFor({ accountId }: ConfluenceReader, permissions: readonly Assignment[]): readonly Assignment[] {
  const mayApply = ({ principal }: Assignment) => principal.type !== 'user' || principal.id === accountId;
  const byReader = candidates.get(permissions) ?? new Map<string, readonly Assignment[]>();
  const found = byReader.get(accountId) ?? permissions.filter(mayApply);
  candidates.set(permissions, byReader.set(accountId, found));
  return found;
}

function appliesTo(
  reader: ConfluenceReader,
  { principal: { type, id }, members = [] }: Assignment,
  directory: Directory,
): boolean {
  switch (type) {
    case 'user':
      return id === reader.accountId;
    case 'group':
      return directory.groups.includes({ users: [], groups: [id] }, reader.accountId);
    case 'access-class':
      return directory.licenseOf(reader) === 'member' && (id === 'ALL_LICENSED_USERS' || reader.admin);
    case 'role':
    case 'team':
      return members.includes(reader.accountId);
  }
}
