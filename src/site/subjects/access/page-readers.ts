import type { AccountId } from '../../../base/shared/brand';
import { SKIP_CACHE } from '../../../base/shared/durations';
import { lazily } from '../../../base/shared/lazily';
import type { Confluence } from '../../../clients/atlassian/confluence/confluence';
import type { License, ViewRestriction } from '../../../clients/atlassian/confluence/restrictions';
import type { AccessFinding } from '../core/access';
import type { PeopleLists } from './people-lists';

export type PageReaderDeps = {
  confluence: Pick<Confluence, 'fetchViewRestrictions' | 'fetchSpaceId' | 'fetchLicense'>;
  lists: Pick<PeopleLists, 'fetchSpaceHolders' | 'fetchGroups'>;
};

/**
 * A space can admit a whole class of people. This says whether a license puts a person in a class, and has no entry
 * where that is unknown: Confluence doesn't reliably tell the app which members are admins.
 */
const ACCESS_CLASSES = new Map<string, Partial<Record<License, boolean>>>([
  ['ALL_LICENSED_USERS', { member: true, guest: false }],
  ['ALL_PRODUCT_ADMINS', { guest: false }],
]);

/**
 * Works out access to a page from its restrictions and its current space. Used when Confluence refuses to check access.
 * Confluence documents that check only for admins. This way costs at least 7 more REST points.
 */
export async function checkAccessByLists(
  { confluence, lists }: PageReaderDeps,
  pageId: string,
  account: AccountId,
): Promise<AccessFinding> {
  const [spaceId, restrictions, license] = await Promise.all([
    confluence.fetchSpaceId(pageId),
    confluence.fetchViewRestrictions(pageId),
    confluence.fetchLicense(account),
  ]);
  if (license === 'none') return 'no';

  async function checkLists(maxGroupAgeMs?: number): Promise<AccessFinding> {
    const fetchPersonGroups = lazily(() => lists.fetchGroups(account, maxGroupAgeMs));
    const includesPerson = async ({ users, groups }: ViewRestriction): Promise<boolean> =>
      users.includes(account) || (groups.length > 0 && (await fetchPersonGroups()).some((id) => groups.includes(id)));

    const passesRestrictions = await Promise.all(restrictions.map(includesPerson));
    if (passesRestrictions.includes(false)) return 'no';

    // `others` are the access classes, roles, and teams that may read the space. Confluence doesn't list their members.
    const {
      others = [],
      isCut: isListIncomplete,
      ...usersAndGroups
    } = await lists.fetchSpaceHolders(spaceId, 'read-space');
    const memberships = others.map((id) => isInAccessClass(id, license));
    if (memberships.includes(true) || (await includesPerson(usersAndGroups))) return 'yes';
    const mayBeUnlistedReader = isListIncomplete || memberships.includes(undefined);
    return mayBeUnlistedReader ? 'members-unlisted' : 'no';
  }

  // A person's cached groups can grant access, but they are read again before a denial.
  if ((await checkLists()) === 'yes') return 'yes';
  return checkLists(SKIP_CACHE);
}

/** Undefined if Baton can't tell, as for any role or team. */
const isInAccessClass = (id: string, license: License | undefined): boolean | undefined =>
  license === undefined ? undefined : ACCESS_CLASSES.get(id)?.[license];
