import type { AccountId } from '../../../base/shared/brand';
import { hasWords } from '../../../base/shared/names';
import type { Profile } from '../../../site/people/profiles';
import type { AccountStatus, AccountView, PlaceCounts } from '../contract';
import type { Mention } from '../engine';

/**
 * Counts, sorts, and searches for the People page. A `Mention` is one approval, definition, or pool (a "place") that
 * depends on a person.
 */

export type Account = AccountView & { readonly accountId: AccountId };

function statusOf(profile: Profile | undefined): AccountStatus {
  if (profile === undefined) return 'unknown';
  if (profile.isCustomer) return 'customer';
  return profile.active ? 'active' : 'deactivated';
}

export const toAccount = (accountId: AccountId, profile: Profile | undefined): Account => ({
  accountId,
  name: profile?.name || undefined,
  status: statusOf(profile),
});

/** An unknown account isn't inactive, because Jira may only be hiding it. */
export const isInactive = ({ status }: AccountView): boolean => status === 'deactivated' || status === 'customer';

export function byPerson(mentions: readonly Mention[]): ReadonlyMap<AccountId, readonly Mention[]> {
  const grouped = new Map<AccountId, Mention[]>();
  for (const mention of mentions) {
    const group = grouped.get(mention.person);
    if (group === undefined) grouped.set(mention.person, [mention]);
    else group.push(mention);
  }
  return grouped;
}

/** A portal customer normally counts as inactive, but not in a place that needs no license. */
export const isAdmittedCustomer = ({ status }: AccountView, { admitsCustomer = false }: Mention): boolean =>
  status === 'customer' && admitsCustomer;

export function countPlaces(account: AccountView, mentions: readonly Mention[] = []): PlaceCounts {
  const count = (test: (mention: Mention) => boolean | undefined): number => mentions.filter(test).length;
  const needsActiveAccount = (mention: Mention): boolean | undefined =>
    mention.kind === 'approval' && mention.isEssential && !isAdmittedCustomer(account, mention);
  return {
    approvals: count(({ kind }) => kind === 'approval'),
    stuck: isInactive(account) ? count(needsActiveAccount) : 0,
    definitions: count(({ kind }) => kind === 'definition'),
    pools: count(({ kind }) => kind === 'pool' || kind === 'pool-group'),
  };
}

type NamedAccount = Pick<AccountView, 'accountId' | 'name'>;

/** Accounts without a name come last. The ID breaks ties, so that a list can continue after any person. */
export function alphabetically(first: NamedAccount, second: NamedAccount): number {
  const unnamedLast = Number(first.name === undefined) - Number(second.name === undefined);
  const byName = (first.name ?? '').localeCompare(second.name ?? '', 'en', { sensitivity: 'base' });
  return unnamedLast || byName || first.accountId.localeCompare(second.accountId, 'en');
}

export const cursorAt = ({ accountId, name = '' }: NamedAccount): string => `${accountId} ${name}`;

export function isAfter(cursor: string, person: NamedAccount): boolean {
  const [accountId = '', ...name] = cursor.split(' ');
  return alphabetically(person, { accountId, name: name.join(' ') || undefined }) > 0;
}

/** Every word must be in the name, in any order and with or without accents. A whole account ID matches too. */
export const matches = ({ accountId, name = '' }: NamedAccount, text: string): boolean =>
  accountId === text || hasWords(name, text);
