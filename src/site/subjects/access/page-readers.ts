import type { AccountId } from '../../../base/shared/brand';
import { lazily } from '../../../base/shared/lazily';
import type { Confluence } from '../../../clients/atlassian/confluence/confluence';
import type { License, ViewRestriction } from '../../../clients/atlassian/confluence/restrictions';
import type { AccessFinding } from '../core/access';
import type { PeopleLists } from './people-lists';

export type PageReaderDeps = {
  confluence: Pick<Confluence, 'fetchViewRestrictions' | 'fetchSpaceId' | 'fetchLicense'>;
  lists: Pick<PeopleLists, 'fetchSpaceHolders' | 'fetchGroups'>;
};

/** Whether a license puts a person in a class. Confluence doesn't reliably tell the app which members are admins. */
const ACCESS_CLASSES = new Map<string, Partial<Record<License, boolean>>>([
  ['ALL_LICENSED_USERS', { member: true, guest: false }],
  ['ALL_PRODUCT_ADMINS', { guest: false }],
]);

/**
 * Works out access to a page from its restrictions and its current space. Used when Confluence refuses to check access.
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

  async function find(maxAgeMs?: number): Promise<AccessFinding> {
    const ownGroups = lazily(() => lists.fetchGroups(account, maxAgeMs));
    const isIn = async ({ users, groups }: ViewRestriction): Promise<boolean> =>
      users.includes(account) || (groups.length > 0 && (await ownGroups()).some((id) => groups.includes(id)));

    if ((await Promise.all(restrictions.map(isIn))).includes(false)) return 'no';
    const { others = [], isCut, ...named } = await lists.fetchSpaceHolders(spaceId, 'read-space');
    const memberships = others.map((id) => license && ACCESS_CLASSES.get(id)?.[license]);
    if (memberships.includes(true) || (await isIn(named))) return 'yes';
    return isCut || memberships.includes(undefined) ? 'members-unlisted' : 'no';
  }

  // A person's cached groups can grant access, but they are read again before a denial.
  return (await find()) === 'yes' ? 'yes' : find(0);
}
