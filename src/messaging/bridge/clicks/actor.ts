import type { ReplyTarget } from '../../../base/runtime/submission';
import type { AccountId, PersonId, SlackTeamId } from '../../../base/shared/brand';
import { err, ok, type Result } from '../../../base/shared/result';
import type { SlackMessageRef } from '../../../clients/slack/client';
import type { ChannelMessage, DirectMessage, Notification, SlackMessage } from '../../core/model';
import type { SlackOrigin } from '../requests/parse';
import type { SlackRefusal } from '../words';
import type { Senders } from './senders';
import type { ClickTarget } from './target';

/** The person that a click is attributed to, and what the click revealed about its message. */
export type ClickActor = {
  readonly by: PersonId;
  /** The clicked message's location, which has to be stored because Slack's response to posting it was lost. */
  readonly messageToRepair?: SlackMessage;
  /** The workspace that a direct message was sent through or, in a channel, in which the account was found. */
  readonly identifiedIn?: SlackTeamId;
  /**
   * Set for a click on a stray copy: a post that arrived despite an HTTP 5xx from Slack, and that Baton has repeated.
   */
  readonly isStray?: true;
};

/** The sender as a member of the workspace that identified them, so that no other workspace can vouch for the match. */
export const identifiedAs = (sender: SlackOrigin, { identifiedIn }: ClickActor): SlackOrigin =>
  identifiedIn === undefined ? sender : { ...sender, team: identifiedIn, userTeam: identifiedIn };

/** Pairs the clicked Slack message with the stored notification that it shows. */
export function clickedMessageRef(target: ClickTarget, clicked: SlackMessageRef | undefined): ReplyTarget['shownIn'] {
  const notification = target.list ?? target.message;
  if (notification === undefined || clicked === undefined) return undefined;
  return { row: notification.key, ts: clicked.ts };
}

/** What Slack reports about a click. It is compared with `slack`, where Baton has stored that it sent the message. */
type ClickSource = { readonly sender: SlackOrigin; readonly message: SlackMessageRef | undefined };

/**
 * Identifies who clicked. The token, the message and the person must all match: a token is useless in another message
 * or for another person. Forms and App Home have no message, so they also accept the person's linked account. In a
 * channel, only the linked account identifies the person.
 */
