import type { AccountId } from '../../../base/shared/brand';
import { nameKey, normalizeUnicode } from '../../../base/shared/names';
import type { Profile } from '../../../site/people/profiles';
import type { AccountStatus, AccountView, PlaceCounts } from '../contract';
import type { Mention } from '../engine';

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
    const known = grouped.get(mention.person);
    if (known === undefined) grouped.set(mention.person, [mention]);
    else known.push(mention);
  }
  return grouped;
}

export const isServedBy = ({ status }: AccountView, { admitsCustomer = false }: Mention): boolean =>
  status === 'customer' && admitsCustomer;

export function countPlaces(account: AccountView, mentions: readonly Mention[] = []): PlaceCounts {
  const count = (which: (mention: Mention) => boolean | undefined): number => mentions.filter(which).length;
  return {
    approvals: count(({ kind }) => kind === 'approval'),
    stuck: isInactive(account)
      ? count((each) => each.kind === 'approval' && each.isEssential && !isServedBy(account, each))
      : 0,
    definitions: count(({ kind }) => kind === 'definition'),
    pools: count(({ kind }) => kind === 'pool' || kind === 'pool-group'),
  };
}

type NamedAccount = Pick<AccountView, 'accountId' | 'name'>;

/** Accounts without a name come last. The ID breaks ties, so that a list can continue after any person. */
export function alphabetically(one: NamedAccount, other: NamedAccount): number {
  const unnamedLast = Number(one.name === undefined) - Number(other.name === undefined);
  const byName = (one.name ?? '').localeCompare(other.name ?? '', 'en', { sensitivity: 'base' });
  return unnamedLast || byName || one.accountId.localeCompare(other.accountId, 'en');
}

export const cursorAt = ({ accountId, name = '' }: NamedAccount): string => `${accountId} ${name}`;

export function isAfter(cursor: string, person: NamedAccount): boolean {
  const [accountId = '', ...name] = cursor.split(' ');
  return alphabetically(person, { accountId, name: name.join(' ') || undefined }) > 0;
}

const withoutAccents = (text: string): string => normalizeUnicode(nameKey(text), 'NFD').replace(/\p{M}/gu, '');

/** Every word must be in the name, in any order and with or without accents. A whole account ID matches too. */
export function matches({ accountId, name = '' }: NamedAccount, text: string): boolean {
  const searched = withoutAccents(name);
  const words = withoutAccents(text).split(' ');
  return accountId === text || words.every((word) => searched.includes(word));
}
