import type { AccountId, SlackTeamId } from '../../../base/shared/brand';
import { nameKey, nameWords } from '../../../base/shared/names';
import { err, ok, type Result } from '../../../base/shared/result';
import type { KnownWorkspace, Link, SlackLookup, SlackMember, SlackPair, Trust } from './model';

/**
 * The rules for whether an Atlassian account and a Slack user are the same person. They are matched by email, unless a
 * link, which an admin or the person created, says otherwise.
 */

/** Why a Slack user is rejected even though their email matches. */
export type Mismatch =
  'slack-deactivated' | 'slack-bot' | 'slack-elsewhere' | 'slack-guest' | 'slack-email-unconfirmed';

/**
 * Mail servers and both products ignore case in practice. Nothing else is normalized: only the mail server knows who
 * receives mail for `ben+x@` or `b.en@`.
 */
export const normalizeEmail = (email: string): string => nameKey(email);

/** Returns the reason, if any, for rejecting a Slack user who was found by email. */
export function mismatchOf(member: SlackMember, team: SlackTeamId): Mismatch | undefined {
  if (member.kind === 'bot') return 'slack-bot';
  if (member.deleted) return 'slack-deactivated';
  if (!belongsTo(member, team)) return 'slack-elsewhere';
  if (member.kind !== 'member') return 'slack-guest';
  return member.emailConfirmed ? undefined : 'slack-email-unconfirmed';
}

/** Like `mismatchOf`, but an administrator may also link guests of the workspace. */
export function linkMismatchOf(member: SlackMember, team: SlackTeamId): Mismatch | undefined {
  const mismatch = mismatchOf(member, team);
  return mismatch === 'slack-guest' || mismatch === 'slack-email-unconfirmed' ? undefined : mismatch;
}

/** Rejects a Slack user who was found by email but is linked to another account. */
export function unlessLinkedElsewhere(
  account: AccountId,
  found: SlackLookup | undefined,
  linksBySlackUser: ReadonlyMap<string, Link>,
): SlackLookup | undefined {
  if (found?.type !== 'user') return found;
  const link = linksBySlackUser.get(slackUserKey(found));
  const isTaken = link !== undefined && link.account !== account;
  return isTaken ? { type: 'none', reason: 'slack-user-taken' } : found;
}

/** A stranger is from another company. In Enterprise Grid, a member can belong to several workspaces. */
const belongsTo = ({ team: homeTeam, stranger, enterprise }: SlackMember, team: SlackTeamId): boolean =>
  !stranger && (homeTeam === undefined || homeTeam === team || enterprise?.teams.includes(team) === true);

/** Slack user ids are only unique within a workspace. */
export const slackUserKey = ({ team, user }: SlackPair): string => `${team}:${user}`;

/**
 * Whether two names can belong to one person: every word of the shorter name occurs in the longer one, ignoring case
 * and accents.
 */
export function namesMatch(one: string, other: string): boolean {
  const [shorter = [], longer = []] = [nameWords(one), nameWords(other)].sort((a, b) => a.length - b.length);
  return shorter.length > 0 && shorter.every((word) => longer.includes(word));
}

export type LinkRefusal = 'slack-user-taken' | 'account-linked';

export type ExistingLinks = { readonly ofAccount: Link | undefined; readonly ofUser: Link | undefined };

/**
 * People who have proven that they own both accounts may move their own link. An administrator has to remove the old
 * link first.
 */
export function decideLink(
  { ofAccount, ofUser }: ExistingLinks,
  wanted: Omit<Link, 'since'>,
): Result<'link' | 'unchanged', LinkRefusal> {
  if (ofUser !== undefined && ofUser.account !== wanted.account) return err('slack-user-taken');
  if (ofAccount === undefined) return ok('link');
  if (!isSamePair(ofAccount, wanted) && wanted.trust === 'verified') return ok('link');
  const isSameUser = ofUser !== undefined || isSamePair(ofAccount, wanted);
  if (!isSameUser) return err('account-linked');
  const raisesTrust = ofAccount.trust === 'admin' && wanted.trust === 'verified';
  return ok(raisesTrust ? 'link' : 'unchanged');
}

export type CodeRefusal = 'no-such-code' | 'too-many-tries' | LinkRefusal;

export const isSamePair = (one: SlackPair, other: SlackPair): boolean =>
  one.team === other.team && one.user === other.user;

/**
 * Every pair that names this Slack user, beginning with the given one. Within an organization, a user ID names the same
 * person in each workspace. Anywhere else, the same ID is someone else.
 */
export function aliasesOf({ team, user }: SlackPair, workspaces: readonly KnownWorkspace[]): readonly SlackPair[] {
  const organization = workspaces.find((workspace) => workspace.team === team)?.enterprise;
  if (!organization) return [{ team, user }];
  const others = workspaces.filter((workspace) => workspace.enterprise === organization && workspace.team !== team);
  return [{ team, user }, ...others.map((other) => ({ team: other.team, user }))];
}

export const isSameSlackUser = (one: SlackPair, other: SlackPair, workspaces: readonly KnownWorkspace[]): boolean =>
  aliasesOf(one, workspaces).some((alias) => isSamePair(alias, other));

/** One person can have users in several workspaces, but only one in each workspace or organization. */
export const isSomeoneElse = (other: SlackPair, aliases: readonly SlackPair[]): boolean =>
  aliases.some(({ team, user }) => team === other.team && user !== other.user);

/** `wasUnlinked` is true if the Slack user had a link that was removed. */
export type LinkFacts = ExistingLinks & { readonly wasUnlinked: boolean };

/**
 * Returns how Baton knows that this account belongs to the Slack user who received a message, or undefined if a link
 * contradicts the match. `address-only` means that the caller must still compare their current emails: the Slack user
 * was unlinked, so the message may have been sent because of the old link.
 */
export function trustBetween(
  account: AccountId,
  aliases: readonly SlackPair[],
  { ofAccount, ofUser, wasUnlinked }: LinkFacts,
): Trust | 'address-only' | undefined {
  if (ofUser !== undefined) return ofUser.account === account ? ofUser.trust : undefined;
  const isLinkedToOtherUserHere = ofAccount !== undefined && aliases.some(({ team }) => team === ofAccount.team);
  if (isLinkedToOtherUserHere) return undefined;
  return wasUnlinked ? 'address-only' : 'email-match';
}