export function createIdentifyActor(senders: Pick<Senders, 'resolveLink' | 'findAskedAccount' | 'isSameUser'>) {
  return async function identifyActor(
    { list, message: tokenRow, record }: Pick<ClickTarget, 'list' | 'message' | 'record'>,
    sender: SlackOrigin,
    message?: SlackMessageRef,
  ): Promise<Result<ClickActor, SlackRefusal>> {
    // Each line of a list has a notification of its own, but the Slack message belongs to the list's.
    const row = list ?? tokenRow;
    if (row === undefined) return identifyByLink(sender);
    if (isLost(row, message)) {
      const hasNewerMessage = row.slack?.posted !== undefined;
      return err(hasNewerMessage ? 'message-replaced' : 'message-unknown');
    }
    if (isStrayCopy(row, tokenRow, message)) return identifyOnStrayCopy(row, record, { sender, message });
    return identifyInRow(row, record, { sender, message });
  };

  /** Treats the click as one on the stored message. The copy's location must not be stored in its place. */
  async function identifyOnStrayCopy(
    row: Notification,
    record: ClickTarget['record'],
    { sender, message }: ClickSource,
  ): Promise<Result<ClickActor, SlackRefusal>> {
    const actor = await identifyInRow(row, record, { sender, message: row.slack?.posted ?? message });
    return actor.ok ? ok({ ...actor.value, messageToRepair: undefined, isStray: true }) : actor;
  }

  function identifyInRow(
    row: Notification,
    record: ClickTarget['record'],
    source: ClickSource,
  ): Promise<Result<ClickActor, SlackRefusal>> {
    const { slack, recipient } = row;
    return slack?.channel === undefined
      ? identifyRecipient({ slack, recipient }, source)
      : identifyInChannel(slack, record.accountsAsked(row), source);
  }

  async function identifyRecipient(
    { slack, recipient }: { slack: DirectMessage | undefined; recipient: PersonId | undefined },
    { sender, message }: ClickSource,
  ): Promise<Result<ClickActor, SlackRefusal>> {
    if (recipient === undefined) return err('message-unknown');
    return message === undefined
      ? identifyWithoutMessage(slack, recipient, sender)
      : identifyInDirectMessage(slack, recipient, { sender, message });
  }

  async function identifyInDirectMessage(
    slack: DirectMessage | undefined,
    by: PersonId,
    { sender, message }: { sender: SlackOrigin; message: SlackMessageRef },
  ): Promise<Result<ClickActor, SlackRefusal>> {
    if (slack === undefined) return err('message-unknown');
    const isInRecipientsWorkspace = await senders.isSameUser(slack, { team: sender.team, user: slack.user });
    if (!isInRecipientsWorkspace) return err('message-unknown');
    const { posted } = slack;
    if (posted !== undefined && !isSameMessage(posted, message)) return err('message-unknown');
    if (slack.user !== sender.user) return err('not-your-message');
    const actor = { by, identifiedIn: slack.team };
    return ok(posted === undefined ? { ...actor, messageToRepair: { ...slack, posted: message } } : actor);
  }

  async function identifyWithoutMessage(
    slack: DirectMessage | undefined,
    by: PersonId,
    sender: SlackOrigin,
  ): Promise<Result<ClickActor, SlackRefusal>> {
    if (slack !== undefined && (await senders.isSameUser(slack, sender))) return ok({ by, identifiedIn: slack.team });
    const match = await identifyByLink(sender);
    return match.ok && match.value.by === by ? match : err('not-your-message');
  }

  async function identifyByLink({ team, user }: SlackOrigin): Promise<Result<ClickActor, SlackRefusal>> {
    const link = await senders.resolveLink(team, user);
    return link === undefined ? err('not-linked') : ok({ by: link.account });
  }

  /** In a channel, a person can click before Baton knows which account is theirs. */
  async function identifyInChannel(
    slack: ChannelMessage,
    asked: readonly AccountId[],
    { sender, message }: ClickSource,
  ): Promise<Result<ClickActor, SlackRefusal>> {
    // Slack may report a click in a shared channel under the person's own workspace. The channel's ID is the same there.
    const isSameWorkspaceOrChannel =
      slack.team === sender.team || message === undefined || message.channel === slack.channel.id;
    if (!isSameWorkspaceOrChannel || !isClickOn(slack, message)) return err('message-unknown');
    const match = await senders.findAskedAccount(sender, asked);
    if (!match.ok) return match;
    const actor = { by: match.value.account, identifiedIn: match.value.team };
    const revealsLocation = slack.posted === undefined && message !== undefined;
    return ok(revealsLocation ? { ...actor, messageToRepair: { ...slack, posted: message } } : actor);
  }
}

/** Whether the click came from this message. Always true for a form submission, which has no message to compare. */
function isClickOn({ posted, channel }: ChannelMessage, message: SlackMessageRef | undefined): boolean {
  if (message === undefined) return true;
  // Compare timestamps where possible: Slack can change a channel's ID, but not its message timestamps.
  return posted === undefined ? channel.id === message.channel : posted.ts === message.ts;
}

/** Whether the clicked message is the earlier post of one that Baton has repeated. */
function isStrayCopy(row: Notification, line: Notification | undefined, message: SlackMessageRef | undefined): boolean {
  if (message === undefined) return false;
  const posted = row.slack?.posted;
  // A list is repeated under a new row, so the line of a stray list no longer points to that list.
  if (posted === undefined) return row.kind === 'list' && line?.listedIn !== row.key;
  // Any other message is repeated under the same row, and in the same conversation.
  return row.mayHaveCopy === true && posted.channel === message.channel && posted.ts !== message.ts;
}

/** Whether Slack no longer lets Baton update the clicked message. */
const isLost = ({ lost = [] }: Notification, message: SlackMessageRef | undefined): boolean =>
  message !== undefined && lost.some((lostMessage) => isSameMessage(lostMessage, message));

const isSameMessage = (posted: SlackMessageRef, { channel, ts }: SlackMessageRef): boolean =>
  posted.channel === channel && posted.ts === ts;
