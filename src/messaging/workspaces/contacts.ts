import type { Log } from '../../base/ports';
import type { Audit } from '../../base/runtime/audit';
import type { ChangeLogPorts } from '../../base/runtime/change-log';
import { type AccountId, toAccountId } from '../../base/shared/brand';
import { MINUTE_MS, SKIP_CACHE } from '../../base/shared/durations';
import { describeError } from '../../base/shared/errors';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { Profiles } from '../../site/people/profiles';
import type { Connections } from './connections';
import { knownAdmins, lastVisitorsOf, withVisit } from './known-admins';

export const MAX_CONTACTS = 10;

/** `isChosen` is false if no active contact is configured and Baton picked these accounts. */
export type Contacts = { readonly accounts: readonly AccountId[]; readonly isChosen: boolean };

export type ContactDeps = ChangeLogPorts & {
  log: Log;
  jira: Pick<Jira, 'isOtherAdmin'>;
  connections: Pick<Connections, 'all'>;
  audit: Pick<Audit, 'loadLatest'>;
  profiles: Pick<Profiles, 'fetchActiveStatus'>;
  /** The administrators who saved the engines' settings. */
  owners: () => Promise<readonly AccountId[]>;
};

const RECENT_CHANGES = 50;
/** The pages that an admin opens within this time count as one visit. */
const VISIT_MS = 5 * MINUTE_MS;
/** Only admins make these changes. Other entries in the same list may be people changing their own settings. */
const ADMIN_CHANGES = ['slack-settings.changed', 'act-trust.changed'];

/**
 * The people who hear of the site's problems: the chosen contacts, and the default admins if Baton knows of no admin
 * among them. Deactivated people and former admins don't count. `maxAgeMs` is for cached profiles.
 */
export async function findContacts(deps: ContactDeps, maxAgeMs?: number): Promise<Contacts> {
  const { chosen, admins } = await findChosenAndAdmins(deps, maxAgeMs);
  return { accounts: [...new Set([...chosen, ...admins])], isChosen: chosen.length > 0 };
}

/** The contacts who can open Baton's settings. */
export const findAdminContacts = async (deps: ContactDeps): Promise<readonly AccountId[]> =>
  (await findChosenAndAdmins(deps)).admins;

/** `admins` are those among the chosen, or else those who set up Baton, or else those who last opened its settings. */
async function findChosenAndAdmins(
  deps: ContactDeps,
  maxAgeMs?: number,
): Promise<Record<'chosen' | 'admins', readonly AccountId[]>> {
  const [{ contacts = [] }, { data }] = await Promise.all([deps.connections.all(), knownAdmins.load(deps.store)]);
  const formerAdmins = data.admins.filter(({ isFormer }) => isFormer).map(({ account }) => account);

  async function filterEligible(accounts: readonly AccountId[]): Promise<readonly AccountId[]> {
    const remaining = [...new Set(accounts)].filter((account) => !formerAdmins.includes(account));
    const active = await deps.profiles.fetchActiveStatus(remaining, maxAgeMs);
    return remaining.filter((account) => active.get(account) === true).slice(0, MAX_CONTACTS);
  }

  const chosen = await filterEligible(contacts);
  const chosenAdmins = chosen.filter((contact) => data.admins.some(({ account }) => account === contact));
  if (chosenAdmins.length > 0) return { chosen, admins: chosenAdmins };
  const setupAdmins = await filterEligible(await loadSetupAdmins(deps));
  if (setupAdmins.length > 0) return { chosen, admins: setupAdmins };
  return { chosen, admins: await filterEligible(lastVisitorsOf(data.admins)) };
}

/** Asks Jira whether one of the accounts is an active admin. Works only in a call that an admin makes. */
export async function includesActiveAdmin(deps: ContactDeps, accounts: readonly AccountId[]): Promise<boolean> {
  const active = await deps.profiles.fetchActiveStatus(accounts, SKIP_CACHE);
  for (const account of new Set(accounts)) {
    if (active.get(account) === true && (await deps.jira.isOtherAdmin(account))) return true;
  }
  return false;
}

/** The contacts who are active right now. If Jira doesn't say, those who were active within the last day. */
export async function fetchAlertReaders(deps: ContactDeps): Promise<readonly AccountId[]> {
  const { accounts } = await findContacts(deps, SKIP_CACHE).catch((error: unknown) => {
    logUnchecked(deps, error);
    return findContacts(deps);
  });
  return accounts;
}

/** Remembers an admin who has opened the settings. Returns whether a visit begins. A failure must not break their page. */
export async function noteVisit(deps: ContactDeps, visitor: AccountId): Promise<boolean> {
  try {
    const { data } = await knownAdmins.load(deps.store);
    const { visitedAt = 0, isFormer } = data.admins.find(({ account }) => account === visitor) ?? {};
    const isNewVisit = isFormer || deps.clock.now() - visitedAt >= VISIT_MS;
    if (isNewVisit) await rememberAdmins(deps, visitor);
    return isNewVisit;
  } catch (error) {
    logUnchecked(deps, error);
    return false;
  }
}

/**
 * Remembers the visitor, and which of the possible contacts are admins, so that Baton notices when one loses their
 * rights. A chosen contact who never was an admin has none to lose. Works only in a call that an admin makes.
 */
export async function rememberAdmins(deps: ContactDeps, visitor: AccountId): Promise<void> {
  const [{ contacts = [] }, { data }] = await Promise.all([deps.connections.all(), knownAdmins.load(deps.store)]);
  const candidates = [...(await loadSetupAdmins(deps))];
  for (const contact of new Set(contacts)) {
    const isKnown = contact === visitor || data.admins.some(({ account }) => account === contact);
    const hasBeenAdmin = isKnown || (await deps.jira.isOtherAdmin(contact).catch((error) => logUnchecked(deps, error)));
    if (hasBeenAdmin) candidates.push(contact);
  }
  const visit = { visitor, at: deps.clock.now(), candidates };
  await knownAdmins.update(deps, 'system', ({ admins }) => ({ v: 1, admins: withVisit(admins, visit) }));
}

/** The people who connected a workspace or saved settings. They were admins when they did. */
async function loadSetupAdmins({ connections, audit, owners }: ContactDeps): Promise<readonly AccountId[]> {
  const { connections: workspaces } = await connections.all();
  const { entries } = await audit.loadLatest('settings', RECENT_CHANGES);
  const adminEntries = entries.filter(({ actor, event }) => actor !== 'system' && ADMIN_CHANGES.includes(event.type));
  const installers = workspaces.flatMap(({ installedBy }) => installedBy ?? []);
  return [...installers, ...adminEntries.map(({ actor }) => toAccountId(actor)), ...(await owners())];
}

const logUnchecked = ({ log }: ContactDeps, error: unknown): undefined =>
  void log.warn('contacts-not-checked', describeError(error));
