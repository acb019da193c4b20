import { type AccountId, type SlackTeamId, type SlackUserId, toSlackUserId } from '../../../base/shared/brand';
import type { Result } from '../../../base/shared/result';
import { aliasesOf, decideLink, linkMismatchOf, type Mismatch, slackUserKey } from './identity';
import type { KnownWorkspace, Link, SlackMember, SlackPair } from './model';

/** Decides what each line of an admin's CSV import does. A line links one Atlassian account to one Slack user. */

/** One line of an imported file. */
export type MappingRow = {
  /** Starts at 1. */
  readonly line: number;
  readonly accountId?: string;
  readonly email?: string;
  readonly slackUserId?: string;
  readonly slackEmail?: string;
  readonly team?: string;
  /** Why the row cannot be read. */
  readonly fault?: RowFault | undefined;
};

export type RowFault =
  /** The row has more cells than there are columns, so no cell can be trusted. */
  | 'too-many-cells'
  /** Characters were lost when the file was saved. */
  | 'unreadable-text'
  | 'not-an-account-id'
  | 'not-a-slack-id'
  | 'not-an-email';

export type MappingFault =
  | RowFault
  /** The row is missing the account or the Slack user. */
  | 'incomplete'
  | 'unknown-account'
  | 'unknown-email'
  | 'too-many-addresses'
  | 'unknown-workspace'
  | 'unknown-slack-user'
  | Mismatch
  /** An earlier line names the same account or Slack user. */
  | 'duplicate'
  | 'slack-user-taken'
  | 'account-linked';

export type NamedAccount = { readonly id: AccountId; readonly name: string };

/** Whom a line links. `mapping.ts` adds `accountName` and `owner` after the checks. */
export type MappedPeople = {
  readonly account: AccountId;
  readonly pair: SlackPair;
  readonly member: Pick<SlackMember, 'name' | 'fullName' | 'email'>;
  readonly accountName?: string;
  /** Another account that has the Slack user's email address. Only set for a link that is yet to be made. */
  readonly owner?: NamedAccount;
};

/** A new link as an admin saw it in a preview. `pair` is its `pairKeyOf`, and `owner` an account ID. */
export type ShownLink = { readonly pair: string; readonly owner?: string };

export type MappingVerdict =
  | ({ readonly type: 'link' | 'unchanged' } & MappedPeople)
  | { readonly type: 'refused'; readonly because: MappingFault };

export type CheckedMappingRow = { readonly row: MappingRow; readonly verdict: MappingVerdict };

export type FileRefusal =
  | { readonly type: 'too-long' }
  | { readonly type: 'wrong-encoding' | 'no-columns' | 'no-rows' }
  /** Several column titles have the same meaning. */
  | { readonly type: 'repeated-column'; readonly titles: readonly string[] }
  | { readonly type: 'unreadable'; readonly line: number };

export const MAX_LINES = 500;

/** A row with the account and the Slack user that were found for it. */
export type ResolvedRow = {
  readonly row: MappingRow;
  readonly account: Result<AccountId, 'unknown-account' | 'unknown-email' | 'too-many-addresses'>;
  readonly slack: Result<
    { readonly team: SlackTeamId; readonly member: SlackMember },
    'unknown-workspace' | 'unknown-slack-user'
  >;
};

export type LinkLookup = {
  ofAccount(account: AccountId): Link | undefined;
  ofUser(pair: SlackPair): Link | undefined;
};

/** Decides what to do with each row. Of two conflicting rows, the first wins. */
export function checkRows(
  rows: readonly ResolvedRow[],
  links: LinkLookup,
  workspaces: readonly KnownWorkspace[],
): ReadonlyMap<MappingRow, MappingVerdict> {
  const seenAccounts = new Set<AccountId>();
  const seenUsers = new Set<string>();
  const check = ({ row, account, slack }: ResolvedRow): MappingVerdict => {
    if (!isComplete(row)) return refused('incomplete');
    if (!account.ok) return refused(account.error);
    if (!slack.ok) return refused(slack.error);

    const { team, member } = slack.value;
    const mismatch = linkMismatchOf(member, team);
    if (mismatch !== undefined) return refused(mismatch);
    const pair = { team, user: member.id };
    const isUserSeen = aliasesOf(pair, workspaces).some((alias) => seenUsers.has(slackUserKey(alias)));
    if (seenAccounts.has(account.value) || isUserSeen) return refused('duplicate');
    seenAccounts.add(account.value);
    seenUsers.add(slackUserKey(pair));
    return checkPair({ account: account.value, pair, member }, links);
  };
  return new Map(rows.map((resolved) => [resolved.row, check(resolved)]));
}

function checkPair(people: MappedPeople, links: LinkLookup): MappingVerdict {
  const { account, pair } = people;
  const existing = { ofAccount: links.ofAccount(account), ofUser: links.ofUser(pair) };
  const decided = decideLink(existing, { account, ...pair, trust: 'admin', by: account });
  if (!decided.ok) return refused(decided.error);
  return { type: decided.value, ...people };
}

export const pairKeyOf = ({ account, pair }: MappedPeople): string => `${account} ${slackUserKey(pair)}`;

/**
 * Whether an admin must see these rows before they are applied. After a preview, each new link must be as it was
 * `shown`. Without one, only a link to someone else's Slack user needs a confirmation.
 */
export function needsConfirmation(rows: readonly CheckedMappingRow[], shown?: readonly ShownLink[]): boolean {
  const newLinks = rows.flatMap(({ verdict }) => (verdict.type === 'link' ? [verdict] : []));
  if (shown === undefined) return newLinks.some(({ owner }) => owner !== undefined);
  const shownByPair = new Map(shown.map((link) => [link.pair, link]));
  return newLinks.some((link) => {
    const seen = shownByPair.get(pairKeyOf(link));
    return seen === undefined || seen.owner !== link.owner?.id;
  });
}

/** Reports a link that was `shown` as new and exists by now as made, so that a repeated call has the same result. */
export function asConfirmed(verdict: MappingVerdict, shown: readonly ShownLink[] = []): MappingVerdict {
  if (verdict.type !== 'unchanged') return verdict;
  const key = pairKeyOf(verdict);
  return shown.some(({ pair }) => pair === key) ? { ...verdict, type: 'link' } : verdict;
}

const isComplete = ({ accountId, email, slackUserId, slackEmail }: MappingRow): boolean =>
  (accountId ?? email) !== undefined && (slackUserId ?? slackEmail) !== undefined;

const refused = (because: MappingFault): MappingVerdict => ({ type: 'refused', because });

/** Slack ids are upper case. */
export const toUserId = (typed: string): SlackUserId => toSlackUserId(typed.toUpperCase());
