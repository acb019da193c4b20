import { ACCOUNT_ID, type AccountId, toAccountId, toSlackTeamId, toSlackUserId } from '../../base/shared/brand';
import { TransientError } from '../../base/shared/errors';
import { lazilyFor } from '../../base/shared/lazily';
import { ok } from '../../base/shared/result';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { PeopleServices } from '../../messaging/delivery/people';
import { findAccountsByEmail } from '../../site/people/account-search';
import { normalizeEmail } from '../../site/people/core/identity';
import type { SlackPair } from '../../site/people/core/model';
import { type ApiOutcome, fail } from './outcome';

/**
 * The people that an input may refer to. Anyone else gets the same refusal as an unknown person, so that a token can't
 * probe which addresses have an account.
 */
type AllowedPeople = {
  /** The input field that a refusal names. */
  readonly field: string;
  /** Completes the sentence "Baton found no …". */
  readonly described: string;
} & ({ readonly members: readonly AccountId[] } | { readonly includes: (id: AccountId) => Promise<boolean> });

/** Turns an email address or a Slack ID into an account ID. An account ID is returned without a check. */
export type FindPerson = (identifier: string, allowed: AllowedPeople) => Promise<ApiOutcome<AccountId>>;

type Deps = {
  jira: Pick<Jira, 'fetchEmails' | 'searchAccounts'>;
  people: Pick<PeopleServices, 'trust' | 'workspaceNames' | 'fetchNameInSlack'>;
};

/** Matches `U0123456789` or `T0123456789:U0123456789`. No Atlassian account ID has only capitals and digits. */
const SLACK_ID = /^(?:(?<team>T[A-Z0-9]{8,30}):)?(?<user>[UW][A-Z0-9]{8,30})$/;

export function createPersonFinder({ jira, people }: Deps): FindPerson {
  // Without Slack's answer, Baton can't say that an address is unknown. The caller is told to repeat the request.
  const fetchNameInSlack = lazilyFor((address: string) => people.fetchNameInSlack(address, 'throw'));

  /** Compares the addresses of the `candidates`, or searches the whole site if there is no such list. */
  async function findByEmail(
    address: string,
    candidates: readonly AccountId[] | undefined,
  ): Promise<readonly AccountId[]> {
    if (candidates !== undefined) {
      const addresses = await jira.fetchEmails(candidates);
      return candidates.filter((id) => normalizeEmail(addresses?.get(id) ?? '') === address);
    }
    const search = {
      fetchEmails: jira.fetchEmails,
      searchAccounts: (text: string) => jira.searchAccounts(text, 'asApp'),
    };
    return findAccountsByEmail(search, address, () => fetchNameInSlack(address));
  }

  /** A Slack user counts only if their match is trusted enough to act from Slack. */
  async function findTrustedAccounts(
    { team, user }: SlackPair,
    candidates: readonly AccountId[] | undefined,
  ): Promise<AccountId[]> {
    const found = await people.trust.resolveAccount(team, user, candidates);
    if (!found.ok && found.error === 'still-looking') throw new TransientError('slack-user-unresolved');
    if (!found.ok) return [];
    const { trust, mayAct } = await people.trust.checkTrust(found.value, team, user);
    return trust !== undefined && mayAct.includes(trust) ? [found.value] : [];
  }

  async function findBySlackId(
    identifier: string,
    candidates: readonly AccountId[] | undefined,
  ): Promise<readonly AccountId[]> {
    const { team: namedTeam, user = '' } = SLACK_ID.exec(identifier)?.groups ?? {};
    const teams = [...(await people.workspaceNames()).keys()].filter(
      (team) => namedTeam === undefined || team === namedTeam,
    );
    const pairs = teams.map((team) => ({ team: toSlackTeamId(team), user: toSlackUserId(user) }));
    return (await Promise.all(pairs.map((pair) => findTrustedAccounts(pair, candidates)))).flat();
  }

  /** A person who isn't allowed gets the same answer as an unknown one, also while Slack doesn't answer. */
  async function refuseUnlessUnanswered(identifier: string, allowed: AllowedPeople): Promise<ApiOutcome<never>> {
    const isSlackId = SLACK_ID.test(identifier);
    if (!isSlackId && 'includes' in allowed) await fetchNameInSlack(normalizeEmail(identifier));
    return refuseAsUnknown(allowed, isSlackId);
  }

  return async (identifier, allowed) => {
    const isSlackId = SLACK_ID.test(identifier);
    if (!isSlackId && ACCOUNT_ID.test(identifier)) return ok(toAccountId(identifier));

    const candidates = 'members' in allowed ? allowed.members : undefined;
    const found = await (isSlackId
      ? findBySlackId(identifier, candidates)
      : findByEmail(normalizeEmail(identifier), candidates));
    const [person, another] = await filterAllowed(allowed, [...new Set(found)]);
    if (person === undefined) return refuseUnlessUnanswered(identifier, allowed);
    return another === undefined ? ok(person) : refuseAsAmbiguous(allowed, isSlackId);
  };
}

async function filterAllowed(allowed: AllowedPeople, found: readonly AccountId[]): Promise<readonly AccountId[]> {
  if ('members' in allowed) return found.filter((id) => allowed.members.includes(id));
  const isIncluded = await Promise.all(found.map(allowed.includes));
  return found.filter((_, index) => isIncluded[index]);
}

function refuseAsUnknown({ field, described }: AllowedPeople, isSlackId: boolean): ApiOutcome<never> {
  const kind = isSlackId ? 'Slack ID' : 'email address';
  const message = `Baton found no ${described} with this ${kind}. Check it, or send the account ID.`;
  return fail(400, 'person-unknown', message, field);
}

function refuseAsAmbiguous({ field }: AllowedPeople, isSlackId: boolean): ApiOutcome<never> {
  const message = isSlackId
    ? 'This Slack ID belongs to different people in different workspaces. Add the workspace, as in T0123456789:U0123456789.'
    : 'Several accounts have this email address. Send the account ID.';
  return fail(400, 'person-ambiguous', message, field);
}
