import { type AccountId, emailOf, isExternal, type PersonId } from '../../base/shared/brand';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { AccountKinds } from '../../clients/atlassian/jira/people';
import { addressKeyOf, loadAddressOwner, type OwnerStore, saveAddressOwner } from './address-owners';
import { withoutPlusTag } from './core/addresses';
import { normalizeEmail } from './core/identity';
import type { Profiles } from './profiles';

export type AccountSearch = Pick<Jira, 'fetchEmails'> & {
  /** Accounts whose name or email resembles the text. */
  searchAccounts(text: string, kinds?: AccountKinds): Promise<readonly AccountId[]>;
};

/**
 * Jira cannot search by a hidden email, but it does return the email of an account found by name. `realName` fetches
 * the person's Slack name, and is called only if searching for the name in the email address finds no one.
 */
export async function findAccountsByEmail(
  jira: AccountSearch,
  address: string,
  realName: () => Promise<string | undefined>,
  kinds?: AccountKinds,
): Promise<readonly AccountId[]> {
  const [local = ''] = address.split('@');
  const name = local
    .split(/[^\p{L}]+/u)
    .filter(Boolean)
    .join(' ');
  for (const textOf of [async () => address, async () => name, realName]) {
    const text = await textOf();
    const candidates = text === undefined || text === '' ? [] : await jira.searchAccounts(text, kinds);
    if (candidates.length === 0) continue;
    const addresses = await jira.fetchEmails(candidates);
    const found = candidates.filter((id) => normalizeEmail(addresses?.get(id) ?? '') === address);
    if (found.length > 0) return found;
  }
  return [];
}

export const findAccountByEmail = async (
  ...search: Parameters<typeof findAccountsByEmail>
): Promise<AccountId | undefined> => (await findAccountsByEmail(...search))[0];

const SKIP_CACHE = 0;

/** Resolves an email address to its account, if it has one, so that the same person is never asked twice. */
export function createPersonResolver(deps: {
  store: OwnerStore;
  jira: AccountSearch;
  profiles: Pick<Profiles, 'fetchActiveStatus'>;
  fetchNameInSlack: (email: string) => Promise<string | undefined>;
}) {
  /** An address stays with the account that it was once matched to, until Jira finds another. */
  async function findAndSaveOwner(email: string, kinds?: AccountKinds): Promise<AccountId | undefined> {
    const found = await findAccountByEmail(deps.jira, email, () => deps.fetchNameInSlack(email), kinds);
    if (found === undefined) return findEarlierOwner(email, kinds);
    await saveAddressOwner(deps.store, addressKeyOf(email), found);
    return found;
  }

  async function findEarlierOwner(email: string, kinds?: AccountKinds): Promise<AccountId | undefined> {
    const exactOwner = await loadAddressOwner(deps.store, addressKeyOf(email));
    const mailbox = withoutPlusTag(email);
    const owner =
      exactOwner ?? (mailbox === email ? undefined : await loadAddressOwner(deps.store, addressKeyOf(mailbox)));
    if (owner === undefined) return undefined;
    const hasLeft = !(await deps.profiles.fetchActiveStatus([owner], SKIP_CACHE, { withCustomers: true })).get(owner);
    if (hasLeft) return owner;
    // Where customers' accounts don't count, an active customer is asked by address.
    return (await isActive(owner, kinds)) ? exactOwner : undefined;
  }

  const isActive = async (account: AccountId, kinds?: AccountKinds): Promise<boolean> =>
    (await deps.profiles.fetchActiveStatus([account], undefined, kinds)).get(account) ?? false;

  return async (who: PersonId, kinds?: AccountKinds): Promise<{ readonly id: PersonId; readonly active: boolean }> => {
    const id: PersonId = isExternal(who) ? ((await findAndSaveOwner(emailOf(who), kinds)) ?? who) : who;
    if (isExternal(id)) return { id, active: true };
    return { id, active: await isActive(id, kinds) };
  };
}

export type ResolvePerson = ReturnType<typeof createPersonResolver>;
