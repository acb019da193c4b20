import type { ShownLink } from '../../site/people/core/mapping';
import type { Trust } from '../../site/people/core/model';

export type { Trust as LinkTrust };

export type PersonView = {
  accountId: string;
  /**
   * `linked`: a stored link names the Slack user. `matched`: Baton found one by email address. `not-known`: Jira or
   * Slack did not respond.
   */
  state: 'linked' | 'matched' | 'unreachable' | 'not-known';
  /** `user` is the Slack name if it is known, and otherwise the Slack ID. */
  slack?: { user: string; workspace: string };
  trust?: Trust;
  /** When the link was made. `by` is the account that made it. */
  since?: number;
  by?: string;
  /** The reason why this person can't be reached in Slack. With a link, that its user is deactivated. */
  reason?: string;
  /** In another workspace of its organization, the Slack user is linked to another account. */
  isLinkedTwice?: boolean;
};

/** The minimum trust level required to act from Slack. */
export type PeopleSettings = { actTrust: Trust };

/** The result for one line of an imported CSV file of links. */
export type MappingLine = {
  line: number;
  /** The account as it is written in the file. */
  account: string;
  slack: string;
  outcome: 'linked' | 'unchanged' | 'refused';
  problem?: string;
  /** Set in a preview, if the line would make a link. */
  newLink?: NewLinkView;
};

/** `owner` names another person who has the Slack user's email address. The page confirms by sending `shown` back. */
export type NewLinkView = { account: string; slackUser: string; owner?: string; shown: ShownLink };

/** Unless `isApplied`, the lines are a preview, and nothing was linked. */
export type ImportedLinks = { lines: readonly MappingLine[]; isApplied: boolean };

/** With `toConfirm`, nothing was linked, because the Slack user is someone else's. */
export type LinkAnswer = { toConfirm?: NewLinkView };

/** The Slack user to whom a link code belongs. */
export type CodeOwnerView = {
  name: string;
  handle?: string;
  workspace: string;
  picture?: string;
  /** The viewer's name in Jira, if it differs from the name in Slack. */
  calledHere?: string;
};

/** The viewer's own Slack user. */
export type LinkView = {
  slackConnected: boolean;
  link?: { user: string; workspace: string; trust: Trust; since: number };
};
