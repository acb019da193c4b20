import type { AccountId, Instant, SlackTeamId, SlackUserId } from '../../../base/shared/brand';

/** A person's name and how to reach them. Cached for at most a day. */
export type Person = {
  readonly accountId: AccountId;
  readonly name?: string;
  /** From the person's profile in Slack, or else from their Atlassian profile. */
  readonly timeZone?: string;
  readonly slack:
    | { readonly type: 'user'; readonly team: SlackTeamId; readonly user: SlackUserId }
    /** `reason` is a code for the notification history: either one of Baton's codes or a Slack error code. */
    | { readonly type: 'none'; readonly reason: string }
    /** Slack is rate limiting lookups. */
    | { readonly type: 'unresolved'; readonly retryAfterMs: number };
};

export type SlackLookup = Person['slack'];
export type People = ReadonlyMap<AccountId, Person>;

/** Slack user ids are only unique within a workspace. */
export type SlackPair = { readonly team: SlackTeamId; readonly user: SlackUserId };

/** A stored connection. `enterprise` is the ID of its organization in Enterprise Grid. */
export type KnownWorkspace = { readonly team: SlackTeamId; readonly enterprise?: string | undefined };

/** How Baton knows that an account and a Slack user are the same person, strongest evidence first. */
export const TRUSTS = ['verified', 'admin', 'email-match'] as const;
export type Trust = (typeof TRUSTS)[number];

/** A link created by an administrator, or by the person while signed in to both Slack and Atlassian. */
export type Link = SlackPair & {
  readonly account: AccountId;
  readonly trust: Exclude<Trust, 'email-match'>;
  readonly since: Instant;
  readonly by: AccountId;
};

export type SlackMember = {
  readonly id: SlackUserId;
  /** The member's home workspace, which can differ from the workspace that was queried. */
  readonly team: SlackTeamId | undefined;
  readonly kind: 'member' | 'guest' | 'single-channel-guest' | 'bot';
  readonly deleted: boolean;
  readonly stranger: boolean;
  /** The display name. */
  readonly name?: string | undefined;
  readonly fullName?: string | undefined;
  readonly timeZone?: string | undefined;
  readonly picture?: string | undefined;
  readonly email: string | undefined;
  readonly emailConfirmed: boolean;
  readonly enterprise: { readonly teams: readonly SlackTeamId[] } | undefined;
};
