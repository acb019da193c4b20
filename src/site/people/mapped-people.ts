import type { Store } from '../../base/ports';
import { type AccountId, isFormer } from '../../base/shared/brand';
import { type AccountSearch, findAccountsByEmails } from './account-search';
import { loadAddressOwners } from './address-owners';
import { namesMatch, normalizeEmail } from './core/identity';
import type { CheckedMappingRow, MappedPeople } from './core/mapping';
import type { Profile, Profiles } from './profiles';

/**
 * Finds out whom the new links of an import concern. A Slack user who has the email address of another account is that
 * person's, and a link would let them decide in someone else's name.
 */

export type MappedPeopleDeps = {
  store: Pick<Store, 'getMany'>;
  jira: AccountSearch;
  profiles: Pick<Profiles, 'fetchByIds'>;
};

/** Each takes up to three Jira searches, and this many run at once. */
const MAX_SEARCHED = 20;

/** Adds to each new link its account's name, and the `owner` of its Slack user if that is someone else. */
export async function addNamesAndOwners(
  deps: MappedPeopleDeps,
  rows: readonly CheckedMappingRow[],
): Promise<readonly CheckedMappingRow[]> {
  const newLinks = rows.flatMap(({ verdict }) => (verdict.type === 'link' ? [verdict] : []));
  if (newLinks.length === 0) return rows;
  const [accounts, knownOwners] = await Promise.all([
    deps.profiles.fetchByIds(newLinks.map(({ account }) => account)),
    loadAddressOwners(deps.store, newLinks.flatMap(addressesOf)),
  ]);
  const unknown = newLinks.filter((link) => addressesOf(link).some((address) => !knownOwners.has(address)));
  const foundOwners = await searchOwners(deps.jira, worthSearching(unknown, accounts));

  function otherOwnerOf(link: MappedPeople): AccountId | undefined {
    const owners = addressesOf(link).flatMap((address) => knownOwners.get(address) ?? foundOwners.get(address) ?? []);
    return owners.includes(link.account) ? undefined : owners.find((owner) => !isFormer(owner));
  }
  const owners = await deps.profiles.fetchByIds(newLinks.flatMap((link) => otherOwnerOf(link) ?? []));

  return rows.map(({ row, verdict }) => {
    if (verdict.type !== 'link') return { row, verdict };
    const ownerId = otherOwnerOf(verdict);
    const profile = ownerId && owners.get(ownerId);
    const owner = profile && { id: profile.accountId, name: profile.name };
    return { row, verdict: { ...verdict, accountName: accounts.get(verdict.account)?.name, owner } };
  });
}

const addressesOf = ({ member: { email } }: MappedPeople): readonly string[] => (email ? [normalizeEmail(email)] : []);

/** If there are too many to search for, only those whose names differ in Jira and Slack. */
function worthSearching(
  links: readonly MappedPeople[],
  accounts: ReadonlyMap<AccountId, Profile>,
): readonly MappedPeople[] {
  if (links.length <= MAX_SEARCHED) return links;
  const hasOtherName = ({ account, member }: MappedPeople): boolean =>
    !namesMatch(accounts.get(account)?.name ?? '', member.fullName ?? '');
  return links.filter(hasOtherName).slice(0, MAX_SEARCHED);
}

const searchOwners = (jira: AccountSearch, links: readonly MappedPeople[]) =>
  findAccountsByEmails(
    jira,
    links.flatMap((link) =>
      addressesOf(link).map((address) => ({ address, fetchSlackName: async () => link.member.fullName })),
    ),
  );
