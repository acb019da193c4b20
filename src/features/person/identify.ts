import { createAudit } from '../../base/runtime/audit';
import { emailOf, isExternal, type PersonId, toExternalId } from '../../base/shared/brand';
import { normalizeText } from '../../base/shared/names';
import { inChunks } from '../../base/shared/parallel';
import { hasRowsFor } from '../../messaging/delivery/history/search';
import { findAccountsByEmail } from '../../site/people/account-search';
import { oneAddressIn } from '../../site/people/core/addresses';
import { normalizeEmail } from '../../site/people/core/identity';
import type { Services } from '../module';
import type { PeopleMatches } from './contract';
import { type Account, isInactive, matches, toAccount } from './core/roster';
import type { PeopleRoster } from './roster';

type Deps = Pick<Services, 'store' | 'jira' | 'people' | 'profiles'> & { roster: Pick<PeopleRoster, 'search'> };

const WITH_CUSTOMERS = { withCustomers: true };
/** Captures the name in `Dev Ellis <dev@example.com>`. */
const NAME_BEFORE_ADDRESS = /^([^<@]*)</;
const MAX_MATCHES = 20;
const MAX_NAME_CHARS = 255;
/** Each address costs two REST points. */
const MAX_COMPARED = 200;
const ADDRESSES_AT_ONCE = 50;

/** Finds the people whom a typed or pasted text can mean, by name or by email address. */
export async function identify(deps: Deps, text: string): Promise<PeopleMatches> {
  const address = oneAddressIn(text);
  if (address === undefined) return findPeopleByName(deps, text);

  const [owners, wasExternalApprover] = await Promise.all([
    findAccountsByAddress(deps, address),
    hasHistory(deps, toExternalId(address)),
  ]);
  if (owners.length > 0) return { accounts: owners, addresses: wasExternalApprover ? [address] : [], isCut: false };
  // An address without an account is offered even without a history, which begins only when its step opens.
  const pastedName = NAME_BEFORE_ADDRESS.exec(text)?.[1] ?? '';
  return { ...(await findPeopleByName(deps, pastedName)), addresses: [address] };
}

/** Accepts a name as Slack and email programs write it: @Dev Ellis, or "Ellis, Dev". */
async function findPeopleByName({ roster }: Deps, text: string): Promise<PeopleMatches> {
  const name = normalizeText(text.replace(/^@|[,"“”]/g, ' ')).slice(0, MAX_NAME_CHARS);
  if (name === '') return { accounts: [], addresses: [], isCut: false };
  const { accounts, recentMessages } = await roster.search(name, { kinds: WITH_CUSTOMERS });
  const externals = recentMessages.flatMap(({ recipient }) =>
    recipient && isExternal(recipient) ? [emailOf(recipient)] : [],
  );
  const addresses = [...new Set(externals)].filter((address) => matches({ accountId: address, name: address }, name));
  return {
    accounts: accounts.slice(0, MAX_MATCHES),
    addresses: addresses.slice(0, MAX_MATCHES),
    isCut: Math.max(accounts.length, addresses.length) > MAX_MATCHES,
  };
}

async function findAccountsByAddress(deps: Deps, address: string): Promise<readonly Account[]> {
  const { jira, people, profiles } = deps;
  const search = {
    fetchEmails: jira.fetchEmails,
    searchAccounts: (text: string) => jira.searchAccounts(text, 'asUser', WITH_CUSTOMERS),
  };
  const ids = await findAccountsByEmail(search, address, () => people.fetchNameInSlack(address));
  if (ids.length === 0) return searchKnownAccounts(deps, address);
  const found = await profiles.fetchByIds(ids);
  return ids.map((id) => toAccount(id, found.get(id)));
}

/**
 * Compares the address with those of the people whom Baton knows. It starts with the ones that Jira's search misses:
 * deactivated accounts, and people who hide their address and aren't in Slack.
 */
async function searchKnownAccounts({ jira, roster }: Deps, address: string): Promise<readonly Account[]> {
  const { accounts, notFoundInSlack } = await roster.search('');
  const likelyOwners = accounts.filter((account) => isInactive(account) || notFoundInSlack.includes(account.accountId));
  const candidates = [...new Set([...likelyOwners, ...accounts])].slice(0, MAX_COMPARED);
  for (const batch of inChunks(ADDRESSES_AT_ONCE, candidates)) {
    const addresses = await jira.fetchEmails(batch.map(({ accountId }) => accountId));
    const owners = batch.filter(({ accountId }) => normalizeEmail(addresses?.get(accountId) ?? '') === address);
    if (owners.length > 0 || addresses === undefined) return owners;
  }
  return [];
}

/** The audit log still names a person after their messages have been deleted. */
async function hasHistory({ store }: Deps, person: PersonId): Promise<boolean> {
  const [hasRows, { entries }] = await Promise.all([
    hasRowsFor({ store }, person),
    createAudit({ store }).loadPage({ index: 'by-person', partition: [person], limit: 1 }),
  ]);
  return hasRows || entries.length > 0;
}
