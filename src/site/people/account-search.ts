import { type AccountId, emailOf, isExternal, type PersonId } from '../../base/shared/brand';
import { SKIP_CACHE } from '../../base/shared/durations';
import { lazilyFor } from '../../base/shared/lazily';
import { inParallelUpTo } from '../../base/shared/parallel';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { AccountKinds } from '../../clients/atlassian/jira/people';
import { addressKeyOf, loadAddressOwner, type OwnerStore } from './address-owners';
import { withoutPlusTag } from './core/addresses';
import { normalizeEmail } from './core/identity';
import type { Profiles } from './profiles';

export type AccountSearch = Pick<Jira, 'fetchEmails'> & {
  /** Accounts whose name or email resembles the text. */
  searchAccounts(text: string, kinds?: AccountKinds): Promise<readonly AccountId[]>;
};

/** `address` is normalized. */
export type WantedAddress = { readonly address: string; readonly fetchSlackName: () => Promise<string | undefined> };

/** A file of links can need 300 searches, which have to fit into one call of a page. */
const SEARCHES_AT_ONCE = 20;

/**
 * Jira cannot search by a hidden email, but it does return the email of an account found by name. So these searches are
 * tried until one finds the address: the address itself, the name in it, and the person's name in Slack.
 */
const SEARCH_TEXTS: readonly ((wanted: WantedAddress) => Promise<string | undefined>)[] = [
  async ({ address }) => address,
  async ({ address }) => nameIn(address),
  ({ fetchSlackName }) => fetchSlackName(),
];

/** Finds the accounts that have each address. Leaves out the addresses without one. */
export async function findAccountsByEmails(
  jira: AccountSearch,
  wanted: readonly WantedAddress[],
  kinds?: AccountKinds,
): Promise<ReadonlyMap<string, readonly AccountId[]>> {
  const found = new Map<string, readonly AccountId[]>();
  const search = lazilyFor(
    (text: string) => jira.searchAccounts(text, kinds),
    (text) => text.toLowerCase(),
  );
  for (const getSearchText of SEARCH_TEXTS) {
    const remaining = wanted.filter(({ address }) => !found.has(address));
    const results = await inParallelUpTo(SEARCHES_AT_ONCE, remaining, async (each) => {
      const text = await getSearchText(each);
      return text === undefined || text === '' ? [] : search(text);
    });
    const candidates = [...new Set(results.flat())];
    if (candidates.length === 0) continue;
    const addresses = await jira.fetchEmails(candidates);
    for (const { address } of remaining) {
      const owners = candidates.filter((id) => normalizeEmail(addresses?.get(id) ?? '') === address);
      if (owners.length > 0) found.set(address, owners);
    }
  }
  return found;
}

/** Returns "ada lee" for `ada.lee@example.com`. */
function nameIn(address: string): string {
  const [mailbox = ''] = address.split('@');
  return mailbox
    .split(/[^\p{L}]+/u)
    .filter(Boolean)
    .join(' ');
}

export async function findAccountsByEmail(
  jira: AccountSearch,
  address: string,
  fetchSlackName: WantedAddress['fetchSlackName'],
  kinds?: AccountKinds,
): Promise<readonly AccountId[]> {
  return (await findAccountsByEmails(jira, [{ address, fetchSlackName }], kinds)).get(address) ?? [];
}

export const findAccountByEmail = async (
  ...search: Parameters<typeof findAccountsByEmail>
): Promise<AccountId | undefined> => (await findAccountsByEmail(...search))[0];

/** Resolves an email address to its account, if it has one, so that the same person is never asked twice. */
export function createPersonResolver(deps: {
  store: OwnerStore;
  jira: AccountSearch;
  profiles: Pick<Profiles, 'fetchActiveStatus'>;
  fetchNameInSlack: (email: string) => Promise<string | undefined>;
}) {
  /** An address stays with the account that it was once matched to, until Jira finds another. */
  async function findOwner(email: string, kinds?: AccountKinds): Promise<AccountId | undefined> {
    const found = await findAccountByEmail(deps.jira, email, () => deps.fetchNameInSlack(email), kinds);
    return found ?? findEarlierOwner(email, kinds);
  }

  /**
   * Jira's search doesn't find deactivated accounts, so this falls back to the stored owner of the address. An owner
   * who has left also keeps its variants, such as `ada+x@`, so that their mailbox can't pass for an external
   * approver's. An active owner keeps only the exact address.
   */
  async function findEarlierOwner(email: string, kinds?: AccountKinds): Promise<AccountId | undefined> {
    const exactOwner = await loadAddressOwner(deps.store, addressKeyOf(email));
    const mailbox = withoutPlusTag(email);
    const owner =
      exactOwner ?? (mailbox === email ? undefined : await loadAddressOwner(deps.store, addressKeyOf(mailbox)));
    if (owner === undefined) return undefined;
    const activeStatus = await deps.profiles.fetchActiveStatus([owner], SKIP_CACHE, { withCustomers: true });
    const hasLeft = !activeStatus.get(owner);
    if (hasLeft) return owner;
    // Unless `kinds` includes portal customers, a customer's address is treated as having no account.
    return (await isActive(owner, kinds)) ? exactOwner : undefined;
  }

  const isActive = async (account: AccountId, kinds?: AccountKinds): Promise<boolean> =>
    (await deps.profiles.fetchActiveStatus([account], undefined, kinds)).get(account) ?? false;

  return async (
    person: PersonId,
    kinds?: AccountKinds,
  ): Promise<{ readonly id: PersonId; readonly active: boolean }> => {
    const id: PersonId = isExternal(person) ? ((await findOwner(emailOf(person), kinds)) ?? person) : person;
    if (isExternal(id)) return { id, active: true };
    return { id, active: await isActive(id, kinds) };
  };
}

export type ResolvePerson = ReturnType<typeof createPersonResolver>;
