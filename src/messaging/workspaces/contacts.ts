import type { Audit } from '../../base/ledger/audit';
import { type AccountId, toAccountId } from '../../base/shared/brand';
import type { Profiles } from '../../site/people/profiles';
import type { Connections } from './connections';

export const MAX_CONTACTS = 10;

/** `isChosen` is false if no active contact is configured and Baton picked these accounts. */
export type Contacts = { readonly accounts: readonly AccountId[]; readonly isChosen: boolean };

type Deps = {
  connections: Pick<Connections, 'all'>;
  audit: Pick<Audit, 'loadLatest'>;
  profiles: Pick<Profiles, 'fetchActiveStatus'>;
  /** The administrators who saved the engines' settings. */
  owners: () => Promise<readonly AccountId[]>;
};

const RECENT_CHANGES = 50;
/** Only admins make these changes. Other entries in the same list may be people changing their own settings. */
const ADMIN_CHANGES = ['slack-settings.changed', 'act-trust.changed'];

/**
 * The active people to alert about a lost connection. Jira doesn't tell an app who its administrators are, so if no
 * contact is configured, these are the people who set up Baton.
 */
export async function findContacts({ connections, audit, profiles, owners }: Deps): Promise<Contacts> {
  async function filterActive(accounts: readonly AccountId[]): Promise<readonly AccountId[]> {
    const active = await profiles.fetchActiveStatus(accounts);
    return [...new Set(accounts)].filter((account) => active.get(account) === true).slice(0, MAX_CONTACTS);
  }

  const { contacts = [], connections: workspaces } = await connections.all();
  const chosen = await filterActive(contacts);
  if (chosen.length > 0) return { accounts: chosen, isChosen: true };

  const { entries } = await audit.loadLatest('settings', RECENT_CHANGES);
  const adminEntries = entries.filter(({ actor, event }) => actor !== 'system' && ADMIN_CHANGES.includes(event.type));
  const installers = workspaces.flatMap(({ installedBy }) => installedBy ?? []);
  const candidates = [...installers, ...adminEntries.map(({ actor }) => toAccountId(actor)), ...(await owners())];
  return { accounts: await filterActive(candidates), isChosen: false };
}
